package community.cloudy.agent.modules;

import community.cloudy.agent.alerts.Alert;
import community.cloudy.agent.alerts.Courier;
import community.cloudy.base.Message;
import community.cloudy.services.spi.Messenger;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lends modules the node's way to send alerts. They go to other nodes' owners, so they have neither
 * this owner's language nor a link to this dashboard.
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
    SortedMap<String, Message> texts = new TreeMap<>();
    begun.forEach((subject, text) -> texts.put(subject, Message.uncoded(text)));
    courier.send(to, new Alert(node, texts, over, new TreeSet<>()));
  }
}
