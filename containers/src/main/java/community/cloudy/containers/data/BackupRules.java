package community.cloudy.containers.data;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * What people have decided about a stack's backups.
 *
 * @param skipped the keys of the volumes that an app's author wants in no backup
 * @param excluded the owner's: host paths, names of volumes, and folders in either
 * @param included those that the owner wants saved although the author skips them
 * @param unanswered whether the owner of an upgraded node is still being asked about shared places
 * @param nodeFolders the real paths of the backups, the engine and the node's own files
 */
public record BackupRules(
    List<String> skipped,
    Set<Path> excluded,
    Set<Path> included,
    boolean unanswered,
    List<Path> nodeFolders) {}
