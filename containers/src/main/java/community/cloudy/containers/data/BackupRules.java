package community.cloudy.containers.data;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What people have decided about a stack's backups.
 *
 * @param listed the keys of the volumes that an app's author counts as data; empty for a plain
 *     stack
 * @param excluded the owner's: host paths, names of volumes, and folders in either
 * @param unanswered whether the owner of an upgraded node is still being asked about shared places
 * @param nodeFolders the real paths of the backups, the engine and the node's own files
 */
public record BackupRules(
    Optional<List<String>> listed, Set<Path> excluded, boolean unanswered, List<Path> nodeFolders) {
  /** Returns only an author's list. */
  public static BackupRules listing(List<String> volumes) {
    return new BackupRules(Optional.of(volumes), Set.of(), false, List.of());
  }

  /** Tells whether the author counts one of the stack's own places as data. */
  public boolean lists(Place own) {
    return own.kind() == Place.Kind.FOLDER || listed.map(it -> it.contains(own.key())).orElse(true);
  }
}
