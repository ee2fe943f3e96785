package community.cloudy.gossip.discovery.catalogue;

import static java.util.concurrent.TimeUnit.SECONDS;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.DiscoveryEvent;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.Channel;
import community.cloudy.gossip.serf.ChannelLink;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.Profile;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.transport.Scheduler;
import community.cloudy.gossip.serf.wire.Bytes;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Distributed announcement and discovery of services, for one node: connects the parts of this
 * package, and is its public face. Confined to the event loop.
 *
 * <p>Announcements travel as news (gossip), by exchange with random peers (anti-entropy), and each
 * node's tag tells the others when they are behind. The first two each suffice alone.
 */
public final class Dads {
  /** The key of the tag that members of this protocol have. */
  public static final String TAG = Tag.KEY;

  /** The tag in which members tell their version. */
  public static final String RELEASE_TAG = "cloudy-release";

  /** Nodes of the last release bundle, and send lookups, only for members that have this tag. */
  public static final String SYNC_TAG = "cloudy-sync";

  /** The tag in which an owner names the node's zone. */
  public static final String ZONE_TAG = "zone";

  /** Announcements of one node at most. */
  public static final int PER_NODE = Catalogue.PER_NODE;

  private static final long HOUSEKEEPING = SECONDS.toNanos(10);

  private final Settings config;
  private final String self;
  private final Scheduler scheduler;
  private final Catalogue catalogue = new Catalogue();
  private final Refusals refusals = new Refusals();
  private final Pins pins;
  private final Intake intake;
  private final OwnServices own;
  private final Exchange exchange;
  private final ChannelLink link;
  private final AntiEntropy antiEntropy;
  private final Laggards laggards;
  private final Map<String, Member> members = new HashMap<>();
  private final Retention retention;
  private final RemoteLookup lookup;
  private final NodeKey ownKey;
  private final CatalogueChannel channel;
  private final OwnTag ownTag;
  private final ExchangeRounds rounds;
  private final SavedRecords saved;
  private boolean started;
  private boolean stopped;

  /**
   * Timers and switches. Durations are nanoseconds unless said otherwise.
   *
   * @param ttlSeconds how long an announcement stands, in seconds; it is repeated at half of that
   * @param exchangeInterval time between exchanges with a random peer, for up to 32 members
   * @param news whether changes are gossiped
   * @param antiEntropy whether catalogues are compared with random peers
   * @param tag whether the tag tells this node's state
   */
  public record Settings(
      int ttlSeconds, long exchangeInterval, boolean news, boolean antiEntropy, boolean tag) {
    private static final int TTL = 3 * 24 * 3600;

    /** Returns the defaults for {@code profile}: exchanges as often as push/pulls. */
    public static Settings of(Profile profile) {
      long seconds =
          switch (profile) {
            case LAN, MESH -> 30;
            case WAN -> 60;
            case LOCAL -> 15;
          };
      return new Settings(TTL, SECONDS.toNanos(seconds), true, true, true);
    }
  }

  /**
   * What a node of the protocol is made of.
   *
   * @param config timers and switches
   * @param identity who this node is
   * @param trusted fingerprints of the keys a person has listed
   * @param scheduler time
   * @param random randomness
   * @param verifier checks signatures
   * @param open opens the channel: takes the tag's key and the receiver
   * @param setTag tells the community this node's tag
   * @param events hears what the catalogue learns
   */
  public record Parts(
      Settings config,
      Identity identity,
      Set<String> trusted,
      Scheduler scheduler,
      RandomGenerator random,
      Verifier verifier,
      BiFunction<String, Channel, ChannelLink> open,
      Consumer<String> setTag,
      Consumer<DiscoveryEvent> events) {}

  /**
   * Who this node is.
   *
   * @param key its public key
   * @param node its name
   * @param signer signs with its private key
   * @param sequences gives numbers that only grow, over restarts too
   */
  public record Identity(
      NodeKey key, String node, SignedAnnouncement.Signer signer, LongSupplier sequences) {}

  /** Creates a node that knows no service; {@link #start} makes it live. */
  public Dads(Parts parts) {
    config = parts.config;
    self = parts.identity.node();
    scheduler = parts.scheduler;
    pins = new Pins(parts.trusted);
    ownKey = parts.identity.key();
    retention = new Retention(self, members, catalogue, scheduler, this::isBehind, this::recheck);
    intake =
        new Intake(
            catalogue,
            retention,
            pins,
            refusals,
            new Intake.Surroundings(
                parts.verifier,
                scheduler,
                members::containsKey,
                parts.identity.key(),
                this::heardOwn,
                parts.events));
    own =
        new OwnServices(
            parts.identity, config.ttlSeconds(), scheduler, catalogue, this::publishOwn);
    pins.pin(parts.identity.node(), parts.identity.key());
    exchange = new Exchange(catalogue, ownKey, retention::wants);
    channel = new CatalogueChannel(config, scheduler, intake, exchange, refusals, this::link);
    link = parts.open.apply(TAG, channel);
    antiEntropy =
        new AntiEntropy(
            link,
            exchange,
            scheduler,
            (from, item) -> channel.take(from, item, false),
            intake::pending);
    lookup = new RemoteLookup(parts, members, pins, retention, exchange, link, intake);
    laggards =
        new Laggards(
            config, scheduler, parts.random, catalogue, pins, antiEntropy, retention, lookup);
    ownTag = new OwnTag(parts, own, () -> stopped);
    rounds =
        new ExchangeRounds(
            config, scheduler, parts.random, members::size, this::askAnybody, () -> stopped);
    saved = new SavedRecords(catalogue, scheduler, ownKey, own);
  }

