package community.cloudy.agent.peers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.GossipPort;
import community.cloudy.agent.modules.HostPeers;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.discovery.witness.Addresses;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Both sides of asking a neighbour how it sees this node. Thread-safe. */
final class ReachProtocol {
  static final String PATH = "/1/reach";
  static final int MOST_PORTS = 32;

  /** Gossip answers no stranger, so its UDP port is proved by a token that arrives there. */
  static final String TOKEN = "cloudy-reach ";

  private static final int DATAGRAMS = 4;
  private static final int MOST_AT_ONCE = 8;

  private final Community community;
  private final HostPeers peers;
  private final Set<String> probing = ConcurrentHashMap.newKeySet();
  private final Map<String, CompletableFuture<Boolean>> expected = new ConcurrentHashMap<>();

  /**
   * What one neighbour found.
   *
   * @param seen the address that this node's call came from
   */
  record Report(String node, InetAddress seen, Set<NetworkPort> open) {}

  ReachProtocol(Community community, GossipPort gossip, HostPeers peers) {
    this.community = community;
    this.peers = peers;
    gossip.divert(
        TOKEN, text -> Optional.ofNullable(expected.get(text)).ifPresent(it -> it.complete(true)));
  }

  /**
   * What a neighbour is to try.
   *
   * @param address empty for the one that it sees
   * @param peerPort counts as open only if this node's key answers there
   */
  record Probe(
      Optional<InetAddress> address, NetworkPort gossip, int peerPort, Set<NetworkPort> ports) {}

  Report ask(NodeCalls calls, String node, Probe probe) throws IOException {
    NetworkPort gossip = probe.gossip();
    String token = UUID.randomUUID().toString();
    ObjectNode request = Json.object().put("token", token).put("gossip", gossip.number());
    request.put("peer", probe.peerPort());
    probe.address().ifPresent(it -> request.put("address", it.getHostAddress()));
    ArrayNode list = request.putArray("ports");
    probe.ports().stream().filter(it -> !it.equals(gossip)).forEach(it -> list.add(it.toString()));
    CompletableFuture<Boolean> arrived = new CompletableFuture<>();
    expected.put(TOKEN + token, arrived);
    try {
      Report report =
          calls.post(
              node,
              PATH,
              request,
              json ->
                  new Report(
                      node, Hosts.address(json.path("seen").asText()), ports(json.path("open"))));
      report.open().remove(gossip);
      if (arrived.completeOnTimeout(false, 2, TimeUnit.SECONDS).join()) {
        report.open().add(gossip);
      }
      return report;
    } finally {
      var unused = expected.remove(TOKEN + token);
    }
  }

  private static Set<NetworkPort> ports(JsonNode list) {
    if (list.size() > MOST_PORTS) {
      throw new IllegalArgumentException("too many ports");
    }
    return list.valueStream()
        .map(it -> NetworkPort.parse(it.asText()))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Probes only where the caller is: the source of its call, or its address in gossip. */
  void answer(Peer caller, Exchange exchange) throws IOException {
    JsonNode request = NodeCalls.read(exchange.text());
    Set<NetworkPort> ports = ports(request.path("ports"));
    byte[] token =
        (TOKEN + UUID.fromString(request.path("token").asText()))
            .getBytes(StandardCharsets.US_ASCII);
    int gossip = NetworkPort.udp(request.path("gossip").asInt()).number();
    InetAddress seen = InetAddress.getByAddress(exchange.from().getAddress());
    InetAddress target =
        request.has("address") ? Hosts.address(request.path("address").asText()) : seen;
    boolean isCallers =
        target.equals(seen)
            || community
                .services()
                .node(caller.name())
                .filter(it -> Community.addressOf(it.member()).equals(target))
                .isPresent();
    if (!isCallers || !Addresses.mayBeVisited(Bytes.wrap(target.getAddress()))) {
      exchange.answer(409, "that is not an address of the caller");
    } else if (probing.size() >= MOST_AT_ONCE || !probing.add(caller.name())) {
      exchange.answer(429);
    } else {
      ObjectNode report = Json.object().put("seen", seen.getHostAddress());
      Set<NetworkPort> open = new HashSet<>();
      try {
        // Two homes can have the same private address: this node must not answer for the other.
        boolean isOwn = !target.equals(seen) && HostNetwork.read().find(target).isPresent();
        if (!isOwn && sent(token, new InetSocketAddress(target, gossip))) {
          open.addAll(PortProbe.open(target, ports));
        }
        int peerPort = request.path("peer").asInt();
        open.removeIf(
            it ->
                it.number() == peerPort
                    && !peers.answersAt(new InetSocketAddress(target, peerPort), caller.key()));
      } finally {
        probing.remove(caller.name());
      }
      open.stream().map(NetworkPort::toString).forEach(report.putArray("open")::add);
      NodeCalls.answer(exchange, report);
    }
  }

  /** From a new port, which no earlier traffic has opened in the router. */
  private static boolean sent(byte[] token, InetSocketAddress to) {
    try (DatagramChannel udp = DatagramChannel.open()) {
      for (int i = 0; i < DATAGRAMS; i++) {
        udp.send(ByteBuffer.wrap(token), to);
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
