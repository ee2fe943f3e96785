package community.cloudy.auth;

import java.text.Normalizer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds accounts by name or id. Thread-safe; a method blocks only if it says so. */
public final class AccountNames {
  private final AccountRegistry registry;
  private final Optional<LdapAccounts> ldap;

  AccountNames(AccountRegistry registry, Optional<LdapAccounts> ldap) {
    this.registry = registry;
    this.ldap = ldap;
  }

  /** Returns a name in the spelling in which logins are compared; unchanged if it is no login. */
  public static String fold(String typed) {
    return LoginName.parse(typed).map(LoginName::text).orElse(typed);
  }

  /**
   * Returns the local login for a name as people write it: {@code nuria-puig} for Núria Puig. The
   * dashboard's {@code username} does the same.
   */
  public static String username(String typed) {
    String plain =
        Normalizer.normalize(fold(typed), Normalizer.Form.NFKD)
            .replaceAll("[\\p{M}·'’]", "")
            .replaceAll("\\s+", "-");
    return LocalUsers.isName(plain) ? plain : fold(typed);
  }

  /** Returns the known LDAP account that logs in by that name; directories ignore extra blanks. */
  public Optional<Account> inDirectory(String typed) {
    return known(typed)
        .or(() -> known(fold(typed).replaceAll(" +", " ")))
        .filter(it -> !it.isLocal());
  }

  /** Returns the one account that a stored login means, removed or not. */
  public Optional<Account> owner(String login) {
    return registry.owner(login);
  }

  /** Returns the same after asking the directory for a UUID that is not known yet; may block. */
  public Optional<Account> linkedOwner(String login) {
    if (owner(login)
        .filter(account -> account.isLocal() || !account.exists() || !account.uuids().isEmpty())
        .isEmpty()) {
      ldap.filter(accounts -> accounts.isDue(login))
          .ifPresent(accounts -> LoginName.parse(login).ifPresent(accounts::findIfReachable));
    }
    return owner(login);
  }

  /**
   * Returns the account that somebody means who types that name today: the one listed under it,
   * else the one that logs in with it. Blocks while the directory is asked.
   */
  public Optional<Account> resolve(String typed) {
    String name = fold(typed);
    listed(name)
        .filter(account -> !account.isLocal())
        .ifPresent(
            account ->
                ldap.filter(accounts -> !accounts.isDown())
                    .ifPresent(accounts -> accounts.recheck(List.of(account))));
    return listed(name)
        .or(() -> registry.local(name))
        .or(
            () ->
                ldap.flatMap(accounts -> LoginName.parse(name).flatMap(accounts::findIfReachable)))
        .or(() -> known(name))
        .or(() -> registry.local(username(name)));
  }

  /** Resolves a name without asking the directory. */
  public Optional<Account> known(String typed) {
    String name = fold(typed);
    return listed(name)
        .or(() -> registry.local(name))
        .or(
            () ->
                registry
                    .all()
                    .filter(account -> account.exists() && account.typed().equals(name))
                    .max(Comparator.comparing(Account::created)))
        .or(() -> owner(name).filter(Account::exists));
  }

  private Optional<Account> listed(String name) {
    return owner(name)
        .filter(account -> account.exists() && account.login().equals(name))
        .filter(account -> account.state() != Account.State.EXCLUDED);
  }

  /** Returns the account that has this among its {@link #ids}. */
  public Optional<Account> withId(String id) {
    return registry.all().filter(account -> ids(account).contains(id)).findFirst();
  }

  /** Returns every id that may have been given out for an account. */
  public Set<String> ids(Account account) {
    Set<String> ids = new HashSet<>(Set.of(account.id()));
    account.uuids().forEach(uuid -> ids.add(Account.idOf(uuid)));
    account.names().forEach(name -> ids.add(idOfName(name)));
    return ids;
  }

  /** Returns an id for the account that first gets this name here; no other node knows it. */
  public String idOfName(String name) {
    return registry.idOfName(name);
  }

  /** Returns an id of the LDAP directory, from the UUID of its base entry; may block. */
  public Optional<String> directoryId() {
    return ldap.flatMap(LdapAccounts::directoryId);
  }
}
