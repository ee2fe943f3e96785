package community.cloudy.agent;

import community.cloudy.agent.community.Services;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Discovery;
import community.cloudy.gossip.discovery.DiscoveryException;
import community.cloudy.gossip.discovery.DiscoveryException.Code;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.health.Report;
import community.cloudy.gossip.discovery.witness.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Services that are what the test says. */
public final class FakeServices implements Services {
  private final List<Service> all = new CopyOnWriteArrayList<>();
  private final AtomicInteger looks = new AtomicInteger();
  private final SortedMap<String, ServiceSpec> own = new TreeMap<>();
  private final List<Discovery.Pin> pins = new ArrayList<>();
  private final Map<String, Report> reports = new TreeMap<>();
  private final Map<String, History.Past> pasts = new TreeMap<>();
  private volatile Map<String, Long> counted = Map.of();

  public void add(Service service) {
    all.add(service);
  }

  public void clear() {
    all.clear();
  }

  public void pin(Discovery.Pin pin) {
    pins.add(pin);
  }

  @Override
  public List<Service> all() {
    return List.copyOf(all);
  }

  @Override
  public Stream<Service> each() {
    looks.incrementAndGet();
    return all().stream();
  }

  @Override
  public Optional<Service> one(String node, String id) {
    return all.stream()
        .filter(service -> service.node().equals(node) && service.id().equals(id))
        .findFirst();
  }

  /** Returns how often somebody went through all. */
  public int looks() {
    return looks.get();
  }

  @Override
  public List<ServiceSpec> own() {
    return List.copyOf(own.values());
  }

  @Override
  public Optional<Report> report(String id) {
    return Optional.ofNullable(reports.get(id));
  }

  /** Says what others have seen of an own service. */
  public void remember(String id, History.Past past) {
    pasts.put(id, past);
  }

  @Override
  public Optional<History.Past> past(String id) {
    return Optional.ofNullable(pasts.get(id));
  }

  @Override
  public List<String> unseenByLegacyNodes() {
    return List.of();
  }

  @Override
  public void announce(ServiceSpec spec, boolean replace) {
    if (!replace && own.containsKey(spec.id())) {
      throw new DiscoveryException(
          Code.EXISTS, Message.uncoded("There is one called " + spec.id() + "."));
    }
    own.put(spec.id(), spec);
  }

  @Override
  public void withdraw(String id) {
    if (own.remove(id) == null) {
      throw new DiscoveryException(
          Code.UNKNOWN, Message.uncoded("There is none called " + id + "."));
    }
  }

  @Override
  public void push(String id, Health health) {
    reports.put(id, new Report(health, health, 1_000_000, 1));
  }

  /** What neighbours tell of how their programs run. */
  public final List<Map<String, String>> runs = new CopyOnWriteArrayList<>();

  /** What this node tells. */
  public volatile Map<String, String> told = Map.of();

  @Override
  public void tellRuns(Map<String, String> lines) {
    told = lines;
  }

  @Override
  public List<Map<String, String>> runs() {
    return runs;
  }

  @Override
  public List<Discovery.Pin> pins() {
    return List.copyOf(pins);
  }

  @Override
  public void accept(String node, String fingerprint) {
    boolean claimed =
        pins.stream()
            .anyMatch(
                pin ->
                    pin.node().equals(node)
                        && pin.claimed()
                            .filter(key -> key.fingerprint().equals(fingerprint))
                            .isPresent());
    if (!claimed) {
      throw new DiscoveryException(Code.UNKNOWN, Message.uncoded("Nobody claims " + node + "."));
    }
  }

  @Override
  public Map<String, Long> refusedSources() {
    return Map.of("10.0.0.66", 3L);
  }

  @Override
  public Map<String, Long> metrics() {
    Map<String, Long> metrics = new TreeMap<>(counted);
    metrics.put("services", (long) all.size());
    return metrics;
  }

  public void count(Map<String, Long> metrics) {
    counted = metrics;
  }
}
