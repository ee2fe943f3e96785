package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.Dockerd;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A front door whose Caddy runs in a container: Debian's own, in an image of the test's. */
@Timeout(720)
@Tag("web")
final class DoorInContainerIT {
  private static final Duration SOON = Duration.ofSeconds(60);
  private static final String DOMAIN = "cloud.example.org";
  private static final String SHOP = "https://shop." + DOMAIN + "/";
  private static final String OUTSIDE = "10.9.8.6";
  private static final String SERVICES =
      """
      services:
        web:
          enabled: true
          run: container
          image: caddy:2.6
          domain: %s
          certificates: [{certificate: %2$s/c.pem, key: %2$s/k.pem}]
      """;
  private static final String IMAGE =
      """
      mkdir -p image/root
      cp -L --parents /usr/bin/caddy $(ldd /usr/bin/caddy | grep -o '/[^ ]*') image/root
      printf 'FROM %s\\nCOPY root /\\n' > image/Dockerfile
      """;

  @TempDir private Path folder;

  @BeforeEach
  void needsBoth() {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/caddy")), "needs caddy");
  }

  private String said(String command) throws Exception {
    return new Bash(folder).said(command);
  }

  private RunningAgent agent(Dockerd engine) throws Exception {
    return RunningAgent.beside(
        engine, OUTSIDE, "catalogues: {}", folder, SERVICES.formatted(DOMAIN, folder));
  }

  @Test
  void letsPeopleInAndOutlivesTheAgentWhichFindsItAgain() throws Exception {
    new Bash(folder).certificate(DOMAIN);
    said(IMAGE.formatted(Dockerd.BUSYBOX));
    try (Dockerd engine = Dockerd.start(Files.createDirectory(folder.resolve("engine")))) {
      engine.docker("build", "-t", "caddy:2.6", folder.resolve("image").toString());
      String serve = "mkdir /www; echo Bread > /www/index.html; exec httpd -f -p 8080 -h /www";
      engine.docker("run", "-d", "--network=host", Dockerd.BUSYBOX, "sh", "-c", serve);
      String curl =
          "nsenter --net=%s curl -sSi --cacert c.pem -b jar -c jar -H 'Accept: text/html' --resolve"
              + " '*:443:127.0.0.1' ";
      String get = curl.formatted(engine.namespace().file());
      String first;
      try (RunningAgent node = agent(engine)) {
        node.run("announce", "--type", "website", "--name", "Shop", "--port=8080");
        await()
            .atMost(SOON)
            .untilAsserted(
                () ->
                    assertThat(said(get + SHOP))
                        .as(node.run("module", "show", "web").output())
                        .contains("Bread"));
        node.run("web", "allow", "shop", "--group", "operator");
        await().atMost(SOON).until(() -> said(get + SHOP).contains(" 303 "));
        Files.writeString(folder.resolve("password"), node.password());
        said(
            "form=$(%1$s -L %2$s | sed -n 's/.*name=\"form\" value=\"\\([^\"]*\\)\".*/\\1/p');"
                    .formatted(get, SHOP)
                + " %1$s -o /dev/null -d \"form=$form\" -d login=admin --data-urlencode"
                    .formatted(get)
                + " password@password https://"
                + DOMAIN
                + "/.cloudy/login");
        assertThat(said(get + "-L " + SHOP)).contains("Bread");
        first = engine.docker("inspect", "-f", "{{.Id}}", "cloudy-web");
      }
      engine.inside("ip", "addr", "del", OUTSIDE + "/32", "dev", "lo");
      try (RunningAgent node = agent(engine)) {
        await()
            .atMost(SOON)
            .untilAsserted(
                () -> {
                  assertThat(said(get + SHOP)).contains("Bread");
                  assertThat(engine.docker("exec", "cloudy-web", "find", "/dev/shm"))
                      .contains("/shop." + DOMAIN + "/", "/admin|");
                });
        assertThat(engine.docker("inspect", "-f", "{{.Id}}", "cloudy-web")).isEqualTo(first);
        node.run("web", "allow", "shop", "--everybody");
        await().atMost(SOON).until(() -> said(get + "-b none " + SHOP).contains("Bread"));
        node.run("module", "disable", "web");
        assertThat(engine.docker("ps", "-a", "--format={{.Names}}")).doesNotContain("cloudy-web");
      }
    }
  }
}