  private ChannelLink link() {
    return link;
  }

  /** Starts the timers and shows the tag. */
  public void start() {
    started = true;
    ownTag.start();
    scheduler.schedule(HOUSEKEEPING, this::housekeeping);
    rounds.start();
  }

  /** Has the tag say whether this node looks at others' services; before the start. */
  public void setWitness(boolean looks) {
    ownTag.setWitness(looks);
  }

  /** Tells whether {@code member} says that it looks at others' services. */
  public static boolean isWitness(Member member) {
    return Tag.isWitness(member.tags().getOrDefault(TAG, ""));
  }

  /** Stops all timers. */
  public void stop() {
    stopped = true;
  }

  private void askAnybody() {
    link.anybody().ifPresent(peer -> antiEntropy.start(peer, () -> {}));
  }

  private void housekeeping() {
    if (stopped) {
      return;
    }
    scheduler.schedule(HOUSEKEEPING, this::housekeeping);
    own.refresh();
    if (retention.replanIfDue()) {
      lookup.deliver(ownKey, own.offers());
    }
    intake.dropLapsed(scheduler.nanoTime());
  }

  /**
   * Checks that a service could be announced, whatever its health.
   *
   * @throws IllegalArgumentException if it is too long or one too many
   */
  public void check(String id, Offer offer) {
    own.check(id, offer);
  }

  /** Announces a service of this node, or changes it; tells whether that changed anything. */
  public boolean announce(String id, Offer offer) {
    return own.announce(id, offer);
  }

  /** Withdraws a service of this node; tells whether there was one. */
  public boolean withdraw(String id) {
    return own.withdraw(id);
  }

  private void heardOwn(Announcement record) {
    // Before the start, this node does not know yet what it announces.
    if (started) {
      own.heard(record);
    }
  }

  private void publishOwn(SignedAnnouncement record) {
    intake.put(record, record.announcement().ttlSeconds());
    channel.gossip(record, record.announcement().ttlSeconds());
    ownTag.changed();
  }

  /** Hears that a member is there, has changed or is gone. */
  public void member(Member member, boolean reaped) {
    if (reaped && !self.equals(member.name())) {
      members.remove(member.name());
      laggards.forget(member.name());
      return;
    }
    if (members.put(member.name(), member) == null) {
      retention.joined(member);
    }
    String tag = member.tags().get(Tag.KEY);
    if (tag == null || member.status() != MemberStatus.ALIVE || self.equals(member.name())) {
      return;
    }
    laggards.heard(member.name(), member.endpoint(), Tag.parse(tag));
    rounds.met();
  }

  /** Returns what decides whose services are stored. */
  public Retention retention() {
    return retention;
  }

  /** Returns what finds the others. */
  public RemoteLookup lookup() {
    return lookup;
  }

  private boolean isBehind(String node) {
    return laggards.isBehind(node);
  }

  private void recheck(String node) {
    laggards.recheck(node);
  }

  /** Finds out whether a node of this protocol answers at {@code peer}. */
  public void greet(Endpoint peer, Consumer<Boolean> done) {
    link.request(
        peer,
        new ExchangeMessage.Offer(List.of()).encode(),
        answer -> done.accept(answer.filter(bytes -> !bytes.isEmpty()).isPresent()));
  }

  /** Exchanges with {@code peer} now; {@code done} runs at its end. */
  public void exchangeWith(Endpoint peer, Runnable done) {
    antiEntropy.start(peer, done);
  }

  /**
   * Something announced, as it is known here.
   *
   * @param encoded what its node says
   * @param heardAt when that came, on the scheduler's clock
   */
  public record Known(Bytes encoded, long heardAt) {
    /** Returns what the node says; decoded at each call, on any thread. */
    public Announcement announcement() {
      return SignedAnnouncement.known(encoded);
    }
  }

  /** Returns all announcements, withdrawn ones left out. */
  public Collection<Known> known() {
    return known(catalogue.owners().stream().flatMap(Catalogue.Owner::announced));
  }

  /** Returns the announcements of services that their nodes call {@code id}. */
  public Collection<Known> known(String id) {
    return known(catalogue.owners().stream().flatMap(owner -> owner.announced(id)));
  }

