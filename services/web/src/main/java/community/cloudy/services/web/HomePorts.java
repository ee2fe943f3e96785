package community.cloudy.services.web;

import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.json.StateFile;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The port of each site on the home network. A site keeps it, because it is in bookmarks; and a
 * port goes to another site last, because browsers keep an app's storage for it. Thread-safe.
 */
final class HomePorts {
  static final int FIRST = 7500;
  static final int LAST = 7699;
  static final String FILE = "home-ports.json";

  private static final Logger log = LoggerFactory.getLogger(HomePorts.class);

  private final StateFile<Stored> file;
  private final Supplier<List<Integer>> configured;
  private final Map<String, Integer> ports;
  private Set<String> served = Set.of();

  /** The ports by site id, oldest first. */
  record Stored(Map<String, Integer> ports) {}

  /** Reads them; {@code configured} tells the ports that Caddy has now. */
  HomePorts(Path folder, Supplier<List<Integer>> configured) {
    this.configured = configured;
    file = new StateFile<>(folder.resolve(FILE), Stored.class, new Stored(Map.of()));
    ports = new LinkedHashMap<>(file.get().ports());
  }

  /** Returns the port of a site, also before it runs; empty if all are in use. */
  synchronized Optional<Integer> of(String id) {
    if (!ports.containsKey(id)) {
      Stream<Integer> old =
          ports.entrySet().stream()
              .filter(it -> !served.contains(it.getKey()))
              .map(Map.Entry::getValue);
      Stream.concat(
              IntStream.rangeClosed(FIRST, LAST).filter(it -> !ports.containsValue(it)).boxed(),
              old)
          .filter(HomePorts::isFree)
          .findFirst()
          .ifPresent(
              port -> {
                ports.values().remove(port);
                ports.put(id, port);
              });
    }
    save();
    return Optional.ofNullable(ports.get(id));
  }

  /** Tells whether a site has a port. */
  synchronized boolean has(String id) {
    return ports.containsKey(id);
  }

  /** Returns the ports of the sites that are to be served now. */
  synchronized SortedMap<String, Integer> serve(Collection<String> ids) {
    for (String id : ids) {
      Integer port = ports.get(id);
      // Caddy refuses a whole configuration, with its access rules, for one port that is taken.
      if (port != null
          && !served.contains(id)
          && !isFree(port)
          && !configured.get().contains(port)) {
        ports.remove(id);
      }
    }
    served = new HashSet<>(ids);
    SortedMap<String, Integer> now = new TreeMap<>();
    ids.forEach(id -> of(id).ifPresent(port -> now.put(id, port)));
    return now;
  }

  private void save() {
    try {
      if (!ports.equals(file.get().ports())) {
        file.change(before -> new Stored(new LinkedHashMap<>(ports)));
      }
    } catch (ServiceException e) {
      // A full disk must not stop the proxy; the next call tries again.
      log.debug("Home ports not saved yet reason={}", e.getMessage());
    }
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port)) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
