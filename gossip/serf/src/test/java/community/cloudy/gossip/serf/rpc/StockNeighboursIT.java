package community.cloudy.gossip.serf.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.Serf;
import community.cloudy.gossip.serf.SerfConfig;
import community.cloudy.gossip.serf.SerfEvent;
import community.cloudy.gossip.serf.host.Ports;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.gossip.serf.wire.PushPull;
import community.cloudy.gossip.serf.wire.SerfPushPull;
import community.cloudy.gossip.serf.wire.StreamCodec;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What stock agents make of our nodes where a small community goes wrong easily. */
class StockNeighboursIT {
  private static final Duration SOON = Duration.ofMinutes(1);

  @TempDir private Path directory;
  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  @BeforeEach
  void needsSerf() {
    Assumptions.assumeTrue(
        Files.isExecutable(StockSerf.PROGRAM), StockSerf.PROGRAM + " is not installed");
  }

  @AfterEach
  void closeAll() throws Exception {
    while (!open.isEmpty()) {
      open.pop().close();
    }
  }

  /** A stock agent: where it gossips, and where it is asked. */
  private record Stock(String gossip, String rpc) {}

  private static String freeAddress(String host) {
    return host + ":" + Ports.free();
  }

  private Stock stock(String name, String host, Stock... join) throws IOException {
    Stock agent = new Stock(freeAddress(host), freeAddress(host));
    List<String> command =
        new ArrayList<>(
            List.of("agent", "-node=" + name, "-bind=" + agent.gossip, "-rpc-addr=" + agent.rpc));
    for (Stock other : join) {
      command.add("-retry-join=" + other.gossip);
    }
    open.push(StockSerf.start(directory, command));
    eventually(() -> assertThat(asked(agent, "members")).contains(name));
    return agent;
  }

  private String asked(Stock agent, String command, String... arguments) {
    List<String> line = new ArrayList<>(List.of(command, "-rpc-addr=" + agent.rpc));
    line.addAll(List.of(arguments));
    return StockSerf.run(directory, line).output();
  }

  private static void eventually(ThrowingRunnable check) {
    await().atMost(SOON).untilAsserted(check);
  }

  private Serf node(String name, String host, List<String> heard, Stock join) {
    Serf serf =
        Serf.start(
            SerfConfig.named(name, host + ":0").withJoin(List.of(join.gossip)),
            event -> {
              if (event instanceof SerfEvent.UserEvent user) {
                heard.add(user.name());
              }
            });
    open.push(serf);
    return serf;
  }

  private Serf node(String name, String host, Stock join) {
    return node(name, host, new ArrayList<>(), join);
  }

  private void sees(Stock agent, Serf node, String status) {
    String name = node.localMember().name();
    String address = node.localMember().endpoint().toString();
    eventually(
        () ->
            assertThat(asked(agent, "members", "-name=" + name))
                .containsPattern(name + " +" + address + " +" + status));
  }

  @Test
  void aNodeKilledAndBackWithAnotherAddressIsItself() throws IOException {
    Stock first = stock("s1", "127.0.0.2");
    Stock second = stock("s2", "127.0.0.3", first);
    Serf before = node("x", "127.0.0.4", first);
    sees(first, before, "alive");
    sees(second, before, "alive");
    before.close();

    Serf after = node("x", "127.0.0.5", first);

    sees(first, after, "alive");
    sees(second, after, "alive");
  }

  @Test
  void aLeaveIsSeenAsOneWhileOthersAreDead() throws Exception {
    Stock first = stock("s1", "127.0.0.2");
    Stock second = stock("s2", "127.0.0.3", first);
    List<Serf> nodes = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      nodes.add(node("c" + i, "127.0.0." + (4 + i), first));
    }
    for (Serf node : nodes) {
      sees(second, node, "alive");
    }
    nodes.get(0).close();
    nodes.get(1).close();

