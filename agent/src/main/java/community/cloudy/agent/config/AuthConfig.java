package community.cloudy.agent.config;

import community.cloudy.auth.Secret;
import community.cloudy.auth.Sessions;
import community.cloudy.auth.ldap.LdapConfig;
import community.cloudy.auth.ldap.Lockouts;
import community.cloudy.auth.ldap.Roles;
import community.cloudy.base.Message;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Who may use the node.
 *
 * @param ldap the community's directory; empty means local users only
 * @param bindPasswordFile where the password of the directory's searching account was read from
 * @param roles what the directory's groups may do
 * @param sessions how long and how many
 * @param offlineMayChange whether somebody may change things whom the node let in from memory,
 *     while no directory server answered
 * @param adminPassword the password that a file sets for the user admin
 */
public record AuthConfig(
    Optional<LdapConfig> ldap,
    Optional<Path> bindPasswordFile,
    Roles roles,
    Sessions.Limits sessions,
    boolean offlineMayChange,
    Optional<PasswordFile> adminPassword) {
  /** A password, and where it was read. */
  public record PasswordFile(Path file, Secret password) {}

  /** Makes one whose first admin gets a random password. */
  public AuthConfig(
      Optional<LdapConfig> ldap,
      Optional<Path> bindPasswordFile,
      Roles roles,
      Sessions.Limits sessions,
      boolean offlineMayChange) {
    this(ldap, bindPasswordFile, roles, sessions, offlineMayChange, Optional.empty());
  }

  /** Names whom these settings would lock out of the accounts in {@code folder}; may ask LDAP. */
  public Optional<Message> lockouts(Path folder) {
    return Lockouts.of(folder.resolve("accounts"), ldap, roles).warning();
  }
}
