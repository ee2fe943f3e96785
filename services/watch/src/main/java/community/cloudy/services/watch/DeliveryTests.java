package community.cloudy.services.watch;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.json.StateFile;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Sends one test message to each new address of a watched node. One thread sends; any may ask. */
final class DeliveryTests {
  /** Pauses double up to an hour, so that a node cannot have its watcher send much mail. */
  private static final int LONGEST_PAUSE = 120;

  private final String watcher;
  private final Sender sender;
  private final StateFile<Accepted> accepted;
  private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();
  private volatile Map<String, List<URI>> addresses = Map.of();

  interface Sender {
    void send(URI to, String node, Map<Message, Message> begun, SortedSet<String> over)
        throws IOException;
  }

  /** The digests of a node's name with an address. */
  record Accepted(List<String> digests) {}

  private record Attempt(long look, int pause, Optional<Message> failure) {}

  DeliveryTests(ModuleContext context, Sender sender) {
    this.sender = sender;
    watcher = context.node();
    accepted =
        new StateFile<>(
            context.folder().resolve("tested.json"), Accepted.class, new Accepted(List.of()));
  }

  /** Tests one node at most, because a silent server must not delay the watch. */
  void look(long look, Map<String, List<URI>> byNode) {
    addresses = byNode;
    attempts.keySet().retainAll(byNode.keySet());
    List<String> wanted =
        byNode.entrySet().stream()
            .flatMap(it -> it.getValue().stream().map(to -> digest(it.getKey(), to)))
            .toList();
    accepted.change(now -> new Accepted(now.digests().stream().filter(wanted::contains).toList()));
    byNode.keySet().stream()
        .filter(node -> !untested(node).isEmpty() && last(node).look() + last(node).pause() <= look)
        .min(Comparator.comparing(node -> last(node).look()))
        .ifPresent(
            node ->
                attempts.put(
                    node,
                    new Attempt(
                        look, Math.min(2 * last(node).pause(), LONGEST_PAUSE), test(node))));
  }

  private Attempt last(String node) {
    return attempts.getOrDefault(node, new Attempt(0, 1, Optional.empty()));
  }

  private Optional<Message> test(String node) {
    Message text = Message.of("part-watch-test", watcher, node);
    try {
      for (URI to : untested(node)) {
        sender.send(to, node, Map.of(Message.of("part-watch-test-title"), text), new TreeSet<>());
        accepted.change(
            now ->
                new Accepted(
                    Stream.concat(now.digests().stream(), Stream.of(digest(node, to))).toList()));
      }
      return Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      return Optional.of(Message.from(e));
    }
  }

  private List<URI> untested(String node) {
    return addresses.getOrDefault(node, List.of()).stream()
        .filter(to -> !accepted.get().digests().contains(digest(node, to)))
        .toList();
  }

  private static String digest(String node, URI to) {
    return Sha256.of((node + " " + to).getBytes(StandardCharsets.UTF_8));
  }

  /** Returns why the last test failed, until one succeeds. */
  Optional<Message> failure(String node) {
    return last(node).failure().filter(any -> !untested(node).isEmpty());
  }

  Delivery of(String node) {
    if (failure(node).isPresent()) {
      return Delivery.FAILED;
    }
    return addresses.getOrDefault(node, List.of()).isEmpty() || !untested(node).isEmpty()
        ? Delivery.UNTESTED
        : Delivery.ACCEPTED;
  }
}
