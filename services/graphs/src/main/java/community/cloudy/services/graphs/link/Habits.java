package community.cloudy.services.graphs.link;

import community.cloudy.services.graphs.store.Store;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Remembers what is usual, for an hour. May be used from any thread. */
public final class Habits {
  private static final Logger log = LoggerFactory.getLogger(Habits.class);
  private static final int HOUR = 3600;
  private static final int MAX_KEPT = 50_000;

  private final Supplier<Store> store;
  private final Map<String, Kept> kept = new ConcurrentHashMap<>();

  private final Steadiness steadiness;

  private record Kept(long hour, Habit habit) {}

  /** Makes one that looks into a store. */
  public Habits(Supplier<Store> store) {
    this.store = store;
    steadiness = new Steadiness(store);
  }

  /** Tells whether a port that receives nothing now always did before. */
  boolean isCut(String device, int port, Instant now) {
    return steadiness.isCut(device, port, now.getEpochSecond());
  }

  /** Tells whether a port need not be looked up. */
  boolean knows(String device, int port, Instant now) {
    Kept one = kept.get(device + " " + port);
    return one != null && one.hour() == now.getEpochSecond() / HOUR;
  }

  /** Returns what is usual for a port at this hour. */
  Habit of(String device, int port, Instant now) {
    Kept one = kept.get(device + " " + port);
    long hour = now.getEpochSecond() / HOUR;
    if (one != null && one.hour() == hour) {
      return one.habit();
    }
    Habit habit = Habit.UNKNOWN;
    try {
      habit = Habit.of(store.get(), device, port, now.getEpochSecond());
    } catch (IOException e) {
      log.info("event=habit_unknown device={} port={} reason={}", device, port, e.getMessage());
    }
    if (kept.size() >= MAX_KEPT) {
      kept.clear();
    }
    kept.put(device + " " + port, new Kept(hour, habit));
    return habit;
  }
}
