package community.cloudy.auth;

import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A person's account on this node. No other account ever gets its {@code login}, its {@code id} or
 * one of its {@code aliases}, even after it is removed. So whatever is stored under a login, here
 * or in an app, never passes to a namesake.
 *
 * @param login the key of its credentials, and the name that apps are told; a later namesake of
 *     {@code maria} gets {@code maria-2}
 * @param id 24 random hexadecimal digits
 * @param role for an LDAP account, the one that its groups or its grant gave it last
 * @param created when this node first knew of it
 * @param typed what its owner types to log in
 * @param aliases other logins of its LDAP entry, past and present
 * @param uuids of its LDAP entry, as search filters, the current first; empty until the directory
 *     shows one
 * @param visible whether the node can see its LDAP entry without the owner's password
 * @param directory what its LDAP entry said last
 * @param confirmed when all of that was last seen, to the day at least
 * @param granted the role that an admin has given this LDAP account, whatever its groups are
 */
public record Account(
    String login,
    String id,
    Origin origin,
    State state,
    Role role,
    Instant created,
    String typed,
    Set<String> aliases,
    Set<String> uuids,
    boolean visible,
    DirectoryState directory,
    Instant confirmed,
    Optional<Role> granted) {
  /** Who checks the password. */
  public enum Origin {
    /** This node. */
    LOCAL,
    /** The LDAP directory. */
    LDAP
  }

  /** Whether it may be used. */
  public enum State {
    /** It may. */
    ACTIVE,
    /** An admin has locked it. */
    LOCKED,
    /** The local user was removed, or the directory no longer has the entry or a role for it. */
    REMOVED,
    /**
     * Changed LDAP settings do not admit it, or the directory does not confirm it. Its credentials
     * are kept, and refused.
     */
    EXCLUDED,
    /** It has the login of an account with restrictions, and an admin has yet to decide. */
    WAITING
  }

  /** Copies the sets. */
  public Account {
    aliases = Set.copyOf(aliases);
    uuids = Collections.unmodifiableSet(new LinkedHashSet<>(uuids));
  }

  /** Returns the id that is the same at every node with its LDAP directory, or else {@link #id}. */
  public String sharedId() {
    return uuids.stream().findFirst().map(Account::idOf).orElse(id);
  }

  /** Returns the id that follows from a UUID or another text. */
  public static String idOf(String text) {
    return HexFormat.of().formatHex(Opaque.digest(Secret.of(text)), 0, 12);
  }

  Stream<String> names() {
    return Stream.concat(Stream.of(login), aliases.stream());
  }

  boolean isLocal() {
    return origin == Origin.LOCAL;
  }

  boolean exists() {
    return state != State.REMOVED;
  }

  /** Returns it as its line has it: the other states are marks, so that they outlast a lock. */
  Account stored() {
    return state == State.EXCLUDED || state == State.WAITING ? with(State.ACTIVE, role) : this;
  }

  Account with(State newState, Role newRole) {
    return new Account(
        login, id, origin, newState, newRole, created, typed, aliases, uuids, visible, directory,
        confirmed, granted);
  }

  Account with(DirectoryState said, Instant when) {
    return new Account(
        login, id, origin, state, role, created, typed, aliases, uuids, visible, said, when,
        granted);
  }

  Account withGranted(Optional<Role> grant) {
    return new Account(
        login, id, origin, state, role, created, typed, aliases, uuids, visible, directory,
        confirmed, grant);
  }

  /** Returns it with more names and UUIDs, as its entry was just found. */
  Account linked(
      String foundBy, Set<String> moreUuids, boolean isVisible, Stream<String> moreNames) {
    return new Account(
        login,
        id,
        origin,
        state,
        role,
        created,
        foundBy,
        Stream.concat(aliases.stream(), moreNames)
            .filter(name -> !name.equals(login))
            .collect(Collectors.toSet()),
        new LinkedHashSet<>(Stream.concat(moreUuids.stream().sorted(), uuids.stream()).toList()),
        isVisible,
        directory,
        confirmed,
        granted);
  }
}
