package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three boxes, each a network namespace, of which two look whether they reach the third's page. */
final class WitnessIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String SPACES = "cloudy-it-" + ProcessHandle.current().pid();
  private static final List<String> BOXES = List.of("attic", "barn", "valley");
  private static final String JOIN = "join: [10.98.0.1:7946]";

  @TempDir private Path folder;
  private Site site;
  private final List<Site.Cloudy> nodes = new ArrayList<>();
  private Process page;

  @BeforeEach
  void open() throws Exception {
    assumeTrue(ip("netns", "add", SPACES) == 0, "needs the right to make network namespaces");
    site = new Site(folder);
    ip("-n", SPACES, "link", "add", "br0", "type", "bridge");
    ip("-n", SPACES, "link", "set", "br0", "up");
    for (int i = 0; i < BOXES.size(); i++) {
      String box = SPACES + BOXES.get(i);
      String port = "p" + i;
      ip("netns", "add", box);
      ip("link", "add", port, "netns", SPACES, "type", "veth", "peer", "name", "v0", "netns", box);
      ip("-n", SPACES, "link", "set", port, "master", "br0", "up");
      ip("-n", box, "link", "set", "lo", "up");
      ip("-n", box, "addr", "add", "10.98.0." + (i + 1) + "/24", "dev", "v0");
      ip("-n", box, "link", "set", "v0", "up");
      nodes.add(site.new Cloudy(BOXES.get(i), "10.98.0." + (i + 1), within(BOXES.get(i)), JOIN));
    }
    page =
        new ProcessBuilder(command("attic", "python3", "-m", "http.server", "8080"))
            .directory(Files.createDirectory(folder.resolve("page")).toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("page.log").toFile())
            .start();
  }

  @AfterEach
  void close() throws Exception {
    if (site != null) {
      site.close();
      page.destroyForcibly();
      for (String box : BOXES) {
        ip("netns", "del", SPACES + box);
      }
      ip("netns", "del", SPACES);
    }
  }

  private static List<String> within(String box) {
    return List.of("ip", "netns", "exec", SPACES + box);
  }

  private static List<String> command(String box, String... words) {
    List<String> command = new ArrayList<>(within(box));
    command.addAll(List.of(words));
    return command;
  }

  private static int run(List<String> command) throws Exception {
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
    return process.exitValue();
  }

  private static int ip(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("ip"));
    command.addAll(List.of(arguments));
    return run(command);
  }

  /** Drops what a box sends to the page, and nothing else: it is still a member. */
  private static void cut(String from) throws Exception {
    String rule = "iptables -A OUTPUT -d 10.98.0.1 -p tcp --dport 8080 -j DROP";
    assertThat(run(command(from, rule.split(" ", -1)))).isZero();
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
      assertThat(run(command(box, "iptables", "-F"))).isZero();
    }
    within(Duration.ofSeconds(90), () -> attic.cloudy("why", "page").contains("Reached by 2 of 2"));
  }
}
