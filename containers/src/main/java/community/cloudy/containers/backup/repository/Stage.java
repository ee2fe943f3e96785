package community.cloudy.containers.backup.repository;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.backup.Manifest;
import community.cloudy.containers.backup.archive.Parts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/**
 * What goes into the repository beside the data of a stack: its files, its own images and the
 * manifest. The folder goes when it is closed.
 */
record Stage(Path folder) implements Parts, AutoCloseable {
  @Override
  public Manifest.Part add(String name, InputStream content, LongConsumer written)
      throws IOException {
    Path file = folder.resolve(name).normalize();
    if (!file.startsWith(folder)) {
      throw new IOException(name + " leads out");
    }
    Files.createDirectories(file.resolveSibling("."));
    try (OutputStream out = Files.newOutputStream(file)) {
      return Parts.copy(name, content, out, written);
    }
  }

  void add(Manifest manifest) throws IOException {
    Files.write(folder.resolve(Manifest.NAME), manifest.write());
  }

  /** Returns the file whose time says when the first pass began. */
  Path mark() {
    return folder.resolveSibling(folder.getFileName() + ".mark");
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(mark());
    SafeFile.deleteTree(folder);
  }
}
