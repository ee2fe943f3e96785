package community.cloudy.containers.backup.repository;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * By this a process beside the agent keeps it from tidying up a repository that both use. It ends
 * with the process.
 *
 * @param file that is locked meanwhile
 */
public record Claim(Path file) {
  // To open the file anew would end this process's own lock.
  private static final Set<Path> OWN = ConcurrentHashMap.newKeySet();

  /** Tells whether somebody has it. */
  public boolean isHeld() throws IOException {
    if (OWN.contains(file)) {
      return true;
    } else if (!Files.exists(file)) {
      return false;
    }
    // The agent may only read what root has made.
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      return Optional.ofNullable(channel.tryLock(0, Long.MAX_VALUE, true)).isEmpty();
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /** Has it while something is done. */
  public void during(Work work) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
      FileLock lock = channel.lock();
      OWN.add(file);
      work.run();
      lock.release();
    } finally {
      OWN.remove(file);
      Files.deleteIfExists(file);
    }
  }

  /** Something that is done. */
  public interface Work {
    /** Does it. */
    void run() throws IOException;
  }
}
