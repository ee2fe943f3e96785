package community.cloudy.auth;

import community.cloudy.auth.AccountMarks.Mark;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one account for each LDAP entry, and applies what the directory says to it and to its
 * credentials. Only proof ends them. Changed settings may be wrong, and an anonymous search may see
 * too little, so then they are kept but refused. Thread-safe; it neither asks the directory nor
 * saves the registry.
 */
final class LdapAccountSync {
  private static final Logger log = LoggerFactory.getLogger(LdapAccountSync.class);
  private static final int MAX_ALIASES = 32;

  /** For how long after a login that counts which only a login can see. */
  private static final Duration UNCONFIRMED = Duration.ofDays(1);

  private static final String NO_ROLE = "none of its groups has a role";

  private final UserDirectory directory;
  private final AccountRegistry registry;
  private final AccountMarks marks;
  private final AccountCredentials credentials;
  private final Profiles profiles;
  private final AccessRules rules;

  LdapAccountSync(
      UserDirectory directory,
      AccountRegistry registry,
      AccountCredentials credentials,
      Profiles profiles,
      AccessRules rules) {
    this.directory = directory;
    this.registry = registry;
    marks = registry.marks();
    this.credentials = credentials;
    this.profiles = profiles;
    this.rules = rules;
  }

  /** Returns the account of an entry whose owner has just logged in. */
  Account afterLogin(LdapEntry entry) {
    return link(entry, true, () -> true).orElseThrow();
  }

  /** Returns the account of an entry that a search has found; empty unless {@code isCurrent}. */
  Optional<Account> afterSearch(LdapEntry entry, BooleanSupplier isCurrent) {
    return link(entry, false, isCurrent);
  }

  /** The rules are read first, because their owners ask for accounts under their own locks. */
  private Optional<Account> link(LdapEntry entry, boolean byLogin, BooleanSupplier isCurrent) {
    List<Account> known = registry.accountsOf(entry);
    List<Account> earlier = known.isEmpty() ? registry.loggingInAs(entry.names()) : List.of();
    boolean mustWait = earlier.stream().anyMatch(this::isRestricted);
    boolean isNamed =
        known.stream()
            .filter(it -> !marks.wasAdmittedUnderTheseSettings(it.login()))
            .anyMatch(it -> rules.admit(it.with(entry.state(), it.confirmed())));
    synchronized (this) {
      if (!isCurrent.getAsBoolean()) {
        return Optional.empty();
      }
      Account before = accountOf(entry).orElseGet(() -> createFor(entry, earlier, mustWait));
      profiles.fromLdap(before.login(), entry.display(), entry.mail());
      return Optional.of(update(before, entry, byLogin, isNamed));
    }
  }

  /** A namesake would be rid of these limits, or of a rule that refuses them. */
  private boolean isRestricted(Account account) {
    return credentials.isRestricted(account, marks) || rules.name(account);
  }

  private Optional<Account> accountOf(LdapEntry entry) {
    // Earlier releases had an account for each login of an entry: the one used last goes on.
    return registry.accountsOf(entry).stream()
        .sorted(
            Comparator.comparing((Account one) -> !one.uuids().isEmpty())
                .thenComparing(Account::created)
                .thenComparing(Account::login)
                .reversed())
        .reduce((kept, other) -> other.uuids().isEmpty() ? merge(other, kept) : kept);
  }

  private Account createFor(LdapEntry entry, List<Account> earlier, boolean mustWait) {
    Account account = create(entry.login());
    marks.set(account.login(), Mark.NAMESAKE, !earlier.isEmpty());
    marks.set(account.login(), Mark.WAITING, mustWait);
    return account;
  }

  /** Returns a new account without an entry and without a role. */
  Account create(String name) {
    synchronized (registry) {
      Account account =
          registry.draft(
              registry.freeLogin(name), name, Account.Origin.LDAP, Role.GUEST, registry.now());
      marks.set(account.login(), Mark.NO_ROLE, true);
      registry.put(account);
      return account;
    }
  }

  private Account update(Account before, LdapEntry entry, boolean byLogin, boolean isNamed) {
    DirectoryState old = before.directory();
    boolean seesAll = byLogin || directory.seesGroups();
    boolean keepsHidden = !seesAll && isRecentlyConfirmed(before);
    DirectoryState state =
        keepsHidden ? entry.state().withHidden(old.hiddenGroups()) : entry.state();
    Account account =
        before.with(
            state,
            byLogin || state.hiddenGroups().isEmpty()
                ? confirmation(entry, state)
                : before.confirmed());
    synchronized (registry) {
      account =
          account.linked(
              entry.typed(),
              entry.uuids(),
              entry.visible(),
              entry.logins().stream()
                  .filter(name -> !registry.isTaken(name))
                  .limit(Math.max(0, MAX_ALIASES - account.aliases().size())));
      registry.put(account);
    }
    if (old.isKnown() && !old.passwordStamp().equals(state.passwordStamp())) {
      credentials.endLogins(account);
    }
    if (!state.names().containsAll(old.names())) {
      credentials.withdrawals().add(account.login());
    }
    if (!old.names().equals(state.names())) {
      credentials.sessions().tellWatchers();
    }
    boolean isProof =
        seesAll
            || (old.isKnown()
                && before.state() != Account.State.EXCLUDED
                && state.groups().containsAll(old.hiddenGroups()));
    return authorize(account, isProof, isNamed);
  }

