package community.cloudy.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ImageFolderTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "extfs, /run, version = 2, /srv/docker",
    "io.containerd.snapshotter.v1, /run/docker, version = 2, /srv/docker",
    "io.containerd.snapshotter.v1, /run, #root = \"/old\", /var/lib/containerd",
    "io.containerd.snapshotter.v1, /run, root = \"/srv/images\" # moved, /srv/images",
  })
  void imagesAreApartOnlyInTheSystemsContainerd(
      String driver, String run, String setting, Path expected) throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("config.toml"), setting + "\n[plugins]\nroot = '/other'\n");
    Raw info =
        new Raw(
            Map.of(
                "DockerRootDir",
                "/srv/docker",
                "DriverStatus",
                List.of(List.of("driver-type", driver)),
                "Containerd",
                Map.of("Address", run + "/containerd/containerd.sock")));
    assertThat(ImageFolder.of(info, config)).isEqualTo(expected);
  }
}
