package community.cloudy.services.spi.restore;

import community.cloudy.containers.backup.ResticBackups;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.LongConsumer;

/** A node's copies at one place, opened. To be used by one thread. */
public interface Copies extends Closeable {
  /** Reads a copy. */
  @FunctionalInterface
  interface Reader<T> {
    /** Reads all that it needs. */
    T read(InputStream in) throws IOException;
  }

  /** Returns all copies in order of arrival, the newest last, whatever clocks said. */
  List<? extends Copy> snapshots() throws IOException;

  /** Reads a copy that is a tar. What was changed at its place is found, and ends it. */
  <T> T read(Copy copy, Reader<T> reader) throws IOException;

  /** Returns about how many bytes the files of a copy have that is no tar. */
  long unpacked(Copy copy) throws IOException;

  /** Returns what copies such a backup back into a repository here. */
  ResticBackups.Coming coming(Copy copy);

  /**
   * Tells {@code listener} from now on the size of each piece that is transferred, on any thread.
   */
  default void onMoved(LongConsumer listener) {}
}
