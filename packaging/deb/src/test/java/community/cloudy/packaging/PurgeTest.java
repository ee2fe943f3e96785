package community.cloudy.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.plugins.Plugins;
import community.cloudy.agent.state.Inventory;
import community.cloudy.base.state.StateEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PurgeTest {
  /** The program is gone by then, so the script has its own list. */
  @Test
  void namesAllDataOfTheInventory(@TempDir Path state) throws Exception {
    String[] words = Files.readString(Path.of("debian/postrm")).split("\\s+", -1);

    assertThat(Inventory.of(state, Plugins.load(Optional.empty())).entries())
        .filteredOn(it -> it.kind() == StateEntry.Kind.DATA)
        .map(StateEntry::path)
        .contains("backups")
        .isSubsetOf(words);
  }
}
