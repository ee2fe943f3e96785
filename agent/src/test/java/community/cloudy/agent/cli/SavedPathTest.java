package community.cloudy.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SavedPathTest {
  @Test
  void dataThatDidNotGoOnAreNeverTheNewestBackup() {
    ArrayNode backups = JsonNodeFactory.instance.arrayNode();
    for (String reason :
        List.of(
            "failed update", "failed restore", "set aside", "before restore", "before update")) {
      backups
          .addObject()
          .put("id", reason)
          .put("reason", reason)
          .put("stack", "wiki")
          .put("made", Instant.EPOCH.toString());
    }

    assertThat(SavedPath.read("wiki:/page").newest(backups, Instant.EPOCH, false))
        .contains("before update");
    assertThat(SavedPath.read("wiki:/page").newest(backups, Instant.EPOCH, true))
        .as("asked for by time")
        .contains("before restore");
  }
}
