package community.cloudy.agent.modules;

import community.cloudy.agent.community.AddressFilter;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.Dialler;
import community.cloudy.agent.community.NodeAddress;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.NodeRecord;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.peer.PeerConnection;
import community.cloudy.services.spi.peer.PeerTls;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.settings.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds and connects to the peer ports of members. TLS is loaded at first use. */
public final class HostPeers implements Peers {
  /** The attribute of a node's signed record with its peer port. */
  public static final String PORT_ATTRIBUTE = "peer";

  /** The attribute with the ports that its tunnel carries, as {@code 443:7803,22000:7804}. */
  public static final String TUNNEL_ATTRIBUTE = "tunnel";

  private static final int MOST_REMEMBERED = 1000;

  private final Community community;
  private final KeyPair keys;
  private final List<Network> networks;

  /** By node, the address that answered last, unless that was the announced one. */
  private final Map<String, NodeAddress> worked = new ConcurrentHashMap<>();

  private volatile boolean isUnreachable;
  private volatile boolean isCloned;
  private @Nullable PeerTls tls;

  private volatile Optional<InetSocketAddress> ownPort = Optional.empty();

  HostPeers(Community community, KeyPair keys, List<Network> networks) {
    this.networks = networks;
    this.community = community;
    this.keys = keys;
  }

  /** Returns this node's TLS. */
  public synchronized PeerTls tls() {
    if (tls == null) {
      tls = PeerTls.of(community.localMember().name(), keys);
    }
    return tls;
  }

  /**
   * Notes where this node's peer port listens, so that a module can call its own node like any
   * other.
   */
  public void listensAt(Optional<InetSocketAddress> place) {
    ownPort = place;
  }

  /** Notes whether neighbours reach this node neither directly nor through a tunnel. */
  public void unreachable(boolean now) {
    isUnreachable = now;
  }

  @Override
  public boolean isUnreachable() {
    return isUnreachable;
  }

  /** Notes whether a second box runs as this node. */
  public void cloned(boolean now) {
    isCloned = now;
  }

  @Override
  public boolean isCloned() {
    return isCloned;
  }

  /** Tells whether a caller is this very node. */
  public boolean isSelf(Peer peer) {
    return peer.key().equals(NodeKey.of(keys.getPublic()))
        && peer.name().equals(community.localMember().name());
  }

  /** Throws unless this very node answers at {@code at}. */
  public void reachSelf(InetSocketAddress at) throws IOException {
    NodeKey own = NodeKey.of(keys.getPublic());
    tls().connect(at, peer -> peer.key().equals(own), Duration.ofSeconds(5)).close();
  }

