package community.cloudy.services.spi.peer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Peer ports without TLS, at the places that a test names. */
public final class TestPeers implements Peers {
  private final Map<String, InetSocketAddress> places = new ConcurrentHashMap<>();

  /** Sets where a node answers. */
  public void put(String node, InetSocketAddress place) {
    places.put(node, place);
  }

  @Override
  public Optional<PeerConnection> connect(String node, Duration timeout) throws IOException {
    InetSocketAddress place = places.get(node);
    if (place == null) {
      return Optional.empty();
    }
    Socket socket = PeerConnection.dial(place, timeout);
    return Optional.of(new PeerConnection(socket, socket));
  }
}
