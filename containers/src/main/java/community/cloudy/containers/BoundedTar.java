package community.cloudy.containers;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a tar in bounded memory. The library alone keeps long names, PAX headers and sparse maps of
 * any size, and recurses once for each.
 */
public final class BoundedTar extends TarArchiveInputStream {
  private static final int MAX_HEADER_BYTES = 256 * 1024;
  private static final int MAX_HEADERS = 8;

  private final Source source;
  private int depth;
  private int globalHeaders;

  /** Reads names as UTF-8. */
  public BoundedTar(InputStream in) {
    this(new Source(in));
  }

  private BoundedTar(Source source) {
    super(source, StandardCharsets.UTF_8.name());
    this.source = source;
  }

  @Override
  public @Nullable TarArchiveEntry getNextEntry() throws IOException {
    TarArchiveEntry last = getCurrentEntry();
    if (depth == 0) {
      // The rest of a file does not count as a header.
      if (last != null && available() > 0) {
        transferTo(OutputStream.nullOutputStream());
      }
      source.left = MAX_HEADER_BYTES;
    } else if (depth > MAX_HEADERS
        || (last != null && last.isGlobalPaxHeader() && ++globalHeaders > MAX_HEADERS)) {
      throw tooLarge();
    }
    depth++;
    try {
      return super.getNextEntry();
    } finally {
      if (--depth == 0) {
        source.left = Long.MAX_VALUE;
      }
    }
  }

  private static IOException tooLarge() {
    return new IOException("a file in the tar has too many headers, or more than 256 KiB of them");
  }

  private static final class Source extends FilterInputStream {
    private long left = Long.MAX_VALUE;

    Source(InputStream in) {
      super(in);
    }

    @Override
    public int read() throws IOException {
      count(1);
      return in.read();
    }

    @Override
    public int read(byte[] buffer, int from, int length) throws IOException {
      int read = in.read(buffer, from, length);
      count(Math.max(0, read));
      return read;
    }

    private void count(int bytes) throws IOException {
      left -= bytes;
      if (left < 0) {
        throw tooLarge();
      }
    }
  }
}
