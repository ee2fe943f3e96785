package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.PathTrouble;
import community.cloudy.containers.stacks.FolderDisk;
import java.nio.file.Path;
import java.util.Optional;

/** The disk that backups are on: while it is missing there are none, and none are made. */
public final class BackupDisk {
  private final FolderDisk disk;
  private final Path folder;
  private final Path note;

  BackupDisk(Path folder, Path note) {
    this.folder = folder;
    this.note = note;
    disk = new FolderDisk(folder, note);
    // So that it is known by the time it goes.
    Optional<Path> unused = disk.missing();
  }

  /** Returns where it was mounted, if it is not there now. */
  public Optional<Path> missing() {
    return disk.missing();
  }

  /** Returns the file to delete if the folder is to have backups without that disk. */
  public Path note() {
    return note;
  }

  /** Refuses to go on without the disk, or if the agent may not write into the folder. */
  public void checkWritable(Message action) {
    check(action);
    Optional<PathTrouble> trouble = PathTrouble.writing(folder);
    if (trouble.isPresent()) {
      throw new BackupException(
          RefusedException.Code.FAILED, Message.of("deed-failed", action, trouble.get().message()));
    }
  }

  /** Refuses in the same way, so that it can be translated. */
  public void check(Message action) {
    missing()
        .ifPresent(
            where -> {
              throw new BackupException(
                  RefusedException.Code.UNAVAILABLE,
                  Message.of("backup-disk-missing", action, where));
            });
  }
}