  /** It is coarse, because each change writes the file. */
  private Instant confirmation(LdapEntry entry, DirectoryState state) {
    boolean needsLogins = !entry.visible() || !state.hiddenGroups().isEmpty();
    return registry.now().truncatedTo(needsLogins ? ChronoUnit.HOURS : ChronoUnit.DAYS);
  }

  private boolean isRecentlyConfirmed(Account account) {
    return registry.now().isBefore(account.confirmed().plus(UNCONFIRMED));
  }

  /**
   * Gives an account the role that follows from its groups and its grant. One that never had a role
   * stays without. One that loses it ends, unless a setting did that and a rule still names it.
   */
  private Account authorize(Account account, boolean isProof, boolean isNamed) {
    String login = account.login();
    Set<String> groups = account.directory().groups();
    Optional<Role> found = directory.role(groups, account.granted());
    marks.set(
        login,
        Mark.TENANT,
        directory.givesTenancy(groups) || account.granted().equals(Optional.of(Role.TENANT)));
    if (found.isEmpty() && !marks.has(login, Mark.NO_ROLE) && !(isNamed && account.exists())) {
      return isProof ? end(account, NO_ROLE) : exclude(account, "only a login can show its role");
    }
    Role role = found.orElse(Role.GUEST);
    if (isProof && marks.wasAdmittedUnderTheseSettings(login)) {
      credentials.changeRole(account, role);
    } else if (!role.includes(account.role())) {
      marks.set(login, Mark.LOWERED, true);
      credentials.endShortLived(account);
    }
    marks.set(login, Mark.NO_ROLE, found.isEmpty());
    marks.set(login, Mark.ROLE_UNCHECKED, false);
    marks.admit(login);
    registry.put(
        account.with(account.exists() ? account.stored().state() : Account.State.ACTIVE, role));
    return latest(account);
  }

  /**
   * Sets the role that an account has whatever its groups are, or takes that away. An account that
   * has ended comes back only once the directory shows its entry.
   */
  synchronized Account grant(Account asked, Optional<Role> role) {
    Account account = latest(asked).withGranted(role);
    registry.put(account);
    if (!account.exists()
        || account.state() == Account.State.EXCLUDED
        || (role.isEmpty() && asked.granted().isEmpty())) {
      return account;
    }
    return authorize(account, true, false);
  }

  /** Gives the entry of {@code from} to {@code into}, which is the same person's older account. */
  synchronized Account relink(Account from, Account into) {
    Account merged = merge(latest(from), latest(into));
    for (Mark settled : List.of(Mark.NAMESAKE, Mark.WAITING)) {
      marks.set(from.login(), settled, false);
      marks.set(into.login(), settled, false);
    }
    return authorize(
        merged.with(from.directory(), from.confirmed()), directory.seesGroups(), false);
  }

  /** Makes {@code from} a part of {@code into}; a lock on either holds for both. */
  private Account merge(Account from, Account into) {
    credentials.transfer(from, into.login());
    boolean locked = from.state() == Account.State.LOCKED || into.state() == Account.State.LOCKED;
    Account merged =
        into.linked(from.typed(), from.uuids(), from.visible(), from.names())
            .withGranted(into.granted().or(from::granted))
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

  /** Applies a search that has not found the account's own entry. */
  synchronized void afterMiss(Account account, UserDirectory.Presence answer) {
    if (answer instanceof UserDirectory.Replaced) {
      exclude(account, "another entry has its name");
    } else if (answer == UserDirectory.Missing.GONE) {
      end(account, "no such entry");
    } else if (!isRecentlyConfirmed(account)) {
      exclude(account, "only a login can show its entry");
    }
  }

  private Account exclude(Account account, String why) {
    if (account.exists()) {
      credentials.exclude(account, marks, why);
    }
    return latest(account);
  }

  private Account end(Account account, String why) {
    String login = account.login();
    boolean isHolder = credentials.holders().contains(login);
    if (account.exists()
        && !marks.wasAdmittedUnderTheseSettings(login)
        && (marks.wasAdmitted(login) || isHolder)) {
      return exclude(account, why);
    }
    boolean wasActive = account.stored().state() == Account.State.ACTIVE;
    if (wasActive) {
      registry.put(account.with(Account.State.REMOVED, account.role()));
      log.info("LDAP account ended login={} reason={}", login, why);
      credentials.audit("user.end", login, why);
    }
    if (wasActive || isHolder) {
      credentials.revoke(account);
    }
    return latest(account);
  }

  private Account latest(Account account) {
    return registry.owner(account.login()).orElse(account);
  }
}
