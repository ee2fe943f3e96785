package community.cloudy.agent.alerts;

import community.cloudy.services.spi.Messenger;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Lends modules the node's way to send alerts.
 *
 * @param node which they come from
 */
public record HostMessenger(String node, Courier courier) implements Messenger {
  @Override
  public List<URI> owner() {
    return courier.config().to();
  }

  @Override
  public void send(URI to, SortedMap<String, String> begun, SortedSet<String> over)
      throws IOException {
    courier.send(to, new Alert(node, begun, over));
  }
}
