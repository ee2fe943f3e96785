package community.cloudy.auth.ldap;

import com.unboundid.ldap.sdk.DN;
import community.cloudy.auth.Role;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which groups of the directory have which role. The highest of somebody's roles counts; being in
 * the directory gives none. The groups of {@link Role#TENANT} give the right to be hosted, and that
 * role only to those who have no other.
 *
 * @param groups the DNs of each role's groups; {@code *} stands for everybody the directory lets in
 */
public record Roles(Map<Role, Set<String>> groups) {
  private static final String EVERYBODY = "*";

  /** Checks that all are DNs (RFC 4514). */
  public Roles {
    Map<Role, Set<String>> copy = new EnumMap<>(Role.class);
    groups.forEach((role, names) -> copy.put(role, Set.copyOf(names)));
    copy.values().stream().flatMap(Set::stream).forEach(Roles::checked);
    groups = Map.copyOf(copy);
  }

  /**
   * Returns {@code group} if it may stand in {@link #groups}.
   *
   * @throws IllegalArgumentException if it is neither a DN nor {@code *}
   */
  public static String checked(String group) {
    if (!group.equals(EVERYBODY) && (group.isBlank() || !DN.isValidDN(group))) {
      throw new IllegalArgumentException(
          "must be the DN of a group, such as cn=ops,ou=groups,dc=example,dc=org, or *, not "
              + group);
    }
    return group;
  }

  /** Tells whether anybody's role depends on their groups. */
  boolean needGroups() {
    return groups.values().stream().flatMap(Set::stream).anyMatch(name -> !name.equals(EVERYBODY));
  }

  /** Returns the highest role of somebody in {@code membership}; empty if they have none. */
  Optional<Role> highest(Collection<DN> membership) {
    return highest(membership, Optional.empty());
  }

  /** Returns the same for somebody who has been given a role by name. */
  Optional<Role> highest(Collection<DN> membership, Optional<Role> granted) {
    return Stream.of(Role.ADMIN, Role.OPERATOR, Role.VIEWER, Role.GUEST, Role.TENANT)
        .filter(role -> granted.equals(Optional.of(role)) || gives(role, membership))
        .findFirst();
  }

  boolean gives(Role role, Collection<DN> membership) {
    return groups.getOrDefault(role, Set.of()).stream().anyMatch(name -> isIn(name, membership));
  }

  private static boolean isIn(String group, Collection<DN> membership) {
    return group.equals(EVERYBODY)
        || DnParser.parse(group).filter(membership::contains).isPresent();
  }
}
