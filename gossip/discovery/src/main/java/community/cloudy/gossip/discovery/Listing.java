package community.cloudy.gossip.discovery;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health.State;
import community.cloudy.gossip.discovery.Neighbours.Neighbour;
import community.cloudy.gossip.discovery.Service.Trust;
import community.cloudy.gossip.discovery.catalogue.Bookkeeping;
import community.cloudy.gossip.discovery.catalogue.Dads.Known;
import community.cloudy.gossip.discovery.catalogue.Statements;
import community.cloudy.gossip.discovery.legacy.LegacyService;
import community.cloudy.gossip.discovery.witness.CheckNote;
import community.cloudy.gossip.discovery.witness.Sightings;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.SharedTexts;
import community.cloudy.gossip.serf.wire.Bytes;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes of a moment's announcements and members what people see, with the reasons. A service is
 * what its node says as long as the node is there; nobody vouches for it after that.
 *
 * @param self this node's name
 * @param hideAfter how long the services of a failed node are still listed
 * @param now the moment, on the scheduler's clock
 * @param known what is announced
 * @param neighbours the members, by name
 * @param legacy those whose legacy tags are listed
 * @param trusted fingerprints of the keys that a person has listed
 * @param sightings what witnesses say
 * @param own when each own service was last checked, in nanoseconds ago, by id
 */
