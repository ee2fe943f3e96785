package community.cloudy.auth;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the accounts that releases without an {@link AccountRegistry} knew only by login. Each
 * keeps its login, so its credentials, its rules and its OpenID subject stay as they are.
 */
final class AccountMigration {
  private static final Logger log = LoggerFactory.getLogger(AccountMigration.class);

  private final AccountRegistry registry;
  private final AccountCredentials credentials;

  AccountMigration(AccountRegistry registry, AccountCredentials credentials) {
    this.registry = registry;
    this.credentials = credentials;
  }

  void run(boolean hasDirectory) {
    SignIn signIn = credentials.signIn();
    for (AuditEntry login : done("login")) {
      if (login.how().startsWith("ldap")) {
        add(login.who(), Account.Origin.LDAP, Role.GUEST, login.time());
      }
    }
    Stream.of(
            credentials.sessions().list().stream().map(Sessions.Session::person).toList(),
            signIn.devices().owners(),
            signIn.login().offline().people())
        .flatMap(List::stream)
        .filter(
            person ->
                person.means() == Person.Means.LDAP || person.means() == Person.Means.LDAP_OFFLINE)
        .forEach(person -> addLdap(person.login(), person.role()));
    signIn.rules().factors().owners().forEach(owner -> addLdap(owner, Role.GUEST));
    for (Tokens.Token token : credentials.tokens().list()) {
      if (registry.owner(token.owner()).isPresent()
          || (hasDirectory && !UnixUsers.exists(token.owner()))) {
        addLdap(token.owner(), token.role());
      }
    }
    // Invitations do not name their issuer, so they end when any admin is shut out.
    done("user.invite").stream()
        .filter(invite -> invite.how().startsWith("ldap"))
        .forEach(invite -> addLdap(invite.who(), Role.ADMIN));
    // Only the audit log remembers who was removed.
    for (AuditEntry removal : done("user.remove")) {
      add(removal.object(), Account.Origin.LOCAL, Role.GUEST, removal.time());
    }
  }

  private List<AuditEntry> done(String action) {
    AuditLog.Filter filter =
        new AuditLog.Filter(Optional.empty(), Optional.of(action), Optional.empty());
    try {
      return credentials.signIn().login().audit().read(Integer.MAX_VALUE, filter).stream()
          .filter(entry -> entry.outcome() == AuditEntry.Outcome.DONE)
          .toList();
    } catch (AuthException e) {
      log.warn("The names of earlier accounts are not reserved reason={}", e.getMessage());
      return List.of();
    }
  }

  private void addLdap(String login, Role role) {
    add(login, Account.Origin.LDAP, role, Instant.EPOCH);
  }

  /** Until the directory is asked, an account has the highest role of anything that it holds. */
  private void add(String login, Account.Origin origin, Role role, Instant time) {
    if (!login.isEmpty()) {
      Account account =
          registry.owner(login).orElseGet(() -> registry.draft(login, login, origin, role, time));
      registry.put(account.role().includes(role) ? account : account.with(account.state(), role));
    }
  }
}
