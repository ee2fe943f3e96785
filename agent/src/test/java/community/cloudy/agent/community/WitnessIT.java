package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.gossip.serf.host.Namespaces;
import community.cloudy.gossip.serf.host.Namespaces.Namespace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three boxes, each a network namespace, of which two look whether they reach the third's page. */
final class WitnessIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> BOXES = List.of("attic", "barn", "valley");
  private static final String JOIN = "join: [10.98.0.1:7946]";

  @TempDir private Path folder;
  private final Namespaces namespaces = new Namespaces();
  private final Map<String, Namespace> boxes = new HashMap<>();
  private Site site;
  private final List<Site.Cloudy> nodes = new ArrayList<>();
  private Process page;

  @BeforeEach
  void open() throws Exception {
    Namespace between = namespaces.add();
    site = new Site(folder);
    between.bridge("br0");
    for (int i = 0; i < BOXES.size(); i++) {
      Namespace box = namespaces.add();
      boxes.put(BOXES.get(i), box);
      between.plug("br0", "p" + i, box, "v0");
      box.up("v0", "10.98.0." + (i + 1) + "/24");
      nodes.add(site.new Cloudy(BOXES.get(i), "10.98.0." + (i + 1), box.isolate(), JOIN));
    }
    page =
        new ProcessBuilder(boxes.get("attic").isolate("python3", "-m", "http.server", "8080"))
            .directory(Files.createDirectory(folder.resolve("page")).toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("page.log").toFile())
            .start();
  }

  @AfterEach
  void close() throws Exception {
    if (site != null) {
      site.close();
    }
    if (page != null) {
      page.destroyForcibly();
    }
    namespaces.close();
  }

  /** Drops what a box sends to the page, and nothing else: it is still a member. */
  private void cut(String from) throws Exception {
    boxes.get(from).run("iptables -A OUTPUT -d 10.98.0.1 -p tcp --dport 8080 -j DROP");
  }

  private static JsonNode seenBy(Site.Cloudy node) throws Exception {
    return JSON.readTree(node.cloudy("-o", "json", "why", "attic/page")).path(0);
  }

  private void within(Duration time, Callable<Boolean> condition) {
    await().atMost(time).pollInterval(Duration.ofSeconds(1)).ignoreExceptions().until(condition);
  }

  @Test
  void onePathIsNamedAndTwoMakeItFailing() throws Exception {
    for (Site.Cloudy node : nodes) {
      node.start();
    }
    Site.Cloudy attic = nodes.get(0);
    Site.Cloudy valley = nodes.get(2);
    within(Duration.ofSeconds(60), () -> valley.members().size() == 3);
    attic.cloudy(
        "announce",
        "--type",
        "website",
        "--name",
        "Page",
        "--id",
        "page",
        "--scheme",
        "http",
        "--host",
        "10.98.0.1",
        "--port",
        "8080",
        "--check-interval",
        "3s");
    within(
        Duration.ofSeconds(90),
        () -> seenBy(valley).path("witnesses").path("reached_by").size() == 2);

    cut("valley");
    within(
        Duration.ofSeconds(60),
        () -> valley.cloudy("services").contains("(reached by 1 of 2, not by valley)"));
    for (Site.Cloudy node : nodes) {
      assertThat(seenBy(node).at("/health/state").asText()).as(node.name()).isEqualTo("ok");
    }

    cut("barn");
    for (Site.Cloudy node : nodes) {
      within(
          Duration.ofSeconds(60),
          () -> seenBy(node).at("/health/state").asText().equals("failing"));
    }
    assertThat(attic.cloudy("why", "page")).contains("Reached by 0 of 2 neighbours, not by");
    assertThatThrownBy(() -> attic.cloudy("doctor"))
        .hasMessageContaining("works here, but neighbours do not reach it")
        .hasMessageContaining("Let its port through the firewall, and see: cloudy why ");

    for (String box : List.of("valley", "barn")) {
      boxes.get(box).run("iptables -F");
    }
    within(Duration.ofSeconds(90), () -> attic.cloudy("why", "page").contains("Reached by 2 of 2"));
  }
}