    Serf leaving = nodes.get(2);
    String name = leaving.localMember().name();
    leaving.leave().get();

    for (Stock agent : List.of(first, second)) {
      eventually(
          () -> assertThat(asked(agent, "members", "-name=" + name)).containsPattern(" left"));
    }
  }

  @Test
  void whoJoinsFirstHearsNoEventsFromBefore() throws IOException {
    Stock stock = stock("s1", "127.0.0.2");
    asked(stock, "event", "-coalesce=false", "old");
    List<String> heard = new CopyOnWriteArrayList<>();
    Serf node = node("x", "127.0.0.4", heard, stock);
    sees(stock, node, "alive");

    asked(stock, "event", "-coalesce=false", "new");

    eventually(() -> assertThat(heard).contains("new"));
    assertThat(heard).containsExactly("new");
  }

  /** Somebody who was away believes in a leave that was refuted long ago, and tells both. */
  @Test
  void staleNewsOfALeaveIsRefuted() throws IOException {
    Stock stock = stock("s1", "127.0.0.2");
    Serf node = node("x", "127.0.0.4", stock);
    sees(stock, node, "alive");
    Bytes name = Bytes.utf8("x");
    SerfPushPull state =
        new SerfPushPull(1001, Map.of(name, 1000L), List.of(name), 1, List.of(), 1);
    PushPull exchange = new PushPull(false, List.of(), Bytes.wrap(state.encode()));

    tell(stock.gossip, exchange);
    tell(node.localMember().endpoint().toString(), exchange);

    eventually(() -> assertThat(asked(stock, "info")).containsPattern("member_time = 1[0-9]{3}"));
    sees(stock, node, "alive");
  }

  /** Serf allows names that are longer than ours, and passes them on in its state. */
  @Test
  void oneLongNameHidesNothingElse() throws IOException {
    Stock stock = stock("s1", "127.0.0.2");
    Stock odd = stock("n".repeat(300), "127.0.0.3", stock);
    eventually(() -> assertThat(asked(stock, "members").lines()).hasSize(2));
    asked(odd, "event", "-coalesce=false", "one");
    asked(odd, "event", "-coalesce=false", "two");
    eventually(() -> assertThat(asked(stock, "info")).contains("event_time = 3"));

    Serf node = node("x", "127.0.0.4", stock);

    sees(stock, node, "alive");
    eventually(() -> assertThat(node.metrics()).containsEntry("event_time", 3L));
    assertThat(node.members()).extracting(Member::name).containsExactly("s1", "x");
  }

  /** Neither from itself nor from a member that hears it. */
  @Test
  void aNodeOutsideTheAllowedNetworksIsNotHeard() throws IOException {
    Stock inside = stock("s1", "127.0.0.2");
    Serf strict =
        Serf.start(
            SerfConfig.named("strict", "127.0.0.3:0")
                .withNetworks(List.of("127.0.0.2/31"))
                .withJoin(List.of(inside.gossip)),
            event -> {});
    open.push(strict);
    sees(inside, strict, "alive");
    Serf outside = node("outside", "127.0.0.4", inside);
    sees(inside, outside, "alive");

    String address = strict.localMember().endpoint().toString();
    assertThat(outside.join(List.of(address), false)).failsWithin(SOON);
    eventually(() -> assertThat(strict.metrics().get("rejected_network_total")).isGreaterThan(1));
    assertThat(strict.members()).extracting(Member::name).containsExactly("s1", "strict");
  }

  private static void tell(String address, PushPull exchange) throws IOException {
    String[] parts = address.split(":", 2);
    try (Socket socket = new Socket(parts[0], Integer.parseInt(parts[1]))) {
      StreamCodec codec = new StreamCodec(Optional.empty(), Bytes.EMPTY, false);
      socket.getOutputStream().write(codec.encode(exchange, true));
      assertThat(socket.getInputStream().read()).isNotNegative();
    }
  }
}
