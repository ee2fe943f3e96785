package community.cloudy.gossip.serf.cluster;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.SECONDS;

import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.swim.Swim;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.transport.Scheduler;
import community.cloudy.gossip.serf.wire.Bytes;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Finds failed members again, so that a healed partition becomes one community.
 *
 * <p>Serf tries one failed member by TCP every 30 s (WIRE.md: Timers of Serf). A ping costs a
 * hundredth of that, so each failed member is also pinged about once a {@code knockInterval} by the
 * community as a whole, and states are exchanged as soon as it answers, or as soon as it pings us.
 */
final class Reconnector {
  private static final long LONG_GONE = HOURS.toNanos(1);
  private static final int LONG_GONE_RARITY = 10;

  /** By then all members know a node that is new, or new at its address, and tell it the news. */
  private static final long KNOWN_TO_ALL = SECONDS.toNanos(12);

  /** Who is asked may be behind as well, or have just moved. */
  private static final int TIMES_ASKED = 2;

  /** One in so many members, come back together, is a healed partition. */
  private static final int MASS_RETURN = 20;

  private final ClusterConfig config;
  private final Swim swim;
  private final Members members;
  private final Scheduler scheduler;
  private final RandomGenerator random;
  private int returned;
  private boolean settling;
  private boolean stopped;
  private Scheduler.@Nullable Timer nextKnock;
  private Scheduler.@Nullable Timer nextExchange;

  Reconnector(
      ClusterConfig config,
      Swim swim,
      Members members,
      Scheduler scheduler,
      RandomGenerator random) {
    this.config = config;
    this.swim = swim;
    this.members = members;
    this.scheduler = scheduler;
    this.random = random;
  }

  void start() {
    stopped = false;
    knockSoon();
    nextExchange = scheduler.schedule(config.reconnectInterval(), this::reconnect);
  }

  void stop() {
    stopped = true;
    if (nextKnock != null) {
      nextKnock.cancel();
      nextKnock = null;
    }
    if (nextExchange != null) {
      nextExchange.cancel();
    }
  }

  /** Starts the pings if a member has failed; without one there is no timer. */
  void knockSoon() {
    if (nextKnock == null && !stopped && members.count(MemberStatus.FAILED) > 0) {
      nextKnock = scheduler.schedule(config.knockInterval(), this::knock);
    }
  }

  private void knock() {
    nextKnock = null;
    knockSoon();
    List<Entry> failed = members.failed();
    if (failed.isEmpty() || !isOurTurn(failed.size())) {
      return;
    }
    Entry entry = pick(failed);
    boolean longGone = scheduler.nanoTime() - entry.since > LONG_GONE;
    if (!longGone || random.nextInt(LONG_GONE_RARITY) == 0) {
      swim.ping(entry.endpoint(), entry.name(), () -> talkTo(entry), () -> {});
    }
  }

  private void reconnect() {
    nextExchange = scheduler.schedule(config.reconnectInterval(), this::reconnect);
    List<Entry> failed = members.failed();
    if (!failed.isEmpty() && isOurTurn(failed.size())) {
      talkTo(pick(failed));
    }
  }

  /** Members take turns: together they try each failed one about once an interval. */
  private boolean isOurTurn(int failed) {
    int alive = Math.max(1, members.count(MemberStatus.ALIVE));
    return random.nextDouble() < (double) failed / alive;
  }

  private Entry pick(List<Entry> failed) {
    return failed.get(random.nextInt(failed.size()));
  }

  /** Hears that a node pinged us which SWIM does not take for alive. */
  void heardFrom(Bytes name, Endpoint from) {
    Entry entry = members.find(name);
    if (entry != null && entry.endpoint().equals(from)) {
      talkTo(entry);
    }
  }

  /**
   * Hears that a failed member is back. When a good part of the community comes back at once, news
   * of who is alive is spread while its readers are still strangers to each other, and some miss
   * some of it for good; one more exchange of states fills the gaps.
   */
  void returned() {
    returned++;
    if (!settling && returned > members.size() / MASS_RETURN) {
      settling = true;
      long wait = config.knockInterval() + random.nextLong(config.knockInterval());
      scheduler.schedule(wait, this::settle);
    }
  }

  private void settle() {
    settling = false;
    returned = 0;
    exchange();
  }

  private void exchange() {
    if (!stopped) {
      swim.exchangeWithAnybody();
    }
  }

  /**
   * Hears that this node has joined, or is at another address. Until all know where it is, others
   * send their news past it, and whom it joined through may have missed some: it asks again.
   */
  void arrived() {
    for (int i = 1; i <= TIMES_ASKED; i++) {
      long wait = i * KNOWN_TO_ALL + random.nextLong(KNOWN_TO_ALL / 4);
      scheduler.schedule(wait, this::exchange);
    }
  }

  private void talkTo(Entry entry) {
    long now = scheduler.nanoTime();
    if (entry.status == MemberStatus.FAILED && now - entry.lastTry >= config.knockInterval()) {
      entry.lastTry = now;
      swim.exchange(entry.endpoint(), true, failure -> {});
    }
  }
}
