package community.cloudy.gossip.discovery.catalogue;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.catalogue.Catalogue.Kind;
import community.cloudy.gossip.discovery.catalogue.Catalogue.Owner;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.transport.Scheduler;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whose services a node stores once the community has more than fit: those it depends on,
 * those asked for lately, the nearest, and the nearest of each type. All other members are distant.
 * A member is stored whole, so that its tag still tells whether the copy is current. Confined to
 * the event loop.
 */
public final class Retention {
  /** What a plan gives to the nearest. The rest is for rare types, lookups and growth. */
  private static final int PLANNED = Catalogue.MAX * 85 / 100;

  private static final int WITH_RARE_TYPES = Catalogue.MAX * 90 / 100;
  private static final int CROWDED = Catalogue.MAX * 97 / 100;
  private static final int MOST_REQUESTED = 40;

  /** Members whose records take a new node long enough to check that lookups should not wait. */
  private static final int SLOW_TO_FILL = 500;

  private static final long PAUSE = TimeUnit.SECONDS.toNanos(5);
  private static final long REPLAN = TimeUnit.MINUTES.toNanos(5);

  private final String self;
  private final Map<String, Member> members;
  private final Catalogue catalogue;
  private final Scheduler scheduler;
  private final Predicate<String> isBehind;
  private final Consumer<String> fetch;
  private final Map<String, Set<String>> required = new HashMap<>();
  private final Set<String> requested = new LinkedHashSet<>();
  private final Map<String, Integer> evictedWeights = new HashMap<>();

  /** For types that none of the nearest offers, the proximity of the member stored for it. */
  private final Map<String, Long> rareTypes = new HashMap<>();

  private Function<String, Optional<Duration>> roundTrip = node -> Optional.empty();
  private Consumer<String> changed = node -> {};
  private Set<String> near = new HashSet<>();
  private boolean partial;
  private boolean due;
  private long plannedAt;

  private record Ranked(String node, boolean isOptional, long proximity) {}

  Retention(
      String self,
      Map<String, Member> members,
      Catalogue catalogue,
      Scheduler scheduler,
      Predicate<String> isBehind,
      Consumer<String> fetch) {
    this.self = self;
    this.members = members;
    this.catalogue = catalogue;
    this.scheduler = scheduler;
    this.isBehind = isBehind;
    this.fetch = fetch;
    plannedAt = scheduler.nanoTime() - PAUSE;
  }

  /** Sets where round trips come from, and who hears that a member has become near or distant. */
  public void connect(Function<String, Optional<Duration>> roundTrips, Consumer<String> listener) {
    roundTrip = roundTrips;
    changed = listener;
  }

  /** Stores these nodes at any distance, instead of those last named for the same purpose. */
  public void require(String purpose, Set<String> nodes) {
    required.put(purpose, Set.copyOf(nodes));
    nodes.forEach(this::include);
  }

  /** Tells whether a node's services are left out for want of room. */
  public boolean isDistant(String node) {
    return partial && !near.contains(node);
  }

  /**
   * Tells whether a member is distant, or is to be stored but none of its services has come yet.
   */
  public boolean isMissing(String node) {
    Member member = members.get(node);
    return (partial || members.size() > SLOW_TO_FILL)
        && member != null
        && member.tags().containsKey(Dads.TAG)
        && (isDistant(node) || (weight(node) == 0 && isBehind.test(node)));
  }

  /**
   * Returns the living members that are {@link #isMissing}: among these, or among all if none is
   * named.
   */
  public List<String> missing(Collection<String> nodes) {
    return (nodes.isEmpty()
            ? members.values().stream()
            : nodes.stream().distinct().flatMap(it -> Stream.ofNullable(members.get(it))))
        .filter(it -> it.status() == MemberStatus.ALIVE && isMissing(it.name()))
        .map(Member::name)
        .toList();
  }

  boolean isPartial() {
    return partial;
  }

  int nearCount() {
    return near.size();
  }

  /** Stores a member that somebody has asked for, until many others have been asked for. */
  void request(String node) {
    if (members.containsKey(node) && (requested.remove(node) || isDistant(node))) {
      requested.add(node);
      if (requested.size() > MOST_REQUESTED) {
        requested.remove(requested.iterator().next());
      }
      if (isDistant(node) && catalogue.weight() > CROWDED) {
        plan();
      }
      include(node);
    }
  }

  private void include(String node) {
    if (partial && near.add(node)) {
      changed.accept(node);
      fetch.accept(node);
    }
  }

  /** A newcomer to this node's zone need not wait for the next plan. */
  void joined(Member member) {
    if (partial
        && catalogue.weight() < CROWDED
        && !Proximity.zone(member).isEmpty()
        && proximity().isInZone(member)) {
      include(member.name());
    }
  }

  boolean wants(Announcement said) {
    return !isDistant(said.node())
        || catalogue.find(said.key(), said.id()) != null
        || said.offer().filter(offer -> isGlobal(Kind.of(said), offer.type())).isPresent()
        || isException(said);
  }

  /** Tells whether an exchange is to compare what a key has signed. */
  boolean wants(NodeKey key) {
    if (!partial) {
      return true;
    }
    Owner owner = catalogue.owner(key);
    return owner == null
        ? catalogue.count(Kind.KEYS) < Catalogue.MAX
        : !isDistant(owner.node()) && isBehind.test(owner.node());
  }

  private boolean isGlobal(Kind kind, String type) {
    return kind == Kind.KEYS
        ? catalogue.count(Kind.KEYS) < Catalogue.MAX
        : kind == Kind.WITNESS || Bookkeeping.isGlobal(type);
  }

