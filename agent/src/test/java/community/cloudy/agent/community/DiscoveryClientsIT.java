package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.agent.RunningAgent;
import community.cloudy.gossip.serf.host.Namespaces;
import community.cloudy.gossip.serf.host.Namespaces.Namespace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's recipes for HAProxy and Prometheus at one box, with services on two others. */
@Tag("bind")
final class DiscoveryClientsIT {
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir private Path folder;
  private final Namespaces namespaces = new Namespaces();
  private final List<Site.Cloudy> nodes = new ArrayList<>();
  private Site site;
  private Site.Cloudy client;

  @BeforeEach
  void open() throws Exception {
    for (String program :
        List.of("sbin/named", "sbin/haproxy", "bin/prometheus", "bin/busybox", "bin/dig")) {
      assumeTrue(
          Files.isExecutable(Path.of("/usr", program)) || Files.isExecutable(Path.of("/", program)),
          "needs " + program);
    }
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Namespace between = namespaces.add();
    between.bridge("br0");
    site = new Site(folder);
    for (String name : List.of("attic", "barn", "cellar")) {
      Namespace box = namespaces.add();
      String address = "10.97.0." + (nodes.size() + 1);
      between.plug("br0", name, box, "v0");
      box.up("v0", address + "/24");
      nodes.add(site.new Cloudy(name, address, box.isolate(), "join: [10.97.0.1:7946]"));
    }
    client = nodes.get(0);
    client
        .set("api.listen=127.0.0.1:7000", "public_page.listen=127.0.0.1:8001")
        .with(
            """
        containers: {engine: }
        services: {bind: {enabled: true, recursion: false, user: root}}
        """);
    for (Site.Cloudy node : nodes) {
      node.start();
    }
    for (Site.Cloudy node : nodes.subList(1, 3)) {
      Path pages = Files.createDirectory(node.file(".pages"));
      Files.writeString(pages.resolve("index.html"), node.name());
      Files.writeString(pages.resolve("metrics"), "loaves 1\n");
      node.background("busybox", "httpd", "-f", "-p", "8080", "-h", pages.toString());
      announce(node, "--type website --name Page-of-" + node.name());
      announce(
          node, "--type metrics --name Node --attribute exporter=node --attribute Odd.Key-1=x");
      announce(node, "--type metrics --name Other --attribute exporter=other");
    }
  }

  @AfterEach
  void close() throws Exception {
    if (site != null) {
      site.close();
      RunningAgent.endServices(folder);
    }
    namespaces.close();
  }

  private static void announce(Site.Cloudy node, String options) {
    eventually(() -> node.cloudy(("announce --scheme http --port 8080 " + options).split(" ")));
  }

  private static void eventually(ThrowingRunnable check) {
    await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(check);
  }

  private static String recipe(String firstLine) throws Exception {
    Matcher block =
        Pattern.compile("(?s)```text\n(" + firstLine + "\n.*?)```")
            .matcher(Files.readString(Path.of("../docs/services.md")));
    assertThat(block.find()).as(firstLine).isTrue();
    return block.group(1);
  }

  private String get(String url) throws Exception {
    return client.run("curl", "-fsS", "--noproxy", "*", "--max-time", "30", url);
  }

  private Set<String> servedBy() throws Exception {
    Set<String> names = new HashSet<>();
    for (int i = 0; i < 6; i++) {
      names.add(get("http://127.0.0.1:8000/"));
    }
    return names;
  }

  private List<String> srv(String type) throws Exception {
    String answer =
        client.run("dig", "+short", "@127.0.0.1", "_" + type + "._tcp.cloudy.internal", "SRV");
    return answer.lines().map(it -> it.split("\\.", -1)[1]).toList();
  }

  /** Requires that DNS, the API and the public page offer the sites of these nodes. */
  private void assertOffered(String... names) throws Exception {
    assertThat(srv("website")).containsExactlyInAnyOrder(names);
    assertThat(
            JSON.readTree(client.cloudy("-o", "json", "services", "--type", "WebSite", "--offered"))
                .findValuesAsText("node"))
        .containsExactlyInAnyOrder(names);
    assertThat(
            Pattern.compile("Page-of-(\\w+)")
                .matcher(get("http://127.0.0.1:8001/"))
                .results()
                .map(it -> it.group(1)))
        .containsExactlyInAnyOrder(names);
  }

  @Test
  void haproxyAndPrometheusFollowARestartAndAFailure() throws Exception {
    startHaproxy();
    startPrometheus();
    eventually(() -> assertThat(servedBy()).containsExactlyInAnyOrder("barn", "cellar"));
    eventually(() -> assertThat(scraped()).containsExactlyInAnyOrder("barn up", "cellar up"));
    Site.Cloudy barn = nodes.get(1);
    Site.Cloudy cellar = nodes.get(2);
    assertThat(client.cloudy("services", "--attribute", "odd.key-1"))
        .contains("Node")
        .doesNotContain("Other");

    barn.signal("TERM");
    barn.awaitExit();
    eventually(() -> assertThat(client.members().get("barn")).startsWith("left"));
    assertOffered("barn", "cellar");
    barn.start();
    eventually(() -> assertThat(barn.members()).hasSize(3));
    eventually(() -> assertThat(client.members().get("barn")).startsWith("alive"));

    // Its page still answers, so only DNS can have ended its traffic.
    cellar.kill();
    eventually(() -> assertOffered("barn"));
    eventually(() -> assertThat(servedBy()).containsExactly("barn"));
    assertThat(scraped()).contains("cellar up");

    barn.leave();
    eventually(() -> assertOffered("cellar"));
    eventually(() -> assertThat(servedBy()).containsExactly("cellar"));

    client.signal("TERM");
    client.awaitExit();
    client.start();
    announce(client, "--type wiki --name Notes --check none");
    // Once DNS has that, the zone has been made anew.
    eventually(() -> assertThat(srv("wiki")).contains("attic"));
    assertOffered("cellar");
  }

  private void startHaproxy() throws Exception {
    String rest =
        """
        frontend in
          mode http
          bind 127.0.0.1:8000
          default_backend websites
        """;
    Path file = Files.writeString(folder.resolve("haproxy.cfg"), recipe("resolvers cloudy") + rest);
    client.background("/usr/sbin/haproxy", "-db", "-n", "100", "-f", file.toString());
  }

  private void startPrometheus() throws Exception {
    eventually(() -> client.cloudy("members"));
    JsonNode token =
        JSON.readTree(
            client.cloudy("-o", "json", "token", "create", "prometheus", "--role", "viewer"));
    Path secret = Files.writeString(folder.resolve("token"), token.path("token").asText());
    Path file =
        Files.writeString(
            folder.resolve("prometheus.yml"),
            "global: {scrape_interval: 2s}\n"
                + recipe("scrape_configs:")
                    .replace("/etc/prometheus/cloudy-token", secret.toString()));
    client.background(
        "prometheus",
        "--config.file=" + file,
        "--storage.tsdb.path=" + folder.resolve("series"),
        "--web.listen-address=127.0.0.1:9090");
  }

  private List<String> scraped() throws Exception {
    List<String> targets = new ArrayList<>();
    for (JsonNode it :
        JSON.readTree(get("http://127.0.0.1:9090/api/v1/targets")).at("/data/activeTargets")) {
      targets.add(it.at("/labels/node").asText() + " " + it.path("health").asText());
    }
    return targets;
  }
}
