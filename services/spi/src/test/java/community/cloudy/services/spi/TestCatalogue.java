package community.cloudy.services.spi;

import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.peer.TestPeers;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** What a test says the community offers; may be shared by the contexts of several nodes. */
public final class TestCatalogue implements Catalogue {
  private final Map<String, NodeKey> keys = new ConcurrentHashMap<>();
  private final List<Service> services = new CopyOnWriteArrayList<>();
  private final Map<String, Duration> distances = new ConcurrentHashMap<>();
  private final Map<String, InetAddress> addresses = new ConcurrentHashMap<>();
  private final Map<String, Map<String, String>> tags = new ConcurrentHashMap<>();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile Map<String, List<Service>> byNode = Map.of();

  private final Map<NodeKey, String> revoked = new ConcurrentHashMap<>();

  private final TestPeers peers = new TestPeers();

  /** Returns the peer ports of the nodes that share this catalogue. */
  public TestPeers peers() {
    return peers;
  }

  /** Revokes a node's key. */
  public void revoke(String node, NodeKey key) {
    revoked.put(key, node);
  }

  @Override
  public Map<NodeKey, String> revoked() {
    return Map.copyOf(revoked);
  }

  /** Sets what there is. */
  public void set(List<Service> now) {
    services.clear();
    services.addAll(now);
    byNode = now.stream().collect(Collectors.groupingBy(Service::node));
    listeners.forEach(Runnable::run);
  }

  /** Sets the key that a node's name belongs to. */
  public void key(String node, NodeKey key) {
    keys.put(node, key);
  }

  @Override
  public Optional<NodeKey> key(String node) {
    return Optional.ofNullable(keys.get(node));
  }

  /** Sets how far a node is. */
  public void distance(String node, Duration distance) {
    distances.put(node, distance);
  }

  /** Sets where a node is. */
  public void address(String node, InetAddress address) {
    addresses.put(node, address);
  }

  @Override
  public Optional<InetAddress> address(String node) {
    return Optional.ofNullable(addresses.get(node));
  }

  /** Takes a node's address and tags away, as when it has failed. */
  public void gone(String node) {
    addresses.remove(node);
    tags.values().forEach(byNode -> byNode.remove(node));
  }

  /** Sets what a node says by a tag. */
  public void tag(String node, String key, String value) {
    tags.computeIfAbsent(key, k -> new ConcurrentHashMap<>()).put(node, value);
  }

  @Override
  public Map<String, String> tags(String key) {
    return Map.copyOf(tags.getOrDefault(key, Map.of()));
  }

  @Override
  public List<Service> services() {
    return List.copyOf(services);
  }

  @Override
  public List<Service> of(String node) {
    return byNode.getOrDefault(node, List.of());
  }

  @Override
  public Optional<Duration> distance(String node) {
    return Optional.ofNullable(distances.get(node));
  }

  @Override
  public ModuleContext.Cancellable onChange(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }
}
