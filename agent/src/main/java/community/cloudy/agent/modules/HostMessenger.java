package community.cloudy.agent.modules;

import community.cloudy.agent.alerts.Alert;
import community.cloudy.agent.alerts.Courier;
import community.cloudy.base.Message;
import community.cloudy.containers.apps.Language;
import community.cloudy.services.spi.Messenger;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  @Override
  public void send(URI to, String language, Map<Message, Message> begun, SortedSet<String> over)
      throws IOException {
    SortedMap<String, Message> texts = new TreeMap<>();
    Map<String, Message> titles = new TreeMap<>();
    begun.forEach(
        (subject, text) -> {
          texts.put(subject.toString(), text);
          titles.put(subject.toString(), subject);
        });
    over.forEach(name -> titles.put(name, Message.of("part-joined", name, "")));
    courier.send(
        to,
        new Alert(
            node,
            node,
            texts,
            over,
            new TreeSet<>(),
            Language.of(language).orElse(Language.EN),
            Optional.empty(),
            titles));
  }

  @Override
  public String language() {
    return courier.config().language().code();
  }
}
