package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.services.spi.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The attic's shop is opened "from the Internet" by two relays with HAProxy. Pebble issues the
 * certificates, and its DNS has every name lead to the first relay.
 */
@Timeout(600)
@Tag("relay")
@Tag("web")
final class RelayIT {
  private static final Duration SOON = Duration.ofMinutes(2);
  private static final String DOMAIN = "attic.example.net";
  private static final String SHOP = "shop.example.org";
  private static final String LOGIN = "login.example.org";
  private static final String TOWER = "127.0.0.2";
  private static final String MILL = "127.0.0.3";

  @TempDir private Path folder;
  private final List<Process> servers = new ArrayList<>();
  private Bash bash;
  private int port;
  private int inner;
  private int gossip;
  private int acme;

  @BeforeEach
  void prepare() throws Exception {
    for (String program :
        List.of("/usr/bin/caddy", "/usr/sbin/haproxy", "/usr/bin/pebble", "/usr/bin/tcpdump")) {
      assumeTrue(Files.isExecutable(Path.of(program)), "needs " + program);
    }
    bash = new Bash(folder);
    assumeTrue(bash.said("id -u").equals("0"), "needs root");
    // Caddy and HAProxy run as users of their own.
    bash.said("mkdir -m 755 attic tower mill; chmod 755 .");
    bash.certificate(DOMAIN);
    port = Ports.free();
    inner = Ports.free();
    gossip = Ports.free();
    acme = Ports.free();
    issue();
  }