  /** Returns what one key announces under an id. */
  public Optional<Known> known(NodeKey key, String id) {
    return known(Stream.ofNullable(catalogue.owner(key)).flatMap(owner -> owner.announced(id)))
        .stream()
        .findFirst();
  }

  /** Returns the announcements of those types, given in lower case. */
  public Collection<Known> knownOfTypes(Set<String> types) {
    return known(
        types.stream()
            .flatMap(type -> catalogue.offering(type).stream())
            .distinct()
            .flatMap(Catalogue.Owner::announced)
            .filter(entry -> types.contains(entry.type())));
  }

  /** Returns all announcements of the nodes whose names {@code isMeant} accepts. */
  public Collection<Known> knownOf(Predicate<String> isMeant) {
    return known(
        catalogue.owners().stream()
            .filter(owner -> isMeant.test(owner.node()))
            .flatMap(Catalogue.Owner::announced));
  }

  /** Returns what some nodes announce of some types, given in lower case. */
  public Collection<Known> knownOfNodes(Set<String> nodes, Set<String> types) {
    return known(
        nodes.stream()
            .flatMap(node -> catalogue.named(node).stream())
            .flatMap(Catalogue.Owner::announced)
            .filter(entry -> types.contains(entry.type())));
  }

  /** Returns all announcements of one node. */
  public Collection<Known> knownOfNode(String node) {
    return known(catalogue.named(node).stream().flatMap(Catalogue.Owner::announced));
  }

  private static List<Known> known(Stream<Catalogue.Entry> entries) {
    return entries
        .filter(entry -> !entry.isWithdrawn())
        .map(entry -> new Known(entry.encoded(), entry.heardAt()))
        .toList();
  }

  /** Returns what this node announces, by id. */
  public Map<String, Offer> own() {
    return Map.copyOf(own.offers());
  }

  /** Returns how many records have been let in. */
  public long accepted() {
    return intake.accepted();
  }

  /** Tells whether a person has listed {@code key} as trusted. */
  public boolean isTrusted(NodeKey key) {
    return pins.isTrusted(key);
  }

  /** Returns the key each name belongs to. */
  public Map<String, NodeKey> pins() {
    return pins.all();
  }

  /** Returns the key that a name belongs to. */
  public Optional<NodeKey> pinned(String node) {
    return pins.owner(node);
  }

  /** Returns the last key that claimed each name that belongs to another. */
  public Map<String, NodeKey> claims() {
    return pins.claims();
  }

  /** Tells whether pins have changed since this was last asked. */
  public boolean takePinsChanged() {
    return pins.takeChanged();
  }

  /** Gives {@code node}'s name to {@code key}; what another key announced with it goes. */
  public void pin(String node, NodeKey key) {
    Optional<NodeKey> before = pins.owner(node);
    pins.pin(node, key);
    before.filter(old -> !old.equals(key)).ifPresent(intake::drop);
    laggards.recheck(node);
  }

  /** Drops what {@code key} has signed, and takes no more. Its name stays pinned to it. */
  public void revoke(NodeKey key) {
    intake.revoke(key);
  }

  /** Returns the records to keep over a restart, with the seconds each still stands. */
  public Collection<Stored> stored() {
    return saved.stored();
  }

  /**
   * A record in a file.
   *
   * @param encoded as it travels
   * @param remaining seconds it still stands
   */
  public record Stored(Bytes encoded, int remaining) {}

  /**
   * Takes back a record kept over a restart; its signature was checked when it first came.
   *
   * @return whether it was one
   */
  public boolean restore(Stored stored) {
    return saved.restore(stored);
  }

  /** Returns how much each source sent that was refused, by its address. */
  public Map<Bytes, Long> refusedSources() {
    return refusals.sources();
  }

  /** Puts counters and gauges into {@code metrics}. */
  public void report(Map<String, Long> metrics) {
    metrics.put("services", (long) catalogue.size());
    metrics.put("withdrawals", (long) catalogue.withdrawn());
    metrics.put("own_services", (long) own.offers().size());
    metrics.put("accepted_total", intake.accepted());
    metrics.put("verifying", (long) intake.pending());
    metrics.put("denials_total", own.denials());
    metrics.put("exchanges_total", antiEntropy.completed());
    metrics.put("exchanges_failed_total", antiEntropy.failed());
    metrics.put("pins", (long) pins.size());
    retention.report(metrics);
    refusals.report(metrics);
  }

  /** Ends trust on first use, for a node that has lost which key each name had. */
  public void refuseUnknownKeys() {
    pins.refuseUnknown();
  }

  /**
   * Checks that a node of that name could announce an offer.
   *
   * @throws IllegalArgumentException if it is too large
   */
  public static void checkSize(String node, String id, Announcement.Offer offer) {
    NodeKey any = new NodeKey(Bytes.wrap(new byte[32]));
    OwnServices.checkLength(
        new Announcement(any, node, id, 1, Announcement.MAX_TTL, Optional.of(offer)));
  }
}
