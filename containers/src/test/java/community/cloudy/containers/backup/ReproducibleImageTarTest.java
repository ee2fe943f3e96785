package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;

final class ReproducibleImageTarTest {
  private static final long NOW = 1_800_000_000_000L;

  private static byte[] image(long saved, String layerName, byte[] layer) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      add(tar, layerName, NOW, layer);
      add(tar, "blobs/sha256/", saved, new byte[0]);
      add(tar, "manifest.json", NOW, new byte[700]);
      add(tar, "index.json", saved, new byte[3]);
    }
    return bytes.toByteArray();
  }

  private static void add(TarArchiveOutputStream tar, String name, long time, byte[] content)
      throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setModTime(time);
    entry.setSize(content.length);
    tar.putArchiveEntry(entry);
    tar.write(content);
    tar.closeArchiveEntry();
  }

  private static byte[] filtered(byte[] tar) throws IOException {
    return new ReproducibleImageTar(new ByteArrayInputStream(tar)).readAllBytes();
  }

  @Test
  void clearsTheTimeOfSavingAndNothingInsideALayer() throws IOException {
    byte[] layer = image(NOW, "file", new byte[20_000]);

    assertThat(filtered(image(NOW, "layer", layer))).isEqualTo(image(0, "layer", layer));
  }

  @Test
  void changesNothingAfterAnExtendedHeader() throws IOException {
    byte[] tar = image(NOW, "long".repeat(40), new byte[9]);

    assertThat(filtered(tar)).isEqualTo(tar);
  }

  @Test
  void passesATruncatedTarOnAsItIs() throws IOException {
    byte[] tar = image(0, "layer", new byte[900]);
    for (int length = 0; length < tar.length; length += 128) {
      assertThat(filtered(Arrays.copyOf(tar, length))).isEqualTo(Arrays.copyOf(tar, length));
    }
  }
}
