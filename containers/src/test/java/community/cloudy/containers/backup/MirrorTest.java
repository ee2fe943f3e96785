package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.gossip.discovery.store.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MirrorTest implements Parcel.Source {
  private static final byte[] CONTENT = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9};
  @TempDir Path folder;
  private final List<Long> expected = new ArrayList<>();

  @Override
  public InputStream open(Parcel.Piece piece) {
    return open(piece, 0);
  }

  /** The link drops after four bytes. */
  @Override
  public InputStream open(Parcel.Piece piece, long offset) {
    return new SequenceInputStream(
        new ByteArrayInputStream(CONTENT, (int) offset, 4),
        offset + 4 < CONTENT.length ? new PipedInputStream() : InputStream.nullInputStream());
  }

  @Override
  public void expect(long bytes) {
    expected.add(bytes);
  }

  @Test
  void resumesWithinAPiece() throws IOException {
    Files.writeString(folder.resolve("config"), "");
    Files.createDirectory(folder.resolve("index"));
    String hash = Sha256.of(CONTENT);
    List<Parcel.Piece> pieces = List.of(new Parcel.Piece("index/" + hash, CONTENT.length, hash));
    Mirror mirror = new Mirror(folder, folder, new DiskFloor(1));
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> mirror.fetch(pieces, this)).isInstanceOf(IOException.class);
    }
    mirror.fetch(pieces, this);

    assertThat(folder.resolve("index/" + hash)).hasBinaryContent(CONTENT);
    assertThat(expected).containsExactly(10L, 6L, 2L);
  }
}
