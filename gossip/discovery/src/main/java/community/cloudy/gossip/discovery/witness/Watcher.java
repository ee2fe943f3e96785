package community.cloudy.gossip.discovery.witness;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.catalogue.Dads;
import community.cloudy.gossip.discovery.health.Check;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.transport.Scheduler;
import community.cloudy.gossip.serf.wire.Bytes;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One node's part in looking at the others' services. Each of a service's witnesses looks ten times
 * less often than its owner, a third of that time after the one before; when one changes its mind
 * the others look at once. An address is sent one request a second at most, and this node sends
 * ten. Confined to the event loop.
 */
public final class Watcher {
  /** How many times less often than its owner a witness looks. */
  static final int SLOWER = 10;

  /** A plan ranks every member, so one is skipped for each so many. */
  private static final int MEMBERS_PER_PLAN = 500;

  private static final long RECHECK = SECONDS.toNanos(2);
  private static final long PAUSE = SECONDS.toNanos(10);
  private static final long TELL = MILLISECONDS.toNanos(500);
  private static final long BETWEEN_AT_ADDRESS = SECONDS.toNanos(1);
  private static final long BETWEEN = MILLISECONDS.toNanos(100);

  private final Scheduler scheduler;
  private final String self;
  private final boolean isWilling;
  private final Function<Predicate<String>, Collection<Dads.Known>> announced;
  private final Prober prober;
  private final Consumer<Set<String>> tell;
  private final Map<String, Witnesses.Place> places = new HashMap<>();
  private final Map<String, Watch> watches = new HashMap<>();
  private final Map<Bytes, Long> visited = new HashMap<>();
  private final Set<Watch> waiting = new LinkedHashSet<>();
  private Witnesses witnesses = new Witnesses(Set.of());
  private Set<String> told = Set.of();
  private Set<String> subjects = Set.of();
  private boolean areSubjectsStale;
  private long plansToSkip;
  private long lastVisit;
  private boolean moved;
  private boolean due;
  private boolean telling;
  private boolean isTurning;
  private boolean stopped;

  /** Probes a service, off the event loop. */
  @FunctionalInterface
  public interface Prober {
    /**
     * Makes a check once; {@code done} hears the result on the event loop, unknown if none was
     * made.
     */
    void probe(Sight sight, Consumer<Health.State> done);
  }

  /**
   * Where to look, and how.
   *
   * @param member where the service's node gossips: the service is at the same address
   * @param port of the service
   * @param check to make
   */
  public record Sight(Endpoint member, int port, Check check) {}

  /**
   * A service to look at.
   *
   * @param address of its node
   * @param period time between looks, in nanoseconds
   * @param next when to look first, on the scheduler's clock
   */
  private record Subject(Sight sight, Bytes address, long period, long next) {}

  /**
   * Makes one that looks at nothing before it is told of members.
   *
   * @param isWilling whether this node looks at all
   * @param announced returns what the nodes with accepted names announce
   * @param tell gets the references of all services that were not reached or whose probe was
   *     declined, whenever they change
   */
  public static Watcher of(
      Scheduler scheduler,
      String self,
      boolean isWilling,
      Function<Predicate<String>, Collection<Dads.Known>> announced,
      Prober prober,
      Consumer<Set<String>> tell) {
    return new Watcher(prober, scheduler, self, isWilling, announced, tell);
  }

  private Watcher(
      Prober prober,
      Scheduler scheduler,
      String self,
      boolean isWilling,
      Function<Predicate<String>, Collection<Dads.Known>> announced,
      Consumer<Set<String>> tell) {
    this.scheduler = scheduler;
    this.self = self;
    this.isWilling = isWilling;
    this.announced = announced;
    this.prober = prober;
    this.tell = tell;
    lastVisit = scheduler.nanoTime() - BETWEEN;
  }

  /** Goes on from what this node said before it was started again. */
  public void resume(Set<String> missed) {
    told = Set.copyOf(missed);
  }