  private void issue() throws Exception {
    int dns = Ports.free();
    int management = Ports.free();
    bash.said(
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=pebble -addext subjectAltName=IP:127.0.0.1 -keyout pebble.key -out pebble.pem; chmod 644 pebble.pem");
    Files.writeString(
        folder.resolve("pebble.json"),
        """
        {"pebble": {"listenAddress": "127.0.0.1:%d", "managementListenAddress": "127.0.0.1:%d",
          "certificate": "pebble.pem", "privateKey": "pebble.key", "httpPort": %d, "tlsPort": %d}}
        """
            .formatted(acme, management, Ports.free(), port));
    servers.add(
        bash.start(
            "dns",
            "pebble-challtestsrv -dns01 127.0.0.1:%d -management 127.0.0.1:%d -defaultIPv4 %s -defaultIPv6 '' -http01 '' -https01 '' -tlsalpn01 ''"
                .formatted(dns, Ports.free(), TOWER)));
    servers.add(
        bash.start(
            "pebble",
            "env PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config pebble.json -dnsserver 127.0.0.1:"
                + dns));
    String root =
        "curl -s --cacert pebble.pem https://127.0.0.1:%d/roots/0 | tee root.pem"
            .formatted(management);
    await().atMost(SOON).until(() -> bash.said(root).contains("CERTIFICATE"));
  }

  @AfterEach
  void end() throws Exception {
    servers.forEach(Process::destroyForcibly);
    for (String name : List.of("attic", "tower", "mill")) {
      RunningAgent.endServices(folder.resolve(name));
    }
  }

  private RunningAgent relay(String name, String address) throws Exception {
    return RunningAgent.embedded(
        name,
        Ports.free(),
        folder.resolve(name),
        ", profile: local, join: ['127.0.0.1:%d']".formatted(gossip),
        "services: {relay: {enabled: true, address: %s, listen: [%1$s], port: %d, monthly: 20m}}"
            .formatted(address, port));
  }

  private RunningAgent door() throws Exception {
    return RunningAgent.embedded(
        "attic",
        gossip,
        folder.resolve("attic"),
        ", profile: local",
        """
        services:
          web:
            {enabled: true, domain: %s, https_port: %d, http_port: %d, certificates: [{certificate: %s/c.pem, key: %4$s/k.pem}],
             outside: {port: %d, ca: 'https://127.0.0.1:%d/dir', ca_root: %4$s/pebble.pem}}
        """
            .formatted(DOMAIN, Ports.free(), Ports.free(), folder, inner, acme));
  }

  private String curl(String by, String arguments) throws Exception {
    return bash.said(
        "curl -sS --max-time 30 --cacert root.pem --connect-to :443::%d --resolve '*:%1$d:%s' %s"
            .formatted(port, by, arguments));
  }

  private String shop(String by) throws Exception {
    return curl(by, "https://" + SHOP + "/");
  }

  private static void does(RunningAgent node, String command) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> {
              RunningAgent.Result result = node.run(command.split(" ", -1));
              assertThat(result.exit()).as(result.output()).isZero();
            });
  }

  @Test
  void aPublicNameLeadsThroughANeighbourWhoSeesNothing() throws Exception {
    try (WebApp app = new WebApp();
        RunningAgent attic = door();
        RunningAgent tower = relay("tower", TOWER);
        RunningAgent mill = relay("mill", MILL)) {
      does(attic, "announce --type website --name Shop --port=" + app.port());
      does(attic, "announce --type website --name Private --port=" + app.port());
      does(attic, "web outside shop %s --by tower --by mill --login %s".formatted(SHOP, LOGIN));
      await()
          .atMost(SOON)
          .until(() -> tower.run("relay").output().matches("(?s).*" + SHOP + " +attic +asks.*"));
      assertThat(shop(TOWER)).as("before a yes").startsWith("curl: ");

      does(tower, "relay allow " + SHOP);
      does(tower, "relay allow " + LOGIN);
      await().atMost(SOON).untilAsserted(() -> assertThat(shop(TOWER)).contains("Bread"));
      await()
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(attic.run("web", "outside").output())
                      .containsPattern(SHOP + " .* tower +until")
                      .containsPattern(LOGIN + " .* tower +until")
                      .contains(TOWER));
      seesNoPlainText();
      leadsNowhereElse();
      MetricsReferenceIT.explains(tower, "relay");
      logIn(attic);

      assertThat(shop(MILL)).as("who has not agreed").startsWith("curl: ");
      does(mill, "relay allow " + SHOP);
      does(tower, "relay refuse " + SHOP);
      assertThat(shop(TOWER)).startsWith("curl: ");
      await()
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(attic.run("agreements").output())
                      .containsPattern("tower +relay +you +ended +" + SHOP));
      assertThat(curl(TOWER, "-I https://" + LOGIN + "/.cloudy/login")).startsWith("HTTP/");
      does(tower, "module disable relay");
      assertThat(shop(TOWER + "," + MILL)).as("the second takes over").contains("Bread");

      isBounded(mill);
      await()
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(attic.run("doctor").output()).contains("No relay forwards " + LOGIN));
      assertThat(attic.run("agreements", "ask", "tower", "relay").output())
          .containsPattern("tower +relay +you +asked +" + SHOP);
      does(attic, "web outside shop --off");
      await()
          .atMost(SOON)
          .until(() -> bash.said("curl -sS 127.0.0.1:" + inner).contains("Failed to connect"));
      does(mill, "module disable relay");
      does(attic, "module disable web");
    }
  }

  private void seesNoPlainText() throws Exception {
    Process capture =
        bash.start(
            "capture",
            "tcpdump -Z root -i lo -nlA --immediate-mode port %d or port %d"
                .formatted(port, inner));
    servers.add(capture);
    Path seen = folder.resolve("capture.log");
    await().atMost(SOON).until(() -> Files.readString(seen).contains("listening on"));
    assertThat(curl(TOWER, "--http1.1 https://" + SHOP + "/planted-canary")).contains("Bread");
    bash.said("curl -s 127.0.0.1:%d/the-end".formatted(inner));
    await().atMost(SOON).until(() -> Files.readString(seen).contains("the-end"));
    capture.destroy();
    assertThat(seen).content().contains(SHOP).doesNotContain("Bread", "planted-canary");
  }

  private void leadsNowhereElse() throws Exception {
    for (String host : List.of("private." + DOMAIN, DOMAIN, "127.0.0.1")) {
      assertThat(curl(TOWER, "-w '%%{http_code}' -H 'Host: %s' https://%s/".formatted(host, SHOP)))
          .as(host)
          .isEqualTo("421");
      assertThat(curl(TOWER, "-k https://%s/".formatted(host))).as(host).startsWith("curl: ");
    }
  }

  private void logIn(RunningAgent attic) throws Exception {
    does(attic, "web allow shop --people");
    String browser = "-L -b jar -c jar -H 'Accept: text/html' ";
    await()
        .atMost(SOON)
        .until(
            () ->
                curl(TOWER, browser + "https://" + SHOP + "/ | tee page")
                    .contains("type=\"password\""));
    Files.writeString(folder.resolve("password"), attic.password());
    String fields = "";
    for (String name : List.of("form", "to")) {
      fields +=
          "--data-urlencode %1$s=\"$(grep -oPm1 'name=\"%1$s\" value=\"\\K[^\"]+' page | sed 's/&amp;/\\&/g')\" "
              .formatted(name);
    }
    assertThat(
            curl(
                TOWER,
                browser
                    + fields
                    + "-d login=admin --data-urlencode password@password https://"
                    + LOGIN
                    + "/.cloudy/login"))
        .contains("Bread");
    assertThat(curl(TOWER, browser + "https://" + LOGIN + "/v1/members")).doesNotContain("tower");
    does(attic, "web allow shop --everybody");
    await().atMost(SOON).until(() -> shop(TOWER).contains("Bread"));
  }

  private void isBounded(RunningAgent relay) throws Exception {
    bash.said("head -c 25000000 /dev/zero > large");
    assertThat(curl(MILL, "-T large https://" + SHOP + "/upload")).isEqualTo("25000000");
    await().atMost(SOON).until(() -> relay.run("relay").output().contains("spent"));
    await().atMost(SOON).until(() -> shop(MILL).startsWith("curl: "));
  }
}
