package community.cloudy.agent.identity;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.FileTrouble;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The folder of a node's state, held by one agent at a time. */
public final class StateFolder implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(StateFolder.class);
  private static final String LOCK = "agent.lock";

  /** A file that each node has, and nobody locks: to open and close one would end its lock. */
  private static final String SAMPLE = "identity/node.name";

  private final Path path;
  private final FileChannel lockFile;

  private StateFolder(Path path, FileChannel lockFile) {
    this.path = path;
    this.lockFile = lockFile;
  }

  /**
   * Makes the folder where there is none and locks it until {@link #close}. Where the disk is full
   * or takes nothing any more, what there is does for a start.
   *
   * @throws StateException if it cannot be used or another agent holds it
   */
  public static StateFolder open(Path path) {
    boolean readOnly = isReadOnly(path);
    FileChannel lockFile = openLockFile(path, readOnly);
    try {
      if (!locked(lockFile, readOnly)) {
        String holder = holder(lockFile);
        lockFile.close();
        throw new StateException(
            ("Could not use the state folder %s: another agent%s is running on it. Stop that one,"
                    + " or give this one its own folder with node.data.")
                .formatted(path, holder));
      }
    } catch (IOException e) {
      throw unwritable(path, e);
    }
    if (readOnly) {
      log.error("Starting although the disk is read-only folder={}", path);
    } else {
      sign(lockFile);
    }
    return new StateFolder(path, lockFile);
  }

  /**
   * Tells whether nobody can write to {@code path} any more, whatever its rights say. Java's own
   * answer is that of another mount where systemd binds the folder for the agent.
   */
  public static boolean isReadOnly(Path path) {
    try {
      String user = System.getProperty("user.name");
      boolean may =
          "root".equals(user)
              || (Files.getOwner(path).getName().equals(user)
                  && Files.getPosixFilePermissions(path).contains(PosixFilePermission.OWNER_WRITE));
      return may
          && Files.exists(path)
          && (!Files.isWritable(path) || refusesChanges(path.resolve(SAMPLE)));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Opens a file to write, and writes nothing. After a fault Linux 6.14 and newer say of ext4 that
   * it can be written, and refuse whoever does.
   */
  private static boolean refusesChanges(Path file) {
    try (FileChannel opened = FileChannel.open(file, StandardOpenOption.WRITE)) {
      return !opened.isOpen();
    } catch (NoSuchFileException | AccessDeniedException e) {
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  /** Says who holds the folder, for whoever tries after us. */
  private static void sign(FileChannel lockFile) {
    try {
      lockFile.truncate(0);
      lockFile.write(ascii(Long.toString(ProcessHandle.current().pid())), 0);
    } catch (IOException e) {
      log.error("Starting though the state cannot be written reason={}", e.toString());
    }
  }

  private static FileChannel openLockFile(Path path, boolean readOnly) {
    try {
      if (readOnly) {
        return FileChannel.open(path.resolve(LOCK), StandardOpenOption.READ);
      }
      SafeFile.createFolder(path);
      // What services run as other users must pass through; all that lies here is private itself.
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx--x--x"));
      return FileChannel.open(
          path.resolve(LOCK),
          StandardOpenOption.CREATE,
          StandardOpenOption.READ,
          StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw unwritable(path, e);
    }
  }

  private static boolean locked(FileChannel file, boolean shared) throws IOException {
    try {
      @Nullable FileLock lock = file.tryLock(0, Long.MAX_VALUE, shared);
      return lock != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  private static String holder(FileChannel file) throws IOException {
    ByteBuffer pid = ByteBuffer.allocate(20);
    file.read(pid, 0);
    String digits = StandardCharsets.US_ASCII.decode(pid.flip()).toString();
    return digits.matches("[0-9]+") ? " (process " + digits + ")" : "";
  }

  private static StateException unwritable(Path path, IOException e) {
    return new StateException(
        "Could not write to the state folder %s: %s To use another folder, set node.data."
            .formatted(path, FileTrouble.of(e)),
        e);
  }

  private static ByteBuffer ascii(String text) {
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns the folder. */
  public Path path() {
    return path;
  }

  /** Returns {@code name} within the folder. */
  public Path file(String name) {
    return path.resolve(name);
  }

  /** Lets go of the folder. The lock file stays: deleting it would let two agents in. */
  @Override
  public void close() {
    try {
      lockFile.close();
    } catch (IOException e) {
      throw new StateException("Could not release the state folder " + path + ": " + e, e);
    }
  }
}
