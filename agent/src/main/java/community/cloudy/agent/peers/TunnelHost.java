package community.cloudy.agent.peers;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.agent.community.GossipPort;
import community.cloudy.agent.modules.HostPeers;
import community.cloudy.base.Message;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreement.Direction;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lends ports to neighbours behind NAT. A guest keeps one request open. While it lasts, an sshd
 * forwards the guest's TCP ports, and the answer carries its gossip datagrams, which would
 * otherwise wait behind bulk transfers.
 */
final class TunnelHost implements AutoCloseable {
  static final String PATH = "/1/tunnel";
  static final int FIRST_PORT = 7800;
  static final int GUESTS = 8;

  /** Ports of one guest: sshd, gossip, the peer port, and those of modules. */
  static final int PORTS = 8;

  /** The status for a guest whose tunnel another box with its key uses. */
  static final int HELD = 409;

  /** The header field that describes the sshd. */
  static final String SERVER_FIELD = "Cloudy-Ssh";

  private static final int MOST_DATAGRAM = 2048;

  private static final Logger log = LoggerFactory.getLogger(TunnelHost.class);
  private static final String SLOT = "first_port";
  private static final int HEARTBEAT_MILLIS = 2000;

  /** Less than a guest waits for its answer. */
  private static final Duration PROBE = Duration.ofSeconds(10);

  private final Agreements agreements;
  private final HostPeers peers;
  private final GossipPort gossip;
  private final Path folder;
  private final Map<Integer, Lease> leases = new ConcurrentHashMap<>();

  private record Lease(Peer guest, String run, DatagramSocket udp, OpenSsh sshd, JsonNode greeting)
      implements AutoCloseable {
    @Override
    public void close() {
      udp.close();
      sshd.close();
    }
  }

  TunnelHost(Agreements agreements, HostPeers peers, GossipPort gossip, Path folder) {
    this.agreements = agreements;
    this.peers = peers;
    this.gossip = gossip;
    this.folder = folder;
  }

  /** Reserves ports for an agreement, so that its guest's address stays the same. */
  static Agreement withSlot(Agreement agreement, Agreements all) {
    OpenSsh.requireServer();
    Set<Integer> taken = granted(all).map(TunnelHost::firstPort).collect(Collectors.toSet());
    int first =
        IntStream.range(0, GUESTS)
            .map(slot -> FIRST_PORT + slot * PORTS)
            .filter(port -> !taken.contains(port))
            .findFirst()
            .orElseThrow(
                () ->
                    new ServiceException(
                        ServiceException.Code.CONFLICT, Message.of("tunnel-full", GUESTS)));
    return agreement
        .withNote(SLOT, Integer.toString(first))
        .withTerms(Map.of("ports", first + "-" + (first + PORTS - 1)));
  }

  /** Returns the ports of all granted tunnels. */
  Stream<NetworkPort> ports() {
    return granted(agreements).map(TunnelHost::firstPort).sorted().flatMap(TunnelPorts::from);
  }

  private static Stream<Agreement> granted(Agreements all) {
    return all.list(Agreement.TUNNEL, Direction.INCOMING).stream().filter(Agreement::granted);
  }

  private static int firstPort(Agreement agreement) {
    return Integer.parseInt(agreement.notes().getOrDefault(SLOT, ""));
  }

  void answer(Peer guest, Exchange exchange) throws IOException {
    Optional<Agreement> agreed =
        granted(agreements).filter(it -> it.key().equals(guest.key().fingerprint())).findFirst();
    if (agreed.isEmpty()) {
      exchange.answer(403, "the owner has not agreed");
      return;
    }
    JsonNode request = NodeCalls.read(exchange.text());
    String key = OpenSsh.checkedKey(request.path("key").asText());
    String run = request.path("run").asText();
    if (isHeldByAnother(guest, run, firstPort(agreed.get()))) {
      exchange.answer(HELD, "another box with this node key uses the tunnel");
      return;
    }
    try (Lease lease = open(guest, run, key, firstPort(agreed.get()))) {
      OutputStream out = exchange.with(SERVER_FIELD, Json.text(lease.greeting())).stream();
      for (byte[] message = TurnIndications.keepAlive(); ; message = nextMessage(lease.udp())) {
        lease.sshd().requireRunning();
        out.write(message);
      }
    } catch (IOException e) {
      log.info("A guest's tunnel ended node={} reason={}", guest.name(), e.getMessage());
      throw e;
    }
  }

  /** A box that has restarted no longer answers through its former tunnel. */
  private boolean isHeldByAnother(Peer guest, String run, int first) {
    Lease lease = leases.get(first);
    if (lease == null || lease.udp().isClosed() || run.equals(lease.run())) {
      return false;
    }
    InetSocketAddress peerPort = new InetSocketAddress(gossip.local().getAddress(), first + 2);
    CompletableFuture<Boolean> answers = new CompletableFuture<>();
    DaemonThreads.start("tunnel-probe", () -> answers.complete(answersAt(peerPort, guest)));
    return answers.completeOnTimeout(false, PROBE.toSeconds(), TimeUnit.SECONDS).join();
  }

  private boolean answersAt(InetSocketAddress peerPort, Peer guest) {
    try {
      peers.tls().connect(peerPort, it -> it.key().equals(guest.key()), PROBE).close();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** A guest that comes again has lost its former connection. */
  private synchronized Lease open(Peer guest, String run, String guestKey, int first)
      throws IOException {
    Optional.ofNullable(leases.remove(first)).ifPresent(Lease::close);
    InetAddress address = gossip.local().getAddress();
    OpenSsh sshd = new OpenSsh(folder.resolve("sshd-" + first));
    JsonNode greeting =
        Json.object()
            .put("key", sshd.newKey())
            .put("user", OpenSsh.user())
            .put("listen", address.getHostAddress())
            .put("port", first);
    Lease lease = new Lease(guest, run, new DatagramSocket(first + 1, address), sshd, greeting);
    leases.put(first, lease);
    lease.udp().setSoTimeout(HEARTBEAT_MILLIS);
    sshd.serve(
        new InetSocketAddress(address, first), guestKey, IntStream.range(first + 1, first + PORTS));
    return lease;
  }

  private static byte[] nextMessage(DatagramSocket udp) throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[MOST_DATAGRAM], MOST_DATAGRAM);
    try {
      udp.receive(packet);
    } catch (SocketTimeoutException e) {
      return TurnIndications.keepAlive();
    }
    return packet.getPort() == 0 ? TurnIndications.keepAlive() : TurnIndications.data(packet);
  }

  /** Closes the tunnels whose agreements have ended. */
  void enforce() {
    leases.forEach(
        (first, lease) -> {
          if (!agreements.allows(Agreement.TUNNEL, lease.guest()) && leases.remove(first, lease)) {
            lease.close();
          }
        });
  }

  @Override
  public void close() {
    leases.values().forEach(Lease::close);
  }
}
