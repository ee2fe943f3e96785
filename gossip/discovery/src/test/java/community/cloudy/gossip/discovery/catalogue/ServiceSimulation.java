package community.cloudy.gossip.discovery.catalogue;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.health.Check;
import community.cloudy.gossip.discovery.health.CheckPlan;
import community.cloudy.gossip.discovery.witness.CheckNote;
import community.cloudy.gossip.discovery.witness.Statement;
import community.cloudy.gossip.discovery.witness.Watcher;
import community.cloudy.gossip.serf.Profile;
import community.cloudy.gossip.serf.SerfEvent;
import community.cloudy.gossip.serf.simulation.Community;
import community.cloudy.gossip.serf.simulation.Node;
import community.cloudy.gossip.serf.swim.SwimConfig;
import community.cloudy.gossip.serf.wire.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * A community with services on virtual time, over the real gossip. {@code
 * -Dsimulation.service-nodes=1000} makes it as large as the requirement; a failure names its seed,
 * which {@code -Dsimulation.seed=SEED} replays.
 */
class ServiceSimulation {
  private static final long SEED = Long.getLong("simulation.seed", 20_261_124);
  private static final int NODES = Integer.getInteger("simulation.service-nodes", 100);
  private static final int SERVICES = 10;
  private static final Logger QUIET = Logger.getLogger("community.cloudy");

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final Community community = new Community(SEED, SwimConfig.of(Profile.LAN));
  private final List<Dads> dads = new ArrayList<>();
  private final List<Watcher> watchers = new ArrayList<>();
  private final Predicate<SignedAnnouncement> genuine = TestNode.checkingOnce();
  private Dads.Settings settings = Dads.Settings.of(Profile.LAN);
  private long looks;

  @BeforeAll
  static void hush() {
    QUIET.setLevel(Level.OFF);
  }

  @AfterAll
  static void logAgain() {
    QUIET.setLevel(null);
  }

  private void grow(int count) {
    community.grow(count);
    for (Node node : community.nodes().subList(dads.size(), community.nodes().size())) {
      Dads one = dadsOf(node);
      one.setWitness(true);
      dads.add(one);
      watchers.add(watcherOf(node, one));
      node.whenStarted(one::start);
    }
  }

  private Dads dadsOf(Node node) {
    TestNode identity = new TestNode(Node.nameOf(node.index()));
    AtomicLong sequences = new AtomicLong();
    return new Dads(
        new Dads.Parts(
            settings,
            new Dads.Identity(
                identity.key(), identity.name(), identity::sign, sequences::incrementAndGet),
            Set.of(),
            node,
            random.split(),
            (record, done) -> node.schedule(1, () -> done.accept(genuine.test(record))),
            node.cluster()::open,
            tag -> {
              SortedMap<Bytes, Bytes> tags = node.cluster().tags();
              tags.put(Bytes.utf8(Dads.TAG), Bytes.utf8(tag));
              node.cluster().setTags(tags, () -> {});
            },
            event -> {}));
  }

  private Watcher watcherOf(Node node, Dads one) {
    return Watcher.of(
        node,
        Node.nameOf(node.index()),
        true,
        one::knownOf,
        (sight, done) -> look(node, sight, done),
        missed -> {
          if (missed.isEmpty()) {
            one.withdraw(Statements.ID);
          } else {
            one.announce(Statements.ID, Statement.offer(missed));
          }
        });
  }

  private void look(Node node, Watcher.Sight sight, Consumer<Health.State> done) {
    looks++;
    boolean isThere =
        community.nodes().stream()
            .anyMatch(other -> other.isUp() && other.endpoint().equals(sight.member()));
    node.schedule(
        SECONDS.toNanos(isThere ? 0 : 5),
        () -> done.accept(isThere ? Health.State.OK : Health.State.FAILING));
  }

  private void plan(Node node) {
    watchers.get(node.index()).plan();
    node.schedule(SECONDS.toNanos(5), () -> plan(node));
  }

  private void observe(Node observer, SerfEvent event) {
    if (event instanceof SerfEvent.MemberEvent change) {
      boolean isReaped = event instanceof SerfEvent.MemberReaped;
      dads.get(observer.index()).member(change.member(), isReaped);
      watchers.get(observer.index()).member(change.member(), isReaped);
    }
  }

  private void announce(Dads one, int index) {
    for (int i = 0; i < SERVICES; i++) {
      Offer offer = TestNode.offer("Service " + i + " of " + index);
      CheckPlan plan = CheckPlan.of(new Check.Http(false, "/"));
      Offer noted = CheckNote.on(new ServiceSpec("s" + i, offer, Optional.of(plan)));
      one.announce("s" + i, noted.with(offer.health()));
    }
  }

