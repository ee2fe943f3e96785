package community.cloudy.services.tally;

import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.Tally;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Nodes with the module that look when a test says so, and talk over loopback. */
final class Village implements AutoCloseable {
  static final YearMonth MONTH = YearMonth.of(2026, 3);

  private final Path folder;
  private final TestCatalogue catalogue = new TestCatalogue();
  private final Map<String, TestContext> contexts = new TreeMap<>();
  private final Map<String, Books> alive = new TreeMap<>();
  private final Map<String, YearMonth> wrongClocks = new HashMap<>();
  private final Map<String, Listener> ports = new HashMap<>();
  private YearMonth month = MONTH;
  private volatile Peer caller;

  Village(Path folder) {
    this.folder = folder;
  }

  TestContext context(String node) {
    return contexts.computeIfAbsent(
        node,
        it -> new TestContext(node, "tally", folder.resolve(node), RunMode.PROCESS, catalogue));
  }

  void start(String... nodes) throws IOException {
    for (String node : nodes) {
      Files.createDirectories(folder.resolve(node));
      context(node)
          .clock(
              () ->
                  wrongClocks
                      .getOrDefault(node, month)
                      .atDay(9)
                      .atStartOfDay()
                      .toInstant(ZoneOffset.UTC));
      catalogue.address(node, InetAddress.getLoopbackAddress());
      Books books = new Books(context(node));
      alive.put(node, books);
      Listener port =
          Listener.at(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
              1,
              exchange -> books.answer(caller, exchange));
      ports.put(node, port);
      catalogue.peers().put(node, port.places().get(0));
    }
  }

  void stop(String node) {
    alive.remove(node).close();
    ports.remove(node).close();
    catalogue.gone(node);
  }

  /** Ends a node whose last write does not reach the disk. */
  void cutPower(String node) throws IOException {
    Path file = folder.resolve(node).resolve("counts.json");
    byte[] before = Files.readAllBytes(file);
    stop(node);
    Files.write(file, before);
  }

  void month(YearMonth now) {
    month = now;
  }

  void clock(String node, YearMonth shown) {
    wrongClocks.put(node, shown);
  }

  void mendClocks() {
    wrongClocks.clear();
  }

  Books at(String node) {
    return alive.get(node);
  }

  /** Has both sides note the same. */
  void give(String giver, String taker, Tally.Kind kind, long amount) {
    context(giver).tally().gave(kind, taker, amount);
    context(taker).tally().got(kind, giver, amount);
  }

  void look(int times) {
    for (int i = 0; i < times; i++) {
      List<Service> services = new ArrayList<>();
      alive.forEach((node, books) -> services.add(heard(node, books.status().services().get(0))));
      catalogue.set(services);
      alive.forEach(
          (node, books) -> {
            caller = new Peer(node, context(node).key());
            books.look();
          });
    }
  }

  /** Looks until all have signed what they have counted, and the others have it. */
  void settle() {
    look(Books.SIGN + 10);
  }

  Service heard(String node, ServiceSpec spec) {
    return new Service(
        node,
        Optional.of(context(node).key()),
        spec.id(),
        spec.offer(),
        Duration.ZERO,
        1,
        Service.Trust.PINNED,
        false,
        false,
        List.of());
  }

  Sums.TallyTotal total(String reader, String node, YearMonth of) {
    return at(reader).totals(Optional.of(of.toString())).nodes().stream()
        .filter(it -> it.node().equals(node))
        .findFirst()
        .orElseThrow();
  }

  Sums.TallyTotal total(String reader, String node) {
    return total(reader, node, month);
  }

  @Override
  public void close() {
    alive.values().forEach(Books::close);
    ports.values().forEach(Listener::close);
    contexts.values().forEach(TestContext::close);
  }
}
