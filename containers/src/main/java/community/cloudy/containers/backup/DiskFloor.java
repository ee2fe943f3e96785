package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How much of a disk stays free: what would fill it further is not begun.
 *
 * @param bytes that must be free
 */
public record DiskFloor(long bytes) {
  /** Half a gibibyte. */
  public static final DiskFloor USUAL = new DiskFloor(512L << 20);

  /** Checks that it is no debt. */
  public DiskFloor {
    if (bytes < 0) {
      throw new IllegalArgumentException("the disk's floor must be 0 or more bytes");
    }
  }

  /**
   * Says what is wrong with the disk that {@code path} lies on, before {@code more} bytes come onto
   * it; empty if nothing is, or it cannot be known: the path may not be ours to see.
   */
  public Optional<String> warning(Path path, long more) {
    return shortage(path, more).map(Message::toString);
  }

  private Optional<Message> shortage(Path path, long more) {
    try {
      FileStore disk = Files.getFileStore(path);
      long free = disk.getUsableSpace();
      return free - more >= bytes
          ? Optional.empty()
          : Optional.of(Message.of("disk-below-floor", path, free >> 20, bytes >> 20));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Refuses where {@link #warning} has something to say.
   *
   * @param action what was to be done, for the message
   */
  public void check(Message action, Path path, long more) {
    shortage(path, more)
        .ifPresent(
            reason -> {
              throw new BackupException(
                  RefusedException.Code.FULL, Message.of("deed-failed-no-room", action, reason));
            });
  }

  /** Returns how many bytes may come onto the disk of {@code path}. */
  public long room(Path path) {
    return free(path).map(free -> Math.max(0, free - bytes)).orElse(Long.MAX_VALUE);
  }

  /** Returns the bytes free on the disk of {@code path}, if they can be known. */
  public static Optional<Long> free(Path path) {
    try {
      return Optional.of(Files.getFileStore(path).getUsableSpace());
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
