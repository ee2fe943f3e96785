package community.cloudy.gossip.discovery.witness;

import static java.util.concurrent.TimeUnit.SECONDS;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What witnesses say at one moment. They only tell what they do not reach or probe: who has been
 * there for as long as a look takes and says nothing reaches it.
 *
 * @param now the moment, on the scheduler's clock
 * @param witnesses who looks at what
 * @param missed what each node says that it does not reach
 */
public record Sightings(long now, Witnesses witnesses, Map<String, Set<String>> missed) {
  /** A look, a second one, and the way of the news. */
  private static final long MARGIN = SECONDS.toNanos(15);

  /**
   * Returns who reaches a service; nothing if nobody looks, or nobody has yet.
   *
   * @param heardAt when it was announced, on the scheduler's clock
   */
  public Optional<Seen> of(Announcement said, long heardAt) {
    return Watcher.visible(said)
        .map(note -> Watcher.SLOWER * SECONDS.toNanos(note.seconds()) + MARGIN)
        .map(wait -> seen(said, heardAt, wait))
        .filter(seen -> !seen.by().isEmpty() || !seen.notBy().isEmpty());
  }

  /** Returns what is to be remembered of a service of this node. */
  public History.State state(Announcement said, long heardAt) {
    boolean isFailing =
        said.offer()
            .filter(offer -> offer.health().state() == Health.State.FAILING)
            .flatMap(CheckNote::of)
            .isPresent();
    if (isFailing && !witnesses.of(said.node()).isEmpty()) {
      return History.State.UNSEEN;
    }
    return of(said, heardAt)
        .map(seen -> seen.isOutOfReach() ? History.State.UNSEEN : History.State.SEEN)
        .orElse(History.State.UNKNOWN);
  }

  private Seen seen(Announcement said, long heardAt, long wait) {
    List<String> by = new ArrayList<>();
    List<String> notBy = new ArrayList<>();
    for (Witnesses.Place one : witnesses.of(said.node())) {
      Set<String> missedBy = missed.getOrDefault(one.node(), Set.of());
      Health.State verdict =
          missedBy.isEmpty()
              ? Health.State.OK
              : Statement.verdict(missedBy, Statement.reference(said.key(), said.id()));
      if (verdict == Health.State.FAILING) {
        notBy.add(one.node());
      } else if (verdict == Health.State.OK && now - heardAt > wait && now - one.since() > wait) {
        by.add(one.node());
      }
    }
    return new Seen(by, notBy);
  }
}
