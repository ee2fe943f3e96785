package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IncompleteImageTest {
  @TempDir Path folder;

  /** An entry {@code a>b} is a link. */
  private static byte[] tar(String listed, String entries) throws IOException {
    byte[] manifest =
        "[{\"Config\": \"%s\", \"Layers\": [\"%s\", \"%s\"]}]"
            .formatted((Object[]) listed.split(" ", -1))
            .getBytes(StandardCharsets.UTF_8);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      for (String name : entries.split(" ", -1)) {
        String[] link = name.split(">", -1);
        boolean isLink = link.length > 1;
        TarArchiveEntry entry =
            new TarArchiveEntry(
                link[0], isLink ? TarArchiveEntry.LF_SYMLINK : TarArchiveEntry.LF_NORMAL);
        entry.setLinkName(isLink ? link[1] : "");
        entry.setSize(isLink ? 0 : manifest.length);
        tar.putArchiveEntry(entry);
        tar.write(manifest, 0, (int) entry.getSize());
        tar.closeArchiveEntry();
      }
    }
    return bytes.toByteArray();
  }

  @ParameterizedTest
  @CsvSource({
    "blobs/c blobs/1 blobs/2, blobs/1 blobs/2 blobs/c manifest.json, true",
    "blobs/c blobs/1 blobs/2, blobs/m index.json manifest.json, false",
    "blobs/c blobs/1 blobs/2, blobs/1 blobs/c manifest.json, false",
    "blobs/c blobs/1 blobs/2, blobs/1 blobs/2 manifest.json, false",
    "blobs/c blobs/1 blobs/2, blobs/1 blobs/2 blobs/c, false",
    "c.json 1/l.tar 2/l.tar, manifest.json 1/l.tar>../2/l.tar 2/l.tar c.json, true",
    "c.json 1/l.tar 2/l.tar, manifest.json 1/l.tar>../3/l.tar 2/l.tar c.json, false"
  })
  void anImageIsSavedOnlyWithItsConfigurationAndEveryLayer(
      String listed, String entries, boolean saved) throws IOException {
    byte[] tar = tar(listed, entries);
    Stage stage = new Stage(folder);
    @SuppressWarnings("UnnecessaryMethodReference") // It has the addImage of archives.
    Parts appendOnly = stage::add;
    for (Parts parts : List.of(stage, appendOnly)) {
      assertThat(
              parts
                  .addImage("images/0.tar", () -> new ByteArrayInputStream(tar), size -> {})
                  .isPresent())
          .isEqualTo(saved);
      assertThat(Files.deleteIfExists(folder.resolve("images/0.tar"))).isEqualTo(saved);
    }
  }
}
