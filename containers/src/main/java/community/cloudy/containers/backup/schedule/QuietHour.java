package community.cloudy.containers.backup.schedule;

import java.time.LocalTime;
import java.util.Collection;
import java.util.random.RandomGenerator;

/**
 * Chooses when a stack is backed up by itself: at night, at another time than the node's others,
 * and on each node at another one, for neighbours share links and disks.
 */
public final class QuietHour {
  private static final int FIRST = 60;
  private static final int MINUTES = 4 * 60;
  private static final int APART = 15;

  private QuietHour() {}

  /** Returns a minute from 01:00 to 04:59, as far from {@code taken} as there is room for. */
  public static LocalTime choose(Collection<LocalTime> taken, RandomGenerator random) {
    int first = random.nextInt(MINUTES);
    for (int apart = APART; apart > 0; apart--) {
      for (int i = 0; i < MINUTES; i++) {
        int minute = FIRST + (first + i) % MINUTES;
        int least = apart;
        if (taken.stream().allMatch(time -> Math.abs(minute(time) - minute) >= least)) {
          return LocalTime.ofSecondOfDay(minute * 60L);
        }
      }
    }
    return LocalTime.ofSecondOfDay((FIRST + first) * 60L);
  }

  private static int minute(LocalTime time) {
    return time.toSecondOfDay() / 60;
  }
}
