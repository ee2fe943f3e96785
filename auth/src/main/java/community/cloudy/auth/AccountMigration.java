package community.cloudy.auth;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves what earlier releases kept beside credentials into the accounts. */
final class AccountMigration {
  private static final Logger log = LoggerFactory.getLogger(AccountMigration.class);

  private final Path folder;
  private final AccountRegistry registry;
  private final AccountCredentials credentials;

  /** An LDAP user's login, as a row of some credential has it. */
  private record StoredLogin(
      String login, String display, Role role, Instant time, Set<String> groups) {}

  AccountMigration(Path folder, AccountRegistry registry, AccountCredentials credentials) {
    this.folder = folder;
    this.registry = registry;
    this.credentials = credentials;
  }

  /** Gives each LDAP account the groups of its last login, so that it has them during an outage. */
  void moveGroups(Profiles profiles) {
    Set<String> waiting =
        registry
            .all()
            .filter(it -> !it.isLocal() && it.confirmed().equals(Instant.EPOCH))
            .map(Account::login)
            .collect(Collectors.toSet());
    if (waiting.isEmpty()) {
      return;
    }
    Stream.of(
            deviceLogins(),
            logins(RememberedDevices.fileAt(folder.resolve("remembered")), 1, 2, 3, 6, 8),
            logins(OfflineCache.fileAt(folder.resolve("offline")), 1, 2, 3, 4, 6))
        .flatMap(List::stream)
        .filter(it -> waiting.contains(it.login()))
        .sorted(Comparator.comparing(StoredLogin::time))
        .forEach(
            it -> {
              DirectoryState state =
                  new DirectoryState("", it.groups(), Set.of(), "", Optional.empty());
              registry.put(registry.owner(it.login()).orElseThrow().with(state, it.time()));
              profiles.fromLdap(it.login(), it.display(), profiles.of(it.login()).ldapMail());
            });
  }

  private List<StoredLogin> deviceLogins() {
    return logins(Devices.fileAt(folder.resolve("devices")), 0, 2, 3, 7, 8);
  }

  /** The numbers are columns. Local users have no groups, and today's rows have none either. */
  private static List<StoredLogin> logins(
      LineFile file, int login, int display, int role, int time, int groups) {
    try {
      return file.read().stream()
          .filter(row -> !row.get(groups).isEmpty())
          .map(
              row ->
                  new StoredLogin(
                      row.get(login),
                      row.get(display),
                      file.role(row.get(role)),
                      file.time(row.get(time)),
                      row.get(groups).lines().collect(Collectors.toSet())))
          .toList();
    } catch (AuthException e) {
      log.warn("Some groups are unknown until the directory answers reason={}", e.getMessage());
      return List.of();
    }
  }

  /**
   * Registers the accounts that releases without an {@link AccountRegistry} knew only by login.
   * Each keeps its login, so its credentials, its rules and its OpenID subject stay as they are.
   */
  void register(boolean hasDirectory) {
    SignIn signIn = credentials.signIn();
    for (AuditEntry login : done("login")) {
      if (login.how().startsWith("ldap")) {
        add(login.who(), Account.Origin.LDAP, Role.GUEST, login.time());
      }
    }
    Stream.of(
            credentials.sessions().list().stream().map(Sessions.Session::person).toList(),
            signIn.login().offline().people())
        .flatMap(List::stream)
        .filter(
            person ->
                person.means() == Person.Means.LDAP || person.means() == Person.Means.LDAP_OFFLINE)
        .forEach(person -> addLdap(person.login(), person.role()));
    signIn.devices().list().stream()
        .filter(it -> !it.isLocal())
        .forEach(it -> addLdap(it.owner(), Role.GUEST));
    deviceLogins().forEach(it -> addLdap(it.login(), it.role()));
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