  /** Hears that a member is there, has changed or is gone. */
  public void member(Member member, boolean reaped) {
    String name = member.name();
    boolean looks = name.equals(self) ? isWilling : Dads.isWitness(member);
    Witnesses.Place before = places.get(name);
    if (reaped || member.status() != MemberStatus.ALIVE) {
      moved |= places.remove(name) != null;
    } else if (before == null
        || before.isWilling() != looks
        || !before.endpoint().equals(member.endpoint())) {
      long now = scheduler.nanoTime();
      places.put(name, new Witnesses.Place(name, member.endpoint(), looks, now));
      moved = true;
    }
    due |= moved;
    areSubjectsStale |= moved;
  }

  /** Returns the address at which a member is known; empty if it is none. */
  public Optional<Bytes> address(String node) {
    return Optional.ofNullable(places.get(node)).map(Witnesses.Place::address);
  }

  /** Hears that services have changed. */
  public void changed() {
    due = true;
  }

  /** Returns who looks at what, for now. */
  public Witnesses witnesses() {
    if (moved) {
      moved = false;
      witnesses = new Witnesses(places.values());
    }
    return witnesses;
  }

  /** Finds out what to look at, if anything has changed; called every few seconds. */
  public void plan() {
    if (stopped || --plansToSkip >= 0 || !due) {
      return;
    }
    plansToSkip = places.size() / MEMBERS_PER_PLAN;
    due = false;
    Witnesses who = witnesses();
    if (areSubjectsStale) {
      areSubjectsStale = false;
      subjects = subjectsOf(self, node -> true);
    }
    Map<String, Subject> wanted = new HashMap<>();
    for (Dads.Known known : announced.apply(subjects::contains)) {
      Announcement said = known.announcement();
      Witnesses.Place owner = places.get(said.node());
      if (owner != null) {
        int rank = who.rank(self, owner.address());
        visible(said)
            .map(note -> subject(said, note, owner, known.heardAt(), rank))
            .ifPresent(one -> wanted.put(Statement.reference(said.key(), said.id()), one));
      }
    }
    watches.entrySet().removeIf(entry -> entry.getValue().isOver(wanted.get(entry.getKey())));
    wanted.forEach((reference, one) -> watches.computeIfAbsent(reference, Watch::new).follow(one));
    long now = scheduler.nanoTime();
    visited.values().removeIf(time -> now - time > BETWEEN_AT_ADDRESS);
    tellSoon();
  }

  /** Returns the nodes that this one checks, as of the last plan. */
  public Set<String> subjects() {
    return subjects;
  }

