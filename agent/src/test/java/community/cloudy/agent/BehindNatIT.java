package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.containers.Dockerd;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node that announces an address which it does not have, as behind a router without hairpin NAT.
 */
@Timeout(600)
@Tag("copies")
@Tag("graphs")
final class BehindNatIT {
  private static final String ROUTER = "10.138.0.11";

  @TempDir private Path folder;

  @Test
  void appsAndModulesListenOnTheBoxAndAreAnnouncedAtTheRouter() throws Exception {
    Dockerd.needed();
    Path compose =
        Files.writeString(
            folder.resolve("compose.yaml"),
            """
        services:
          web:
            image: %s
            command: [httpd, -f, -p, "80"]
            init: true
            ports: ["8080:80"]
            labels: {cloudy.service.type: garden}
        """
                .formatted(Dockerd.BUSYBOX));
    Files.writeString(
        Files.createDirectory(folder.resolve("conf.d")).resolve("nat.yaml"),
        "gossip: {bind: '0.0.0.0:7946', advertise: '%s:7946'}".formatted(ROUTER));
    String modules =
        "services: {graphs: {enabled: true}, copies: {enabled: true, offer: {room: 1g}}}";
    try (Dockerd engine = Dockerd.start(Files.createDirectory(folder.resolve("engine")))) {
      engine.inside(
          "sh",
          "-c",
          "ip link add lan type veth peer name wall && ip link set lan up && ip link set wall up && ip addr add 192.168.1.50/24 dev lan");
      try (RunningAgent node = RunningAgent.beside(engine, "127.0.0.2", "", folder, modules)) {
        assertThat(node.run("stack", "create", "garden", "-f", compose.toString()).output())
            .contains("is up");
        node.run(
            "announce",
            "--type",
            "shed",
            "--name",
            "Shed",
            "--port",
            "8080",
            "--check-interval",
            "2s");
        answersAt("192.168.1.50", engine, node);

        engine.inside("sh", "-c", "ip addr flush dev lan && ip addr add 192.168.1.51/24 dev lan");
        answersAt("192.168.1.51", engine, node);
      }
    }
  }

  private static void answersAt(String address, Dockerd engine, RunningAgent node) {
    await()
        .atMost(Duration.ofMinutes(3))
        .untilAsserted(
            () -> {
              assertThat(engine.inside("ss", "-ltnH").replace("]", ""))
                  .contains(address + ":7047", address + ":8096");
              assertThat(engine.docker("ps")).contains(address + ":8080");
              for (String type : List.of("garden", "shed")) {
                assertThat(node.run("services", "--type", type).output())
                    .contains(ROUTER + ":8080", " ok ");
              }
            });
  }
}
