package community.cloudy.auth;

import community.cloudy.auth.AccountMarks.Mark;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * LDAP entries that have the login of an earlier account, as all have after the directory was
 * rebuilt. Each has an account of its own until an admin says that it is the same person.
 * Thread-safe; relinking blocks while the directory is asked, and throws {@link AuthException} to
 * refuse.
 */
public final class Namesakes {
  private final AccountRegistry registry;
  private final Optional<LdapAccounts> ldap;

  /** A new entry's account, and the account that had its login before. */
  public record Namesake(Account account, Account earlier) {}

  Namesakes(AccountRegistry registry, Optional<LdapAccounts> ldap) {
    this.registry = registry;
    this.ldap = ldap;
  }

  /** Returns the logins of the accounts that are refused until an admin decides, sorted. */
  public List<String> waiting() {
    return registry
        .all()
        .filter(it -> it.state() == Account.State.WAITING)
        .map(Account::login)
        .sorted()
        .toList();
  }

  /** Asks the directory about all accounts, and returns the undecided namesakes by login. */
  public List<Namesake> find() {
    List<Account> all = registry.all().filter(it -> !it.isLocal()).toList();
    if (!ldap.map(it -> it.recheck(all)).orElse(true)) {
      throw new AuthException(Code.UNAVAILABLE, Message.of("account-name-unchecked"));
    }
    List<Namesake> found =
        registry
            .all()
            .filter(it -> registry.marks().has(it.login(), Mark.NAMESAKE))
            .sorted(Comparator.comparing(Account::login))
            .flatMap(it -> earlier(it).map(earlier -> new Namesake(it, earlier)).stream())
            .toList();
    // One that has been replaced in turn was somebody else than the account before it.
    Set<String> replaced = found.stream().map(it -> it.earlier().id()).collect(Collectors.toSet());
    return found.stream().filter(it -> !replaced.contains(it.account().id())).toList();
  }

  /** A renamed entry's account logs in by its new name, so it is nobody's earlier account. */
  private Optional<Account> earlier(Account namesake) {
    Comparator<Account> age =
        Comparator.comparing(Account::created)
            .thenComparing(it -> it.login().length())
            .thenComparing(Account::login);
    return registry.loggingInAs(Set.of(namesake.typed())).stream()
        .filter(it -> age.compare(it, namesake) < 0)
        .max(age);
  }

  /** Gives each entry of {@link #find} its earlier account, and returns those. */
  public List<Account> relinkAll() {
    List<Account> linked =
        find().stream()
            .map(it -> ldap.orElseThrow().sync().relink(it.account(), it.earlier()))
            .toList();
    registry.save();
    return linked;
  }

  /** Gives an account to the entry that has its name now. */
  public Account relink(String login) {
    Account old =
        registry.owner(AccountNames.fold(login)).orElseThrow(() -> LocalUsers.notFound(login));
    Account now =
        ldap.filter(any -> !old.isLocal())
            .flatMap(it -> it.find(new LoginName(old.typed())).or(() -> newest(old)))
            .orElseThrow(
                () ->
                    new AuthException(
                        Code.CONFLICT, Message.of("account-not-relinked", old.login())));
    Account linked = old;
    if (!now.id().equals(old.id())) {
      linked = ldap.orElseThrow().sync().relink(now, old);
    } else if (registry.marks().has(now.login(), Mark.NAMESAKE) && earlier(now).isPresent()) {
      // The admin has named the account that waits.
      linked = ldap.orElseThrow().sync().relink(now, earlier(now).orElseThrow());
    }
    registry.save();
    return linked;
  }

  /** An entry that only its owner can read has an account since their login. */
  private Optional<Account> newest(Account old) {
    return registry.loggingInAs(Set.of(old.typed())).stream()
        .filter(it -> it.exists() && !it.id().equals(old.id()))
        .max(Comparator.comparing(Account::created));
  }

  /** Notes that an account is another person than those who had its login. */
  void settle(String login) {
    registry.marks().set(login, Mark.NAMESAKE, false);
    registry.marks().set(login, Mark.WAITING, false);
  }
}
