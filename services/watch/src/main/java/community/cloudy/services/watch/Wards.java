package community.cloudy.services.watch;

import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.watch.Announced.Request;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whom this node watches. What they asked is kept on the disk, for it is needed when they are no
 * longer there to say it. Thread-safe.
 */
final class Wards {

  private static final Logger log = LoggerFactory.getLogger(Wards.class);

  private final StateFile<Kept> kept;

  /**
   * A node that is watched.
   *
   * @param route the routers on the way to it, and last its own address; empty until it is known
   * @param told the addresses that know that it is silent, each as its SHA-256
   */
  record Ward(Request request, List<String> route, List<String> told) {
    String node() {
      return request.node();
    }

    Ward withRoute(List<String> other) {
      return new Ward(request, other, told);
    }

    Ward withTold(String address, boolean knows) {
      Stream<String> others = told.stream().filter(it -> !it.equals(address));
      return new Ward(
          request, route, (knows ? Stream.concat(others, Stream.of(address)) : others).toList());
    }
  }

  record Decision(String node, String key, boolean yes) {
    Agreement agreement() {
      return Agreement.incoming(Announced.WATCH, node, key, "")
          .with(yes ? Agreement.State.GRANTED : Agreement.State.REFUSED);
    }
  }

  /** Only files of older releases have words. */
  record Kept(List<Decision> words, Map<String, Ward> wards) {}

  Wards(Path folder, Agreements agreements) {
    kept = new StateFile<>(folder.resolve("wards.json"), Kept.class, new Kept(List.of(), Map.of()));
    agreements.importAll(kept.get().words().stream().map(Decision::agreement).toList());
    try {
      kept.change(now -> new Kept(List.of(), now.wards()));
    } catch (ServiceException e) {
      log.warn("Imported decisions stay in their old file reason={}", e.getMessage());
    }
  }

  List<Ward> all() {
    return List.copyOf(kept.get().wards().values());
  }

  /** Watches by this request from now on; false if there is no room for one more. */
  boolean take(Request request) {
    return change(
            wards -> {
              Ward was = wards.get(request.node());
              if (was != null) {
                wards.put(request.node(), new Ward(request, was.route(), was.told()));
              } else if (wards.size() < Announced.MOST_WARDS) {
                wards.put(request.node(), new Ward(request, List.of(), List.of()));
              }
            })
        .containsKey(request.node());
  }

  void change(String node, UnaryOperator<Ward> change) {
    change(wards -> wards.computeIfPresent(node, (any, ward) -> change.apply(ward)));
  }

  private Map<String, Ward> change(Consumer<Map<String, Ward>> change) {
    return kept.change(
            now -> {
              Map<String, Ward> wards = new TreeMap<>(now.wards());
              change.accept(wards);
              return new Kept(now.words(), wards);
            })
        .wards();
  }

  void forget(String node) {
    change(wards -> wards.remove(node));
  }
}
