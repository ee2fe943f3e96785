package community.cloudy.containers.backup;

import static org.apache.commons.compress.archivers.tar.TarConstants.CHKSUMLEN;
import static org.apache.commons.compress.archivers.tar.TarConstants.CHKSUM_OFFSET;
import static org.apache.commons.compress.archivers.tar.TarConstants.DEFAULT_RCDSIZE;
import static org.apache.commons.compress.archivers.tar.TarConstants.LF_OFFSET;
import static org.apache.commons.compress.archivers.tar.TarConstants.MODTIMELEN;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarUtils;

/**
 * The output of {@code docker save} without the current time, which Docker 26 writes into two
 * headers. With it, every backup and replica would store and send two chunks of each image again.
 */
final class ReproducibleImageTar extends InputStream {
  private static final Set<String> DATED = Set.of("blobs/sha256/", "index.json");
  private static final String FILE_LINK_OR_FOLDER = "025";

  private final InputStream tar;
  private InputStream header = InputStream.nullInputStream();
  private long untilHeader;

  ReproducibleImageTar(InputStream tar) {
    this.tar = tar;
  }

  @Override
  public int read() throws IOException {
    byte[] one = readNBytes(1);
    return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] buffer, int from, int length) throws IOException {
    if (header.available() == 0 && untilHeader == 0) {
      header = new ByteArrayInputStream(nextHeader());
    }
    if (header.available() > 0) {
      return header.read(buffer, from, length);
    }
    int read = tar.read(buffer, from, (int) Math.min(length, untilHeader));
    untilHeader -= Math.max(0, read);
    return read;
  }

  private byte[] nextHeader() throws IOException {
    byte[] block = tar.readNBytes(DEFAULT_RCDSIZE);
    if (block.length < DEFAULT_RCDSIZE || FILE_LINK_OR_FOLDER.indexOf(block[LF_OFFSET]) < 0) {
      // The end, or an extended header that may override a size: the rest stays as it is.
      untilHeader = Long.MAX_VALUE;
      return block;
    }
    TarArchiveEntry entry = new TarArchiveEntry(block);
    untilHeader = entry.getSize() + Math.floorMod(-entry.getSize(), DEFAULT_RCDSIZE);
    if (DATED.contains(entry.getName())) {
      TarUtils.formatLongOctalBytes(0, block, CHKSUM_OFFSET - MODTIMELEN, MODTIMELEN);
      Arrays.fill(block, CHKSUM_OFFSET, CHKSUM_OFFSET + CHKSUMLEN, (byte) ' ');
      TarUtils.formatCheckSumOctalBytes(
          TarUtils.computeCheckSum(block), block, CHKSUM_OFFSET, CHKSUMLEN);
    }
    return block;
  }

  @Override
  public void close() throws IOException {
    tar.close();
  }
}
