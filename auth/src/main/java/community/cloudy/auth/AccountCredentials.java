package community.cloudy.auth;

import community.cloudy.auth.AccountMarks.Mark;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Everything that accounts hold or have issued, so that all of it can be ended in one place. */
record AccountCredentials(
    Sessions sessions,
    Tokens tokens,
    Invites invites,
    SignIn signIn,
    Map<String, List<Runnable>> issued,
    Withdrawals withdrawals) {
  private static final int MAX_ISSUED = 1000;

  /** Returns the logins of those who could get in, or let somebody in, without a password. */
  Set<String> holders() {
    Set<String> logins = new HashSet<>(issued.keySet());
    sessions.list().forEach(session -> logins.add(session.person().login()));
    sessions.remembered().forEach(it -> logins.add(it.session().person().login()));
    tokens.list().forEach(token -> logins.add(token.owner()));
    logins.addAll(signIn.devices().ownersAndIssuers());
    logins.addAll(invites.issuers());
    logins.addAll(withdrawals.followed());
    return logins;
  }

  /** Tells whether this node asks more of an account than the directory does. */
  boolean isRestricted(Account account, AccountMarks marks) {
    return account.state() == Account.State.LOCKED
        || marks.has(account.login(), AccountMarks.Mark.WAITING)
        || !signIn.rules().factors().of(account.login()).isEmpty();
  }

  /** Records what the directory has done to an account. */
  void audit(String action, String login, String why) {
    signIn
        .login()
        .audit()
        .recordUnknown("LDAP", "ldap", action, login, AuditEntry.Outcome.DONE, why);
  }

  void noteIssued(String login, Runnable withdraw) {
    issued.merge(
        login,
        List.of(withdraw),
        (old, added) -> Stream.concat(added.stream(), old.stream()).limit(MAX_ISSUED).toList());
  }

  /** Ends sessions, and logins that wait for a second factor. */
  private void endSessions(String login) {
    withdrawals.add(login);
    signIn.cancel(login);
    sessions.closeAll(login);
  }

  /** Ends sessions and the tokens of {@code cloudy login}. */
  void logOut(String login) {
    endSessions(login);
    tokens.revokeLogins(token -> token.owner().equals(login));
  }

  /** Ends what an LDAP account's former password has opened, or would open offline. */
  void endLogins(Account account) {
    logOut(account.login());
    account.names().forEach(signIn.login().offline()::forgetAccount);
  }

  /** Ends what a locked account must not get back; its tokens and devices are only refused. */
  void suspend(Account account) {
    endShortLived(account);
    signIn.devices().revokeIssuedBy(account.login());
    invites.withdrawResets(account.login());
  }

  /** Ends everything but second factors, which must still guard an LDAP entry that comes back. */
  void revoke(Account account) {
    suspend(account);
    tokens.revokeAll(account.login());
    signIn.devices().revokeAll(account.login());
  }

  /** Applies another role to what the account holds. */
  void changeRole(Account before, Role role) {
    if (!role.includes(before.role())) {
      endShortLived(before);
      signIn.devices().revokeIssuedBy(before.login());
      tokens.limit(before.login(), role);
    }
  }

  /** See {@link Account.State#EXCLUDED}. */
  void exclude(Account account, AccountMarks marks, String why) {
    if (!marks.has(account.login(), Mark.EXCLUDED)) {
      marks.set(account.login(), Mark.EXCLUDED, true);
      audit("user.exclude", account.login(), why);
      endShortLived(account);
    }
  }

  /** Ends sessions, the remembered offline login and unused invitations. */
  void endShortLived(Account account) {
    endSessions(account.login());
    account.names().forEach(signIn.login().offline()::forgetAccount);
    Optional.ofNullable(issued.remove(account.login()))
        .ifPresent(all -> all.forEach(Runnable::run));
    invites.withdrawIssuedBy(account.login());
    if (account.role() == Role.ADMIN) {
      // Earlier releases did not record the issuer, so it may be this admin.
      invites.withdrawIssuedBy("");
    }
  }

  /** Moves credentials between two accounts that turned out to be one person. */
  void transfer(Account from, String to) {
    signIn.rules().factors().transfer(from.login(), to);
    tokens.transfer(from.login(), to);
    signIn.devices().transfer(from.login(), to);
    suspend(from);
  }
}
