package community.cloudy.services.graphs.link;

import community.cloudy.services.graphs.store.FileName;
import community.cloudy.services.graphs.store.Series;
import community.cloudy.services.graphs.store.Store;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows the ports that always received something until they fell silent: links, as against spare
 * ports and those of computers that are off at night. May be used from any thread.
 */
final class Steadiness {
  private static final Logger log = LoggerFactory.getLogger(Steadiness.class);
  private static final int DAY = 86_400;
  private static final int HALF_HOUR = 1800;
  private static final int FIVE_MINUTES = 300;
  private static final int DAYS = 14;
  private static final int MAX_KEPT = 50_000;

  /** Bytes a second at which five minutes without any are no chance. */
  private static final double ALIVE = 100;

  /** Earlier outages do not make it a port that comes and goes. */
  private static final double ALWAYS = 0.95;

  private final Supplier<Store> store;

  /** The day on which a port was found to be no such one; most ports that are silent are spare. */
  private final Map<FileName, Long> unsteady = new ConcurrentHashMap<>();

  Steadiness(Supplier<Store> store) {
    this.store = store;
  }

  /** Tells whether a port that receives nothing now is such a one, and has not for five minutes. */
  boolean isCut(String device, int port, long now) {
    FileName file = FileName.traffic(device, port);
    if (unsteady.getOrDefault(file, -1L) == now / DAY) {
      return false;
    }
    try {
      if (store
          .get()
          .averages(file, now - (long) DAYS * DAY, now, HALF_HOUR)
          .filter(Steadiness::isSteady)
          .isPresent()) {
        return store
            .get()
            .averages(file, now - HALF_HOUR, now, FIVE_MINUTES)
            .filter(Steadiness::endsInSilence)
            .isPresent();
      }
    } catch (IOException e) {
      log.info("event=habit_unknown device={} port={} reason={}", device, port, e.getMessage());
    }
    if (unsteady.size() >= MAX_KEPT) {
      unsteady.clear();
    }
    unsteady.put(file, now / DAY);
    return false;
  }

  private static double[] known(Series traffic) {
    return Arrays.stream(traffic.values(0)).filter(Double::isFinite).toArray();
  }

  private static boolean isSteady(Series traffic) {
    double[] values = known(traffic);
    int before = values.length;
    while (before > 0 && values[before - 1] < ALIVE) {
      before--;
    }
    return before * traffic.step() >= DAY
        && Arrays.stream(values, 0, before).filter(it -> it >= ALIVE).count() >= ALWAYS * before;
  }

  private static boolean endsInSilence(Series traffic) {
    double[] values = known(traffic);
    return values.length > 0 && values[values.length - 1] == 0;
  }
}
