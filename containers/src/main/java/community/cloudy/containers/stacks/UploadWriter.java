package community.cloudy.containers.stacks;

import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.ObjLongConsumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Packs files for {@link Uploads}, in pieces that a request can carry. */
public final class UploadWriter {
  private static final int PIECE = 512 * 1024;

  private final ObjLongConsumer<byte[]> node;
  private final MessageDigest hash = Sha256.begin();
  private final ByteBuffer piece = ByteBuffer.allocate(PIECE);
  private final ZipOutputStream zip = new ZipOutputStream(new Pieces());
  private long sent;

  /** Hands each piece to {@code node}, with its offset. */
  public UploadWriter(ObjLongConsumer<byte[]> node) {
    this.node = node;
  }

  /** Adds a file by its path in the stack's folder; leaves {@code content} open. */
  public void add(String path, InputStream content) throws IOException {
    zip.putNextEntry(new ZipEntry(path));
    content.transferTo(zip);
  }

  /** Hands on the last piece, and returns the SHA-256 of all. */
  public String finish() throws IOException {
    zip.close();
    handOn();
    return Sha256.end(hash);
  }

  private void handOn() {
    byte[] bytes = Arrays.copyOf(piece.array(), piece.position());
    node.accept(bytes, sent);
    hash.update(bytes);
    sent += bytes.length;
    piece.clear();
  }

  private final class Pieces extends OutputStream {
    @Override
    public void write(int one) {
      if (!piece.hasRemaining()) {
        handOn();
      }
      piece.put((byte) one);
    }
  }
}
