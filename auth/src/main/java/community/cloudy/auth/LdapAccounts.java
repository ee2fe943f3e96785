package community.cloudy.auth;

import community.cloudy.auth.AccountMarks.Mark;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the directory about names and accounts, and has {@link LdapAccountSync} apply the answers.
 * Thread-safe; no lock is held while the directory is asked.
 */
final class LdapAccounts {
  private static final Logger log = LoggerFactory.getLogger(LdapAccounts.class);
  private static final Duration RETRY = Duration.ofSeconds(30);

  private final UserDirectory directory;
  private final AccountRegistry registry;
  private final AccountMarks marks;
  private final AccountCredentials credentials;
  private final LdapAccountSync sync;
  private final Map<String, Instant> asked = new ConcurrentHashMap<>();
  private volatile Instant failed = Instant.MIN;
  private volatile boolean checkedOnce;
  private volatile boolean idRead;
  private boolean closed;

  LdapAccounts(
      UserDirectory directory,
      AccountRegistry registry,
      AccountCredentials credentials,
      Profiles profiles,
      AccessRules rules) {
    this.directory = directory;
    this.registry = registry;
    marks = registry.marks();
    this.credentials = credentials;
    sync = new LdapAccountSync(directory, registry, credentials, profiles, rules);
  }

  LdapAccountSync sync() {
    return sync;
  }

  /** Returns the role that the account's groups give it. */
  Optional<Role> roleOfGroups(Account account) {
    return directory.role(account.directory().groups(), Optional.empty());
  }

  /**
   * Returns the account of the entry that {@code name} logs in to today.
   *
   * @throws AuthException {@link Code#UNAVAILABLE} if no server answers
   */
  Optional<Account> find(LoginName name) {
    Optional<Account> account = entry(name).flatMap(it -> sync.afterSearch(it, () -> true));
    registry.saveIfPossible();
    return account;
  }

  /** Looks as {@link #find} does, but makes no account. */
  Optional<LdapEntry> entry(LoginName name) {
    UserDirectory.Presence answer =
        noted(directory.find(name))
            .orElseThrow(
                () -> new AuthException(Code.UNAVAILABLE, Message.of("account-name-unchecked")));
    return answer instanceof UserDirectory.Present found
        ? Optional.of(found.entry())
        : Optional.empty();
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
  void close() {
    synchronized (sync) {
      closed = true;
    }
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
        accounts.isEmpty() ? Optional.of(Map.of()) : noted(directory.recheck(accounts));
    answers.ifPresent(all -> all.forEach(this::apply));
    registry.saveIfPossible();
    return answers.isPresent();
  }

  private void apply(Account account, UserDirectory.Presence answer) {
    // A login or an admin may have changed the account since the question.
    BooleanSupplier isCurrent =
        () -> !closed && registry.owner(account.login()).equals(Optional.of(account));
    try {
      if (answer instanceof UserDirectory.Present present) {
        var unused = sync.afterSearch(present.entry(), isCurrent);
        return;
      }
      if (answer instanceof UserDirectory.Replaced replaced) {
        var unused = sync.afterSearch(replaced.namesake(), isCurrent);
      }
      synchronized (sync) {
        if (isCurrent.getAsBoolean()) {
          sync.afterMiss(account, answer);
        }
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
                if (!id.isEmpty()) {
                  registry.setDirectoryId(directory.address(), id);
                }
                registry.saveIfPossible();
              });
    }
    return registry.directoryId(directory.address());
  }
}
