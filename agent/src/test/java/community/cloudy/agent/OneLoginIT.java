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

/** The login of the front door with a whole agent: its users, its commands, its own sessions. */
@Timeout(600)
@Tag("web")
final class OneLoginIT {
  private static final Duration SOON = Duration.ofSeconds(60);
  private static final String DOMAIN = "cloud.example.org";

  @TempDir private Path folder;

  @AfterEach
  void endServices() throws Exception {
    RunningAgent.endServices(folder);
  }

  private String said(String command) throws Exception {
    return new Bash(folder).said(command);
  }

  @Test
  void whoLogsInForASiteIsKnownToTheNodeUntilTheyAreLoggedOutThere() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/caddy")), "needs caddy");
    // Caddy runs as a user of its own.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    new Bash(folder).certificate(DOMAIN);
    int port = Ports.free();
    String web =
        "services:\n  web: {enabled: true, https_port: %d, http_port: %d, domain: %s,"
            + " certificates: [{certificate: %s/c.pem, key: %4$s/k.pem}]}";
    String services = web.formatted(port, Ports.free(), DOMAIN, folder);
    String curl =
        "curl -sSi --cacert c.pem -b jar -c jar -H 'Accept: text/html' --resolve '*:%d:127.0.0.1' "
            .formatted(port);
    String shop = "https://shop." + DOMAIN + ":" + port + "/";
    try (WebApp app = new WebApp();
        RunningAgent node =
            RunningAgent.embedded("attic", Ports.free(), folder, ", profile: local", services)) {
      node.run("announce", "--type", "website", "--name", "Shop", "--port=" + app.port());
      await().atMost(SOON).until(() -> said(curl + shop).contains("Bread"));

      assertThat(node.run("web", "allow", "shop", "--group", "operator").output())
          .contains("members of operator");
      await().atMost(SOON).until(() -> said(curl + shop).contains(" 303 "));
      Files.writeString(folder.resolve("password"), node.password());
      String login = "https://" + DOMAIN + ":" + port + "/.cloudy/login";
      String form =
          "form=$(%1$s -L %2$s | sed -n 's/.*name=\"form\" value=\"\\([^\"]*\\)\".*/\\1/p');"
              + " %1$s -o /dev/null -d \"form=$form\" -d login=admin --data-urlencode"
              + " password@password %3$s";
      said(form.formatted(curl, shop, login));
      assertThat(said(curl + "-L " + shop)).contains("Bread");

      String cookie = "Cookie: __Host-cloudy=$(awk '$6 == \"__Host-cloudy\" {print $7}' jar)";
      String api = "curl -sS -H \"" + cookie + "\" " + node.url();
      assertThat(said(api + "/v1/whoami")).contains("\"login\":\"admin\"");
      said(
          "csrf=$(%1$s/v1/whoami | sed 's/.*\"csrf\":\"\\([^\"]*\\)\".*/\\1/'); %1$s/v1/logout -d '{}'"
                  .formatted(api)
              + " -H 'Content-Type: application/json' -H \"X-Cloudy-Csrf: $csrf\"");
      assertThat(said(curl + shop)).contains(" 303 ").doesNotContain("Bread");

      assertThat(node.run("web", "allow", "shop", "--add", "admin").output())
          .contains("admin; members of operator");
      assertThat(node.run("web", "allow", "shop", "admin").output())
          .contains("No longer listed: members of operator.");
      assertThat(node.run("web", "allow", "shop", "--everybody").output()).contains("Everybody");
      await().atMost(SOON).until(() -> said(curl + shop).contains("Bread"));
      assertThat(
              node.run("web", "client", "add", "notes", "--redirect", shop + "callback").output())
          .contains("client secret", "/.cloudy/openid");
      assertThat(node.run("web", "client", "list").output()).contains(shop + "callback");
      node.run("module", "disable", "web");
    }
  }
}
