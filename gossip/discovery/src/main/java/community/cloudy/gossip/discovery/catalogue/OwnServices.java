package community.cloudy.gossip.discovery.catalogue;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.catalogue.Catalogue.Entry;
import community.cloudy.gossip.discovery.catalogue.Catalogue.Owner;
import community.cloudy.gossip.discovery.catalogue.SignedAnnouncement.Signer;
import community.cloudy.gossip.serf.transport.Scheduler;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's own announcements: signs what changes, repeats what would lapse, denies old news. */
final class OwnServices {
  private static final Logger log = LoggerFactory.getLogger(OwnServices.class);
  private static final long DENIAL_PAUSE = TimeUnit.SECONDS.toNanos(10);

  private static final long OVERLAP = TimeUnit.SECONDS.toNanos(10);

  private final NodeKey key;
  private final String node;
  private final int ttlSeconds;
  private final Signer signer;
  private final LongSupplier sequences;
  private final Scheduler scheduler;
  private final Catalogue catalogue;
  private final Consumer<SignedAnnouncement> publish;
  private final SortedMap<String, Offer> offers = new TreeMap<>();
  private final Map<String, Long> denied = new HashMap<>();
  private long newest;
  private long denials;

  /** The offers that travel in the node's bundle instead of records of their own. */
  private final SortedMap<String, Offer> bundled = new TreeMap<>();

  /** Records in the other form, and since when. They stand a while, so that readers see no gap. */
  private final Map<String, Long> superseded = new HashMap<>();

  OwnServices(
      Dads.Identity identity,
      int ttlSeconds,
      Scheduler scheduler,
      Catalogue catalogue,
      Consumer<SignedAnnouncement> publish) {
    key = identity.key();
    node = identity.node();
    signer = identity.signer();
    sequences = identity.sequences();
    this.ttlSeconds = ttlSeconds;
    this.scheduler = scheduler;
    this.catalogue = catalogue;
    this.publish = publish;
  }

  /**
   * Checks that a service could be announced, whatever its health.
   *
   * @throws IllegalArgumentException if it is too long or one too many
   */
  void check(String id, Offer offer) {
    if (!offers.containsKey(id) && offers.size() >= Catalogue.PER_NODE) {
      throw new InvalidValueException(Message.of("too-many-announcements", Catalogue.PER_NODE));
    }
    checkLength(announcement(id, Optional.of(offer), 1));
  }

  /** Leaves room for the longest evidence of a failing check. */
  static void checkLength(Announcement it) {
    Health longest = new Health(Health.State.FAILING, "x".repeat(Health.MAX_EVIDENCE));
    SignedAnnouncement.checkLength(
        new Announcement(
            it.key(),
            it.node(),
            it.id(),
            it.sequence(),
            it.ttlSeconds(),
            it.offer().map(offer -> offer.with(longest))));
  }

  /** Announces a service or changes it; tells whether that changed anything. */
  boolean announce(String id, Offer offer) {
    if (offer.equals(offers.get(id))) {
      return false;
    }
    check(id, offer);
    if (id.equals(NodeBundle.ID)) {
      // A service has taken the bundle's id, so each part needs a record of its own.
      bundled.forEach((part, its) -> say(part, Optional.of(its)));
      bundled.clear();
    }
    place(id, offer);
    offers.put(id, offer);
    return true;
  }

  /** Withdraws a service; tells whether there was one. */
  boolean withdraw(String id) {
    boolean known = offers.remove(id) != null;
    if (bundled.remove(id) != null) {
      sayBundle();
    }
    if (known && stands(id)) {
      say(id, Optional.empty());
    }
    return known;
  }

  private boolean stands(String id) {
    Entry entry = catalogue.find(key, id);
    return entry != null && !entry.isWithdrawn();
  }

  /** Announces an offer in the bundle if it belongs and fits there, or else on its own. */
  private void place(String id, Offer offer) {
    boolean wasBundled = bundled.remove(id) != null;
    if (bundle(id, offer)) {
      sayBundle();
      return;
    }
    say(id, Optional.of(offer));
    if (wasBundled) {
      sayBundle();
    }
  }

