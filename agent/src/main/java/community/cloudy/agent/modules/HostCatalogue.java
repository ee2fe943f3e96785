package community.cloudy.agent.modules;

import community.cloudy.agent.community.Changes;
import community.cloudy.agent.community.Community;
import community.cloudy.gossip.discovery.Availability;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.NodeRecord;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.services.spi.Catalogue;
import community.cloudy.services.spi.ModuleContext.Cancellable;
import community.cloudy.services.spi.peer.Agreement;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets modules see what the community offers; many changes at a time are told of once. */
final class HostCatalogue implements Catalogue {
  private static final Duration FAR = Duration.ofDays(1);
  private static final int MOST_VIEWS = 32;

  private final Community community;
  private final Executor executor;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final AtomicBoolean telling = new AtomicBoolean();
  private final List<Consumer<Optional<String>>> nodeListeners = new CopyOnWriteArrayList<>();
  private final Map<TypeView.Selection, TypeView> views = new ConcurrentHashMap<>();
  private final AtomicReference<Set<String>> kept = new AtomicReference<>(Set.of());
  private final MemberIndex members;

  HostCatalogue(Community community, Changes changes, Executor executor) {
    this.community = community;
    this.executor = executor;
    members = new MemberIndex(community, changes);
    changes.onNodeChange(this::changed);
  }

  private void changed(Optional<String> node) {
    views.values().forEach(view -> view.changed(node));
    nodeListeners.forEach(listener -> listener.accept(node));
    if (!listeners.isEmpty() && telling.compareAndSet(false, true)) {
      executor.execute(
          () -> {
            telling.set(false);
            listeners.forEach(Runnable::run);
          });
    }
  }

  @Override
  public List<Service> services() {
    return nearestFirst(community.services().each());
  }

  @Override
  public List<Service> ofTypes(String... types) {
    return view(new TypeView.Selection(Set.copyOf(List.of(types)), Optional.empty(), false));
  }

  @Override
  public List<Service> nearest(String type) {
    return Availability.offered(view(new TypeView.Selection(Set.of(type), Optional.empty(), true)));
  }

  @Override
  public List<Service> withAttribute(String type, String attribute) {
    return view(new TypeView.Selection(Set.of(type), Optional.of(attribute), false));
  }

  private List<Service> view(TypeView.Selection selection) {
    if (views.size() > MOST_VIEWS) {
      views.clear();
    }
    return views.computeIfAbsent(selection, TypeView::new).read(community.services(), this::order);
  }

  @Override
  public List<Service> of(String node) {
    return nearestFirst(community.services().of(node));
  }

  private List<Service> nearestFirst(Stream<Service> services) {
    return services.filter(HostCatalogue::isListed).sorted(order()).toList();
  }

  /** A node that has left, as each does before it stops, still runs its own. */
  static boolean isListed(Service service) {
    return !service.hidden() || service.trust() == Service.Trust.OWN;
  }

  private Comparator<Service> order() {
    Map<String, Duration> distances = members.distances();
    return Comparator.comparing((Service it) -> distances.getOrDefault(it.node(), FAR))
        .thenComparing(Service::node)
        .thenComparing(Service::id);
  }

  @Override
  public List<Service> stored(String node) {
    return nearestFirst(community.services().stored(node));
  }

  @Override
  public Set<String> nodes() {
    return Stream.of(
            community.members().stream().map(Member::name),
            community.services().remembered().stream(),
            community.services().imported().map(Service::node))
        .flatMap(it -> it)
        .collect(Collectors.toSet());
  }

  @Override
  public Set<String> distant(Set<String> nodes) {
    return community.services().distant().map(it -> it.among(nodes)).orElse(Set.of());
  }

  @Override
  public Stream<Service> each() {
    return community.services().each().filter(HostCatalogue::isListed);
  }

  /** Stores the services of nodes with an open agreement, at any distance. */
  void keep(List<Agreement> agreements) {
    Set<String> nodes =
        agreements.stream()
            .filter(Agreement::open)
            .map(Agreement::node)
            .collect(Collectors.toSet());
    if (!nodes.equals(kept.getAndSet(nodes))) {
      community.services().distant().ifPresent(it -> it.keep(nodes));
    }
  }

  @Override
  public Cancellable onNodeChange(Consumer<Optional<String>> listener) {
    nodeListeners.add(listener);
    return () -> nodeListeners.remove(listener);
  }

  @Override
  public Optional<Duration> distance(String node) {
    return Optional.ofNullable(members.distances().get(node));
  }

  @Override
  public Optional<InetAddress> address(String node) {
    return members.address(node);
  }

  @Override
  public Optional<NodeKey> key(String node) {
    return community
        .services()
        .node(node)
        .map(NodeRecord::key)
        .or(() -> community.services().pinned(node));
  }

  @Override
  public Map<String, String> tags(String key) {
    Map<String, String> tags = new TreeMap<>();
    for (Member member : community.members()) {
      String tag = member.tags().get(key);
      if (tag != null && member.status() == MemberStatus.ALIVE) {
        tags.put(member.name(), tag);
      }
    }
    return tags;
  }

  @Override
  public Map<NodeKey, String> revoked() {
    return community.revoked();
  }

  @Override
  public Cancellable onChange(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }
}
