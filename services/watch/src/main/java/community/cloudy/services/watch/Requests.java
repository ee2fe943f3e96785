package community.cloudy.services.watch;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Seal;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.settings.AlertAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** This node's own requests to be watched. */
final class Requests {
  private final String node;
  private final List<String> watchers;
  private final String addresses;

  /** By watcher's key: sealed anew, the same request would be another, and be told to all again. */
  private final Map<String, String> sealed = new ConcurrentHashMap<>();

  enum Answer {
    /** It is not there, or has not turned its watch on. */
    ABSENT,
    /** Its owner has not said yes. */
    ASKED,
    /** It keeps watch. */
    WATCHES
  }

  record AskedWatcher(
      String node, Answer answer, @Doc("What became of its test message.") Delivery delivery) {}

  /**
   * Takes the settings.
   *
   * @throws ServiceException if nobody could be told by them
   */
  Requests(WatchSettings settings, ModuleContext context) {
    node = context.node();
    watchers = settings.watchers();
    addresses =
        (settings.to().isEmpty()
                ? context.messenger().owner().stream()
                : settings.to().stream().map(AlertAddress::uri))
            .map(URI::toString)
            .collect(Collectors.joining("\n"));
    if (watchers.contains(node)) {
      throw refusal(Message.of("watch-itself"));
    } else if (!watchers.isEmpty() && addresses.isEmpty()) {
      throw refusal(Message.of("watch-nowhere"));
    } else if (!watchers.isEmpty()
        && addresses.getBytes(StandardCharsets.UTF_8).length > Announced.MOST_BYTES) {
      throw refusal(Message.of("watch-too-long"));
    }
  }

  /** Returns these requests, or new ones if the node's alerts now go elsewhere. */
  Requests following(WatchSettings settings, ModuleContext context) {
    Requests now = new Requests(settings, context);
    return now.addresses.equals(addresses) ? this : now;
  }

  private static ServiceException refusal(Message sentence) {
    return new ServiceException(ServiceException.Code.INVALID, sentence);
  }

  /** Returns what to announce, given what is announced now. */
  List<ServiceSpec> specs(List<Service> services, String language) {
    List<ServiceSpec> specs = new ArrayList<>();
    for (String watcher : watchers) {
      Announced.watcher(services, watcher)
          .map(Announced.Watcher::key)
          .map(key -> sealed.computeIfAbsent(key, it -> Seal.to(it, node, addresses).orElse("")))
          .ifPresent(
              to -> specs.add(Announced.request(watchers.indexOf(watcher), watcher, to, language)));
    }
    return specs;
  }

  List<AskedWatcher> answers(List<Service> services) {
    return watchers.stream()
        .map(
            name ->
                Announced.watcher(services, name)
                    .map(
                        it ->
                            new AskedWatcher(
                                name,
                                it.watches(node) ? Answer.WATCHES : Answer.ASKED,
                                it.delivery(node)))
                    .orElse(new AskedWatcher(name, Answer.ABSENT, Delivery.UNTESTED)))
        .toList();
  }
}
