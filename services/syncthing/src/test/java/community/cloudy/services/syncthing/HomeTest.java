package community.cloudy.services.syncthing;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HomeTest {
  @TempDir private Path folder;

  private static byte[] config(String key) {
    return "<configuration><gui><apikey>%s</apikey></gui></configuration>"
        .formatted(key)
        .getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void theKeyIsReadAgainOnlyWhenTheFileIsAnother() throws IOException {
    Home home =
        new Home(
            folder, new Random(1), new ReceiveFirst(folder.resolve("held"), Clock.systemUTC()));
    Path file = Files.write(folder.resolve("config.xml"), config("one"));
    FileTime written = Files.getLastModifiedTime(file);
    assertThat(home.apiKey()).isEqualTo("one");

    Files.setLastModifiedTime(Files.write(file, config("not")), written);
    assertThat(home.apiKey()).isEqualTo("one");

    SafeFile.write(file, config("two"), "rw-------");
    assertThat(home.apiKey()).isEqualTo("two");
  }
}
