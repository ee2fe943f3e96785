package community.cloudy.auth;

import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashSet;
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
 * @param role for an LDAP account, the one that the directory gave it last
 * @param created when this node first knew of it
 * @param typed what its owner types to log in
 * @param aliases other logins of its LDAP entry, past and present
 * @param uuids of its LDAP entry, as search filters, the current first; empty until the directory
 *     shows one
 * @param visible whether the node can see its LDAP entry without the owner's password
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
    boolean visible) {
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
    /** Changed LDAP settings do not admit it. Its credentials are kept, and refused. */
    EXCLUDED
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

  /** Returns it as its line has it: an exclusion is a mark, so that it outlasts a lock. */
  Account stored() {
    return state == State.EXCLUDED ? with(State.ACTIVE, role) : this;
  }

  Account with(State newState, Role newRole) {
    return new Account(
        login, id, origin, newState, newRole, created, typed, aliases, uuids, visible);
  }

  /** Returns it with more names and UUIDs, as its entry was just found. */
  Account linked(LdapEntry entry, Stream<String> moreNames) {
    return new Account(
        login,
        id,
        origin,
        state,
        role,
        created,
        entry.typed(),
        Stream.concat(aliases.stream(), moreNames)
            .filter(name -> !name.equals(login))
            .collect(Collectors.toSet()),
        new LinkedHashSet<>(
            Stream.concat(entry.uuids().stream().sorted(), uuids.stream()).toList()),
        entry.visible());
  }
}
