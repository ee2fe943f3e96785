package community.cloudy.agent.modules;

import community.cloudy.agent.community.Community;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.NodeRecord;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.peer.PeerConnection;
import community.cloudy.services.spi.peer.PeerTls;
import community.cloudy.services.spi.peer.Peers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds and connects to the peer ports of members. TLS is loaded at first use. */
public final class HostPeers implements Peers {
  /** The attribute of a node's signed record with its peer port. */
  public static final String PORT_ATTRIBUTE = "peer";

  /** The attribute with the ports that its tunnel carries, as {@code 443:7803,22000:7804}. */
  public static final String TUNNEL_ATTRIBUTE = "tunnel";

  /** In a larger community, reading all records would fetch those of distant nodes. */
  private static final int MOST_CHECKED = 100;

  private final Community community;
  private final KeyPair keys;
  private volatile boolean isReached;
  private @Nullable PeerTls tls;

  private volatile Optional<InetSocketAddress> ownPort = Optional.empty();

  HostPeers(Community community, KeyPair keys) {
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

  /** Notes whether neighbours are known to reach this node's peer port. */
  public void reached(boolean now) {
    isReached = now;
  }

  @Override
  public boolean needOlderPorts() {
    return !isReached
        || community.members().size() > MOST_CHECKED
        || community.members().stream()
            .filter(
                it ->
                    it.tags().containsKey("cloudy")
                        && !it.name().equals(community.localMember().name()))
            .anyMatch(
                it ->
                    community
                        .services()
                        .node(it.name())
                        .filter(known -> known.attributes().containsKey(PORT_ATTRIBUTE))
                        .isEmpty());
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
    Optional<NodeRecord> known = community.services().node(node);
    if (known.isEmpty()) {
      return Optional.empty();
    }
    NodeKey key = known.get().key();
    if (community.revoked().containsKey(key)) {
      throw new IOException("its node key is revoked");
    }
    OptionalInt port = port(known.get().attributes().getOrDefault(PORT_ATTRIBUTE, ""));
    if (port.isEmpty()) {
      return Optional.empty();
    }
    InetSocketAddress at =
        new InetSocketAddress(Community.addressOf(known.get().member()), port.getAsInt());
    return Optional.of(tls().connect(at, peer -> peer.key().equals(key), timeout));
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