  /** Tells whether the node with that key answers at {@code at}; blocks for some seconds. */
  public boolean answersAt(InetSocketAddress at, NodeKey key) {
    try {
      tls().connect(at, peer -> peer.key().equals(key), Duration.ofSeconds(4)).close();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public Optional<PeerConnection> connect(String node, Duration timeout) throws IOException {
    Optional<InetSocketAddress> own = ownPort;
    if (own.isPresent() && node.equals(community.localMember().name())) {
      InetSocketAddress at =
          own.get().getAddress().isAnyLocalAddress()
              ? new InetSocketAddress(community.listenAddress(), own.get().getPort())
              : own.get();
      return Optional.of(tls().connect(at, this::isSelf, timeout));
    }
    return dial(node, any -> true, timeout);
  }

  /** Like {@link #connect}, but only at the announced address, as a stranger to its home would. */
  public Optional<PeerConnection> connectAnnounced(String node, Duration timeout)
      throws IOException {
    return dial(node, any -> false, timeout);
  }

  private Optional<PeerConnection> dial(
      String node, Predicate<NodeAddress> others, Duration timeout) throws IOException {
    Optional<NodeRecord> known = community.services().node(node);
    return known.isEmpty()
        ? Optional.empty()
        : dial(known.get(), others, timeout).map(Dialler.Reached::result);
  }

  private Optional<Dialler.Reached<NodeAddress, PeerConnection>> dial(
      NodeRecord node, Predicate<NodeAddress> others, Duration timeout) throws IOException {
    if (community.revoked().containsKey(node.key())) {
      throw new IOException("its node key is revoked");
    }
    Optional<NodeAddress> announced = announced(node);
    if (announced.isEmpty()) {
      return Optional.empty();
    }
    String name = node.member().name();
    NodeAddress last = worked.getOrDefault(name, announced.get());
    List<NodeAddress> all =
        Stream.concat(announced.stream(), otherAddresses(node).stream().filter(others))
            .sorted(Comparator.comparing(it -> !it.equals(last)))
            .toList();
    PeerTls own = tls();
    Dialler.Reached<NodeAddress, PeerConnection> reached =
        Dialler.dial(
            all,
            announced.get(),
            at -> own.connect(at.peer(), peer -> peer.key().equals(node.key()), timeout),
            PeerConnection::close);
    if (reached.address().equals(announced.get())) {
      worked.remove(name);
    } else if (worked.size() < MOST_REMEMBERED || worked.containsKey(name)) {
      worked.put(name, reached.address());
    }
    return Optional.of(reached);
  }

  /**
   * Returns where a node's key answers now: at its announced address, or at one of {@code others}.
   */
  public NodeAddress locate(NodeRecord node, Predicate<NodeAddress> others) throws IOException {
    worked.remove(node.member().name());
    Dialler.Reached<NodeAddress, PeerConnection> reached =
        dial(node, others, Duration.ofSeconds(4))
            .orElseThrow(() -> new IOException("it announces no peer port"));
    reached.result().close();
    return reached.address();
  }

  private static Optional<NodeAddress> announced(NodeRecord node) {
    return port(node.attributes().getOrDefault(PORT_ATTRIBUTE, "")).stream()
        .mapToObj(
            it ->
                new NodeAddress(
                    Community.addressOf(node.member()), node.member().endpoint().port(), it))
        .findFirst();
  }

  /** Returns the addresses beside the announced one at which a node may be dialled. */
  public List<NodeAddress> otherAddresses(NodeRecord node) {
    Optional<NodeAddress> announced = announced(node);
    InetAddress here = community.listenAddress();
    List<NodeAddress> all =
        new ArrayList<>(
            NodeAddress.read(node.attributes().getOrDefault(NodeAddress.ATTRIBUTE, "")));
    announced.ifPresent(it -> all.removeIf(it::equals));
    ownPort.ifPresent(
        own -> all.removeIf(it -> it.address().equals(here) && it.peerPort() == own.getPort()));
    if (all.isEmpty()) {
      return List.of();
    }
    AddressFilter filter = filter();
    return all.stream().distinct().filter(it -> filter.allows(it.address())).toList();
  }

  @Override
  public List<InetSocketAddress> otherPlaces(String node) {
    return community.services().node(node).stream()
        .flatMap(it -> otherAddresses(it).stream())
        .map(NodeAddress::peer)
        .toList();
  }

  /** Returns those of {@link #otherAddresses} that are in this node's subnet. */
  public List<NodeAddress> nearbyAddresses(NodeRecord node) {
    return otherAddresses(node).stream()
        .filter(it -> filter().areNeighbours(community.listenAddress(), it.address()))
        .toList();
  }

  /** Returns which addresses may be listed and dialled now. */
  public AddressFilter filter() {
    return AddressFilter.of(networks);
  }

  @Override
  public OptionalInt announcedPort(String node, int port) {
    Optional<String> carried =
        community.services().node(node).map(it -> it.attributes().get(TUNNEL_ATTRIBUTE));
    return carried.isEmpty()
        ? OptionalInt.of(port)
        : Stream.of(carried.get().split(",", -1))
            .filter(it -> it.startsWith(port + ":"))
            .flatMapToInt(it -> port(it.substring(it.indexOf(':') + 1)).stream())
            .findFirst();
  }

  private static OptionalInt port(String text) {
    return text.matches("[1-9][0-9]{0,4}") && Integer.parseInt(text) <= 0xffff
        ? OptionalInt.of(Integer.parseInt(text))
        : OptionalInt.empty();
  }
}
