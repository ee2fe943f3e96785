package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.backup.archive.ImageTar;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;

/** An image from elsewhere takes no name but its own, however its tar is written. */
final class ImageNamesTest {
  private static void check(String file, String content, String link) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      add(tar, "manifest.json", "[{\"RepoTags\": [\"pad:1\"]}]");
      add(tar, file, content);
      TarArchiveEntry entry = new TarArchiveEntry(link, TarArchiveEntry.LF_SYMLINK);
      entry.setLinkName(file);
      tar.putArchiveEntry(entry);
      tar.closeArchiveEntry();
    }
    ImageTar.check(new ByteArrayInputStream(bytes.toByteArray()), "pad:1");
  }

  private static void add(TarArchiveOutputStream tar, String name, String content)
      throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(content.length());
    tar.putArchiveEntry(entry);
    tar.write(content.getBytes(StandardCharsets.US_ASCII));
    tar.closeArchiveEntry();
  }

  @Test
  void otherNamesAreFoundUnderAnySpellingAndBehindNoLink() throws IOException {
    String other = "[{\"RepoTags\": [\"caddy:2\"]}]";
    check("config.json", other, "abc/layer.tar");

    assertThatThrownBy(() -> check("./manifest.json", other, "abc/layer.tar"))
        .hasMessageContaining("caddy:2");
    assertThatThrownBy(
            () -> check("manifest.json", other.toLowerCase(Locale.ROOT), "abc/layer.tar"))
        .hasMessageContaining("caddy:2");
    assertThatThrownBy(() -> check("config.json", other, "manifest.json"))
        .hasMessageContaining("link");
  }
}