  /** Tells whether a distant member addresses this node, or is the nearest with a rare type. */
  private boolean isException(Announcement said) {
    Member member = members.get(said.node());
    if (member == null || said.isWithdrawn()) {
      return false;
    }
    if (said.offer().flatMap(Bookkeeping::addressee).filter(self::equals).isPresent()) {
      return true;
    }
    String type = type(said);
    return Kind.of(said) == Kind.SERVICE
        && !Bookkeeping.isGlobal(type)
        && catalogue.weight() < CROWDED
        && (catalogue.offering(type).isEmpty()
            || proximity().of(member) < rareTypes.getOrDefault(type, 0L));
  }

  private static String type(Announcement said) {
    return said.offer().orElseThrow().type().toLowerCase(Locale.ROOT);
  }

  /** Hears of a genuine record that is about to be stored. */
  void admitting(Announcement said) {
    Member member = members.get(said.node());
    if (member != null && isDistant(said.node()) && isException(said)) {
      rareTypes.put(type(said), proximity().of(member));
      include(said.node());
    }
  }

  /** Hears that a record found no room. */
  void overflowed(Announcement said) {
    Kind kind = Kind.of(said);
    if (!due
        && (kind == Kind.SERVICE || kind == Kind.BOOKKEEPING)
        && members.containsKey(self)
        && members.containsKey(said.node())
        && catalogue.ownerHasRoomFor(said)) {
      due = true;
      scheduler.schedule(Math.max(0, plannedAt + PAUSE - scheduler.nanoTime()), this::plan);
    }
  }

  /** Follows distances and the community's size; tells whether it was time to. */
  boolean replanIfDue() {
    boolean isTime = partial && scheduler.nanoTime() - plannedAt >= REPLAN;
    if (isTime) {
      plan();
    }
    return isTime;
  }

  private Proximity proximity() {
    return new Proximity(Objects.requireNonNull(members.get(self)), roundTrip);
  }

  private void plan() {
    due = false;
    plannedAt = scheduler.nanoTime();
    Set<String> before = partial ? near : members.keySet();
    List<Ranked> ranked = ranked();
    near = nearest(ranked, averageWeight(before));
    partial = ranked.stream().anyMatch(it -> !near.contains(it.node()));
    addRareTypes(ranked);
    evictedWeights.keySet().retainAll(members.keySet());
    before.stream()
        .filter(node -> isDistant(node) && weight(node) > 0)
        .forEach(node -> evictedWeights.put(node, weight(node)));
    catalogue.removeIf((owner, entry) -> isDistant(owner.node()) && isEvictable(entry));
    for (Ranked one : ranked) {
      if (before.contains(one.node()) == isDistant(one.node())) {
        changed.accept(one.node());
      }
      if (!isDistant(one.node())) {
        fetch.accept(one.node());
      }
    }
  }

  private boolean isEvictable(Catalogue.Entry entry) {
    return entry.kind() == Kind.KEYS
        ? catalogue.count(Kind.KEYS) > Catalogue.MAX
        : !isGlobal(entry.kind(), entry.type());
  }

  private List<Ranked> ranked() {
    Set<String> first = new HashSet<>(requested);
    required.values().forEach(first::addAll);
    Proximity proximity = proximity();
    return members.values().stream()
        .filter(member -> member.tags().containsKey(Dads.TAG))
        .map(it -> new Ranked(it.name(), !first.contains(it.name()), proximity.of(it)))
        .sorted(
            Comparator.comparing(Ranked::isOptional)
                .thenComparingLong(Ranked::proximity)
                .thenComparing(Ranked::node))
        .toList();
  }

  private int weight(String node) {
    return catalogue.named(node).stream().mapToInt(Owner::weight).sum();
  }

  private int averageWeight(Set<String> nodes) {
    return (int)
        Math.ceil(nodes.stream().mapToInt(this::weight).filter(it -> it > 0).average().orElse(1));
  }

  private Set<String> nearest(List<Ranked> ranked, int average) {
    Set<String> chosen = new HashSet<>(Set.of(self));
    required.values().forEach(chosen::addAll);
    int total = 0;
    for (Ranked one : ranked) {
      int expected =
          isBehind.test(one.node()) ? evictedWeights.getOrDefault(one.node(), average) : 0;
      total += Math.max(weight(one.node()), expected);
      if (total > PLANNED) {
        break;
      }
      chosen.add(one.node());
    }
    return chosen;
  }

  private void addRareTypes(List<Ranked> ranked) {
    Map<String, Ranked> alive = new HashMap<>();
    ranked.stream()
        .filter(it -> Objects.requireNonNull(members.get(it.node())).status() == MemberStatus.ALIVE)
        .forEach(it -> alive.put(it.node(), it));
    rareTypes.clear();
    int room = WITH_RARE_TYPES - PLANNED;
    for (String type : new TreeSet<>(catalogue.types())) {
      Optional<Ranked> nearest =
          catalogue.offering(type).stream()
              .flatMap(owner -> Stream.ofNullable(alive.get(owner.node())))
              .min(Comparator.comparingLong(Ranked::proximity).thenComparing(Ranked::node));
      if (nearest.isPresent() && room > 0 && near.add(nearest.get().node())) {
        rareTypes.put(type, nearest.get().proximity());
        room -= weight(nearest.get().node());
      }
    }
  }

  /** Returns the living members whose services are not stored. */
  Stream<Member> distant() {
    return !partial
        ? Stream.empty()
        : members.values().stream()
            .filter(
                it ->
                    it.status() == MemberStatus.ALIVE
                        && isDistant(it.name())
                        && it.tags().containsKey(Dads.TAG));
  }

  void report(Map<String, Long> metrics) {
    metrics.put("distant_nodes", distant().count());
    metrics.put("distant_nodes_in_zone", distant().filter(it -> proximity().isInZone(it)).count());
  }
}
