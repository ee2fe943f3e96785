package community.cloudy.auth;

import java.util.function.Predicate;

/**
 * What accounts need to know of the node's access rules. Its modules keep those, and start later
 * than the accounts. Thread-safe.
 */
public final class AccessRules {
  private volatile Predicate<String> naming = login -> false;
  private volatile Predicate<Account> admitting = account -> false;

  AccessRules() {}

  /**
   * Sets how they are read. Neither may block.
   *
   * @param naming whether any rule names a login, to admit or to refuse it
   * @param admitting whether a private site would let an account in as a friend
   */
  public void readBy(Predicate<String> naming, Predicate<Account> admitting) {
    this.naming = naming;
    this.admitting = admitting;
  }

  boolean name(String login) {
    return naming.test(login);
  }

  boolean name(Account account) {
    return account.names().anyMatch(naming);
  }

  boolean admit(Account account) {
    return admitting.test(account);
  }
}
