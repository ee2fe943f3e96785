package community.cloudy.services.copies.http;

import community.cloudy.services.spi.peer.PeerClient;
import community.cloudy.services.spi.peer.PeerRequest;
import community.cloudy.services.spi.peer.PeerTls;
import community.cloudy.services.spi.peer.Peers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the store that a recovery sheet names, for a box that is no member yet. It knows no node's
 * key; its requests are signed, and restic verifies what it reads.
 */
public final class RecoveryPeers {
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private RecoveryPeers() {}

  /**
   * Returns the peer port at that address, unless the store answers there in plain HTTP. The sheet
   * has a tunnel's peer port, or the store's own.
   */
  public static Peers at(String name, InetSocketAddress place) {
    try (PeerClient plain = new PeerClient(Peers.NONE, "copies", PATIENCE)) {
      plain
          .call(new PeerClient.Destination("", place), PeerRequest.of("GET", "/").within(PATIENCE))
          .close();
      return Peers.NONE;
    } catch (IOException notPlain) {
      PeerTls tls = PeerTls.anonymous();
      return peerPort(tls, name, place)
          .<Peers>map(it -> (node, timeout) -> Optional.of(tls.connect(it, any -> true, timeout)))
          .orElse(Peers.NONE);
    }
  }

  /** Tells whether a node of that name has its peer port at an address of the sheet. */
  public static boolean isAt(String name, InetSocketAddress place) {
    return peerPort(PeerTls.anonymous(), name, place).isPresent();
  }

  private static Optional<InetSocketAddress> peerPort(
      PeerTls tls, String name, InetSocketAddress place) {
    return Stream.of(place, new InetSocketAddress(place.getHostString(), Peers.PORT))
        .distinct()
        .filter(it -> answers(tls, name, it))
        .findFirst();
  }

  private static boolean answers(PeerTls tls, String name, InetSocketAddress at) {
    try {
      tls.connect(at, peer -> peer.name().equalsIgnoreCase(name), PATIENCE).close();
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
