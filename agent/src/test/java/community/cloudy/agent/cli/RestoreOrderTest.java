package community.cloudy.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.json.Json;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RestoreOrderTest {
  /** A stack is written as its folders, with a minus before one that its backup lacks. */
  @ParameterizedTest
  @CsvSource({
    "/d/media/tv /d/media /d, /d /d/media /d/media/tv",
    "-/d/media /d, /d -/d/media",
    "/d;-/d/media /d, /d /d;-/d/media",
    "/d/media /d;-/d/media, /d;-/d/media /d/media",
    "/data2 /data, /data2 /data",
    "/a;/b/x /b;/a/x, /a;/b/x /b;/a/x"
  })
  void theStackWithTheOuterFolderComesFirst(String given, String expected) {
    assertThat(RestoreOrder.of(List.of(given.split(" ", -1)), RestoreOrderTest::backup))
        .containsExactly(expected.split(" ", -1));
  }

  private static JsonNode backup(String folders) {
    ObjectNode backup = Json.object();
    for (String folder : folders.split(";", -1)) {
      if (folder.startsWith("-")) {
        backup.withArray("left_out").addObject().put("place", folder.substring(1));
      } else {
        backup.withArray("data").addObject().put("shared", folder);
      }
    }
    return backup;
  }
}