  private boolean bundle(String id, Offer offer) {
    if (!Bookkeeping.isBundled(offer)
        || NodeBundle.NO_PARTS.contains(id)
        || offers.containsKey(NodeBundle.ID)) {
      return false;
    }
    bundled.put(id, offer);
    if (NodeBundle.pack(envelope(1), bundled).length() + SignedAnnouncement.SIGNATURE
        > SignedAnnouncement.MAX_LENGTH) {
      bundled.remove(id);
      return false;
    }
    if (stands(id)) {
      superseded.putIfAbsent(id, scheduler.nanoTime());
    }
    return true;
  }

  private Announcement envelope(long sequence) {
    return announcement(NodeBundle.ID, Optional.of(NodeBundle.ENVELOPE), sequence);
  }

  private void sayBundle() {
    if (bundled.isEmpty()) {
      say(NodeBundle.ID, Optional.empty());
      return;
    }
    newest = Math.max(sequences.getAsLong(), newest + 1);
    superseded.remove(NodeBundle.ID);
    Announcement envelope = envelope(newest);
    publish.accept(SignedAnnouncement.sign(envelope, NodeBundle.pack(envelope, bundled), signer));
  }

  /** Drops a stored bundle that stays empty. */
  void resume() {
    Entry stored = catalogue.find(key, NodeBundle.ID);
    if (stored != null && stored.isBundle() && bundled.isEmpty()) {
      superseded.put(NodeBundle.ID, scheduler.nanoTime());
    }
  }

  private void say(String id, Optional<Offer> offer) {
    long sequence = Math.max(sequences.getAsLong(), newest + 1);
    SignedAnnouncement record = SignedAnnouncement.sign(announcement(id, offer, sequence), signer);
    newest = sequence;
    superseded.remove(id);
    publish.accept(record);
  }

  private Announcement announcement(String id, Optional<Offer> offer, long sequence) {
    return new Announcement(key, node, id, sequence, ttlSeconds, offer);
  }

  Map<String, Offer> offers() {
    return offers;
  }

  /** Repeats what has lived half its time, and withdraws what is superseded. */
  void refresh() {
    Map.copyOf(offers)
        .forEach(
            (id, offer) -> {
              if (isFading(bundled.containsKey(id) ? NodeBundle.ID : id)) {
                place(id, offer);
              }
            });
    new TreeMap<>(superseded)
        .forEach(
            (id, since) -> {
              if (scheduler.nanoTime() - since >= OVERLAP) {
                say(id, Optional.empty());
              }
            });
  }

  private boolean isFading(String id) {
    Entry entry = catalogue.find(key, id);
    return entry == null
        || entry.expiresAt() - scheduler.nanoTime() < TimeUnit.SECONDS.toNanos(ttlSeconds) / 2;
  }

  /**
   * Hears that somebody has {@code record}, which bears this node's signature: what a forgotten
   * past or an attacker repeats is denied with a higher sequence. At most once in a while for each
   * service, since a box with a copy of this one's key would deny the denial.
   */
  void heard(Announcement record) {
    Entry entry = catalogue.find(key, record.id());
    Optional<Offer> offer =
        Optional.ofNullable(offers.get(record.id()))
            .filter(it -> !bundled.containsKey(record.id()));
    boolean isBundle = record.id().equals(NodeBundle.ID) && !bundled.isEmpty();
    newest = Math.max(newest, record.sequence());
    boolean isOld = entry != null && entry.sequence() >= record.sequence();
    if (isOld || (record.isWithdrawn() && offer.isEmpty() && !isBundle) || !mayDeny(record.id())) {
      return;
    }
    denials++;
    if (!record.node().equals(node)) {
      log.error(
          "Another node announces with this node's key name={}: was the box copied? Delete node.key"
              + " and node.pub on one of them and start it again.",
          record.node());
    }
    if (isBundle) {
      sayBundle();
    } else {
      say(record.id(), offer);
    }
  }

  private boolean mayDeny(String id) {
    long now = scheduler.nanoTime();
    denied.values().removeIf(time -> now - time > DENIAL_PAUSE);
    return denied.size() < Catalogue.PER_NODE && denied.putIfAbsent(id, now) == null;
  }

  long denials() {
    return denials;
  }

  /** Returns what the tag says of these announcements. */
  Tag tag() {
    Owner owner = catalogue.owner(key);
    return new Tag(newest, owner == null ? 0 : owner.digest());
  }
}