record Listing(
    String self,
    Duration hideAfter,
    long now,
    List<Known> known,
    Map<String, Neighbour> neighbours,
    List<Neighbour> legacy,
    Set<String> trusted,
    Sightings sightings,
    Map<String, Long> own) {
  /** Returns them one by one as they are taken: all at once may fill a small box's heap. */
  Stream<Service> services() {
    return Stream.concat(
        known.stream().flatMap(one -> signed(one.announcement(), one.heardAt()).stream()),
        legacy.stream().flatMap(this::ofLegacy));
  }

  private Optional<Service> signed(Announcement said, long heardAt) {
    return said.offer()
        .filter(offer -> !Statements.isOne(said) && !Statements.isAboutNode(said))
        .map(offer -> signed(said, CheckNote.without(offer), heardAt));
  }

  private Service signed(Announcement said, Offer offer, long heardAt) {
    boolean isOwn = said.node().equals(self);
    Trust trust = isOwn ? Trust.OWN : isTrusted(said.key()) ? Trust.VERIFIED : Trust.PINNED;
    long age = isOwn ? own.getOrDefault(said.id(), now - heardAt) : now - heardAt;
    String why =
        switch (trust) {
          case OWN -> Message.of("announced-by-this-node").toString();
          case VERIFIED -> Message.of("signed-by-trusted-key").toString();
          default -> Message.of("signed-by-first-key", said.node()).toString();
        };
    return shown(
        new Told(
            said.node(),
            Optional.of(said.key()),
            said.id(),
            offer,
            age,
            said.sequence(),
            trust,
            sightings.of(said, heardAt),
            why),
        neighbours.get(said.node()));
  }

  private boolean isTrusted(NodeKey key) {
    return !trusted.isEmpty() && trusted.contains(key.fingerprint());
  }

  private Stream<Service> ofLegacy(Neighbour neighbour) {
    return neighbour.legacy().stream()
        .flatMap(legacy -> offerOf(legacy).map(offer -> told(neighbour, legacy, offer)).stream())
        .map(told -> shown(told, neighbour));
  }

  private Told told(Neighbour neighbour, LegacyService legacy, Offer offer) {
    return new Told(
        neighbour.member().name(),
        Optional.empty(),
        idOf(legacy),
        offer,
        now - neighbour.since(),
        0,
        Trust.UNVERIFIED,
        Optional.empty(),
        Message.of("told-by-legacy-node").toString());
  }

  private static String idOf(LegacyService legacy) {
    String type = ServiceSpec.idOf("legacy", legacy.type());
    return type.substring(0, Math.min(34, type.length())) + "-" + legacy.port();
  }

  /** A legacy entry that breaks our rules is not shown; its neighbours are. */
  private static Optional<Offer> offerOf(LegacyService legacy) {
    try {
      String name = legacy.description().replace('_', ' ').strip();
      Map<String, String> attributes = new TreeMap<>();
      for (String part : legacy.text().split("[&\\s]+", 16)) {
        String[] pair = part.split("=", 2);
        if (pair.length == 2 && pair[0].matches("[A-Za-z0-9_.-]{1,32}")) {
          attributes.put(pair[0], pair[1]);
        }
      }
      return Optional.of(
          new Offer(
              legacy.type(),
              name.isEmpty() ? legacy.type() : name.substring(0, Math.min(64, name.length())),
              "",
              List.of(new ServiceEndpoint("tcp", legacy.address(), legacy.port(), "")),
              new TreeMap<>(attributes),
              new Health(State.UNKNOWN, Message.of("legacy-health-not-told"))));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * A service as it was told.
   *
   * @param node who tells
   * @param key that signed it, if one did
   * @param id the service
   * @param offer what is told
   * @param age how old that is, in nanoseconds
   * @param sequence of the announcement
   * @param trust how sure it is who tells
   * @param seen which of its witnesses reach it
   * @param why how that is known
   */
  private record Told(
      String node,
      Optional<NodeKey> key,
      String id,
      Offer offer,
      long age,
      long sequence,
      Trust trust,
      Optional<Seen> seen,
      String why) {}

  /**
   * What the node's own state makes of a service.
   *
   * @param health what is believed
   * @param hidden whether it is left out
   * @param why the reason
   */
  private record Standing(Health health, boolean hidden, String why) {}

  private Service shown(Told told, @Nullable Neighbour neighbour) {
    Standing standing = standing(told, neighbour);
    List<String> reasons = new ArrayList<>(List.of(told.why, standing.why));
    told.seen.ifPresent(seen -> reasons.add(Message.of("reached", seen.how()).toString()));
    if (standing.health.state() != State.OK) {
      String evidence = standing.health.evidence();
      String why =
          evidence.isEmpty() ? Message.of("node-silent-on-reason", told.node).toString() : evidence;
      boolean isFailing = standing.health.state() == State.FAILING;
      reasons.add((isFailing ? Message.of("failing", why) : Message.of("unknown", why)).toString());
    }
    String address = neighbour == null ? "" : host(neighbour.member().endpoint().address());
    boolean elsewhere =
        told.offer.endpoints().stream()
            .anyMatch(at -> !at.host().isEmpty() && !isSame(at.host(), address));
    if (elsewhere) {
      reasons.add(Message.of("names-another-address").toString());
    }
    return new Service(
        told.node,
        told.key,
        told.id,
        at(address, told.offer, standing.health),
        Duration.ofNanos(Math.max(0, told.age)),
        told.sequence,
        told.trust,
        standing.hidden,
        elsewhere,
        told.seen,
        reasons.stream().map(SharedTexts::of).toList(),
        availability(told, standing, neighbour));
  }

  private static Availability availability(
      Told told, Standing standing, @Nullable Neighbour neighbour) {
    // A node that has left, as each does before it stops, still runs its own.
    if (told.offer.health().state() == State.FAILING
        || (standing.hidden && told.trust != Trust.OWN)) {
      return Availability.UNAVAILABLE;
    }
    return neighbour != null && neighbour.member().status() == MemberStatus.FAILED
        ? Availability.NODE_FAILED
        : Availability.of(standing.health);
  }

  private Standing standing(Told told, @Nullable Neighbour neighbour) {
    if (neighbour == null) {
      return new Standing(
          new Health(State.UNKNOWN, Message.of("node-not-a-member-now")),
          true,
          Message.of("node-not-member", told.node).toString());
    }
    MemberStatus status = neighbour.member().status();
    if (status == MemberStatus.ALIVE) {
      Health health =
          told.seen
              .filter(Seen::isOutOfReach)
              .map(
                  seen ->
                      new Health(State.FAILING, Message.of("works-at-its-node-but", seen.text())))
              .orElse(told.offer.health());
      return new Standing(health, false, Message.of("listed-node-alive", told.node).toString());
    }
    // Bookkeeping is the agent's own work, so it ends with the agent.
    if (neighbour.isRestarting(now) && !Bookkeeping.includes(told.offer)) {
      Health last = told.offer.health();
      return new Standing(
          last.state() == State.FAILING
              ? last
              : new Health(State.UNKNOWN, Message.of("node-agent-restarts")),
          false,
          Message.of("listed-node-restarts", told.node).toString());
    }
    Duration gone = Duration.ofNanos(Math.max(0, now - neighbour.since()));
    boolean hidden = status != MemberStatus.FAILED || gone.compareTo(hideAfter) > 0;
    String reason = Message.of("node-is-since", told.node, status.text(), text(gone)).toString();
    return new Standing(
        new Health(State.UNKNOWN, Message.of("node-is", status.text())),
        hidden,
        (hidden ? Message.of("hidden", reason) : Message.of("unknown", reason)).toString());
  }

  /** Returns {@code offer} with {@code address} where it names no host. */
  private static Offer at(String address, Offer offer, Health health) {
    return new Offer(
        offer.type(),
        offer.name(),
        offer.description(),
        offer.endpoints().stream()
            .map(endpoint -> endpoint.host().isEmpty() ? endpoint.at(address) : endpoint)
            .toList(),
        offer.attributes(),
        health,
        offer.fields());
  }

  /** An IPv6 address has several spellings; {@code address} is Java's. */
  static boolean isSame(String host, String address) {
    try {
      // In brackets, Java never takes it for a name to look up.
      return host.equals(address)
          || (host.contains(":")
              && InetAddress.getByName("[" + host + "]").getHostAddress().equals(address));
    } catch (UnknownHostException e) {
      return false;
    }
  }

  /** Returns an address as text. */
  static String host(Bytes address) {
    try {
      return InetAddress.getByAddress(address.array()).getHostAddress();
    } catch (UnknownHostException e) {
      return "";
    }
  }

  private static String text(Duration time) {
    long seconds = NANOSECONDS.toSeconds(time.toNanos());
    if (seconds < 120) {
      return seconds + " s";
    }
    return seconds < 7200 ? seconds / 60 + " min" : seconds / 3600 + " h";
  }
}
