package community.cloudy.auth;

import java.util.Set;

/**
 * What identifies a person's entry in the LDAP directory.
 *
 * @param login what the directory calls them
 * @param typed the name by which it was found
 * @param logins all names that find this entry and no other, with {@code login}
 * @param uuids each as a search filter; empty if the directory shows none
 * @param visible whether it can be read without its owner's password
 * @param mail its first address, which identifies nobody; empty if none shows
 */
public record LdapEntry(
    String login,
    String typed,
    Set<String> logins,
    Set<String> uuids,
    boolean visible,
    String mail) {
  /** Returns an entry of which only the login is known. */
  public static LdapEntry named(String login) {
    return new LdapEntry(login, login, Set.of(login), Set.of(), false, "");
  }

  /** Tells whether this is the account's entry: by UUID, or by name where either has none. */
  public boolean belongsTo(Account account) {
    if (!uuids.isEmpty() && !account.uuids().isEmpty()) {
      return uuids.stream().anyMatch(account.uuids()::contains);
    }
    return !account.isLocal()
        && account.exists()
        && (typed.equals(account.typed()) || logins.contains(account.typed()));
  }
}
