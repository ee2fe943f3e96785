package community.cloudy.gossip.serf.cluster;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import community.cloudy.gossip.serf.swim.Swim;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.transport.Scheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a rival for this node's name from what others remember of the node itself: after a new
 * lease, a new cable, a crash, they know it at an address where nobody answers to the name any
 * more. The community votes only on a rival that is there.
 */
final class NameClaim {
  private static final Logger LOG = LoggerFactory.getLogger(NameClaim.class);
  private static final int PINGS = 4;
  private static final long LOOK_AGAIN = SECONDS.toNanos(30);

  /** Who refutes a farewell in its name within this time is there, but out of reach. */
  private static final long FAREWELL_HOLDS = MINUTES.toNanos(2);

  private final Swim swim;
  private final Scheduler scheduler;
  private final ConflictVote vote;
  private final Runnable regained;
  private final Runnable moved;
  private boolean asking;
  private boolean given;
  private @Nullable Endpoint rival;
  private @Nullable Endpoint former;
  private long since;

  /**
   * Creates one.
   *
   * @param regained runs when who won the name has gone
   * @param moved runs when others were told where this node is
   */
  NameClaim(Swim swim, Scheduler scheduler, ConflictVote vote, Runnable regained, Runnable moved) {
    this.regained = regained;
    this.moved = moved;
    this.swim = swim;
    this.scheduler = scheduler;
    this.vote = vote;
  }

  /** Hears that somebody knows this node's name at {@code elsewhere}. */
  void heard(Endpoint elsewhere) {
    if (!asking) {
      asking = true;
      ask(elsewhere, PINGS);
    }
  }

  private void ask(Endpoint elsewhere, int pings) {
    rival = elsewhere;
    knock(elsewhere, pings, () -> vote.call(elsewhere), () -> silent(elsewhere));
  }

  private void knock(Endpoint elsewhere, int pings, Runnable answered, Runnable silent) {
    swim.ping(
        elsewhere,
        swim.self().name(),
        () -> {
          asking = false;
          answered.run();
        },
        () -> {
          if (pings > 1) {
            knock(elsewhere, pings - 1, answered, silent);
          } else {
            asking = false;
            silent.run();
          }
        });
  }

  /** Waits until the rival, who has won the name, no longer answers to it. */
  void awaitName() {
    Endpoint winner = rival;
    if (winner != null && !given) {
      asking = true;
      scheduler.schedule(LOOK_AGAIN, () -> knock(winner, PINGS, this::awaitName, regained));
    }
  }

  /** Waits for nothing any more. */
  void stop() {
    given = true;
  }

  private void silent(Endpoint elsewhere) {
    long now = scheduler.nanoTime();
    // A member that missed the farewell repeats the old address too, but with an old incarnation.
    if (elsewhere.equals(former) && now - since < FAREWELL_HOLDS && swim.wasFarewellRefuted()) {
      vote.call(elsewhere);
      return;
    }
    former = elsewhere;
    since = now;
    LOG.info(
        "known at a former address={}, moving to address={}", elsewhere, swim.self().endpoint());
    swim.relocate(elsewhere, moved);
  }
}
