package community.cloudy.auth;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A person's entry in the LDAP directory.
 *
 * @param login what the directory calls them
 * @param typed the name by which it was found
 * @param logins all names that find this entry and no other, with {@code login}
 * @param uuids each as a search filter; empty if the directory shows none
 * @param visible whether it can be read without its owner's password
 * @param display their full name
 * @param mail its first address, which identifies nobody; empty if none shows
 */
public record LdapEntry(
    String login,
    String typed,
    Set<String> logins,
    Set<String> uuids,
    boolean visible,
    String display,
    String mail,
    DirectoryState state) {
  /** Returns every name that is known to log in to it. */
  Set<String> names() {
    return Stream.concat(Stream.of(typed), logins.stream()).collect(Collectors.toSet());
  }

  /** Tells whether this is the account's entry: by UUID, or by name where either has none. */
  public boolean belongsTo(Account account) {
    if (!uuids.isEmpty() && !account.uuids().isEmpty()) {
      return uuids.stream().anyMatch(account.uuids()::contains);
    }
    return !account.isLocal() && account.exists() && names().contains(account.typed());
  }
}
