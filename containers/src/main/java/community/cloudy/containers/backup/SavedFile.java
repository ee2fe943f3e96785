package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A file that is looked for in a backup.
 *
 * @param path within a volume, or after a volume's name
 */
record SavedFile(Opened backup, String path) {
  /** Checks that it leads nowhere else. */
  SavedFile {
    path =
        Spot.plain(path)
            .filter(plain -> !plain.isEmpty() && !plain.endsWith("/"))
            .orElseThrow(
                () ->
                    new BackupException(
                        RefusedException.Code.INVALID, Message.of("backup-file-not-named")));
  }

  /** Writes it. */
  void write(OutputStream out) throws IOException {
    List<Spot> found;
    try {
      found = find();
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-read-backup", id()), e);
    }
    if (found.size() != 1) {
      throw found.isEmpty() ? missing() : several(found);
    }
    backup.write(found.get(0).place(), found.get(0).path(), out);
  }

  /** Looks in the volume that the path begins with, and else in all. */
  private List<Spot> find() throws IOException {
    List<Spot> found = new ArrayList<>();
    for (Spot spot : Spot.of(backup.manifest(), path)) {
      if (!spot.path().isEmpty() && backup.has(spot.place(), spot.path())) {
        if (spot.isNamed(path)) {
          return List.of(spot);
        }
        found.add(spot);
      }
    }
    return found;
  }

  private String id() {
    return SavedStack.idOf(backup.manifest().stack(), backup.manifest().made());
  }

  private BackupException missing() {
    return new BackupException(
        RefusedException.Code.NOT_FOUND, Message.of("backup-file-not-found", path, id()));
  }

  private BackupException several(List<Spot> found) {
    String volumes =
        found.stream().map(it -> Spot.key(it.place())).sorted().collect(Collectors.joining(", "));
    return new BackupException(
        RefusedException.Code.CONFLICT,
        Message.of("backup-file-in-several-volumes", path, volumes));
  }
}
