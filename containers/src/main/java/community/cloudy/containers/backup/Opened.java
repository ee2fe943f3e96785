package community.cloudy.containers.backup;

import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Filling;
import community.cloudy.containers.data.Tools;
import community.cloudy.containers.stacks.StackFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A backup that is open to be read, in whatever form it is kept. */
interface Opened extends AutoCloseable {
  /** Returns what it holds. */
  Manifest manifest();

  /**
   * Checks what can be known before any of it is used.
   *
   * @throws BackupException if it must not be used
   */
  void verify(Progress progress);

  /**
   * Reads all of it.
   *
   * @throws BackupException if anything is missing or is not what was saved
   */
  void check(Progress progress);

  /** Returns the stack's own files. */
  StackFiles files() throws IOException;

  /** Returns the content of an image. To be closed. */
  InputStream image(Manifest.Image image) throws IOException;

  /** Returns what brings the data of a place. */
  Data data(Manifest.Data place);

  /**
   * Returns the same, which passes over damaged files where it can, if there is a list for them.
   */
  default Data data(Manifest.Data place, Optional<List<String>> damaged) {
    return data(place);
  }

  /** Returns what brings at least one path of a place, and the folders on its way. */
  default Data part(Manifest.Data place, String path) {
    return data(place);
  }

  /** Returns what a carrier needs for that. */
  Tools tools();

  /**
   * Tells whether there is a file among the data.
   *
   * @param path within the place
   */
  boolean has(Manifest.Data place, String path) throws IOException;

  /** A file, folder or link, by its path within a place; the place itself has an empty one. */
  record Entry(Manifest.Data place, String path) {}

  /** Returns those of some entries that it has. */
  Set<Entry> existing(Set<Entry> wanted) throws IOException;

  /** Writes a file that it {@link #has}. */
  void write(Manifest.Data place, String path, OutputStream out) throws IOException;

  /**
   * Returns a tar that has a folder, and maybe more.
   *
   * @param path within the place; empty for all of it
   */
  Tar tar(Manifest.Data place, String path) throws IOException;

  @Override
  void close();

  /**
   * A tar to be read.
   *
   * @param in it; its end is an {@link IOException} if it is not whole
   * @param folder what the names of the files that were asked for begin with
   */
  record Tar(InputStream in, String folder) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      in.close();
    }
  }

  /**
   * The data of a place on their way.
   *
   * @param filling lays them into a folder
   * @param root the folder in there that is the place's
   */
  record Data(Filling filling, String root) {}
}
