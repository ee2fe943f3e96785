package community.cloudy.gossip.discovery;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.DiscoveryException.Code;
import community.cloudy.gossip.discovery.catalogue.Dads;
import community.cloudy.gossip.discovery.catalogue.Statements;
import community.cloudy.gossip.discovery.health.HealthMonitor;
import community.cloudy.gossip.discovery.health.Probe;
import community.cloudy.gossip.discovery.health.Report;
import community.cloudy.gossip.discovery.legacy.LegacyTag;
import community.cloudy.gossip.discovery.witness.CheckNote;
import community.cloudy.gossip.discovery.witness.History;
import community.cloudy.gossip.serf.Serf;
import community.cloudy.gossip.serf.SerfEvent;
import community.cloudy.gossip.serf.transport.Scheduler;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The services of a community, as one node announces and sees them: the public face of this module.
 *
 * <p>Methods may be called from any thread but the event loop, and block until the loop has
 * answered; those that change something also until it is on disk.
 */
public final class Discovery implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Discovery.class);
  private static final long TICK = SECONDS.toNanos(5);

  private static final long SAVE_CATALOGUE = MINUTES.toNanos(10);

  private final DiscoveryConfig config;
  private final Serf serf;
  private final Scheduler scheduler;
  private final DiscoveryListener listener;
  private final Worker worker = new Worker("discovery");
  private final LoopCalls loop;
  private final Files files;
  private final Neighbours neighbours;
  private final Dads dads;
  private final HealthMonitor monitor;
  private final LegacyMirror mirror;
  private final Witnessing witnessing;
  private Optional<LinkPresence> link = Optional.empty();
  private final SortedMap<String, ServiceSpec> specs = new ConcurrentSkipListMap<>();
  private Runnable stopListening = () -> {};
  private long savedAt;
  private long savedCount;
  private boolean closed;
  private PortExposure exposure = PortExposure.DIRECT;
  private Map<String, String> keyLines = Map.of();
  private Map<String, String> peerLines = Map.of();

  private Discovery(
      DiscoveryConfig config, Serf serf, InstantSource clock, DiscoveryListener listener) {
    this.config = config;
    this.serf = serf;
    this.listener = listener;
    scheduler = serf.scheduler();
    loop = new LoopCalls(scheduler);
    files = Files.open(config.folder(), clock);
    neighbours = new Neighbours(scheduler, worker, listener::onListingChange);
    Signatures signatures = new Signatures(config.privateKey(), worker, scheduler);
    SecureRandom random = new SecureRandom();
    mirror = new LegacyMirror(config, serf, scheduler, worker);
    Probe probe = new Probe(random);
    monitor = new HealthMonitor(scheduler, random, probe, this::healthChanged);
    dads =
        new Dads(
            new Dads.Parts(
                Dads.Settings.of(config.profile()),
                new Dads.Identity(
                    NodeKey.of(config.publicKey()),
                    config.node(),
                    signatures,
                    new Sequences(files.reserveSequences(), this::reserveSequences)),
                config.trustedKeys(),
                scheduler,
                random,
                signatures,
                serf::open,
                tag -> tell(Map.of(Dads.TAG, tag)),
                this::learnt));
    witnessing =
        new Witnessing(
            config, dads, scheduler, clock, files, worker, probe, listener::onListingChange);
  }

  private Optional<Duration> roundTrip(String node) {
    return serf.coordinate(node)
        .flatMap(
            to ->
                serf.coordinate(config.node())
                    .filter(to::isCompatible)
                    .map(from -> Duration.ofNanos(from.distanceNanos(to))));
  }

  /** Returns the tags a node begins with, so that others know at once that it speaks to them. */
  public static Map<String, String> initialTags() {
    return Map.of(Dads.TAG, "1.0.0", Dads.SYNC_TAG, "2");
  }

  /** Tells whether {@code tags} still fit once discovery's own has its full length. */
  public static boolean leavesRoom(Map<String, String> tags) {
    return LegacyMirror.fit(tags);
  }

  /** Returns the names of the tags that discovery sets by itself. */
  public static Set<String> tagNames() {
    return Set.of(Dads.TAG, Dads.SYNC_TAG, LegacyTag.KEY);
  }

  /**
   * Begins to announce and discover over {@code serf}.
   *
   * @param clock the time of day, for files
   * @throws DiscoveryException if its files cannot be read or written
   */
  public static Discovery start(
      DiscoveryConfig config, Serf serf, InstantSource clock, DiscoveryListener listener) {
    Discovery discovery = new Discovery(config, serf, clock, listener);
    discovery.call(discovery::restorePins);
    discovery.loop.inBatches(discovery.files.catalogue(), discovery.dads::restore);
    discovery.call(discovery::begin);
    return discovery;
  }

  private boolean restorePins() {
    NodeKey own = NodeKey.of(config.publicKey());
    // A node that was renamed must not keep its former name from the node that has it.
    files.pins().entrySet().stream()
        .filter(pin -> !pin.getValue().equals(own))
        .forEach(pin -> dads.pin(pin.getKey(), pin.getValue()));
    dads.pin(config.node(), own);
    if (files.arePinsLost()) {
      dads.refuseUnknownKeys();
    }
    dads.takePinsChanged();
    return true;
  }

  private boolean begin() {
    dads.retention().connect(this::roundTrip, listener::onListingChange);
    witnessing.start();
    stopListening = serf.listen(this::heard);
    serf.members().forEach(member -> heard(new SerfEvent.MemberUpdated(member)));
    dads.start();
    link = LinkPresence.start(config, serf, scheduler, worker);
    files.services().forEach(this::apply);
    savedAt = scheduler.nanoTime();
    scheduler.schedule(TICK, this::tick);
    return true;
  }

  private void heard(SerfEvent event) {
    if (event instanceof SerfEvent.MemberEvent change) {
      boolean reaped = event instanceof SerfEvent.MemberReaped;
      if (reaped) {
        neighbours.reaped(change.member().name());
      } else {
        neighbours.member(change.member());
      }
      mirror.heard(change.member());
      witnessing.member(change.member(), reaped);
      dads.member(change.member(), reaped);
    }
  }

  private void learnt(DiscoveryEvent event) {
    if (event instanceof DiscoveryEvent.KeyAlarm alarm) {
      log.warn(
          "Another key signs as node={} known={} claimed={} accepted={}: see cloudy trust",
          Text.printable(alarm.node(), 128),
          alarm.pinned(),
          alarm.claimed(),
          alarm.taken());
    }
    listener.onEvent(witnessing.heard(event));
  }

  /** Changes the owner's tags, which come before what legacy nodes are told. */
  public CompletableFuture<Void> updateTags(Map<String, String> set, Set<String> remove) {
    return mirror.updateTags(set, remove);
  }

  private void tell(Map<String, String> tags) {
    var unused =
        serf.updateTags(tags, Set.of())
            .whenComplete(
                (done, failure) -> {
                  if (failure != null) {
                    log.error(
                        "Could not tell the community of this node's services: {}. Set fewer"
                            + " gossip.tags.",
                        failure.getMessage());
                  }
                });
  }

  private void tick() {
    if (closed) {
      return;
    }
    scheduler.schedule(TICK, this::tick);
    witnessing.tick();
    if (dads.takePinsChanged()) {
      Map<String, NodeKey> pins = dads.pins();
      worker.execute(() -> files.savePins(pins));
    }
    long accepted = dads.accepted();
    if (accepted != savedCount && scheduler.nanoTime() - savedAt > SAVE_CATALOGUE) {
      savedCount = accepted;
      savedAt = scheduler.nanoTime();
      List<Dads.Stored> stored = List.copyOf(dads.stored());
      worker.execute(() -> files.saveCatalogue(stored));
    }
  }

  private void reserveSequences(long limit) {
    worker.execute(() -> saveServices(limit));
  }

  private synchronized void saveServices(long limit) {
    files.saveSequence(limit, specs.values());
  }

  /** Returns every service known, hidden ones too, in no order. */
  public List<Service> services() {
    return eachService().toList();
  }

  /** Returns the same one by one, each made when it is taken. */
  public Stream<Service> eachService() {
    return call(() -> listing(dads.known())).services();
  }

  /** Returns those of some types, given in lower case, without decoding the others. */
  public Stream<Service> servicesOfTypes(Set<String> types) {
    return call(() -> listing(dads.knownOfTypes(types))).services().filter(it -> it.hasType(types));
  }

  /** Returns what a full catalogue leaves out. */
  public DistantServices distant() {
    return new DistantServices(loop, dads);
  }

  /** Returns those of one node, which is asked for them if it is {@link #distant}. */
  public Stream<Service> servicesOf(String node) {
    distant().fetch(List.of(node));
    return storedOf(node);
  }

  /** Returns those of one node that are stored here. */
  public Stream<Service> storedOf(String node) {
    return call(() ->
            listing(dads.knownOfNode(node), Stream.ofNullable(neighbours.all().get(node)).toList()))
        .services()
        .filter(it -> it.node().equals(node));
  }

  /** Returns the same of several nodes, for some types given in lower case. */
  public Stream<Service> storedOf(Set<String> nodes, Set<String> types) {
    return call(() -> listing(dads.knownOfNodes(nodes, types)))
        .services()
        .filter(it -> it.hasType(types) && nodes.contains(it.node()));
  }

  /** Returns the service that {@code node} calls {@code id}, hidden or not. */
  public Optional<Service> service(String node, String id) {
    return servicesOf(node).filter(one -> one.id().equals(id)).findFirst();
  }

  private Listing listing(Collection<Dads.Known> known) {
    return listing(known, neighbours.legacy());
  }

  private Listing listing(Collection<Dads.Known> known, List<Neighbours.Neighbour> legacy) {
    Map<String, Long> ages = new HashMap<>();
    dads.own()
        .keySet()
        .forEach(id -> monitor.report(id).ifPresent(report -> ages.put(id, report.ageNanos())));
    return new Listing(
        config.node(),
        config.hideAfter(),
        scheduler.nanoTime(),
        List.copyOf(known),
        neighbours.all(),
        legacy,
        config.trustedKeys(),
        witnessing.sightings(),
        ages);
  }

  /** Returns what this node announces, by id. */
  public synchronized List<ServiceSpec> own() {
    return List.copyOf(specs.values());
  }

  /** Returns the last result of checking an own service, if there is one. */
  public Optional<Report> report(String id) {
    return call(() -> monitor.report(id));
  }

  /** Returns whether others have reached an own service in the last 30 days, if anybody looked. */
  public Optional<History.Past> past(String id) {
    return witnessing.past(id);
  }

  /**
   * Tells the community, signed, how this node's programs run, until the next start. It is listed
   * as no service, but by nodes that know nothing of it.
   *
   * @param lines as the attributes of an announcement; none takes it back
   * @throws DiscoveryException if there is no room for it
   */
  public void tellRuns(Map<String, String> lines) {
    state(Statements.RUNS, "Versions that run here", lines);
  }

  /** Tells the community in the same way how a new gossip key is sealed to this node. */
  public synchronized void tellKeys(Map<String, String> lines) {
    keyLines = Map.copyOf(lines);
    Map<String, String> all = new TreeMap<>(keyLines);
    all.putAll(peerLines);
    state(Statements.KEYS, "Public keys of this node", all);
  }

  /**
   * Tells in the same record where this node's peer port is, and announces services at the ports
   * where others reach them.
   */
  public synchronized void tellPorts(Map<String, String> lines, PortExposure ports) {
    call(
        () -> {
          exposure = ports;
          specs
              .keySet()
              .forEach(
                  id ->
                      healthChanged(
                          id, monitor.report(id).map(Report::health).orElse(Health.unchecked())));
          return true;
        });
    peerLines = Map.copyOf(lines);
    tellKeys(keyLines);
  }

  /** Returns a member, in whatever state, if a key is pinned for its name. */
  public Optional<NodeRecord> node(String name) {
    return storedNode(name)
        .filter(it -> !it.attributes().isEmpty())
        .or(
            () -> {
              distant().fetch(List.of(name));
              return storedNode(name);
            });
  }

  /** Returns the key that a name is pinned to, also of a node that is gone. */
  public Optional<NodeKey> pinned(String name) {
    return call(() -> dads.pinned(name));
  }

  private Optional<NodeRecord> storedNode(String name) {
    return call(
        () ->
            neighbours
                .find(name)
                .flatMap(
                    member ->
                        dads.pinned(name)
                            .map(key -> new NodeRecord(member, key, attributes(key)))));
  }

  private Map<String, String> attributes(NodeKey key) {
    return dads.known(key, Statements.KEYS)
        .flatMap(it -> it.announcement().offer())
        .<Map<String, String>>map(Announcement.Offer::attributes)
        .orElse(Map.of());
  }

  /** Returns what nodes say by {@link #tellKeys}. */
  public List<Announcement> keys() {
    return call(() -> dads.known(Statements.KEYS)).stream().map(Dads.Known::announcement).toList();
  }

  /** Drops what {@code key} has announced, and takes no more of it until the next start. */
  public void revoke(NodeKey key) {
    call(
        () -> {
          dads.revoke(key);
          return true;
        });
  }

  /** Gives {@code node}'s name to {@code key}, whether that has claimed it or not. */
  public void pin(String node, NodeKey key) {
    call(
        () -> {
          dads.pin(node, key);
          return true;
        });
  }

  private void state(String id, String title, Map<String, String> lines) {
    TreeMap<String, String> attributes = new TreeMap<>(lines);
    attributes.put("guests", "no");
    Announcement.Offer offer =
        new Announcement.Offer(
            id,
            title,
            "",
            List.of(new ServiceEndpoint("tcp", "", 7946, "")),
            attributes,
            Health.unchecked());
    call(() -> lines.isEmpty() ? dads.withdraw(id) : dads.announce(id, offer));
  }

  /** Returns what each other node tells so. */
  public List<Map<String, String>> runs() {
    return call(() -> dads.known(Statements.RUNS)).stream()
        .map(Dads.Known::announcement)
        .filter(said -> Statements.isRuns(said) && !said.node().equals(config.node()))
        .<Map<String, String>>map(said -> said.offer().orElseThrow().attributes())
        .toList();
  }

  /** Returns which own services legacy nodes are not told of, for want of room in the tag. */
  public List<String> unseenByLegacyNodes() {
    return mirror.leftOut();
  }

  /**
   * Announces a service of this node for good: it is announced again after a restart.
   *
   * @param replace whether one of the same id is changed; if not, that is an error
   * @throws DiscoveryException if it cannot be; nothing has changed then
   */
  public synchronized void announce(ServiceSpec spec, boolean replace) {
    if (!replace && specs.containsKey(spec.id())) {
      throw new DiscoveryException(Code.EXISTS, Message.of("service-id-taken", spec.id()));
    }
    call(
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
    call(
        () -> {
          apply(spec);
          return true;
        });
  }

  private void apply(ServiceSpec spec) {
    ServiceSpec before = specs.put(spec.id(), spec);
    if (spec.equals(before)) {
      return;
    }
    Announcement.Offer offer = witnessing.told(spec);
    if (spec.plan().isEmpty()) {
      monitor.stop(spec.id());
      dads.announce(spec.id(), exposure.apply(offer));
    } else if (before != null && before.plan().equals(spec.plan()) && isSamePlace(before, spec)) {
      Health health = monitor.report(spec.id()).map(Report::health).orElse(Health.unchecked());
      dads.announce(spec.id(), exposure.apply(offer.with(health)));
    } else {
      dads.announce(spec.id(), exposure.apply(offer));
      monitor.start(spec.id(), () -> Checks.target(spec, serf), spec.plan().get());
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
      Announcement.Offer offer = witnessing.told(spec);
      try {
        dads.announce(id, exposure.apply(offer.with(health)));
      } catch (IllegalArgumentException e) {
        // The evidence made it too long; the state is what counts.
        dads.announce(id, exposure.apply(offer.with(new Health(health.state(), Message.EMPTY))));
      }
      show();
    }
  }

  /**
   * Takes what a module or a person has found of an own service whose check is theirs.
   *
   * @throws DiscoveryException if there is no such service
   */
  public synchronized void push(String id, Health health) {
    requireOwn(id);
    call(
        () -> {
          monitor.push(id, health);
          return true;
        });
  }

  private void requireOwn(String id) {
    if (!specs.containsKey(id)) {
      throw new DiscoveryException(Code.UNKNOWN, Message.of("service-id-not-found", id));
    }
  }

  /**
   * Withdraws a service of this node.
   *
   * @throws DiscoveryException if there is none, or that cannot be written; nothing has changed
   *     then
   */
  public synchronized void withdraw(String id) {
    requireOwn(id);
    SortedMap<String, ServiceSpec> changed = new TreeMap<>(specs);
    changed.remove(id);
    files.saveServices(changed.values());
    call(
        () -> {
          specs.remove(id);
          monitor.stop(id);
          dads.withdraw(id);
          show();
          return true;
        });
  }

  /**
   * Whose key a name belongs to.
   *
   * @param node the name
   * @param key its key
   * @param trusted whether a person has listed the key
   * @param claimed another key that signs with the name, if there is one
   */
  public record Pin(String node, NodeKey key, boolean trusted, Optional<NodeKey> claimed) {}

  /** Returns whose key each known name belongs to, sorted by name. */
  public List<Pin> pins() {
    return call(
        () -> {
          Map<String, NodeKey> claims = dads.claims();
          List<Pin> pins = new ArrayList<>();
          new TreeMap<>(dads.pins())
              .forEach(
                  (node, key) ->
                      pins.add(
                          new Pin(
                              node,
                              key,
                              dads.isTrusted(key),
                              Optional.ofNullable(claims.get(node)))));
          return pins;
        });
  }

  /**
   * Gives {@code node}'s name to the key that claims it, if its fingerprint is {@code fingerprint}:
   * what a person does after a node was reinstalled.
   *
   * @throws DiscoveryException if no such key claims the name
   */
  public void accept(String node, String fingerprint) {
    call(
        () -> {
          NodeKey claimed = dads.claims().get(node);
          if (claimed == null || !claimed.fingerprint().equals(fingerprint)) {
            throw new DiscoveryException(Code.UNKNOWN, Message.of("claim-not-found", node));
          }
          dads.pin(node, claimed);
          log.info("Accepted a new key node={} key={}", Text.printable(node, 128), claimed);
          return true;
        });
  }

  /** Returns counters and gauges, by Prometheus-style name without prefix. */
  public Map<String, Long> metrics() {
    return call(
        () -> {
          Map<String, Long> metrics = new TreeMap<>();
          dads.report(metrics);
          metrics.put("legacy_tags_bad_total", neighbours.badTags());
          return metrics;
        });
  }

  /** Returns how many refused announcements came from each address. */
  public Map<String, Long> refusedSources() {
    return call(
        () -> {
          Map<String, Long> sources = new TreeMap<>();
          dads.refusedSources()
              .forEach((address, count) -> sources.put(Listing.host(address), count));
          return sources;
        });
  }

  private <T> T call(Supplier<T> task) {
    return loop.call(task);
  }

  /** Stops announcing, without telling anybody, and keeps what it knows for the next start. */
  @Override
  public void close() {
    List<Dads.Stored> stored =
        call(
            () -> {
              closed = true;
              stopListening.run();
              dads.stop();
              monitor.close();
              witnessing.stop();
              return List.copyOf(dads.stored());
            });
    Map<String, NodeKey> pins = call(dads::pins);
    link.ifPresent(LinkPresence::close);
    worker.close();
    witnessing.close();
    files.saveCatalogue(stored);
    files.savePins(pins);
  }
}
