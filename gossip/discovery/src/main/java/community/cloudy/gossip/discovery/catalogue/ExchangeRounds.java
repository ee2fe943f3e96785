package community.cloudy.gossip.discovery.catalogue;

import static java.util.concurrent.TimeUnit.SECONDS;

import community.cloudy.gossip.serf.transport.Scheduler;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;

/** Decides when catalogues are compared with a random peer. */
final class ExchangeRounds {
  private static final int UNSCALED_MEMBERS = 32;
  // When a newcomer exchanges, in seconds: the first it meets may be as new as itself.
  private static final long[] WELCOME = {1, 5, 20};

  private final Dads.Settings config;
  private final Scheduler scheduler;
  private final RandomGenerator random;
  private final IntSupplier members;
  private final Runnable exchange;
  private final BooleanSupplier stopped;

  private boolean welcomed;

  ExchangeRounds(
      Dads.Settings config,
      Scheduler scheduler,
      RandomGenerator random,
      IntSupplier members,
      Runnable exchange,
      BooleanSupplier stopped) {
    this.config = config;
    this.scheduler = scheduler;
    this.random = random;
    this.members = members;
    this.exchange = exchange;
    this.stopped = stopped;
  }

  void start() {
    if (config.antiEntropy()) {
      scheduler.schedule(random.nextLong(interval()), this::round);
    }
  }

  /** Hears of another node of this protocol. */
  void met() {
    if (!welcomed && config.antiEntropy()) {
      welcomed = true;
      for (long seconds : WELCOME) {
        scheduler.schedule(random.nextLong(SECONDS.toNanos(seconds)), exchange);
      }
    }
  }

  private long interval() {
    int speakers = members.getAsInt();
    double doublings = speakers <= UNSCALED_MEMBERS ? 0 : Math.log(speakers / 32.0) / Math.log(2);
    return config.exchangeInterval() * (1 + (long) Math.ceil(doublings));
  }

  private void round() {
    if (!stopped.getAsBoolean()) {
      scheduler.schedule(interval(), this::round);
      exchange.run();
    }
  }
}
