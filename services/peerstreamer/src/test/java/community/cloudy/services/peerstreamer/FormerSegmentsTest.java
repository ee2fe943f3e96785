package community.cloudy.services.peerstreamer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FormerSegmentsTest {
  @TempDir private Path folder;

  @Test
  void whatTheNewRunMayHaveWrittenOverStays() throws IOException {
    for (String name :
        List.of("9.ts", "98.ts", "99.ts.tmp", "100.ts", "101.ts", "102.ts.tmp", Ffmpeg.PLAYLIST)) {
      Files.createFile(folder.resolve(name));
    }

    new Hls(folder).deleteBefore(100);

    assertThat(folder.toFile().list())
        .containsExactlyInAnyOrder("100.ts", "101.ts", "102.ts.tmp", Ffmpeg.PLAYLIST);
  }
}
