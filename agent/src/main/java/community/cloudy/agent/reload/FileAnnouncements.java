package community.cloudy.agent.reload;

import community.cloudy.agent.community.ServiceIds;
import community.cloudy.agent.community.Services;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.DiscoveryException;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.Issue;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Announces the services of the configuration files, and withdraws those that have left them, also
 * while the agent was stopped. Thread-safe.
 */
public final class FileAnnouncements {
  private final Services services;
  private final ServiceIds file;
  private final Map<String, Message> refused = new HashMap<>();
  private List<ServiceSpec> wanted = List.of();

  FileAnnouncements(Services services, Path state) {
    this.services = services;
    file = new ServiceIds(state.resolve("discovery/configured"));
  }

  /** Makes these the ones that are announced. One of the same id from the API is replaced. */
  public synchronized void apply(List<ServiceSpec> next) {
    List<String> ids = next.stream().map(ServiceSpec::id).toList();
    List<String> before = file.read().stream().filter(id -> !id.isEmpty()).toList();
    List<ServiceSpec> own = services.own();
    refused.clear();
    own.stream()
        .map(ServiceSpec::id)
        .filter(id -> before.contains(id) && !ids.contains(id))
        .forEach(id -> attempt(id, () -> services.withdraw(id)));
    // Before they are announced, so that a power cut leaves none that would never be withdrawn.
    List<String> owned = Stream.concat(ids.stream(), refused.keySet().stream()).toList();
    if (!owned.equals(before)) {
      file.write(owned);
    }
    next.stream()
        .filter(it -> !own.contains(it))
        .forEach(it -> attempt(it.id(), () -> services.announce(it, true)));
    wanted = next;
  }

  private void attempt(String id, Runnable change) {
    try {
      change.run();
    } catch (DiscoveryException | IllegalArgumentException e) {
      refused.put(id, Message.from(e));
    }
  }

  /** Tells whether the files decide about that id. */
  public synchronized boolean has(String id) {
    return wanted.stream().anyMatch(it -> it.id().equals(id));
  }

  /** Returns an issue for each that is not announced as the files said. */
  public synchronized List<Issue> issues(Instant now) {
    Map<String, Message> all = new TreeMap<>(refused);
    List<ServiceSpec> own = services.own();
    wanted.stream()
        .filter(it -> !own.contains(it))
        .forEach(it -> all.putIfAbsent(it.id(), Message.of("config-announcement-replaced")));
    return all.entrySet().stream()
        .map(
            it ->
                Issue.failing(
                    "config",
                    Message.of("config-unusable", "announcements." + it.getKey(), it.getValue()),
                    now))
        .toList();
  }
}
