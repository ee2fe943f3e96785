package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.services.spi.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What everybody sees who comes by the node's address, with a front door and without. */
@Timeout(300)
@Tag("web")
final class PublicPageIT {
  @TempDir private Path folder;

  @AfterEach
  void endServices() throws Exception {
    RunningAgent.endServices(folder);
  }

  private boolean shows(String path, String text) throws Exception {
    return new Bash(folder).said("curl -s http://127.0.0.1" + path + " || :").contains(text);
  }

  @Test
  void staysWhenTheFrontDoorTakesItsPort() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/caddy")), "needs caddy");
    assumeTrue("root".equals(System.getProperty("user.name")), "needs port 80");
    // Caddy runs as a user of its own.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    String page = "public_page: {listen: '127.0.0.1:80', title: The valley}\n";
    String web = "services: {web: {enabled: true, listen: [127.0.0.1], https_port: %d}}";
    try (RunningAgent node =
        RunningAgent.embedded(
            "attic",
            Ports.free(),
            folder,
            ", profile: local",
            page + web.formatted(Ports.free()))) {
      Duration soon = Duration.ofSeconds(90);
      await().atMost(soon).until(() -> shows("/", "<h1>The valley") && shows("/", "href=\"/en\""));
      await().atMost(soon).until(() -> shows("/en", "<h1>attic"));

      node.run("module", "disable", "web");

      await().atMost(soon).until(() -> shows("/", "<h1>The valley") && !shows("/", "href=\"/en\""));

      node.run("module", "enable", "web");

      assertThat(node.run("module", "show", "web").output()).contains("running");
    }
  }
}
