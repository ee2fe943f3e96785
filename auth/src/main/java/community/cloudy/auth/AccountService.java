package community.cloudy.auth;

import community.cloudy.auth.AccountMarks.Mark;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.TaskQueue;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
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

  /** For how long device passwords outlast an outage of the directory. */
  private static final Duration DEVICES_OFFLINE = Duration.ofDays(90);

  private final LocalUsers users;
  private final AccountRegistry registry;
  private final AccountCredentials credentials;
  private final Optional<LdapAccounts> ldap;
  private final AccountNames names;
  private final Profiles profiles;
  private final AppVisitors visitors;
  private final PasswordRecovery recovery;
  private final ScheduledExecutorService timer = TaskQueue.serial("ldap-recheck");
  private final AccessRules rules = new AccessRules();

  private AccountService(
      Path path, Optional<? extends UserDirectory> directory, AccountCredentials credentials) {
    this.credentials = credentials;
    users = credentials.signIn().login().locals();
    registry = new AccountRegistry(path, users);
    profiles = new Profiles(path.resolveSibling("profiles"));
    ldap = directory.map(found -> new LdapAccounts(found, registry, credentials, profiles, rules));
    names = new AccountNames(registry, ldap);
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
        new AccountCredentials(
            sessions, tokens, invites, signIn, new ConcurrentHashMap<>(), new Withdrawals());
    signIn.devices().onRevoke(credentials.withdrawals()::add);
    AccountService service = new AccountService(path, directory, credentials);
    AccountMigration migration =
        new AccountMigration(path.resolveSibling(""), service.registry, credentials);
    if (!service.registry.isStored()) {
      migration.register(directory.isPresent());
    }
    migration.moveGroups(service.profiles);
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
   * Logs out an LDAP account, and makes it at most a friend until the directory confirms its role.
   * That may be down, or show groups only at a login.
   */
  private void distrustRole(Account account) {
    registry.marks().set(account.login(), Mark.ROLE_UNCHECKED, true);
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

  /** Returns the new LDAP entries that have an earlier account's login. */
  public Namesakes namesakes() {
    return new Namesakes(registry, ldap);
  }

  /** Returns where the node says what its access rules name. */
  public AccessRules rules() {
    return rules;
  }

  /** Returns how often people have lost access. */
  public Withdrawals withdrawals() {
    return credentials.withdrawals();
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

  /** Returns the LDAP accounts that are locked, wait for an admin or have a second factor. */
  public List<Account> restricted() {
    return list().stream()
        .filter(it -> !it.isLocal() && it.exists())
        .filter(it -> credentials.isRestricted(it, registry.marks()))
        .toList();
  }

  /**
   * Returns who showed a credential, with no higher role than their account has now; empty if it is
   * locked, removed or has expired. Never blocks.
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
          .filter(any -> account.exists() ? isUsable(account) : UnixUsers.exists(person.login()));
    }
    Role role = account.role().includes(person.role()) ? person.role() : account.role();
    return Optional.of(new Person(account.login(), profiles.display(person), role, person.means()))
        .filter(
            any ->
                isUsable(account) && account.isLocal() == (person.means() == Person.Means.LOCAL));
  }

  private boolean isUsable(Account account) {
    return account.state() == Account.State.ACTIVE
        && !account.directory().hasExpired(registry.now());
  }

  /** Returns the owner of a device password as they are now, if they may come in. Never blocks. */
  public Optional<Person> device(Secret password) {
    return credentials
        .signIn()
        .devices()
        .verify(password, it -> owner(it).isPresent())
        .flatMap(this::owner);
  }

  private Optional<Person> owner(Devices.Device device) {
    Person.Means means = device.isLocal() ? Person.Means.LOCAL : Person.Means.LDAP;
    return current(new Person(device.owner(), device.owner(), Role.ADMIN, means))
        .filter(any -> registry.owner(device.owner()).isPresent())
        .filter(any -> expiry(device).filter(it -> !registry.now().isBefore(it)).isEmpty())
        .map(credentials.signIn().rules()::limited);
  }

  /** Returns when a device password ends unless the directory confirms its owner before. */
  public Optional<Instant> expiry(Devices.Device device) {
    return registry
        .owner(device.owner())
        .filter(it -> !it.isLocal())
        .map(it -> it.confirmed().plus(DEVICES_OFFLINE));
  }

  /** Returns who the directory has just accepted, under their account's login. */
  Person link(LdapEntry entry) {
    Account account = ldap.orElseThrow().sync().afterLogin(entry);
    registry.saveIfPossible();
    return new Person(account.login(), entry.display(), account.role(), Person.Means.LDAP);
  }

  /** Says why an LDAP user may not log in although their password is right; for the audit log. */
  Optional<String> refusal(Person person, Login.Purpose purpose) {
    Account account = registry.owner(person.login()).orElse(null);
    if (account == null || account.isLocal() || account.state() == Account.State.LOCKED) {
      return Optional.of("the account is locked at this node");
    } else if (registry.marks().has(account.login(), Mark.WAITING)) {
      return Optional.of("the entry has an earlier account's login, and waits for an admin");
    } else if (account.directory().hasExpired(registry.now())) {
      return Optional.of("the entry has expired");
    }
    boolean isAdmitted =
        purpose == Login.Purpose.COMMUNITY
            || (isUsable(account) && (family().hasRole(account) || rules.admit(account)));
    return isAdmitted
        ? Optional.empty()
        : Optional.of("they have no role, and no access rule names them");
  }

  /** Returns those of the active local accounts that have one of these ids. */
  public AccountExport export(Set<String> ids) {
    List<Account> chosen =
        list().stream()
            .filter(
                it -> it.isLocal() && it.state() == Account.State.ACTIVE && ids.contains(it.id()))
            .toList();
    Set<String> logins = chosen.stream().map(Account::login).collect(Collectors.toSet());
    FactorRules factorRules = credentials.signIn().rules();
    return new AccountExport(
        users.export(
            logins, login -> factorRules.isRequired() && factorRules.factors().of(login).isEmpty()),
        registry.export(chosen),
        factorRules.factors().export(logins),
        chosen.stream().flatMap(it -> credentials.signIn().devices().export(it).stream()).toList(),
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
    return add(typed, name -> create(name, role, password));
  }

  private Account add(String typed, Function<String, Account> create) {
    String name = AccountNames.username(typed);
    if (LocalUsers.isName(name)) {
      ldap.ifPresent(accounts -> accounts.findIfReachable(new LoginName(name)));
    }
    Account account = create.apply(name);
    profiles.begin(account.login(), typed.equals(name) ? "" : typed, "");
    return account;
  }

  /** Adds a local friend with a password that nobody knows. They are at no moment of the family. */
  public Account addFriend(String typed) {
    return add(
        typed,
        name -> {
          synchronized (registry) {
            if (LocalUsers.isName(name) && registry.local(name).isEmpty()) {
              family().set(registry.freeLogin(name), false);
              registry.save();
            }
            return create(name, Role.GUEST, Opaque.next("", new SecureRandom()));
          }
        });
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
            || rules.name(login)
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

  /**
   * Takes a guest out of the household, or into it. An LDAP user without a role becomes a guest.
   */
  public Account setFriend(String typed, boolean friend) {
    Account account = get(typed);
    if (lacksRole(account)) {
      // The mark comes first, so that a friend is at no moment of the family.
      family().set(account.login(), !friend);
      account = grant(account, Optional.of(Role.GUEST));
    }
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

  private boolean lacksRole(Account account) {
    return !account.isLocal()
        && account.granted().isEmpty()
        && (account.directory().isKnown() || !family().hasRole(account))
        && ldap.flatMap(it -> it.roleOfGroups(account)).isEmpty();
  }

  /**
   * Gives a local user another role and logs them out, or an LDAP user a role that they have
   * whatever their groups are. Their tokens are lowered, never raised.
   */
  public Account setRole(String typed, Role role) {
    Account account = registry.local(AccountNames.fold(typed)).orElseGet(() -> get(typed));
    if (!account.isLocal()) {
      Optional<Role> higher =
          ldap.flatMap(it -> it.roleOfGroups(account)).filter(it -> !role.includes(it));
      if (higher.isPresent()) {
        throw new AuthException(
            Code.CONFLICT, Message.of("role-from-groups", account.login(), higher.get().word()));
      }
      return grant(account, Optional.of(role));
    }
    if (role != account.role()) {
      users.checkRole(account.login(), role);
      if (account.role() == Role.TENANT) {
        setTenant(account.login(), true);
      }
      credentials.changeRole(account, role);
      users.setRole(account.login(), role);
      family().add(account.login());
      registry.saveIfPossible();
      credentials.logOut(account.login());
      // A code for a guest's account must not become one for an admin's.
      credentials.invites().withdrawResets(account.login());
    }
    return account.with(account.state(), role);
  }

  /** Leaves an LDAP user with what their groups give them. */
  public Account withdrawRole(String typed) {
    Account account = get(typed);
    if (account.isLocal()) {
      throw new AuthException(Code.CONFLICT, Message.of("role-of-local-user", account.login()));
    }
    return grant(account, Optional.empty());
  }

  private Account grant(Account account, Optional<Role> role) {
    LdapAccounts accounts =
        ldap.orElseThrow(
            () ->
                new AuthException(
                    Code.CONFLICT, Message.of("account-not-in-ldap", account.login())));
    Account granted = accounts.sync().grant(account, role);
    boolean unused = accounts.recheck(List.of(granted));
    Account now = registry.owner(account.login()).orElseThrow();
    if (role.isPresent() && !now.exists()) {
      accounts.sync().grant(now, account.granted());
      throw new AuthException(
          Code.CONFLICT, Message.of("account-entry-not-shown", account.login()));
    }
    registry.save();
    return now;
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
                                    .map(name -> accounts.sync().create(name.text()))))
            .orElseThrow(() -> LocalUsers.notFound(typed));
    Account locked = setState(account, Account.State.LOCKED);
    credentials.suspend(locked);
    registry.save();
    return locked;
  }

  /** Lets a locked account in again, or one that waits as another person than its namesake. */
  public Account unlock(String typed) {
    Account account = setState(get(typed), Account.State.ACTIVE);
    namesakes().settle(account.login());
    registry.save();
    return account;
  }

  private Account setState(Account account, Account.State state) {
    if (!account.isLocal()) {
      // Under the same lock as logins, so that none of them writes the old state back.
      synchronized (ldap.isPresent() ? ldap.get().sync() : registry) {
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
    // An excluded account's name may already be what a namesake types.
    Account account =
        removedFromLdap(typed)
            .filter(it -> it.state() == Account.State.EXCLUDED)
            .orElseGet(() -> get(typed));
    if (account.isLocal()) {
      // The name must be on disk as taken before the user goes.
      registry.save();
      users.remove(account.login());
    } else {
      setState(account, Account.State.LOCKED);
      ldap.ifPresent(it -> it.sync().grant(account, Optional.empty()));
    }
    credentials.revoke(account);
    credentials.signIn().rules().forget(account.login());
    profiles.forget(account.login());
    visitors.forget(account.login());
    registry.save();
    return account;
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
