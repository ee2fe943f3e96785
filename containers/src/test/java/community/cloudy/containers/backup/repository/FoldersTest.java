package community.cloudy.containers.backup.repository;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FoldersTest {
  private static String folder(int depth, String path) {
    StringBuilder lines = new StringBuilder("d%d 1 1.0 1.0 4096 %s\0".formatted(depth, path));
    for (int i = 0; i < 2000; i++) {
      lines.append("f%d 2 1.0 1.0 5 %s/%d\0".formatted(depth + 1, path, i));
    }
    return lines.toString();
  }

  private static Folders read(String listing) throws IOException {
    return Folders.read(new ByteArrayInputStream(listing.getBytes(ISO_8859_1)));
  }

  private static List<String> unchanged(String before, String now) throws IOException {
    return read(now).unchangedSince(read(before)).stream().map(Folders.Folder::text).toList();
  }

  @Test
  void anyChangeCountsForAllFoldersAboveIt() throws IOException {
    String all = folder(0, "/v") + folder(1, "/v/a") + folder(2, "/v/a/x y") + folder(1, "/v/ab");
    assertThat(unchanged(all, all)).containsExactly("/v");
    for (String other : List.of("f3 3 1.0 1.0 5 /v/a/x y/7\0", "f3 2 1.1 1.0 5 /v/a/x y/7\0", "")) {
      assertThat(unchanged(all, all.replace("f3 2 1.0 1.0 5 /v/a/x y/7\0", other)))
          .containsExactly("/v/ab");
    }
    assertThat(unchanged(all, all.replace("5 /v/7\0", "6 /v/7\0")))
        .containsExactly("/v/a", "/v/ab");
  }

  @Test
  void noFolderIsSkippedWhoseNameResticWouldReadOtherwise() throws IOException {
    for (String name : List.of("/*", "/a?", "/[a]", "/a\\b", "/a\nb", "/\u00e4", "/a ")) {
      assertThat(unchanged(folder(0, name), folder(0, name))).as(name).isEmpty();
    }
    String utf8 = folder(0, "/\u00c3\u00a4");
    assertThat(unchanged(utf8, utf8)).containsExactly("/\u00e4");
  }
}
