package community.cloudy.services.tally;

import static community.cloudy.services.spi.Tally.Kind.APPS;
import static community.cloudy.services.spi.Tally.Kind.BYTES;
import static community.cloudy.services.tally.Village.MONTH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node takes from others, and what it answers them. */
final class SwapTest {
  private static final Map<Item, Long> GIFT = Map.of(Item.gave(BYTES, "attic"), 5L);

  @TempDir private Path folder;
  private Village village;
  private Members members;
  private Shelf shelf;
  private Swap swap;

  @BeforeEach
  void build() {
    village = new Village(folder);
    members = new Members("attic", folder);
    shelf = new Shelf(folder);
    swap = new Swap(village.context("attic"), members, shelf);
    meet("barn");
    meet("cellar");
  }

  @AfterEach
  void end() {
    village.close();
  }

  private static ServiceSpec spec() {
    return ServiceSpec.of(
        "tally",
        "tally",
        "Tally",
        "",
        List.of(new ServiceEndpoint("http", "", 1, "")),
        new TreeMap<>());
  }

  private void meet(String node) {
    members.meet(List.of(village.heard(node, spec())), MONTH);
  }

  private static Listener serve(Listener.Handler handler) throws IOException {
    return Listener.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1, handler);
  }

  private int offer(String... lines) throws IOException {
    try (Listener other = serve(exchange -> exchange.answer(200, String.join("\n", lines)))) {
      village.context("attic").catalogue().peers().put("other", other.places().get(0));
      return swap.fetch("other", MONTH);
    }
  }

  private String signed(String node, int revision, Map<Item, Long> counts) {
    return Statement.sign(village.context(node), MONTH, revision, counts).line();
  }

  private String impostor(String node) {
    try (TestContext other =
        new TestContext(node, "tally", folder, RunMode.PROCESS, new TestCatalogue())) {
      return Statement.sign(other, MONTH, 9, GIFT).line();
    }
  }

  @Test
  void onlyANewerStatementUnderTheKeyThatWasHeardIsTaken() throws IOException {
    String good = signed("cellar", 2, GIFT);
    String[] bad = {
      signed("cellar", 1, GIFT),
      signed("cellar", 3, GIFT).replace(" 5 ", " 6 "),
      impostor("cellar"),
      signed("never-heard", 1, GIFT),
      Statement.sign(village.context("cellar"), MONTH.plusMonths(1), 4, GIFT).line(),
      signed("cellar", 5, Map.of(Item.gave(BYTES, "cellar"), 5L)),
      signed("cellar", 6, Map.of(Item.gave(BYTES, "attic"), Item.MOST + 1)),
      signed("cellar", 7, Map.of(Item.gave(BYTES, "at\u001btic"), 5L)),
      signed("cellar", 8, many(100, "")),
      signed("cellar", 9, many(40, "x".repeat(100))),
      good.substring(0, 120),
      "\0\t\t"
    };

    assertThat(offer(good, signed("cellar", 1, GIFT))).isOne();
    assertThat(offer(bad)).isZero();
    assertThat(swap.refused()).isEqualTo(bad.length + 1);
    assertThat(shelf.all(MONTH).map(Statement::line)).containsExactly(good);
  }

  @Test
  void aNodeWithANewKeyBeginsAnew() throws IOException {
    Statement before = Statement.parse(impostor("cellar")).orElseThrow();
    assertThat(shelf.put(before)).isTrue();

    assertThat(offer(signed("cellar", 1, GIFT))).isOne();
  }

  @Test
  void anAnswerThatIsTooLongIsNotRead() {
    assertThatThrownBy(() -> offer("x".repeat(1 << 20))).hasMessageContaining("too long");
  }

  private static int post(Listener door, String path, int bytes) throws IOException {
    HttpURLConnection call =
        (HttpURLConnection)
            URI.create("http://127.0.0.1:" + door.port() + path).toURL().openConnection();
    call.setDoOutput(true);
    call.getOutputStream().write(new byte[bytes]);
    return call.getResponseCode();
  }

  @Test
  void onlySoundRequestsAreAnsweredAndNotAtAnyRate() throws IOException {
    String path = "/tally/1/" + MONTH;
    try (Listener door = serve(exchange -> swap.answer("barn", exchange))) {
      assertThat(post(door, "/tally/1/2026-13", 12)).isEqualTo(404);
      assertThat(post(door, path, 13)).isEqualTo(400);
      assertThat(post(door, path, 12 * (Members.MOST + 1))).isEqualTo(400);
      for (int i = 0; i < Swap.MOST_ANSWERS; i++) {
        assertThat(post(door, path, 12)).isEqualTo(200);
      }
      assertThat(post(door, path, 12)).isEqualTo(429);
      swap.rest();
      assertThat(post(door, path, 12)).isEqualTo(200);
    }
  }

  private static Map<Item, Long> many(int nodes, String name) {
    Map<Item, Long> counts = new HashMap<>();
    IntStream.range(0, nodes).forEach(i -> counts.put(Item.gave(BYTES, name + i), 1000L + i));
    return counts;
  }

  @Test
  void ofAThousandTakersAStatementHoldsTheLargestAndAllApps() {
    for (String name : List.of("node-", "€".repeat(120))) {
      Map<Item, Long> counts = many(1000, name);
      counts.put(Item.gave(APPS, "barn"), 1L);
      IntStream.range(0, 40).forEach(i -> counts.put(new Item(Item.LOOKS, "seen-" + i), 9L));

      Statement read = Statement.parse(signed(name, 1, Statement.fitting(counts))).orElseThrow();

      assertThat(read.isGenuine()).isTrue();
      assertThat(read.counts()).containsKeys(Item.gave(APPS, "barn"), Item.gave(BYTES, name + 999));
    }
  }

  @Test
  void eachOfManyNodesHasEightWitnesses() throws IOException {
    List<Service> all =
        IntStream.range(0, 30).mapToObj(i -> village.heard("node-" + i, spec())).toList();
    Map<String, Integer> witnesses = new HashMap<>();
    for (Service one : all) {
      Members known = new Members(one.node(), Files.createDirectory(folder.resolve(one.node())));
      known.meet(known.announced(all), MONTH);
      known.witnessed(MONTH).forEach(node -> witnesses.merge(node, 1, Integer::sum));
    }

    assertThat(witnesses.values()).hasSize(30).containsOnly(8);
  }

  @Test
  void oneWitnessThatLiesOrHasJustBegunDoesNotMoveTheUptime() {
    Map<String, List<Long>> seen =
        Map.of(
            "barn",
            List.of(1800L, 2000L),
            "mill",
            List.of(1800L, 2000L),
            "liar",
            List.of(0L, Item.MOST),
            "new",
            List.of(0L, 3L),
            "newer",
            List.of(0L, 2L));
    Stream<Statement> statements =
        seen.entrySet().stream()
            .map(
                it ->
                    Statement.sign(
                        village.context(it.getKey()),
                        MONTH,
                        1,
                        Map.of(
                            new Item(Item.HEARD, "cellar"),
                            it.getValue().get(0),
                            new Item(Item.LOOKS, "cellar"),
                            it.getValue().get(1))));

    assertThat(new Sums(statements).totals(Set.of("cellar")))
        .filteredOn(it -> it.node().equals("cellar"))
        .extracting(Sums.TallyTotal::uptime)
        .containsExactly(Optional.of(0.9));
  }
}
