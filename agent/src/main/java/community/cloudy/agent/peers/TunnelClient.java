package community.cloudy.agent.peers;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.GossipPort;
import community.cloudy.agent.community.NodeAddress;
import community.cloudy.agent.modules.HostPeers;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.NodeRecord;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.PortUse;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.PeerClient;
import community.cloudy.services.spi.peer.PeerRequest;
import community.cloudy.services.spi.peer.PeerResponse;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a tunnel to one neighbour open, on a thread of its own. See {@link TunnelHost}. */
final class TunnelClient implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(TunnelClient.class);
  private static final Duration SILENCE = Duration.ofSeconds(15);
  private static final long PROOF_NANOS = TimeUnit.SECONDS.toNanos(45);
  private static final long STEP_MILLIS = 500;
  private static final long MOST_PAUSE_MILLIS = 30_000;

  /** Gossip ignores what begins so. */
  private static final byte[] UDP_PROBE =
      (ReachProtocol.TOKEN + "tunnel").getBytes(StandardCharsets.US_ASCII);

  private final String node;
  private final Setup setup;
  private final PeerClient client;
  private final OpenSsh ssh;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile int status;
  private volatile Optional<Route> route = Optional.empty();
  private volatile Optional<String> problem = Optional.empty();
  private volatile boolean hasUdp;
  private Optional<InetSocketAddress> udpPort = Optional.empty();

  /**
   * What all tunnels of a node share.
   *
   * @param ports the TCP ports to carry: gossip's, the peer port, then those of modules
   * @param changed is told when a tunnel opens or closes
   */
  record Setup(
      Community community,
      GossipPort gossip,
      HostPeers peers,
      Path folder,
      Supplier<List<Integer>> ports,
      Runnable changed) {}

  /**
   * A tunnel through which this node has reached itself.
   *
   * @param ports the neighbour's port for each of this node's
   * @param inner the neighbour's own address, at which its household reaches the same ports
   * @param hasUdp whether a datagram has come through
   */
  record Route(
      String node,
      InetSocketAddress gossip,
      Map<Integer, Integer> ports,
      InetAddress inner,
      boolean hasUdp) {
    boolean carries(NetworkPort port) {
      return ports.containsKey(port.number())
          && (hasUdp || port.protocol() == PortUse.Protocol.TCP);
    }

    Route withUdp(boolean arrives) {
      return new Route(node, gossip, ports, inner, arrives);
    }

    Stream<NodeAddress> addresses() {
      return Stream.of(gossip.getAddress(), inner)
          .map(it -> new NodeAddress(it, gossip.getPort(), gossip.getPort() + 1));
    }
  }

  TunnelClient(Agreement agreement, Setup setup) {
    this.setup = setup;
    node = agreement.node();
    client = new PeerClient(setup.peers(), PeerServer.NODE, Duration.ofSeconds(5));
    ssh = new OpenSsh(setup.folder().resolve("ssh-" + agreement.key()));
    DaemonThreads.start("tunnel", this::run);
  }

  Optional<Route> route() {
    return route.map(it -> it.withUdp(hasUdp));
  }

  Optional<String> problem() {
    return problem;
  }

  /** Tells whether the neighbour's last answer was that another box has this tunnel. */
  boolean isHeld() {
    return status == TunnelHost.HELD;
  }

  private PeerResponse ask(PeerRequest request) throws IOException {
    int answered = 0;
    try {
      PeerResponse response = client.call(node, request);
      answered = response.status();
      return response.requireOk();
    } finally {
      status = answered;
    }
  }

  private void run() {
    long pause = 0;
    while (waited(pause)) {
      try {
        hold();
      } catch (IOException | RuntimeException e) {
        if (problem.isEmpty() && closed.getCount() > 0) {
          log.warn("The tunnel is down node={} reason={}", node, e.getMessage());
        }
        problem = Optional.of(String.valueOf(e.getMessage()));
      }
      pause =
          route.isPresent()
              ? STEP_MILLIS
              : Math.min(MOST_PAUSE_MILLIS, pause + pause / 2 + STEP_MILLIS);
      route = Optional.empty();
      ssh.close();
      setup.changed().run();
    }
  }

  private boolean waited(long millis) {
    try {
      return !closed.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void hold() throws IOException {
    PeerRequest request =
        PeerRequest.of("POST", TunnelHost.PATH)
            .withContent(
                Json.write(Json.object().put("key", ssh.newKey()).put("run", CloneCheck.RUN)))
            .withSilence(SILENCE);
    try (PeerResponse in = ask(request)) {
      JsonNode greeting = NodeCalls.read(in.field(TunnelHost.SERVER_FIELD).orElse(""));
      CompletableFuture<String> ended = new CompletableFuture<>();
      DaemonThreads.start("tunnel-gossip", () -> ended.complete(deliver(in)));
      List<Integer> carried = List.of();
      do {
        if (ended.isDone()) {
          throw new IOException(ended.join());
        } else if (hostIsBehindTunnel()) {
          throw new IOException("it is itself reached only through a tunnel");
        } else if (!setup.ports().get().equals(carried)) {
          carried = setup.ports().get();
          route = Optional.of(forward(greeting, carried));
          problem = Optional.empty();
          setup.changed().run();
        }
        udpPort.filter(any -> !hasUdp).ifPresent(TunnelClient::probe);
        ssh.requireRunning();
      } while (waited(STEP_MILLIS));
    }
  }

  /** A housemate still connects to such a host, but nobody outside reaches the ports there. */
  private boolean hostIsBehindTunnel() {
    return setup
        .community()
        .services()
        .node(node)
        .filter(it -> it.attributes().containsKey(HostPeers.TUNNEL_ATTRIBUTE))
        .isPresent();
  }

  private static void probe(InetSocketAddress to) {
    try (DatagramSocket udp = new DatagramSocket()) {
      udp.send(new DatagramPacket(UDP_PROBE, UDP_PROBE.length, to));
    } catch (IOException e) {
      log.debug("Could not probe the tunnel reason={}", e.getMessage());
    }
  }

  private Route forward(JsonNode greeting, List<Integer> ports) throws IOException {
    NodeRecord host =
        setup
            .community()
            .services()
            .node(node)
            .orElseThrow(() -> new IOException("it is not in the community now"));
    InetAddress listen = Hosts.address(greeting.path("listen").asText());
    InetAddress announced = Community.addressOf(host.member());
    InetAddress neighbour =
        announced.equals(listen)
            ? listen
            : setup.peers().locate(host, it -> it.address().equals(listen)).address();
    int first = greeting.path("port").asInt();
    Map<Integer, Integer> mapping = new TreeMap<>();
    List<Map<InetSocketAddress, InetSocketAddress>> forwards = new ArrayList<>();
    for (int i = 0; i < ports.size(); i++) {
      mapping.put(ports.get(i), first + 1 + i);
      // Gossip, the peer port and invitations share a connection. A module's port has its own, so
      // that no page waits behind a backup.
      if (i == 0 || i > 2) {
        forwards.add(new LinkedHashMap<>());
      }
      // Not to loopback, whose callers some services trust.
      forwards
          .get(forwards.size() - 1)
          .put(
              new InetSocketAddress(listen, first + 1 + i),
              new InetSocketAddress(setup.gossip().local().getAddress(), ports.get(i)));
    }
    ssh.connect(
        new InetSocketAddress(neighbour, first),
        greeting.path("user").asText(),
        greeting.path("key").asText(),
        forwards);
    awaitSelf(new InetSocketAddress(neighbour, first + 2));
    hasUdp = false;
    udpPort = Optional.of(new InetSocketAddress(neighbour, first + 1));
    return new Route(node, new InetSocketAddress(announced, first + 1), mapping, listen, false);
  }

  private void awaitSelf(InetSocketAddress peerPort) throws IOException {
    long begun = System.nanoTime();
    while (true) {
      try {
        setup.peers().reachSelf(peerPort);
        return;
      } catch (IOException e) {
        if (System.nanoTime() - begun > PROOF_NANOS || !waited(STEP_MILLIS)) {
          throw e;
        }
        ssh.requireRunning();
      }
    }
  }

  /** Hands datagrams to gossip, and returns why no more come. */
  private String deliver(InputStream in) {
    try {
      while (true) {
        TurnIndications.read(in).ifPresent(this::receive);
      }
    } catch (SocketTimeoutException | RuntimeException e) {
      return String.valueOf(e.getMessage());
    } catch (IOException e) {
      // The answer is endless, so HTTP reports any end as damage.
      return Message.of("tunnel-closed").toString();
    }
  }

  private void receive(DatagramPacket packet) {
    if (Arrays.equals(packet.getData(), UDP_PROBE)) {
      hasUdp = true;
    } else {
      setup
          .gossip()
          .receive(new InetSocketAddress(packet.getAddress(), packet.getPort()), packet.getData());
    }
  }

  @Override
  public void close() {
    closed.countDown();
    client.close();
    ssh.close();
  }
}
