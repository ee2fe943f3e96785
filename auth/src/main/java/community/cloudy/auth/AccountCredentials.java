package community.cloudy.auth;

import community.cloudy.auth.AccountMarks.Mark;
import java.util.HashMap;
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
    Map<String, List<Runnable>> issued) {
  private static final int MAX_ISSUED = 1000;

  /** Returns the logins of those who could get in, or let somebody in, without a password. */
  Set<String> holders() {
    Set<String> logins = new HashSet<>(issued.keySet());
    sessions.list().forEach(session -> logins.add(session.person().login()));
    sessions.remembered().forEach(it -> logins.add(it.session().person().login()));
    tokens.list().forEach(token -> logins.add(token.owner()));
    logins.addAll(signIn.devices().ownersAndIssuers());
    logins.addAll(invites.issuers());
    return logins;
  }

  /** A device may be remembered for months, so later logins replace what it knows. */
  Map<String, Set<String>> lastGroups() {
    Map<String, Set<String>> groups = new HashMap<>();
    sessions
        .remembered()
        .forEach(it -> groups.put(it.session().person().login(), it.session().units()));
    groups.putAll(signIn.login().offline().units());
    sessions.list().forEach(it -> groups.put(it.person().login(), it.units()));
    return groups;
  }

  void noteIssued(String login, Runnable withdraw) {
    issued.merge(
        login,
        List.of(withdraw),
        (old, added) -> Stream.concat(added.stream(), old.stream()).limit(MAX_ISSUED).toList());
  }

  /** Ends sessions, and logins that wait for a second factor. */
  private void endSessions(String login) {
    signIn.cancel(login);
    sessions.closeAll(login);
  }

  /** Ends sessions and the tokens of {@code cloudy login}. */
  void logOut(String login) {
    endSessions(login);
    tokens.revokeLogins(token -> token.owner().equals(login));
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

  /** Shuts out an account that changed settings do not admit. */
  void exclude(Account account, AccountMarks marks, String why) {
    if (!marks.has(account.login(), Mark.EXCLUDED)) {
      marks.set(account.login(), Mark.EXCLUDED, true);
      signIn
          .login()
          .audit()
          .recordUnknown(
              "LDAP", "ldap", "user.exclude", account.login(), AuditEntry.Outcome.DONE, why);
    }
    endShortLived(account);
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
