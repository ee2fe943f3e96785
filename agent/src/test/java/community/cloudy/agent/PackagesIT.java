package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.gossip.serf.host.Namespaces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Debian's apt-cacher-ng on a node, and Debian's auto-apt-proxy on a machine that looks for one.
 */
@Timeout(200)
@Tag("images")
final class PackagesIT {
  private static final int SKIPPED = 77;

  @TempDir private Path folder;

  @Test
  void debianFindsTheCacheOfANodeByTheCommunitysNames() throws Exception {
    Namespaces.needed();
    for (String program : new String[] {"/usr/sbin/apt-cacher-ng", "/usr/sbin/named"}) {
      assumeTrue(Files.isExecutable(Path.of(program)), "needs " + program);
    }
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path said = folder.resolve("said");
    Process script =
        new ProcessBuilder(
                "src/test/resources/packages/auto-apt-proxy.sh",
                Path.of("target/cloudy/bin/cloudy").toAbsolutePath().toString(),
                folder.toString())
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start();

    assertThat(script.waitFor(180, TimeUnit.SECONDS)).isTrue();

    assumeTrue(script.exitValue() != SKIPPED, "needs the package auto-apt-proxy");
    assertThat(said).hasContent("http://apt-cacher-ng.attic.cloudy.internal:3142");
  }
}
