package community.cloudy.gossip.discovery;

import static java.util.concurrent.TimeUnit.SECONDS;

import community.cloudy.gossip.discovery.catalogue.Dads;
import community.cloudy.gossip.discovery.legacy.LegacyService;
import community.cloudy.gossip.discovery.legacy.LegacyTag;
import community.cloudy.gossip.discovery.legacy.LegacyTagException;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.transport.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The members and what legacy ones announce by tag; on the event loop. */
final class Neighbours {
  private static final Logger log = LoggerFactory.getLogger(Neighbours.class);

  /** The tag of a member whose agent stops while its programs run on. */
  static final String RESTART_TAG = "cloudy-restart";

  /** How long its services stay listed; enough for the agent's start on a slow box. */
  private static final long RESTART = SECONDS.toNanos(90);

  private final Scheduler scheduler;
  private final Executor worker;
  private final Map<String, Neighbour> byName = new ConcurrentHashMap<>();
  private final Set<String> legacyNodes = new HashSet<>();

  /** Those that are known only from before the agent's restart. */
  private final Set<String> remembered = ConcurrentHashMap.newKeySet();

  private final Consumer<String> changed;
  private long badTags;

  /**
   * One member.
   *
   * @param member as it is now
   * @param since when its status last changed, on the scheduler's clock
   * @param legacyTag what it says to legacy nodes; empty if it says nothing or speaks to us
   * @param legacy what that means
   */
  record Neighbour(Member member, long since, String legacyTag, List<LegacyService> legacy) {
    boolean isRestarting(long now) {
      return (member.status() == MemberStatus.LEAVING || member.status() == MemberStatus.LEFT)
          && member.tags().containsKey(RESTART_TAG)
          && now - since < RESTART;
    }
  }

  Neighbours(Scheduler scheduler, Executor worker, Consumer<String> changed) {
    this.changed = changed;
    this.scheduler = scheduler;
    this.worker = worker;
  }

  void member(Member member) {
    String tag =
        member.tags().containsKey(Dads.TAG) ? "" : member.tags().getOrDefault(LegacyTag.KEY, "");
    long since = scheduler.nanoTime();
    List<LegacyService> legacy = List.of();
    boolean isNew = true;
    Neighbour known = byName.get(member.name());
    if (!remembered.remove(member.name()) && known != null) {
      since = known.member.status() == member.status() ? known.since : since;
      isNew = !known.legacyTag.equals(tag);
      legacy = isNew ? legacy : known.legacy;
    }
    Neighbour now = new Neighbour(member, since, tag, legacy);
    byName.put(member.name(), now);
    if (now.isRestarting(scheduler.nanoTime())) {
      scheduler.schedule(RESTART, () -> changed.accept(member.name()));
    }
    if (isNew && !tag.isEmpty()) {
      worker.execute(() -> decode(member.name(), tag));
    }
  }

  /**
   * Returns the accepted nodes whose services are listed, to {@link #remember} at the next start.
   */
  List<ListedNode> listed(Predicate<String> isWanted) {
    long now = scheduler.nanoTime();
    List<ListedNode> nodes = new ArrayList<>();
    for (Neighbour it : byName.values()) {
      MemberStatus status = it.member.status();
      if (isWanted.test(it.member.name())
          && (status == MemberStatus.ALIVE
              || status == MemberStatus.FAILED
              || it.isRestarting(now))) {
        nodes.add(
            new ListedNode(
                it.member.name(),
                it.member.endpoint(),
                status == MemberStatus.FAILED,
                Duration.ofNanos(status == MemberStatus.ALIVE ? 0 : now - it.since)));
      }
    }
    return nodes;
  }

  /** Goes on listing a node until it is met: as failed, or else as long as one that restarts. */
  void remember(ListedNode node, Duration hideAfter) {
    Duration left = (node.hasFailed() ? hideAfter : Duration.ofNanos(RESTART)).minus(node.age());
    if (left.isNegative()) {
      return;
    }
    Member member =
        new Member(
            node.name(),
            node.endpoint(),
            new TreeMap<>(Map.of(RESTART_TAG, "1")),
            node.hasFailed() ? MemberStatus.FAILED : MemberStatus.LEFT,
            new Member.Versions(0, 0, 0, 0, 0, 0));
    byName.put(
        node.name(),
        new Neighbour(member, scheduler.nanoTime() - node.age().toNanos(), "", List.of()));
    remembered.add(node.name());
    scheduler.schedule(left.toNanos(), () -> forget(node.name()));
  }

  private void forget(String name) {
    if (remembered.remove(name)) {
      byName.remove(name);
      changed.accept(name);
    }
  }

  /** Returns the names of those that are listed without being members; for any thread. */
  Set<String> remembered() {
    return Set.copyOf(remembered);
  }

  void reaped(String name) {
    byName.remove(name);
    legacyNodes.remove(name);
  }

  /** On the worker: unpacking what a stranger packed takes as long as the stranger likes. */
  private void decode(String name, String tag) {
    List<LegacyService> services;
    boolean bad = false;
    try {
      LegacyTag.Decoded decoded = LegacyTag.decode(tag);
      services = decoded.services();
      bad = decoded.skipped() > 0;
    } catch (LegacyTagException e) {
      services = List.of();
      bad = true;
      log.debug("could not read the legacy tag node={} why={}", name, e.getMessage());
    }
    List<LegacyService> found = services;
    boolean isBad = bad;
    scheduler.schedule(0, () -> decoded(name, tag, found, isBad));
  }

  private void decoded(String name, String tag, List<LegacyService> services, boolean bad) {
    badTags += bad ? 1 : 0;
    Neighbour known = byName.get(name);
    if (known != null && known.legacyTag.equals(tag)) {
      byName.put(name, new Neighbour(known.member, known.since, tag, services));
      legacyNodes.add(name);
      changed.accept(name);
    }
  }

  Optional<Member> find(String name) {
    return Optional.ofNullable(byName.get(name))
        .filter(any -> !remembered.contains(name))
        .map(Neighbour::member);
  }

  /** Returns a live view that any thread may read, so that a lookup copies nothing. */
  Map<String, Neighbour> all() {
    return Collections.unmodifiableMap(byName);
  }

  /** Returns those that have announced by the legacy tag. */
  List<Neighbour> legacy() {
    return legacyNodes.stream().flatMap(name -> Stream.ofNullable(byName.get(name))).toList();
  }

  long badTags() {
    return badTags;
  }
}
