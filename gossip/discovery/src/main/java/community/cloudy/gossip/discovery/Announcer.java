package community.cloudy.gossip.discovery;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.DiscoveryException.Code;
import community.cloudy.gossip.discovery.catalogue.Dads;
import community.cloudy.gossip.discovery.catalogue.Statements;
import community.cloudy.gossip.discovery.health.Check;
import community.cloudy.gossip.discovery.health.HealthMonitor;
import community.cloudy.gossip.discovery.health.Probe;
import community.cloudy.gossip.discovery.health.Report;
import community.cloudy.gossip.discovery.witness.CheckNote;
import community.cloudy.gossip.serf.Serf;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.random.RandomGenerator;

/** Stores, checks and announces this node's own services. */
final class Announcer {

  private final Serf serf;
  private final LoopCalls loop;
  private final Files files;
  private final Dads dads;
  private final Witnessing witnessing;
  private final LegacyMirror mirror;
  private final HealthMonitor monitor;
  private final SortedMap<String, ServiceSpec> specs = new ConcurrentSkipListMap<>();
  private final Map<String, Health> failingAtStart = new HashMap<>();
  private Optional<LinkPresence> link = Optional.empty();
  private PortExposure exposure = PortExposure.DIRECT;

  private boolean closed;

  Announcer(
      Serf serf,
      LoopCalls loop,
      Files files,
      Dads dads,
      Witnessing witnessing,
      LegacyMirror mirror,
      Probe probe,
      RandomGenerator random) {
    this.serf = serf;
    this.loop = loop;
    this.files = files;
    this.dads = dads;
    this.witnessing = witnessing;
    this.mirror = mirror;
    monitor = new HealthMonitor(serf.scheduler(), random, probe, this::healthChanged);
  }

  /** Announces what was stored; on the event loop. */
  void start(Optional<LinkPresence> presence) {
    link = presence;
    for (Dads.Known known : dads.knownOfNode(serf.localMember().name())) {
      Announcement said = known.announcement();
      said.offer()
          .map(Announcement.Offer::health)
          .filter(it -> it.state() == Health.State.FAILING)
          .ifPresent(it -> failingAtStart.put(said.id(), it));
    }
    files.services().forEach(this::apply);
  }

  synchronized void expose(PortExposure ports) {
    loop.call(
        () -> {
          exposure = ports;
          specs.keySet().forEach(id -> healthChanged(id, health(id)));
          return true;
        });
  }

  private Health health(String id) {
    return monitor.report(id).map(Report::health).orElse(Health.unchecked());
  }

  /** Returns the last result of a check; on the event loop. */
  Optional<Report> report(String id) {
    return monitor.report(id);
  }

  synchronized List<ServiceSpec> own() {
    return List.copyOf(specs.values());
  }

  synchronized void announce(ServiceSpec spec, boolean replace) {
    if (!replace && specs.containsKey(spec.id())) {
      throw new DiscoveryException(Code.EXISTS, Message.of("service-id-taken", spec.id()));
    }
    loop.call(
        () -> {
          for (String statement : List.of(Statements.RUNS, Statements.KEYS)) {
            if (!specs.containsKey(spec.id()) && dads.own().size() >= Dads.PER_NODE) {
              dads.withdraw(statement); // A service comes first.
            }
          }
          dads.check(spec.id(), spec.offer());
          return true;
        });
    SortedMap<String, ServiceSpec> changed = new TreeMap<>(specs);
    changed.put(spec.id(), spec);
    files.saveServices(changed.values());
    loop.call(
        () -> {
          apply(spec);
          return true;
        });
  }

  synchronized void push(String id, Health health) {
    requireOwn(id);
    loop.call(
        () -> {
          monitor.push(id, health);
          return true;
        });
  }

  synchronized void withdraw(String id) {
    requireOwn(id);
    SortedMap<String, ServiceSpec> changed = new TreeMap<>(specs);
    changed.remove(id);
    files.saveServices(changed.values());
    loop.call(
        () -> {
          specs.remove(id);
          failingAtStart.remove(id);
          monitor.stop(id);
          dads.withdraw(id);
          show();
          return true;
        });
  }

  synchronized void saveServices(long limit) {
    files.saveSequence(limit, specs.values());
  }

  private void apply(ServiceSpec spec) {
    ServiceSpec before = specs.put(spec.id(), spec);
    if (spec.equals(before)) {
      return;
    }
    if (spec.plan().isEmpty()) {
      monitor.stop(spec.id());
      announceWith(spec, Health.unchecked());
    } else if (before != null && before.plan().equals(spec.plan()) && isSamePlace(before, spec)) {
      announceWith(spec, health(spec.id()));
    } else {
      monitor.stop(spec.id());
      announceWith(spec, Health.unchecked());
      monitor.start(
          spec.id(),
          () -> Checks.target(spec, serf),
          spec.plan().get(),
          Checks.isLocal(spec, serf));
    }
    show();
  }

  private void show() {
    Map<String, Announcement.Offer> offers = new HashMap<>();
    dads.own().forEach((id, offer) -> offers.put(id, CheckNote.without(offer)));
    offers.keySet().retainAll(specs.keySet());
    mirror.show(offers);
    link.ifPresent(shown -> shown.show(offers));
  }

  private static boolean isSamePlace(ServiceSpec before, ServiceSpec after) {
    return before.offer().endpoints().get(0).equals(after.offer().endpoints().get(0));
  }

  private void healthChanged(String id, Health health) {
    ServiceSpec spec = specs.get(id);
    if (spec != null && !closed) {
      announceWith(spec, health);
      show();
    }
  }

  private void announceWith(ServiceSpec spec, Health checked) {
    if (checked.state() != Health.State.UNKNOWN || !isAboutToBeDecided(spec)) {
      failingAtStart.remove(spec.id());
    }
    // A restart of the agent must not offer a failing service until its checks have failed again.
    Health health = failingAtStart.getOrDefault(spec.id(), checked);
    Announcement.Offer offer = witnessing.told(spec);
    try {
      dads.announce(spec.id(), exposure.apply(offer.with(health)));
    } catch (IllegalArgumentException e) {
      // The evidence made it too long; the state is what counts.
      dads.announce(
          spec.id(), exposure.apply(offer.with(new Health(health.state(), Message.EMPTY))));
    }
  }

  /** A pushed result may never come, and silence by UDP decides nothing. */
  private boolean isAboutToBeDecided(ServiceSpec spec) {
    return spec.plan()
            .filter(it -> !(it.check() instanceof Check.Pushed || it.check() instanceof Check.Udp))
            .isPresent()
        && monitor
            .report(spec.id())
            .filter(it -> it.last().state() == Health.State.UNKNOWN)
            .isEmpty();
  }

  private void requireOwn(String id) {
    if (!specs.containsKey(id)) {
      throw new DiscoveryException(Code.UNKNOWN, Message.of("service-id-not-found", id));
    }
  }

  /** Stops the checks; on the event loop. */
  void stop() {
    closed = true;
    monitor.close();
  }

  /** Ends the presence on the local link. */
  void close() {
    link.ifPresent(LinkPresence::close);
  }

  void networkChanged() {
    link.ifPresent(LinkPresence::networkChanged);
  }
}