  private double runUntil(long seconds, Predicate<Dads> condition) {
    return community.runUntil(seconds, node -> condition.test(dads.get(node.index())));
  }

  private static long services(Dads one) {
    Map<String, Long> metrics = new HashMap<>();
    one.report(metrics);
    return metrics.get("services");
  }

  @Test
  void allNodesKnowAllServicesInSpiteOfLossAndChurn() {
    community.listen(this::observe);
    grow(NODES);
    assertThat(community.runUntilAllSee(NODES, 300)).as("seed %d", SEED).isNotNegative();
    for (int i = 0; i < NODES; i++) {
      int index = i;
      community
          .time()
          .schedule(SECONDS.toNanos(60) / NODES * index, () -> announce(dads.get(index), index));
    }
    double everywhere = runUntil(600, one -> services(one) == (long) NODES * SERVICES);
    System.out.printf(
        "%d nodes x %d services announced within 60 s: all on all after %.1f s%n",
        NODES, SERVICES, everywhere);
    assertThat(everywhere).as("seed %d", SEED).isNotNegative();
    quietMinutes(2);
    oneChangeSpreads();
    churn();
  }

  /** All know everything from the start: what is counted is what it takes to stay so. */
  @Test
  void neighboursLookAtEachOthersServicesForLittle() {
    Dads.Settings usual = Dads.Settings.of(Profile.LAN);
    settings = new Dads.Settings(usual.ttlSeconds(), usual.exchangeInterval(), false, true, true);
    community.listen(this::observe);
    grow(NODES);
    for (int i = 0; i < NODES; i++) {
      announce(dads.get(i), i);
    }
    List<Dads.Stored> all = dads.stream().flatMap(one -> one.stored().stream()).toList();
    dads.forEach(one -> all.forEach(one::restore));
    assertThat(community.runUntilAllSee(NODES, 300)).as("seed %d", SEED).isNotNegative();
    community.run(120);
    quietMinutes(5);
    community.nodes().forEach(this::plan);
    // Each first waits for its place in the round.
    community.run(120);
    looks = 0;
    quietMinutes(5);
    System.out.printf("witnesses: a node looks %.3f times a second%n", looks / (300.0 * NODES));
    assertThat(looks).isBetween(8L * SERVICES * NODES, 10L * SERVICES * NODES);
  }

  private void quietMinutes(int minutes) {
    long packets = community.network().packets();
    long bytes = community.network().bytes();
    long streams = community.network().streamBytes();
    community.run(60L * minutes);
    double nodeSeconds = 60.0 * minutes * NODES;
    System.out.printf(
        "quiet: a node sends %.1f packets, %.0f bytes in packets and %.0f in streams a second%n",
        (community.network().packets() - packets) / nodeSeconds,
        (community.network().bytes() - bytes) / nodeSeconds,
        (community.network().streamBytes() - streams) / nodeSeconds);
  }

  private void oneChangeSpreads() {
    Offer changed =
        TestNode.offer("Changed").with(new Health(Health.State.FAILING, "connection refused"));
    dads.get(3).announce("s0", changed);
    double seen =
        runUntil(
            60,
            one ->
                one.known().stream()
                    .map(Dads.Known::announcement)
                    .anyMatch(said -> said.offer().equals(Optional.of(changed))));
    System.out.printf("one change: on all after %.2f s%n", seen);
    assertThat(seen).as("seed %d", SEED).isNotNegative();
  }

  /**
   * Under loss, a tenth crashes, as many are new, and a fifth of the services is withdrawn, so that
   * a thousand nodes stay within what a catalogue holds, although not at every moment.
   */
  private void churn() {
    community.network().lose(0.1);
    int tenth = NODES / 10;
    for (int i = 0; i < tenth; i++) {
      int victim = NODES - 1 - i;
      community.time().schedule(SECONDS.toNanos(5L * i), () -> community.node(victim).crash());
    }
    for (int i = 0; i < NODES - tenth; i++) {
      dads.get(i).withdraw("s8");
      dads.get(i).withdraw("s9");
    }
    grow(tenth);
    for (int i = NODES; i < NODES + tenth; i++) {
      announce(dads.get(i), i);
    }
    long expected = (long) (NODES - tenth) * (SERVICES - 2) + 2L * tenth * SERVICES;
    double whole = runUntil(1200, one -> services(one) == expected);
    System.out.printf(
        "10%% loss, a tenth crashing and as many joining: all alive nodes equal after %.1f s%n",
        whole);
    assertThat(whole).as("seed %d", SEED).isNotNegative();
    assertThat(dads.stream().limit(NODES - tenth).map(ServiceSimulation::services).distinct())
        .hasSize(1);
    quietMinutes(1);
  }
}
