package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.Progress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Volumes, subfolders and caches that the owner leaves out of backups. */
final class ExclusionsIT {
  private static final String FILES = "find . -type f ! -name CACHEDIR.TAG -exec grep -H . {} +";

  @TempDir Path temp;

  @ParameterizedTest
  @EnumSource(Form.class)
  void whatIsExcludedIsNotSavedAndARestoreLeavesItAlone(Form form) throws Exception {
    try (SavingNode node =
        form == Form.ARCHIVE ? SavingNode.withArchives(temp) : SavingNode.withRepository(temp)) {
      node.createIdle("shop", "'data:/data', 'spool:/spool'", "data: {}, spool: {}");
      node.inVolume(
          "shop_data",
          "mkdir -p 'my app/thumbs' cache; chown 1000 cache; touch cache/CACHEDIR.TAG; ln -s cache link");
      write(node, "1");
      String whole = node.backups().create("shop", "asked", Progress.NONE).id();
      exclude(node.backups().coverage());
      write(node, "2");
      node.inVolume("shop_data", "mknod cache/device c 1 3");
      String reduced = node.backups().create("shop", "asked", Progress.NONE).id();
      assertThat(node.backups().coverage().of("shop").missing()).isEmpty();
      assertThat(node.backups().manifest(reduced).leftOut()).hasSize(3);
      write(node, "3");

      assertThat(restore(node, whole))
          .as("made before the exclusion")
          .containsExactlyInAnyOrder("./my app/db:1", "./my app/thumbs/.a:3", "./cache/b:3");
      assertThat(node.inVolume("shop_spool", "cat c")).contains("3");

      node.inVolume("shop_data", "rm -r cache");
      node.backups().coverage().choose("shop", List.of(), true);
      assertThat(restore(node, reduced))
          .as("included again since")
          .containsExactlyInAnyOrder("./my app/db:2", "./my app/thumbs/.a:3");
      assertThat(node.inVolume("shop_data", "stat -c %u cache")).contains("1000");
      node.stacks().remove("shop", false, Progress.NONE);
    }
  }

  private static void exclude(Coverage coverage) {
    for (String wrong : List.of("data/nowhere", "data/link", "data/c*", "data/my app/db")) {
      assertThatThrownBy(() -> coverage.choose("shop", List.of(wrong), false))
          .hasMessageContaining("is not a folder");
    }
    coverage.choose("shop", List.of("the volume shop_spool", "data/my app//thumbs/"), false);
    coverage.choose("shop", coverage.caches("shop"), false);
    assertThat(coverage.of("shop").declined())
        .containsExactly("shop_data/cache", "shop_data/my app/thumbs", "shop_spool");
  }

  private static void write(SavingNode node, String text) throws Exception {
    node.inVolume("shop_data", "echo " + text + " | tee 'my app/db' 'my app/thumbs/.a' cache/b");
    node.inVolume("shop_spool", "echo " + text + " >c");
  }

  private static List<String> restore(SavingNode node, String id) throws Exception {
    node.backups().restore(id, Optional.empty(), true, "anna", Progress.NONE);
    return node.inVolume("shop_data", FILES).lines().toList();
  }
}
