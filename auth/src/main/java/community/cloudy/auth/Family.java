package community.cloudy.auth;

import community.cloudy.auth.AccountMarks.Mark;

/**
 * Answers who is of the family (the household). For a local guest that is stored. Whoever may see
 * the node is, a mere tenant is not, and an LDAP guest is unless an admin has said otherwise. Being
 * in the directory is not enough. Thread-safe.
 */
public final class Family {
  private final AccountMarks marks;

  Family(AccountMarks marks) {
    this.marks = marks;
  }

  /** Tells whether an account gets the apps that are for the family. */
  public boolean includes(Account account) {
    return account.role() != Role.TENANT && !isFriend(account) && hasRole(account);
  }

  /** Tells whether its role was given to it; without one, an LDAP account counts as a friend. */
  public boolean hasRole(Account account) {
    return !marks.has(account.login(), Mark.NO_ROLE)
        && !marks.has(account.login(), Mark.ROLE_UNCHECKED);
  }

  /** Tells whether an account is a guest who is not of the family. */
  public boolean isFriend(Account account) {
    return account.role() == Role.GUEST && marks.has(account.login(), Mark.FRIEND);
  }

  /** Tells whether it is a guest of an earlier release, who is included until an admin decides. */
  public boolean isUnconfirmed(Account account) {
    return account.isLocal()
        && account.exists()
        && account.role() == Role.GUEST
        && !isFriend(account)
        && !marks.has(account.login(), Mark.FAMILY);
  }

  /** Notes somebody to whom an admin gives a role; a friend stays one. */
  void add(String login) {
    set(login, !marks.has(login, Mark.FRIEND));
  }

  void set(String login, boolean included) {
    marks.set(login, Mark.FRIEND, !included);
    marks.set(login, Mark.FAMILY, included);
  }
}
