package community.cloudy.auth.ldap;

import com.unboundid.ldap.sdk.DN;
import community.cloudy.auth.Account;
import community.cloudy.auth.AccountService;
import community.cloudy.auth.AuditLog;
import community.cloudy.auth.Devices;
import community.cloudy.auth.FactorRules;
import community.cloudy.auth.Factors;
import community.cloudy.auth.Invites;
import community.cloudy.auth.LocalUsers;
import community.cloudy.auth.Login;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.OfflineCache;
import community.cloudy.auth.OneTimeCode;
import community.cloudy.auth.PasswordHash;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Sessions;
import community.cloudy.auth.SignIn;
import community.cloudy.auth.Throttle;
import community.cloudy.auth.Tokens;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A node's accounts and credentials on a real directory, with a time of day that tests move. */
final class AccountsFixture implements AutoCloseable {
  private final SecureRandom random = new SecureRandom();
  private final PasswordHash hash = new PasswordHash(random, Duration.ofMinutes(1));
  private final Set<String> named = ConcurrentHashMap.newKeySet();
  private final Path folder;
  private final LdapConfig config;
  private final Roles roles;
  private volatile Duration ahead = Duration.ZERO;
  private final InstantSource clock = () -> Instant.now().plus(ahead);

  private Directory directory;
  private OfflineCache offline;
  private Login login;
  private FactorRules factors;
  private Devices devices;
  private SignIn signIn;
  private Sessions sessions;
  private Tokens tokens;
  private AccountService accounts;

  record Held(
      String login,
      String typed,
      Secret password,
      Secret session,
      Secret remembered,
      Secret device,
      Secret token,
      Secret cli) {}

  AccountsFixture(Path folder, LdapConfig config, Roles roles) {
    this.folder = folder;
    this.config = config;
    this.roles = roles;
    open();
  }

  private void open() {
    InstantSource running = InstantSource.system();
    AuditLog audit = new AuditLog(folder.resolve("audit.jsonl"), clock);
    LocalUsers users = LocalUsers.open(folder.resolve("users"), hash, clock, random);
    directory = Directory.open(config, roles, running);
    offline =
        OfflineCache.open(
            folder.resolve("offline"),
            config.origin(roles),
            Duration.ofDays(7),
            hash,
            clock,
            random);
    login = Login.of(new Throttle(running), users, Optional.of(directory), offline, hash, audit);
    factors =
        new FactorRules(
            folder.resolve("factor-rules"),
            new Factors(folder.resolve("factors"), clock, running, random),
            clock);
    devices = Devices.open(folder.resolve("devices"), clock, random);
    signIn = new SignIn(login, users, factors, devices, audit, running, random);
    sessions =
        Sessions.open(folder.resolve("sessions"), Sessions.Limits.DEFAULT, clock, running, random);
    tokens = Tokens.open(folder.resolve("tokens"), clock, random);
    Invites invites = Invites.open(folder.resolve("invites"), users, clock, random);
    accounts =
        AccountService.open(
            folder.resolve("accounts"), Optional.of(directory), signIn, sessions, tokens, invites);
    accounts.rules().readBy(named::contains, it -> named.contains(it.login()));
  }

  void restart() {
    close();
    open();
  }

  AccountService accounts() {
    return accounts;
  }

  Sessions sessions() {
    return sessions;
  }

  int offlineLogins() {
    return offline.size();
  }

  void advance(Duration by) {
    ahead = ahead.plus(by);
  }

  void nameInRules(String name) {
    named.add(name);
  }

  Account account(String name) {
    return accounts.names().owner(name).orElseThrow();
  }

  Set<DN> groups(String name) {
    return DnParser.parseAll(account(name).directory().groups());
  }

  void addSecondFactor(String name) {
    String key = OneTimeCode.newKey(random);
    Person owner = new Person(name, name, Role.GUEST, Person.Means.LDAP);
    factors.addCodes(owner, "app", key, OneTimeCode.at(key, clock.instant()));
  }

  LoginResult logIn(String typed, String password) {
    return signIn.byPassword(typed, Secret.of(password), Optional.empty());
  }

  Optional<Person> atProxy(String typed, String password) {
    return login.identify(typed, Secret.of(password), Optional.empty())
            instanceof LoginResult.Accepted accepted
        ? Optional.of(accepted.person())
        : Optional.empty();
  }

  /** Logs somebody in, and gives them one credential of each kind. */
  Held equip(String typed, String password) {
    Person person = ((LoginResult.Accepted) logIn(typed, password)).person();
    Secret remembered = sessions.open(person, "test").id();
    sessions.remember(remembered, "browser");
    return new Held(
        person.login(),
        typed,
        Secret.of(password),
        sessions.open(person, "test").id(),
        remembered,
        devices.create(person, "phone", ""),
        tokens.create(person, "script", person.role(), Optional.empty()),
        tokens.create(person, "cli-0123abcd", person.role(), Optional.empty()));
  }

  /** Returns as whom each credential that still works comes in. */
  Map<String, Person> people(Held held) {
    Map<String, Person> found = new LinkedHashMap<>();
    current(sessions.find(held.session())).ifPresent(it -> found.put("session", it));
    current(sessions.findForApps(held.remembered())).ifPresent(it -> found.put("remembered", it));
    accounts.device(held.device()).ifPresent(it -> found.put("device", it));
    byToken(held.token()).ifPresent(it -> found.put("token", it));
    byToken(held.cli()).ifPresent(it -> found.put("cli", it));
    return found;
  }

  /** The proxy comes last, because its login would itself bring the account up to date. */
  List<String> working(Held held) {
    List<String> all = new ArrayList<>(people(held).keySet());
    atProxy(held.typed(), held.password().revealText()).ifPresent(any -> all.add("proxy"));
    return all;
  }

  private Optional<Person> current(Optional<Sessions.Session> session) {
    return session.map(Sessions.Session::person).flatMap(accounts::current);
  }

  private Optional<Person> byToken(Secret token) {
    return tokens.verify(token).map(Tokens.Token::person).flatMap(accounts::current);
  }

  @Override
  public void close() {
    accounts.close();
    sessions.close();
    directory.close();
  }
}
