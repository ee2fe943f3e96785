package community.cloudy.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Mappers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BackupCommandTest {
  @Test
  void aCloneIsConfirmedOnlyIfItSharesFiles() throws IOException {
    JsonNode sharing =
        Mappers.STRICT.readTree(
            """
            {"stack": "tv", "data": [{"volume": "db"}, {"shared": "/srv/photos"}],
             "left_out": [{"place": "/srv/films"}, {"place": "the volume cache"}]}
            """);
    List<String> asked = new ArrayList<>();

    BackupCommand.confirmClone("tv", sharing, asked::add);
    BackupCommand.confirmClone("trial", Mappers.STRICT.createObjectNode(), asked::add);
    BackupCommand.confirmClone("trial", sharing, asked::add);

    assertThat(asked).singleElement().asString().contains("of tv in /srv/photos, /srv/films.");
    assertThatThrownBy(() -> BackupCommand.confirmClone("trial", sharing, any -> false))
        .hasMessageContainingAll("Nothing was restored.", "/srv/photos", "--keep-shared");
  }
}
