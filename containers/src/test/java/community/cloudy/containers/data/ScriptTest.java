package community.cloudy.containers.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.gossip.serf.host.Exec;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScriptTest {
  @TempDir Path folder;

  /** To find, a folder that is gone is the same whether it was an argument or an entry. */
  @Test
  void aFolderThatVanishesIsNoErrorButOtherFailuresAre() throws Exception {
    Path mark = Files.createFile(folder.resolve("mark"));

    assertThat(Exec.run(Script.BETWEEN_PASSES.argv("" + mark, folder + "/gone", "" + folder)))
        .contains("\t" + folder);
    assertThatThrownBy(() -> Exec.run(Script.BETWEEN_PASSES.argv("" + mark, mark + "/below")))
        .hasMessageContaining("Not a directory");
  }
}
