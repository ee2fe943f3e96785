package community.cloudy.containers.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.LocalDateTime;
import java.util.function.LongConsumer;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The form of an archive: a ZIP, since its entries need no length in advance, so that data stream
 * through with nothing but a buffer kept.
 */
final class ZipParts implements Parts {
  private final ZipOutputStream zip;

  ZipParts(OutputStream out) {
    zip = new ZipOutputStream(out);
    zip.setLevel(Deflater.BEST_SPEED);
  }

  @Override
  public Manifest.Part add(String name, InputStream content, LongConsumer written)
      throws IOException {
    zip.putNextEntry(entry(name));
    Manifest.Part part = Parts.copy(name, content, zip, written);
    zip.closeEntry();
    return part;
  }

  /** Ends the archive with its manifest. */
  void end(Manifest manifest) throws IOException {
    zip.putNextEntry(entry(Manifest.NAME));
    zip.write(manifest.write());
    zip.closeEntry();
    zip.finish();
    zip.flush();
  }

  /** The same backup gives the same bytes, so that its download can be resumed. */
  private static ZipEntry entry(String name) {
    ZipEntry entry = new ZipEntry(name);
    entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
    return entry;
  }
}
