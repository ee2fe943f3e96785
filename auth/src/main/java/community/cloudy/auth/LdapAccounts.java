package community.cloudy.auth;

import community.cloudy.auth.AccountMarks.Mark;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one account for each LDAP entry, and ends the credentials of those whose entry is gone.
 * Only settings that once admitted an account can end it: under others it is excluded, because they
 * may be wrong. Thread-safe; no lock is held while the directory is asked.
 */
final class LdapAccounts {
  private static final Logger log = LoggerFactory.getLogger(LdapAccounts.class);
  private static final Duration RETRY = Duration.ofSeconds(30);
  private static final int MAX_ALIASES = 32;

  private final UserDirectory directory;
  private final AccountRegistry registry;
  private final AccountMarks marks;
  private final AccountCredentials credentials;
  private final Map<String, Instant> asked = new ConcurrentHashMap<>();
  private volatile Instant failed = Instant.MIN;
  private volatile boolean checkedOnce;
  private volatile boolean idRead;
  private boolean closed;

  LdapAccounts(UserDirectory directory, AccountRegistry registry, AccountCredentials credentials) {
    this.directory = directory;
    this.registry = registry;
    marks = registry.marks();
    this.credentials = credentials;
  }

  /** Returns the entry's account, which is made or brought up to date. Does not save. */
  synchronized Account link(LdapEntry entry, Optional<Role> role, boolean tenant) {
    Account account = link(entry, role);
    marks.set(account.login(), Mark.TENANT, tenant);
    marks.set(account.login(), Mark.ROLE_UNCHECKED, false);
    return account;
  }

  private Account link(LdapEntry entry, Optional<Role> role) {
    // Earlier releases had an account for each login of an entry: the one used last goes on.
    List<Account> same =
        registry
            .all()
            .filter(entry::belongsTo)
            .sorted(
                Comparator.comparing((Account one) -> !one.uuids().isEmpty())
                    .thenComparing(Account::created)
                    .thenComparing(Account::login)
                    .reversed())
            .toList();
    Account account = same.isEmpty() ? create(entry.login(), role.orElse(Role.GUEST)) : same.get(0);
    for (Account other : same.stream().skip(1).filter(one -> one.uuids().isEmpty()).toList()) {
      account = merge(other, account);
    }
    Account before = account;
    synchronized (registry) {
      account =
          account.linked(
              entry,
              entry.logins().stream()
                  .filter(name -> !registry.isTaken(name))
                  .limit(Math.max(0, MAX_ALIASES - account.aliases().size())));
      registry.put(account);
    }
    if (role.isEmpty()) {
      return end(account, "none of its groups has a role");
    }
    changeRole(before, role.get());
    marks.admit(account.login());
    account =
        account.with(
            account.exists() ? account.stored().state() : Account.State.ACTIVE, role.get());
    registry.put(account);
    return account;
  }

  private synchronized Account link(UserDirectory.Present found) {
    if (directory.seesGroups()) {
      return link(found.entry(), found.role(), found.tenant());
    }
    Role known =
        registry
            .all()
            .filter(found.entry()::belongsTo)
            .map(Account::role)
            .max(Comparator.naturalOrder())
            .or(() -> directory.everybodysRole().filter(Role.TENANT::equals))
            .orElse(Role.GUEST);
    return link(found.entry(), Optional.of(known));
  }

  private void changeRole(Account before, Role role) {
    String login = before.login();
    if (!marks.wasAdmittedUnderTheseSettings(login)) {
      marks.set(login, Mark.ROLE_UNCHECKED, true);
    }
    if (!marks.has(login, Mark.ROLE_UNCHECKED)) {
      credentials.changeRole(before, role);
    } else if (!role.includes(before.role())) {
      marks.set(login, Mark.LOWERED, true);
      credentials.endShortLived(before);
    }
  }

  Account create(String name, Role role) {
    synchronized (registry) {
      Account account =
          registry.draft(registry.freeLogin(name), name, Account.Origin.LDAP, role, registry.now());
      registry.put(account);
      return account;
    }
  }

  /** Makes {@code from} a part of {@code into}; a lock on either holds for both. */
  synchronized Account merge(Account from, Account into) {
    credentials.transfer(from, into.login());
    boolean locked = from.state() == Account.State.LOCKED || into.state() == Account.State.LOCKED;
    Account merged =
        into.linked(
                new LdapEntry(
                    from.login(), from.typed(), Set.of(), from.uuids(), from.visible(), ""),
                from.names())
            .with(
                locked ? Account.State.LOCKED : Account.State.ACTIVE,
                into.role().includes(from.role()) ? into.role() : from.role());
    registry.put(merged);
    for (Mark limit : List.of(Mark.LOWERED, Mark.FRIEND)) {
      if (marks.has(from.login(), limit)) {
        marks.set(into.login(), limit, true);
      }
    }
    if (marks.wasAdmittedUnderTheseSettings(from.login())) {
      marks.admit(into.login());
    }
    log.info(
        "Two accounts of one LDAP entry are merged from={} into={}", from.login(), into.login());
    return merged;
  }

