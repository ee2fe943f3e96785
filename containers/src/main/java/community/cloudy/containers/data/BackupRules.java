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
    Optional<List<String>> listed,
    Set<Path> excluded,
    boolean unanswered,
    List<Path> nodeFolders) {}
