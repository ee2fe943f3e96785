package community.cloudy.services.spi;

import community.cloudy.base.Message;
import community.cloudy.containers.backup.ResticBackups;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.services.spi.restore.RestoreProof;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The backups of this node, for a module that keeps copies of them elsewhere. Those in the node's
 * restic repository can be copied from there; all can be had as streams without compression, in
 * which equal data are equal bytes. May be used from any thread; blocks.
 */
public interface Archives {
  /** Returns the newest backup of each stack. */
  List<SavedStack> newest();

  /** Returns the stacks of which there is no backup. */
  List<String> unsaved();

  /**
   * Returns when the last good backup of a stack was made, if its data were lost after that: later
   * ones hold next to nothing, and must take no older one's place.
   */
  default Optional<Instant> emptiedAfter(String stack) {
    return Optional.empty();
  }

  /**
   * Writes all of a stack's backup.
   *
   * @throws IOException if it is not whole, or {@code out} takes no more: what was written counts
   *     for nothing
   */
  void write(String id, OutputStream out) throws IOException;

  /**
   * Writes a backup of the node itself, as it is now; throws as the other does.
   *
   * @return files that the agent may not read, which are not in it
   */
  List<Path> writeNode(OutputStream out) throws IOException;

  /**
   * Returns when the node last changed in a way that its stacks cannot be restored without, such as
   * its tenants. An older backup of the node is to be replaced soon.
   */
  default Optional<Instant> nodeChanged() {
    return Optional.empty();
  }

  /**
   * Puts a stack's backup that {@link #write} wrote back among this node's.
   *
   * @throws IOException if it is not what was written
   */
  SavedStack read(InputStream in) throws IOException;

  /**
   * Brings a stack up from such a stream until it is well, cut off from every network, and removes
   * it.
   *
   * @return how long that took
   * @throws IOException if it cannot be read or did not become well, with the reason
   * @throws ServiceException if this node cannot try it at all
   */
  Duration tryOut(InputStream in) throws IOException;

  /**
   * Lends a backup that lies in the node's restic repository, and keeps it there meanwhile.
   *
   * @return what came of its use; empty if the backup does not lie there
   */
  default <T> Optional<T> lend(String id, ResticBackups.Use<T> use) throws IOException {
    return Optional.empty();
  }

  /**
   * Takes a backup that {@link #lend} lent back into the node's repository, which is made if it is
   * not there.
   *
   * @throws IOException if it does not come whole
   */
  default SavedStack take(String id, ResticBackups.Coming coming) throws IOException {
    throw new IOException("this node keeps no backups in a repository");
  }

  /**
   * Does with such a backup what {@link #tryOut(InputStream)} does; nothing here is used for it.
   */
  default Duration tryOut(String id, ResticBackups.Coming coming) throws IOException {
    throw new ServiceException(
        ServiceException.Code.UNAVAILABLE, Message.of("no-backup-repository"));
  }

  /** Reads all of an off-site backup where it is. */
  @FunctionalInterface
  interface Reading {
    /** Throws if anything is missing or damaged. */
    void readAll() throws IOException;
  }

  /** Does what {@link #tryOut(InputStream)} does, and says what that proved. */
  default RestoreProof test(InputStream in) throws IOException {
    return new RestoreProof(tryOut(in), true, Optional.empty());
  }

  /**
   * Does the same for a backup in a repository. If this node has it too, and no space for another
   * copy, it is read by {@code reading} and the local one is started.
   */
  default RestoreProof test(String id, ResticBackups.Coming coming, Reading reading)
      throws IOException {
    return new RestoreProof(tryOut(id, coming), true, Optional.empty());
  }

  /**
   * Reads what {@link #writeNode} wrote as a restore does, and keeps nothing of it.
   *
   * @throws IOException if a new box could not become this node with it
   * @throws ServiceException if this node cannot test it now
   */
  default void testNode(InputStream in) throws IOException {
    in.transferTo(OutputStream.nullOutputStream());
  }

  /** Returns the IDs of backups that the disk has damaged; {@link #take} replaces them. */
  default Set<String> damaged() {
    return Set.of();
  }

  /**
   * Returns the end of the recovery sheet: what opens the backups on this box, and how its owner
   * confirms that the sheet is saved. A secret.
   *
   * @param recoveryKey as {@code OffSite.recoveryKey} returns it
   */
  default String sheetEnd(Optional<String> recoveryKey) {
    return "";
  }
}
