package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.gossip.serf.host.Namespaces;
import community.cloudy.services.spi.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DHCP may write resolv.conf long after the proxy has started. */
@Tag("squid")
final class ResolverChangeIT {
  @TempDir private Path folder;

  @Test
  void theProxyTakesANewNameServer() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/sbin/squid")), "needs squid");
    Namespaces.needed();
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path file = Files.writeString(folder.resolve("resolv.conf"), "nameserver 127.0.5.1\n");
    List<String> within =
        List.of(
            "unshare",
            "--mount",
            "sh",
            "-c",
            "mount --bind \"$0\" /etc/resolv.conf && exec \"$@\"",
            file.toString(),
            "env",
            RunningAgent.paced(15));
    String squid =
        "services: {squid: {enabled: true, port: %d, disk_mb: 0}}".formatted(Ports.free());
    try (RunningAgent agent =
        RunningAgent.start(within, "engine: ", "attic", Ports.free(), folder, "", squid)) {
      uses(agent, "127.0.5.1");
      Files.writeString(file, "nameserver 127.0.5.2\n");
      uses(agent, "127.0.5.2");
      agent.run("module", "stop", "squid");
    } finally {
      RunningAgent.endServices(folder);
    }
  }

  private static void uses(RunningAgent agent, String server) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () ->
                assertThat(agent.run("module", "logs", "squid").output())
                    .contains("Adding nameserver " + server));
  }
}