  /** Returns the nodes, of those accepted, that {@code witness} checks. */
  public Set<String> subjectsOf(String witness, Predicate<String> among) {
    Witnesses who = witnesses();
    return places.values().stream()
        .filter(it -> among.test(it.node()) && who.rank(witness, it.address()) >= 0)
        .map(Witnesses.Place::node)
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Subject subject(
      Announcement said, CheckNote note, Witnesses.Place owner, long heardAt, int rank) {
    int port = said.offer().orElseThrow().endpoints().get(0).port();
    long period = SLOWER * SECONDS.toNanos(note.seconds());
    return new Subject(
        new Sight(owner.endpoint(), port, note.check()),
        owner.address(),
        period,
        heardAt + period * (rank + 1) / Witnesses.MOST);
  }

  /** Returns how to look at a service; nothing if it is none, elsewhere, or known not to work. */
  static Optional<CheckNote> visible(Announcement said) {
    return said.offer()
        .filter(offer -> offer.health().state() == Health.State.OK)
        .filter(offer -> offer.endpoints().get(0).host().isEmpty())
        .flatMap(CheckNote::of);
  }

  /** Hears what another node says that it does not reach. */
  public void heard(String node, Set<String> missed) {
    watches.forEach(
        (reference, watch) -> {
          if (missed.contains(reference) != (watch.verdict == Health.State.FAILING)
              && watch.isSharedWith(node)) {
            watch.hurry();
          }
        });
  }

  /** Who has waited longest goes first. */
  private void lookInTurn() {
    if (!waiting.isEmpty() && !isTurning) {
      isTurning = true;
      scheduler.schedule(BETWEEN - (scheduler.nanoTime() - lastVisit), this::nextLooks);
    }
  }

  private void nextLooks() {
    isTurning = false;
    long now = scheduler.nanoTime();
    for (Watch watch : waiting) {
      if (watch.goes(now)) {
        waiting.remove(watch);
        break;
      }
    }
    lastVisit = now;
    lookInTurn();
  }

  private void tellSoon() {
    if (!telling) {
      telling = true;
      scheduler.schedule(TELL, this::tellNow);
    }
  }

  private void tellNow() {
    telling = false;
    Set<String> missed = new TreeSet<>();
    watches.forEach(
        (reference, watch) -> {
          if (watch.verdict == Health.State.FAILING) {
            missed.add(reference);
          }
        });
    // Failures come first in a full statement.
    watches.forEach(
        (reference, watch) -> {
          if (watch.verdict == Health.State.UNKNOWN && missed.size() < Statement.MOST) {
            missed.add(Statement.declined(reference));
          }
        });
    if (!stopped && !missed.equals(told)) {
      told = missed;
      tell.accept(missed);
    }
  }

  /** Stops looking. */
  public void stop() {
    stopped = true;
    waiting.clear();
    watches.values().forEach(Watch::cancel);
  }

  /** One service. */
  private final class Watch {
    private @Nullable Subject subject;
    private Health.State verdict;
    private Health.State last;
    private boolean looking;
    private boolean hurried;
    private long lookedAt = scheduler.nanoTime() - PAUSE;
    private Scheduler.@Nullable Timer timer;

    Watch(String reference) {
      verdict = Statement.verdict(told, reference);
      last = verdict;
    }

    void follow(Subject now) {
      if (!now.equals(subject)) {
        subject = now;
        wait(now);
      }
    }

    /** Ends it if it is no longer wanted. */
    boolean isOver(@Nullable Subject now) {
      if (now == null) {
        cancel();
      }
      return now == null;
    }

    boolean isSharedWith(String node) {
      return subject != null
          && witnesses().of(subject.address()).stream().anyMatch(one -> one.node().equals(node));
    }

    void cancel() {
      subject = null;
      if (timer != null) {
        timer.cancel();
      }
    }

    private void after(long nanos) {
      if (timer != null) {
        timer.cancel();
      }
      timer = scheduler.schedule(nanos, this::look);
    }

    /** Waits for this node's turn. */
    private void wait(Subject now) {
      long late = scheduler.nanoTime() - now.next();
      after(late < 0 ? -late : now.period() - late % now.period());
    }

    void hurry() {
      if (!looking && scheduler.nanoTime() - lookedAt >= PAUSE) {
        hurried = true;
        after(0);
      }
    }

    private void look() {
      Subject now = subject;
      if (now == null || looking || stopped) {
        return;
      }
      waiting.add(this);
      lookInTurn();
    }

    /** Looks now, unless somebody has just looked at the same address. */
    boolean goes(long time) {
      Subject now = subject;
      if (now == null) {
        return true;
      }
      Long before = visited.get(now.address());
      if (before != null && time - before < BETWEEN_AT_ADDRESS) {
        return false;
      }
      visited.put(now.address(), time);
      lookedAt = time;
      looking = true;
      prober.probe(now.sight(), this::looked);
      return true;
    }

    private void looked(Health.State result) {
      looking = false;
      Subject now = subject;
      if (now == null || stopped) {
        return;
      }
      boolean isProven = result == Health.State.OK || hurried || result == last;
      last = result;
      if (result != verdict && !isProven) {
        after(RECHECK);
        return;
      }
      if (result != verdict) {
        verdict = result;
        tellSoon();
      }
      hurried = false;
      wait(now);
    }
  }
}
