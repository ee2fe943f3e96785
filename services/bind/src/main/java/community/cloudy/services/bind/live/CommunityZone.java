package community.cloudy.services.bind.live;

import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.Catalogue;
import community.cloudy.services.spi.ChangedNodes;
import community.cloudy.services.spi.Labels;
import community.cloudy.services.spi.carry.Delegation;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;

/** Keeps a zone as the community is, redoing only the nodes that changed. Used by one thread. */
public final class CommunityZone {
  /** Distances and hidden services change without a signal: so many nodes are read each period. */
  private static final int REFRESHED = 10;

  /** Often and few: what a large batch decodes outlives the young generation. */
  private static final int REFRESH_SECONDS = 20;

  private static final int MOST_AT_ONCE = 200;

  private final Catalogue catalogue;
  private final LiveZone zone;
  private final CommunityNames names;
  private final Leavers leavers;
  private final CarriedNames carried;
  private final ChangedNodes changed = new ChangedNodes(10_000);
  private final Map<String, Set<String>> nodesByLabel = new HashMap<>();
  private final Map<String, PackedRecords> parts = new HashMap<>();
  private final Queue<String> toRefresh = new ArrayDeque<>();
  private final Set<String> postponed = new LinkedHashSet<>();
  private List<Service> claims = List.of();
  private Map<Delegation, Service> delegations = Map.of();
  private Set<String> revoked = Set.of();

  /** Of the nodes that are being redone. */
  private Set<String> distant = Set.of();

  private boolean isKnown;
  private int size;
  private long refreshedAt;

  /** Makes one that knows nothing of the zone yet. */
  public CommunityZone(Name name, Duration ttl, LiveZone.Server server, Catalogue catalogue) {
    this.catalogue = catalogue;
    zone = new LiveZone(name, ttl, server);
    names = new CommunityNames(name, ttl);
    leavers = new Leavers(name);
    carried = new CarriedNames(name, ttl);
  }

  /** Hears of a change, on any thread. */
  public void changed(Optional<String> node) {
    changed.accept(node);
  }

  /** Reads at the next call what the server holds. */
  public void doubt() {
    isKnown = false;
  }

  /** Returns how many records the nodes have. */
  public int size() {
    return size;
  }

  /** Tells whether {@link #sync} has work at this second even if nothing was heard. */
  public boolean isDue(long second) {
    return isBehind() || isRefreshDue(second);
  }

  /** Tells whether changes wait for the next {@link #sync}. */
  public boolean isBehind() {
    return !postponed.isEmpty();
  }

  private boolean isRefreshDue(long second) {
    return second / REFRESH_SECONDS != refreshedAt / REFRESH_SECONDS;
  }

  /**
   * Brings the zone up to date; returns how many records were added or taken away.
   *
   * @param node this node's name
   * @param self its address
   * @param server the address at which its DNS server is asked
   */
  public int sync(String node, InetAddress self, InetAddress server, long second)
      throws IOException {
    boolean wasKnown = isKnown;
    isKnown = false;
    Set<String> labels = new HashSet<>();
    changed.drain(nodes -> nodes.forEach(it -> note(it, labels)), () -> noteAll(node, labels));
    if (isRefreshDue(second)) {
      refreshedAt = second;
      refresh(node, labels);
    }
    if (wasKnown) {
      postponeMost(labels);
    }
    noteRevoked(labels);
    Set<Record> before = new HashSet<>();
    Set<Record> after = new HashSet<>();
    Map<Delegation, Service> former = delegations;
    try {
      distant = Set.of();
      followDelegations(node, labels);
      distant = catalogue.distant(labels.stream().flatMap(this::nodes).collect(Collectors.toSet()));
      Map<String, Set<Record>> made =
          make(
              labels,
              new CommunityNames.Source(node, self, server, this::services, catalogue::distance),
              second);
      made.forEach(
          (label, records) -> {
            PackedRecords now = new PackedRecords(records);
            PackedRecords old = replace(label, now);
            // A failover that begins or ends hides or uncovers records that have not changed.
            if (!now.isSame(old) || !former.equals(delegations)) {
              before.addAll(old.unpack());
              after.addAll(records);
            }
          });
    } catch (RuntimeException e) {
      changed(Optional.empty());
      throw e;
    }
    if (!wasKnown) {
      parts.values().forEach(part -> after.addAll(part.unpack()));
    }
    int count =
        zone.change(
            wasKnown ? carried.in(before, former) : zone.read(), carried.in(after, delegations));
    isKnown = true;
    return count;
  }

