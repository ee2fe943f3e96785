package community.cloudy.services.spi.peer;

import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.ModuleContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The peer ports of other nodes. Modules call them with a {@link PeerClient}. Thread-safe. */
public interface Peers {
  /** The default peer port. */
  int PORT = 7945;

  /**
   * What a module without a port of its own announces, because an announcement needs an endpoint.
   * Callers go by the node's name instead.
   */
  ServiceEndpoint ENDPOINT = new ServiceEndpoint("tcp", "", PORT, "");

  /** Knows no peer port. */
  Peers NONE = (node, timeout) -> Optional.empty();

  /** Returns those of a module's node. */
  static Peers of(ModuleContext context) {
    return context.find(Peers.class).orElse(NONE);
  }

  /**
   * Connects to a node and verifies its key.
   *
   * @return empty if it announces no peer port
   */
  Optional<PeerConnection> connect(String node, Duration timeout) throws IOException;

  /** Returns where else than at its announced address a node's peer port may be reached. */
  default List<InetSocketAddress> otherPlaces(String node) {
    return List.of();
  }

  /**
   * Returns the port at a node's announced address that leads to one of its own; empty if its
   * tunnel does not carry that port.
   */
  default OptionalInt announcedPort(String node, int port) {
    return OptionalInt.of(port);
  }

  /**
   * Tells whether neighbours have found that they cannot call this node, although it calls them.
   */
  default boolean isUnreachable() {
    return false;
  }

  /** Tells whether a second box is known to run with this node's key. */
  default boolean isCloned() {
    return false;
  }
}
