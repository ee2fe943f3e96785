package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.gossip.serf.host.Namespaces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real agents, engines and a registry behind a thin link: the benchmark, of a small size. */
@Timeout(1200)
@Tag("images")
final class ImagesIT {
  @TempDir private Path folder;

  @Test
  void anImageCrossesTheUplinkOnceAndComesUpElsewhereWhenThatIsCut() throws Exception {
    Namespaces.needed();
    for (String program : new String[] {"/usr/sbin/dockerd", "/usr/bin/docker-registry"}) {
      assumeTrue(Files.isExecutable(Path.of(program)), "needs " + program);
    }
    Path said = folder.resolve("said");
    Process bench =
        new ProcessBuilder(
                "../packaging/bench/images",
                "--module-only",
                "--nodes=2",
                "--layers=2",
                "--megabytes=1")
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start();

    assertThat(bench.waitFor(19, TimeUnit.MINUTES)).isTrue();

    // It ends otherwise if a layer came twice, or nothing runs in the end.
    assertThat(bench.exitValue()).as(Files.readString(said)).isZero();
    assertThat(Files.readString(said)).containsPattern("garden/app:2 Up ");
  }
}