  private synchronized Account end(Account asked, String why) {
    Account account = registry.owner(asked.login()).orElse(asked);
    String login = account.login();
    if (account.exists()
        && !marks.wasAdmittedUnderTheseSettings(login)
        && (marks.wasAdmitted(login) || credentials.holders().contains(login))) {
      credentials.exclude(account, marks, why);
      return registry.owner(login).orElse(account);
    }
    if (account.stored().state() == Account.State.ACTIVE) {
      account = account.with(Account.State.REMOVED, account.role());
      registry.put(account);
      log.info("LDAP account ended login={} reason={}", account.login(), why);
      credentials
          .signIn()
          .login()
          .audit()
          .recordUnknown("LDAP", "ldap", "user.end", account.login(), AuditEntry.Outcome.DONE, why);
    }
    credentials.revoke(account);
    return account;
  }

  /**
   * Returns the account of the entry that {@code name} logs in to today.
   *
   * @throws AuthException {@link Code#UNAVAILABLE} if no server answers
   */
  Optional<Account> find(LoginName name) {
    Optional<Account> account = entry(name).map(this::link);
    registry.saveIfPossible();
    return account;
  }

  /** Looks as {@link #find} does, but makes no account. */
  Optional<UserDirectory.Present> entry(LoginName name) {
    UserDirectory.Presence answer =
        noted(directory.find(name))
            .orElseThrow(
                () -> new AuthException(Code.UNAVAILABLE, Message.of("account-name-unchecked")));
    return answer instanceof UserDirectory.Present found ? Optional.of(found) : Optional.empty();
  }

  /** Looks as {@link #find} does, but does not wait again for a directory that has just failed. */
  Optional<Account> findIfReachable(LoginName name) {
    try {
      return isDown() ? Optional.empty() : find(name);
    } catch (AuthException e) {
      log.debug("A login was not looked up reason={}", e.getMessage());
      return Optional.empty();
    }
  }

  /** Tells whether somebody who was not found may have an entry all the same. */
  boolean mayHideEntries() {
    return isDown() || !directory.searchesAtLogin();
  }

  /** Makes a recheck that is still under way change nothing. */
  synchronized void close() {
    closed = true;
  }

  boolean isDown() {
    return directory.clock().instant().isBefore(failed.plus(RETRY));
  }

  /** Tells whether a question that callers repeat may be put to the directory again. */
  boolean isDue(String question) {
    Instant now = directory.clock().instant();
    asked.values().removeIf(time -> !now.isBefore(time.plus(RETRY)));
    return !isDown() && asked.putIfAbsent(question, now) == null;
  }

  private <T> Optional<T> noted(Optional<T> answer) {
    failed = answer.isPresent() ? Instant.MIN : directory.clock().instant();
    return answer;
  }

  /** Rechecks everybody who holds something and, once, the accounts that are in doubt. */
  void recheckHolders() {
    Set<String> holders = credentials.holders();
    checkedOnce |=
        recheck(
            registry
                .all()
                .filter(account -> !account.isLocal())
                .filter(
                    account ->
                        holders.contains(account.login())
                            || (!checkedOnce && account.exists() && isInDoubt(account)))
                .toList());
  }

  private boolean isInDoubt(Account account) {
    String login = account.login();
    return account.uuids().isEmpty()
        || marks.has(login, Mark.EXCLUDED)
        || (marks.wasAdmitted(login) && !marks.wasAdmittedUnderTheseSettings(login));
  }

  /** Asks the directory about these accounts; tells whether it answered. */
  boolean recheck(List<Account> accounts) {
    Optional<Map<Account, UserDirectory.Presence>> answers =
        accounts.isEmpty() ? Optional.of(Map.of()) : noted(ask(accounts));
    answers.ifPresent(all -> all.forEach(this::apply));
    registry.saveIfPossible();
    return answers.isPresent();
  }

  private Optional<Map<Account, UserDirectory.Presence>> ask(List<Account> accounts) {
    Optional<String> known = registry.directoryId(directory.address());
    Optional<String> id = directory.id();
    if (id.isEmpty()) {
      return Optional.empty();
    } else if (known.isEmpty()) {
      setId(id.get());
    }
    Optional<Map<Account, UserDirectory.Presence>> answers = directory.recheck(accounts);
    if (known.isPresent() && !known.equals(id)) {
      // A spare server that is no replica has the same people under other UUIDs.
      answers.ifPresent(
          all ->
              all.entrySet()
                  .removeIf(
                      it -> it.getValue() == UserDirectory.Missing.GONE && hasName(it.getKey())));
    }
    return answers;
  }

  private boolean hasName(Account account) {
    return !directory
        .find(new LoginName(account.typed()))
        .equals(Optional.of(UserDirectory.Missing.GONE));
  }

  private void setId(String id) {
    if (!id.isEmpty()) {
      registry.setDirectoryId(directory.address(), id);
    }
  }

  private synchronized void apply(Account account, UserDirectory.Presence answer) {
    try {
      if (closed || !registry.owner(account.login()).equals(Optional.of(account))) {
        log.debug("A recheck is out of date login={}", account.login());
      } else if (answer instanceof UserDirectory.Present present) {
        link(present);
      } else if (answer == UserDirectory.Missing.GONE) {
        end(account, "no such entry");
      }
    } catch (AuthException e) {
      log.warn(
          "Could not update an LDAP account login={} reason={}", account.login(), e.getMessage());
    }
  }

  /** Returns the directory's id, as last read if no server answers. */
  Optional<String> directoryId() {
    if (!idRead && isDue("")) {
      noted(directory.id())
          .ifPresent(
              id -> {
                idRead = true;
                setId(id);
                registry.saveIfPossible();
              });
    }
    return registry.directoryId(directory.address());
  }
}
