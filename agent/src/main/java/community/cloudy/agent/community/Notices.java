package community.cloudy.agent.community;

import community.cloudy.agent.config.DiscoveryConfig;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.base.TaskQueue;
import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices to everybody, such as "Saturday at 10 the mast is off for two hours". Each is an
 * announcement, so it is signed, outlives restarts, and old nodes list it among the services.
 *
 * @param listedOnly whether only those of this node and of keys that are listed as trusted count
 */
public record Notices(Services services, boolean listedOnly, InstantSource clock) {
  private static final Duration LONGEST = Duration.ofDays(30);
  private static final String ID = "cloudy-notice";
  private static final String UNTIL = "until";
  private static final String JOINERS = "joiners";
  private static final int MOST = 5;
  private static final Logger log = LoggerFactory.getLogger(Notices.class);

  /**
   * One of them.
   *
   * @param node that has signed it
   * @param until when it is gone
   */
  public record Notice(String node, String text, Instant until, boolean own) {}

  /** Returns those of a node: where it lists trusted keys, only theirs count. */
  public static Notices of(Community community, DiscoveryConfig config, InstantSource clock) {
    return new Notices(community.services(), !config.trustedKeys().isEmpty(), clock);
  }

  /** Returns those that stand: this node's, then those that end first. */
  public List<Notice> all() {
    // Hidden ones, too: the node that warned of the mast may be behind it.
    return services
        .ofTypes(Set.of("notice"))
        .filter(service -> service.id().equals(ID) && may(service.trust()))
        .flatMap(
            service ->
                until(service.offer())
                    .map(
                        until ->
                            new Notice(
                                service.node(),
                                text(service.offer()),
                                until,
                                service.trust() == Service.Trust.OWN))
                    .stream())
        .sorted(Comparator.comparing((Notice it) -> !it.own()).thenComparing(Notice::until))
        .limit(MOST)
        .toList();
  }

  private static String text(Announcement.Offer offer) {
    return new JoinedText(offer.description(), offer.attributes().getOrDefault(JOINERS, "")).text();
  }

  private boolean may(Service.Trust trust) {
    return trust != Service.Trust.UNVERIFIED && !(listedOnly && trust == Service.Trust.PINNED);
  }

  /** Returns its end, if that is to come and no further off than a notice may stand. */
  private Optional<Instant> until(Announcement.Offer offer) {
    Instant now = clock.instant();
    try {
      return Optional.of(Instant.parse(offer.attributes().getOrDefault(UNTIL, "")))
          .filter(
              it -> it.isAfter(now) && Duration.between(now, it).toHours() <= LONGEST.toHours());
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /**
   * Puts up this node's, in place of the one before.
   *
   * @throws IllegalArgumentException if the text cannot be announced
   */
  public void post(String text, Duration stands) {
    Instant until = clock.instant().plus(stands).truncatedTo(ChronoUnit.SECONDS);
    JoinedText parts = JoinedText.of(text);
    if (parts.bare().isBlank()) {
      throw new IllegalArgumentException("it is blank");
    }
    TreeMap<String, String> attributes = new TreeMap<>(Map.of(UNTIL, until.toString()));
    if (!parts.joiners().isEmpty()) {
      attributes.put(JOINERS, parts.joiners());
    }
    Announcement.Offer offer =
        new Announcement.Offer(
            "notice",
            "Notice",
            parts.bare(),
            // An announcement must have one; nothing is asked there.
            List.of(new ServiceEndpoint("udp", "", 7946, "")),
            attributes,
            Health.unchecked());
    services.announce(new ServiceSpec(ID, offer, Optional.empty()), true);
  }

  /** Takes this node's down, if it has one. */
  public void remove() {
    own().ifPresent(spec -> services.withdraw(ID));
  }

  private Optional<ServiceSpec> own() {
    return services.own().stream().filter(spec -> spec.id().equals(ID)).findFirst();
  }

  void removeIfOver() {
    own().filter(spec -> until(spec.offer()).isEmpty()).ifPresent(spec -> remove());
  }

  /** Withdraws this node's when it is over, until what is returned is closed. */
  public AutoCloseable tidy() {
    TaskQueue timer = TaskQueue.serial("notices");
    Duration pause = Duration.ofMinutes(10);
    var unused = Recurring.begin(timer, pause, pause, this::removeIfOver, log, "end a notice");
    return timer;
  }
}