  /** A flood of changes must not hold the thread that all modules share. */
  private void postponeMost(Set<String> labels) {
    labels.stream().sorted().forEach(postponed::add);
    labels.clear();
    postponed.stream().limit(MOST_AT_ONCE).forEach(labels::add);
    postponed.removeAll(labels);
  }

  private void note(String node, Set<String> labels) {
    Labels.ofNode(node)
        .ifPresent(
            label -> {
              labels.add(label);
              nodesByLabel.merge(
                  label,
                  Set.of(node),
                  (known, one) ->
                      Stream.concat(known.stream(), one.stream())
                          .collect(Collectors.toUnmodifiableSet()));
            });
  }

  private void noteAll(String self, Set<String> labels) {
    labels.addAll(nodesByLabel.keySet());
    note(self, labels);
    catalogue.nodes().forEach(node -> note(node, labels));
  }

  private void refresh(String self, Set<String> labels) {
    note(self, labels);
    if (toRefresh.isEmpty()) {
      toRefresh.addAll(names.labels());
      // Nodes of other networks' lists come without a signal.
      catalogue.nodes().stream()
          .filter(node -> Labels.ofNode(node).filter(parts::containsKey).isEmpty())
          .forEach(node -> note(node, labels));
    }
    for (int i = 0; i < REFRESHED && !toRefresh.isEmpty(); i++) {
      labels.add(toRefresh.remove());
    }
  }

  private void noteRevoked(Set<String> labels) {
    Set<String> now = new HashSet<>();
    catalogue
        .revoked()
        .forEach(
            (key, node) -> {
              // Unless a new box has the name by now.
              if (catalogue.key(node).equals(Optional.of(key))) {
                now.add(node);
              }
            });
    now.stream().filter(node -> !revoked.contains(node)).forEach(node -> note(node, labels));
    revoked = now;
  }

  /** Checks permits again only if a node has changed that takes part in one. */
  private void followDelegations(String self, Set<String> labels) {
    List<Service> now = Delegation.announcedTo(self, catalogue);
    Set<String> involved =
        Stream.concat(claims.stream(), now.stream())
            .flatMap(it -> Stream.of(it.node(), it.offer().attributes().getOrDefault("for", "")))
            .flatMap(node -> Labels.ofNode(node).stream())
            .collect(Collectors.toSet());
    if (!Collections.disjoint(involved, labels)) {
      claims = now;
      labels.addAll(involved);
      delegations =
          Delegation.among(
              Stream.concat(
                      now.stream(),
                      involved.stream()
                          .flatMap(it -> services(it).stream())
                          .filter(it -> !it.offer().type().equals(Delegation.ANSWERS))
                          .filter(it -> !it.offer().type().equals(Delegation.AWAY)))
                  .toList(),
              catalogue);
    }
  }

  private Stream<String> nodes(String label) {
    return nodesByLabel.getOrDefault(label, Set.of()).stream().sorted();
  }

  private List<Service> services(String label) {
    return nodes(label)
        .filter(node -> !distant.contains(node))
        .flatMap(node -> catalogue.stored(node).stream())
        .toList();
  }

  private Map<String, Set<Record>> make(
      Set<String> labels, CommunityNames.Source source, long second) {
    Map<String, Set<Record>> made = names.update(labels, source);
    Set<Record> left = new HashSet<>();
    for (Map.Entry<String, Set<Record>> part : made.entrySet()) {
      String label = part.getKey();
      if (part.getValue().isEmpty()) {
        nodes(label)
            .filter(node -> distant.contains(node) && !revoked.contains(node))
            .flatMap(node -> catalogue.address(node).stream())
            .findFirst()
            .ifPresent(address -> part.setValue(names.ofDistant(label, address)));
      }
      if (part.getValue().isEmpty()) {
        left.addAll(parts.getOrDefault(label, PackedRecords.NONE).unpack());
        nodesByLabel.remove(label);
      } else {
        leavers.forget(label);
      }
    }
    leavers.in(left, second);
    revoked.forEach(node -> Labels.ofNode(node).ifPresent(leavers::forget));
    made.merge(CommunityNames.SHARED, leavers.in(Set.of(), second), CommunityZone::union);
    return made;
  }

  private static Set<Record> union(Set<Record> one, Set<Record> other) {
    return Stream.concat(one.stream(), other.stream()).collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the records that the label had. */
  private PackedRecords replace(String label, PackedRecords records) {
    PackedRecords before =
        Objects.requireNonNullElse(
            records.count() == 0 ? parts.remove(label) : parts.put(label, records),
            PackedRecords.NONE);
    size += records.count() - before.count();
    return before;
  }
}
