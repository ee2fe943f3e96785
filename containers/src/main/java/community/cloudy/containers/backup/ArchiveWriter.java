package community.cloudy.containers.backup;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.function.LongConsumer;

/** Writes an archive beside its place and moves it there when it is whole and on the disk. */
final class ArchiveWriter implements Parts, AutoCloseable {
  private static final int BUFFER = 64 * 1024;

  private final Path place;
  private final Path beside;
  private final FileChannel file;
  private final ZipParts zip;
  private boolean done;

  /** Begins an archive that only its owner may read. */
  ArchiveWriter(Path place) throws IOException {
    this.place = place;
    this.beside = place.resolveSibling(place.getFileName() + ".new");
    Files.deleteIfExists(beside);
    this.file =
        FileChannel.open(
            beside,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    this.zip = new ZipParts(new BufferedOutputStream(Channels.newOutputStream(file), BUFFER));
  }

  @Override
  public Manifest.Part add(String name, InputStream content, LongConsumer written)
      throws IOException {
    return zip.add(name, content, written);
  }

  /** Ends the archive with its manifest and puts it in place. */
  void finish(Manifest manifest) throws IOException {
    zip.end(manifest);
    file.force(true);
    Files.move(beside, place, StandardCopyOption.ATOMIC_MOVE);
    try (FileChannel folder =
        FileChannel.open(place.resolveSibling("."), StandardOpenOption.READ)) {
      folder.force(true);
    }
    done = true;
  }

  /** Closes the file; one that was not finished goes. */
  @Override
  public void close() throws IOException {
    file.close();
    if (!done) {
      Files.deleteIfExists(beside);
    }
  }
}
