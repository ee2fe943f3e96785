package community.cloudy.auth;

import community.cloudy.auth.AccountMarks.Mark;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.TaskQueue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds, changes, locks and removes accounts, together with all that they hold or have issued. Names
 * are taken as people type them. Thread-safe; changes block while passwords are hashed or the LDAP
 * directory is asked, and throw {@link AuthException} to refuse.
 */
public final class AccountService implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(AccountService.class);
  private static final Duration RECHECK_EVERY = Duration.ofSeconds(30);

  private final LocalUsers users;
  private final AccountRegistry registry;
  private final AccountCredentials credentials;
  private final Optional<LdapAccounts> ldap;
  private final AccountNames names;
  private final Profiles profiles;
  private final AppVisitors visitors;
  private final PasswordRecovery recovery;
  private final ScheduledExecutorService timer = TaskQueue.serial("ldap-recheck");
  private volatile Predicate<String> reserved = login -> false;

  private AccountService(
      Path path, Optional<? extends UserDirectory> directory, AccountCredentials credentials) {
    this.credentials = credentials;
    users = credentials.signIn().login().locals();
    registry = new AccountRegistry(path, users);
    ldap = directory.map(found -> new LdapAccounts(found, registry, credentials));
    names = new AccountNames(registry, ldap);
    profiles = new Profiles(path.resolveSibling("profiles"));
    visitors = new AppVisitors(path.resolveSibling("visitors"));
    recovery = new PasswordRecovery(this, credentials.invites(), credentials.signIn());
  }

  /**
   * Reads {@code path}, or makes it from what an earlier release stored. From now on logins of
   * {@code signIn} go to these accounts, and LDAP accounts are rechecked twice a minute.
   */
  public static AccountService open(
      Path path,
      Optional<? extends UserDirectory> directory,
      SignIn signIn,
      Sessions sessions,
      Tokens tokens,
      Invites invites) {
    AccountCredentials credentials =
        new AccountCredentials(sessions, tokens, invites, signIn, new ConcurrentHashMap<>());
    AccountService service = new AccountService(path, directory, credentials);
    if (!service.registry.isStored()) {
      new AccountMigration(service.registry, credentials).run(directory.isPresent());
    }
    service.applySettings(directory);
    service.registry.saveIfPossible();
    signIn.login().use(service);
    if (directory.isPresent()) {
      var unused =
          service.timer.scheduleWithFixedDelay(
              service::recheck, 0, RECHECK_EVERY.toSeconds(), TimeUnit.SECONDS);
    }
    return service;
  }

  /** Reads the active LDAP accounts of an agent that has other settings; changes nothing. */
  public static List<Account> affectedBy(String settings, Path path) {
    return AccountRegistry.affectedBy(settings, path);
  }

  private void applySettings(Optional<? extends UserDirectory> directory) {
    AccountMarks marks = registry.marks();
    Set<String> grants = directory.map(UserDirectory::grants).orElse(Set.of());
    registry
        .all()
        .filter(it -> !it.isLocal() && it.exists() && marks.isWithdrawn(it.role(), grants))
        .toList()
        .forEach(this::distrustRole);
    marks.setSettings(directory.map(UserDirectory::settings).orElse(""), grants);
    if (directory.isEmpty()) {
      registry
          .all()
          .filter(it -> it.exists() && marks.wasAdmitted(it.login()))
          .forEach(it -> credentials.exclude(it, marks, "no directory is configured"));
    }
    credentials
        .signIn()
        .devices()
        .distrust(
            issuer ->
                marks.has(issuer, Mark.EXCLUDED)
                    || (marks.has(issuer, Mark.LOWERED)
                        && registry.owner(issuer).filter(it -> it.role() == Role.ADMIN).isEmpty()));
  }

  /**
   * Logs out an LDAP account, and makes it at most a guest until the directory confirms its role.
   * That may be down, or show groups only at a login.
   */
  private void distrustRole(Account account) {
    if (account.role().includes(Role.VIEWER)) {
      registry.marks().set(account.login(), Mark.LOWERED, true);
      registry.put(account.with(account.stored().state(), Role.GUEST));
    }
    try {
      credentials.endShortLived(account);
    } catch (AuthException e) {
      // The agent must start on a full disk.
      log.warn("Could not store a logout login={} reason={}", account.login(), e.getMessage());
    }
  }

  /** Returns the logins of the excluded accounts for which credentials are kept. */
  public List<String> excluded() {
    return credentials.holders().stream()
        .flatMap(login -> registry.owner(login).stream())
        .filter(it -> it.state() == Account.State.EXCLUDED)
        .map(Account::login)
        .sorted()
        .toList();
  }

  /**
   * Returns people's LDAP groups as of their last login, by login, without asking the directory. It
   * lacks whoever has neither a session nor an offline login.
   */
  public Map<String, Set<String>> lastGroups() {
    return credentials.lastGroups();
  }

  /** Returns people's display names and mail addresses. */
  public Profiles profiles() {
    return profiles;
  }

  /** Returns who has opened an app. */
  public AppVisitors visitors() {
    return visitors;
  }

  /** Returns the admins' recovery codes. */
  public PasswordRecovery recovery() {
    return recovery;
  }

  /** Returns the lookup by name and id. */
  public AccountNames names() {
    return names;
  }

  /** Asks the directory now about everybody who holds something. An outage changes nothing. */
  public void recheck() {
    try {
      ldap.ifPresent(LdapAccounts::recheckHolders);
    } catch (RuntimeException e) {
      // An exception would cancel all later runs.
      log.warn("Could not recheck the LDAP accounts", e);
    }
  }

  /** Asks at once about the account of a name for which a login has found no entry. */
  void recheck(LoginName name) {
    ldap.orElseThrow()
        .recheck(names.known(name.text()).filter(account -> !account.isLocal()).stream().toList());
  }

  /** Returns all accounts by login, removed ones too. */
  public List<Account> list() {
    users.list().forEach(user -> registry.owner(user.name()));
    return registry.all().sorted(Comparator.comparing(Account::login)).toList();
  }

  /**
   * Returns who showed a credential, with no higher role than their account has now; empty if it is
   * locked or removed. Never blocks.
   */
  public Optional<Person> current(Person person) {
    Optional<Account> found = registry.owner(person.login());
    if (found.isEmpty()) {
      return Optional.of(person);
    }
    Account account = found.get();
    if (person.means() == Person.Means.TOKEN) {
      // It may be the token of a unix user of that name. An account's own were lowered or revoked.
      Role limited =
          registry.marks().has(account.login(), Mark.LOWERED)
              ? person.role().ofTokenUnder(account.role())
              : person.role();
      return Optional.of(new Person(person.login(), person.display(), limited, person.means()))
          .filter(
              any ->
                  account.exists()
                      ? account.state() == Account.State.ACTIVE
                      : UnixUsers.exists(person.login()));
    }
    Role role = account.role().includes(person.role()) ? person.role() : account.role();
    return Optional.of(new Person(account.login(), profiles.display(person), role, person.means()))
        .filter(
            any ->
                account.state() == Account.State.ACTIVE
                    && account.isLocal() == (person.means() == Person.Means.LOCAL));
  }

  /** Returns who the directory has just accepted, under their account's login; empty if locked. */
  Optional<Person> admit(Verdict.Accepted accepted) {
    Person person = accepted.person();
    Account account =
        ldap.orElseThrow().link(accepted.entry(), Optional.of(person.role()), accepted.tenant());
    registry.saveIfPossible();
    profiles.fromLdap(account.login(), person.display(), accepted.entry().mail());
    return current(new Person(account.login(), person.display(), person.role(), person.means()));
  }

  /** Returns those of the active local accounts that have one of these ids. */
  public AccountExport export(Set<String> ids) {
    List<Account> chosen =
        list().stream()
            .filter(
                it -> it.isLocal() && it.state() == Account.State.ACTIVE && ids.contains(it.id()))
            .toList();
    Set<String> logins = chosen.stream().map(Account::login).collect(Collectors.toSet());
    FactorRules rules = credentials.signIn().rules();
    return new AccountExport(
        users.export(logins, login -> rules.isRequired() && rules.factors().of(login).isEmpty()),
        registry.export(chosen),
        rules.factors().export(logins),
        credentials.signIn().devices().export(logins),
        profiles.export(list(), ids));
  }

  /**
   * Returns the login of the local user who types that name, or else the name. Any spelling counts,
   * except the name of a known LDAP account.
   */
  public String localLogin(String typed) {
    String name =
        names.inDirectory(typed).isPresent()
            ? AccountNames.fold(typed)
            : AccountNames.username(typed);
    return registry.local(name).map(Account::login).orElse(name);
  }

  /** Adds a local user. If the name is or was somebody else's, their login gets a number. */
  public Account add(String typed, Role role, Secret password) {
    String name = AccountNames.username(typed);
    if (LocalUsers.isName(name)) {
      ldap.ifPresent(accounts -> accounts.findIfReachable(new LoginName(name)));
    }
    Account account = create(name, role, password);
    profiles.begin(account.login(), typed.equals(name) ? "" : typed, "");
    return account;
  }

  private Account create(String name, Role role, Secret password) {
    synchronized (registry) {
      // LocalUsers refuses a name that is in use or malformed.
      String login =
          registry
              .local(name)
              .map(Account::login)
              .orElseGet(() -> LocalUsers.isName(name) ? registry.freeLogin(name) : name);
      users.add(login, role, password);
      Account account = registry.draft(login, name, Account.Origin.LOCAL, role, registry.now());
      registry.put(account);
      family().add(login);
      registry.saveIfPossible();
      return account;
    }
  }

  /** Sets which unused logins only an admin may give out. */
  public void reserve(Predicate<String> logins) {
    reserved = logins;
  }

  /**
   * Accepts an invitation, as {@link Invites#accept} does. A newcomer cannot choose a name that is
   * or was an account's, that is reserved or in the directory, or that a user of the machine has.
   *
   * @return the account's login
   */
  public String welcome(Secret code, String typed, Secret password) {
    String login = localLogin(typed);
    // The code comes first, so that strangers learn nothing about names.
    boolean isNew = credentials.invites().find(code).login().isEmpty();
    if (isNew
        && LocalUsers.isName(login)
        && (registry.isTaken(login)
            || reserved.test(login)
            || UnixUsers.exists(login)
            || ldap.flatMap(accounts -> accounts.entry(new LoginName(login))).isPresent())) {
      throw new AuthException(Code.EXISTS, Message.of("account-name-taken", login));
    }
    credentials.invites().accept(code, login, password, role -> create(login, role, password));
    if (isNew) {
      profiles.begin(localLogin(login), typed, "");
    } else {
      passwordChanged(login);
    }
    return localLogin(login);
  }

  /**
   * Sets a local user's password. Ends their sessions, tokens of {@code cloudy login} and password
   * reset codes; other tokens and device passwords stay.
   */
  public Account passwd(String typed, Secret password) {
    Account account = local(typed);
    users.passwd(account.login(), password);
    passwordChanged(account.login());
    return account;
  }

  private void passwordChanged(String login) {
    credentials.logOut(login);
    credentials.invites().withdrawResets(login);
  }

  /** Ends somebody's sessions and their tokens of {@code cloudy login}. */
  public void logOut(String login) {
    credentials.logOut(login);
  }

  /** Tells whether an account has the right to be hosted: by its role, or beside it. */
  public boolean isTenant(Account account) {
    return account.role() == Role.TENANT || registry.marks().has(account.login(), Mark.TENANT);
  }

  /** Gives a local user that right, which no change of role ends, or takes it away. */
  public Account setTenant(String typed, boolean tenant) {
    Account account = local(typed);
    if (!tenant && account.role() == Role.TENANT) {
      throw new AuthException(Code.CONFLICT, Message.of("tenant-by-role", account.login()));
    }
    registry.marks().set(account.login(), Mark.TENANT, tenant);
    registry.save();
    return account;
  }

  /** Returns who is of the family. */
  public Family family() {
    return new Family(registry.marks());
  }

  /** Takes a guest out of the household, or back into it. */
  public Account setFriend(String typed, boolean friend) {
    Account account = get(typed);
    if (friend && account.role() != Role.GUEST) {
      throw new AuthException(Code.CONFLICT, Message.of("friend-not-guest", account.login()));
    }
    boolean changes = family().isFriend(account) != friend;
    family().set(account.login(), !friend);
    if (changes) {
      // The reverse proxy remembers whom it has let in until a session ends.
      credentials.logOut(account.login());
    }
    registry.save();
    return account;
  }

  /** Gives a local user another role and logs them out. Their tokens are lowered, never raised. */
  public Account setRole(String typed, Role role) {
    Account account = local(typed);
    if (role != account.role()) {
      users.checkRole(account.login(), role);
      if (account.role() == Role.TENANT) {
        setTenant(account.login(), true);
      }
      credentials.changeRole(account, role);
      users.setRole(account.login(), role);
      family().add(account.login());
      registry.saveIfPossible();
      credentials.signIn().devices().setRole(account.login(), role);
      credentials.logOut(account.login());
      // A code for a guest's account must not become one for an admin's.
      credentials.invites().withdrawResets(account.login());
    }
    return account.with(account.state(), role);
  }

  /**
   * Shuts anybody out. Their sessions and what they issued end; their tokens and device passwords
   * are refused until {@link #unlock}. If the directory cannot be asked, the name itself is locked.
   */
  public Account lock(String typed) {
    Account account =
        names
            .resolve(typed)
            .or(() -> removedFromLdap(typed))
            .or(
                () ->
                    ldap.filter(LdapAccounts::mayHideEntries)
                        .flatMap(
                            accounts ->
                                LoginName.parse(typed)
                                    .map(name -> accounts.create(name.text(), Role.GUEST))))
            .orElseThrow(() -> LocalUsers.notFound(typed));
    Account locked = setState(account, Account.State.LOCKED);
    credentials.suspend(locked);
    registry.save();
    return locked;
  }

  /** Lets a locked account in again. */
  public Account unlock(String typed) {
    Account account = setState(get(typed), Account.State.ACTIVE);
    registry.save();
    return account;
  }

  private Account setState(Account account, Account.State state) {
    if (!account.isLocal()) {
      // Under the same lock as logins, so that none of them writes the old state back.
      synchronized (ldap.isPresent() ? ldap.get() : registry) {
        Account now = registry.owner(account.login()).orElse(account);
        // Without a UUID, a revived account would go to the next entry of that name.
        if (now.exists() || !now.uuids().isEmpty()) {
          registry.put(now.with(state, now.role()));
        }
      }
    } else if (state == Account.State.LOCKED) {
      users.lock(account.login());
    } else {
      users.unlock(account.login());
    }
    return account.with(state, account.role());
  }

  /** Deletes all credentials of an account. A local one is removed; an LDAP one stays locked. */
  public Account remove(String typed) {
    Account account = get(typed);
    if (account.isLocal()) {
      // The name must be on disk as taken before the user goes.
      registry.save();
      users.remove(account.login());
    } else {
      setState(account, Account.State.LOCKED);
    }
    credentials.revoke(account);
    credentials.signIn().rules().forget(account.login());
    profiles.forget(account.login());
    visitors.forget(account.login());
    registry.save();
    return account;
  }

  /**
   * Gives an LDAP account to the entry that has its name now: one made anew for the same person.
   */
  public Account relink(String login) {
    Account old =
        registry.owner(AccountNames.fold(login)).orElseThrow(() -> LocalUsers.notFound(login));
    Account now =
        ldap.filter(any -> !old.isLocal())
            .flatMap(
                accounts ->
                    accounts
                        .find(new LoginName(old.typed()))
                        .or(
                            () ->
                                registry
                                    .all()
                                    .filter(
                                        other ->
                                            !other.isLocal()
                                                && other.exists()
                                                && other.typed().equals(old.typed())
                                                && !other.id().equals(old.id()))
                                    .max(Comparator.comparing(Account::created))))
            .orElseThrow(
                () ->
                    new AuthException(
                        Code.CONFLICT, Message.of("account-not-relinked", old.login())));
    Account linked = now.id().equals(old.id()) ? now : ldap.orElseThrow().merge(now, old);
    registry.save();
    return linked;
  }

  /** Runs {@code withdraw} if that account is locked, removed or demoted before the agent stops. */
  public void noteIssued(String login, Runnable withdraw) {
    credentials.noteIssued(login, withdraw);
  }

  private Optional<Account> removedFromLdap(String typed) {
    return registry.owner(AccountNames.fold(typed)).filter(account -> !account.isLocal());
  }

  private Account get(String typed) {
    return names
        .resolve(typed)
        .or(() -> removedFromLdap(typed))
        .orElseThrow(() -> LocalUsers.notFound(typed));
  }

  private Account local(String typed) {
    Account account = registry.local(AccountNames.fold(typed)).orElseGet(() -> get(typed));
    if (!account.isLocal()) {
      throw new AuthException(
          Code.CONFLICT, Message.of("account-managed-by-ldap", account.login()));
    }
    return account;
  }

  /** Stops rechecking. */
  @Override
  public void close() {
    timer.shutdown();
    ldap.ifPresent(LdapAccounts::close);
    registry.saveIfPossible();
  }
}
