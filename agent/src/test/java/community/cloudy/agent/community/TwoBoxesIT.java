package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.gossip.serf.host.Namespaces;
import community.cloudy.gossip.serf.host.Namespaces.Namespace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two boxes, each a network namespace, whose link is cut and whose agent or address changes. */
final class TwoBoxesIT {
  private static final Duration SOON = Duration.ofSeconds(90);
  private static final String JOIN = "join: [10.99.0.1:7946]";

  @TempDir private Path folder;
  private final Namespaces namespaces = new Namespaces();
  private Namespace one;
  private Namespace two;
  private Site site;

  @BeforeEach
  void open() throws Exception {
    assumeTrue(Files.isExecutable(Site.STOCK), "needs the stock serf binary at " + Site.STOCK);
    one = namespaces.add();
    two = namespaces.add();
    site = new Site(folder);
    one.link("v0", two, "v0");
    one.up("v0", "10.99.0.1/24", "10.99.0.2/24");
    two.up("v0", "10.99.0.11/24", "10.99.0.12/24");
    one.run("ip route add default dev v0");
    two.run("ip route add default dev v0");
  }

  @AfterEach
  void close() throws Exception {
    if (site != null) {
      site.close();
    }
    namespaces.close();
  }

  private void cut(String verb) throws Exception {
    for (Namespace space : List.of(one, two)) {
      space.run("iptables " + verb + " INPUT -i v0 -j DROP");
    }
  }

  private static void awaitView(List<? extends Site.Agent> observers, Map<String, String> view) {
    for (Site.Agent observer : observers) {
      await(observer.name() + " sees " + view)
          .atMost(SOON)
          .pollInterval(Duration.ofMillis(300))
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(observer.members()).isEqualTo(view));
    }
  }

  private Site.Stock neighbour() throws Exception {
    Site.Stock neighbour = site.new Stock("s1", "10.99.0.1", one.isolate(), List.of());
    neighbour.start();
    return neighbour;
  }

  /** Serf writes the address of an agent that is bound to all interfaces in another form. */
  @Test
  void aNodeTakesThePlaceOfAStockAgent() throws Exception {
    Site.Stock neighbour = neighbour();
    List<String> options = List.of("-bind=0.0.0.0:7946", "-retry-join=10.99.0.1:7946");
    Site.Stock before = site.new Stock("box", "10.99.0.11", two.isolate(), options);
    before.start();
    awaitView(List.of(neighbour), Map.of("s1", "alive {role=stock}", "box", "alive {role=stock}"));
    before.kill();

    Site.Cloudy after = site.new Cloudy("box", "0.0.0.0", two.isolate(), JOIN);
    after.start();

    awaitView(
        List.of(neighbour, after),
        Map.of("s1", "alive {role=stock}", "box", "alive {role=cloudy}"));
  }

  @Test
  void aNodeIsSeenWhereANewLeasePutsIt() throws Exception {
    Site.Stock neighbour = neighbour();
    Site.Cloudy node = site.new Cloudy("box", "0.0.0.0", two.isolate(), JOIN);
    node.start();
    awaitView(List.of(neighbour), Map.of("s1", "alive {role=stock}", "box", "alive {role=cloudy}"));

    two.run("ip addr flush dev v0");
    two.run("ip addr add 10.99.0.77/24 dev v0");
    two.run("ip route add default dev v0");

    await()
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(neighbour.serf("members", "-name=box"))
                    .containsPattern("10.99.0.77:7946 +alive"));
  }

  @Test
  void aCutCommunityHeals() throws Exception {
    Site.Stock s1 = site.new Stock("s1", "10.99.0.1", one.isolate(), List.of());
    Site.Cloudy c1 = site.new Cloudy("c1", "10.99.0.2", one.isolate(), JOIN);
    Site.Stock s2 =
        site.new Stock("s2", "10.99.0.11", two.isolate(), List.of("-retry-join=10.99.0.1:7946"));
    Site.Cloudy c2 = site.new Cloudy("c2", "10.99.0.12", two.isolate(), JOIN);
    List<Site.Agent> all = List.of(s1, c1, s2, c2);
    for (Site.Agent agent : all) {
      agent.start();
    }
    Map<String, String> whole = new TreeMap<>();
    whole.put("s1", "alive {role=stock}");
    whole.put("s2", "alive {role=stock}");
    whole.put("c1", "alive {role=cloudy}");
    whole.put("c2", "alive {role=cloudy}");
    awaitView(all, whole);

    cut("-A");
    Map<String, String> half = new TreeMap<>(whole);
    half.put("s2", "failed {role=stock}");
    half.put("c2", "failed {role=cloudy}");
    awaitView(List.of(s1, c1), half);
    s1.serf("force-leave", "c2");
    half.put("c2", "left {role=cloudy}");
    awaitView(List.of(s1, c1), half);

    cut("-D");
    awaitView(all, whole);
  }
}
