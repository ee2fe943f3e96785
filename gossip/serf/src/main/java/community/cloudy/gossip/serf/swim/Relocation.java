package community.cloudy.gossip.serf.swim;

import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Dead;

/**
 * Takes leave of an address at which this node no longer is, then says where it is. memberlist
 * takes a member's new address only after the member has left, and hears no farewell from whom it
 * thinks dead; so this node first says that it is alive there. Each word is given time to spread.
 */
final class Relocation {
  /** Rounds of gossip in which news reaches nearly everybody. */
  private static final int ROUNDS_TO_SPREAD = 5;

  /** Rounds after which the few whom the farewell has missed are told once more. */
  private static final int ROUNDS_TO_SETTLE = 50;

  private final Context context;
  private final Peer self;
  private final BroadcastQueue queue;
  private final SwimDelegate delegate;
  private long known;
  private long farewellIncarnation;
  private boolean running;
  private boolean stopped;

  Relocation(Context context, Peer self, BroadcastQueue queue, SwimDelegate delegate) {
    this.context = context;
    this.self = self;
    this.queue = queue;
    this.delegate = delegate;
  }

  /** Tells whether it is under way: accusations only disturb then. */
  boolean isRunning() {
    return running;
  }

  /** Hears which incarnation others know of this node, whatever the address. */
  void heard(long incarnation) {
    known = Math.max(known, incarnation);
  }

  /** Tells whether this node's name was claimed with a later incarnation than its last farewell. */
  boolean wasRefuted() {
    return known > farewellIncarnation;
  }

  /** Begins, unless it is under way; {@code done} runs once the new address was told. */
  void start(Endpoint former, Runnable done) {
    if (running || stopped) {
      done.run();
      return;
    }
    running = true;
    self.raise(known);
    queue.replace(self.name(), self.aliveAt(former).encode(), null);
    after(ROUNDS_TO_SPREAD, () -> sayFarewell(done));
  }

  private void sayFarewell(Runnable done) {
    farewellIncarnation = self.incarnation;
    Dead farewell = new Dead(farewellIncarnation, self.name(), self.name());
    queue.replace(self.name(), farewell.encode(), null);
    after(
        ROUNDS_TO_SPREAD,
        () -> {
          running = false;
          arrive();
          after(ROUNDS_TO_SETTLE, this::remind);
          done.run();
        });
  }

  /** The last step, and the only one for a node that has nobody to take leave of. */
  void arrive() {
    delegate.updated(self);
    announce();
  }

  private void remind() {
    if (!running) {
      announce();
    }
  }

  /** Says where this node is, as news to all. */
  void announce() {
    self.raise(known);
    queue.replace(self.name(), self.aliveAt(self.endpoint).encode(), null);
  }

  /** Says nothing any more: this node leaves. */
  void stop() {
    stopped = true;
  }

  private void after(int rounds, Runnable next) {
    Runnable unlessStopped =
        () -> {
          if (!stopped) {
            next.run();
          }
        };
    context.scheduler().schedule(rounds * context.config().gossipInterval(), unlessStopped);
  }
}
