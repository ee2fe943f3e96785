package community.cloudy.auth;

import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the LDAP directory has said about a person. Their account keeps it, so that every credential
 * follows a change.
 *
 * @param parent the DN above their entry, which access rules may name, and roles may not
 * @param groups the DNs of their groups
 * @param hiddenGroups those of {@code groups} that only their own login can see
 * @param passwordStamp changes with their password; empty until the directory has been asked
 * @param expires when the entry stops being valid
 */
public record DirectoryState(
    String parent,
    Set<String> groups,
    Set<String> hiddenGroups,
    String passwordStamp,
    Optional<Instant> expires) {
  /** That of a local account, or of one that the directory has not been asked about. */
  public static final DirectoryState NONE =
      new DirectoryState("", Set.of(), Set.of(), "", Optional.empty());

  /** Copies the sets. */
  public DirectoryState {
    groups = Set.copyOf(groups);
    hiddenGroups = Set.copyOf(hiddenGroups);
  }

  /** Tells whether the directory has been asked. Earlier releases stored no answer. */
  public boolean isKnown() {
    return !passwordStamp.isEmpty();
  }

  /** Returns the DNs by which an access rule may name them. */
  public Set<String> names() {
    return Stream.concat(groups.stream(), Stream.of(parent))
        .filter(it -> !it.isEmpty())
        .collect(Collectors.toSet());
  }

  /** Returns what a search has seen, with the groups that a login has seen besides. */
  public DirectoryState withHidden(Set<String> atLogin) {
    Set<String> all = new HashSet<>(groups);
    all.addAll(atLogin);
    Set<String> hidden = new HashSet<>(atLogin);
    hidden.removeAll(groups);
    return new DirectoryState(parent, all, hidden, passwordStamp, expires);
  }

  boolean hasExpired(Instant now) {
    return expires.filter(it -> !now.isBefore(it)).isPresent();
  }
}
