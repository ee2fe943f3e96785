package community.cloudy.auth;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What logins and accounts ask of the community's LDAP directory. Thread-safe; a method that
 * returns nothing when no server answers blocks for as long as the configured timeouts let it.
 */
public interface UserDirectory {
  /** What the directory says about a name or an account. */
  sealed interface Presence {}

  /** The entry is there. */
  record Present(LdapEntry entry) implements Presence {}

  /** The account's entry is gone, and another has its name. */
  record Replaced(LdapEntry namesake) implements Presence {}

  /** Why there is no entry to return. */
  enum Missing implements Presence {
    /** There is no such entry, it is disabled, or {@code user_filter} no longer matches it. */
    GONE,
    /** The answer proves nothing. */
    UNKNOWN
  }

  /** Checks a login and a password; blocks. */
  Verdict authenticate(LoginName name, Secret password);

  /** Looks for the one entry that {@code name} logs in to; empty if no server answers. */
  Optional<Presence> find(LoginName name);

  /** Looks for the entries of these accounts, also under new names; empty if no server answers. */
  Optional<Map<Account, Presence>> recheck(List<Account> accounts);

  /**
   * Returns the id of the entry at {@code base}, which tells one directory from another. It is
   * blank if the directory shows none, and empty if no server answers.
   */
  Optional<String> id();

  /** Tells whether a search sees all that a login sees; an anonymous one may not. */
  boolean seesGroups();

  /** Tells whether only those can log in whom a search finds. */
  boolean searchesAtLogin();

  /** Returns the highest of a granted role and the roles of some groups; empty if there is none. */
  Optional<Role> role(Set<String> groups, Optional<Role> granted);

  /** Tells whether some groups give the right to be hosted. */
  boolean givesTenancy(Set<String> groups);

  /** Returns a digest of the settings that decide who is admitted. */
  String settings();

  /** Returns a line for each group that has a role: the role, a space and a digest. */
  Set<String> grants();

  /** Returns what changes when another directory is configured. */
  String address();

  /** Returns a clock that nobody sets. */
  InstantSource clock();
}
