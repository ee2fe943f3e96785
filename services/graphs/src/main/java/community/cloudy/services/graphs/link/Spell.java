package community.cloudy.services.graphs.link;

import java.time.Duration;
import java.time.Instant;

/**
 * How long a trouble has lasted, as far as the files tell.
 *
 * @param since when it began
 * @param times on how many of the last seven days it was there at about this hour, today included;
 *     1 for one that has lasted for half a day or more
 */
public record Spell(Instant since, int times) {
  private static final Duration SAME = Duration.ofMinutes(20);

  /** Returns it with the begin that the log of outages has, unless the files know of more. */
  public Spell near(Instant logged) {
    return since.isBefore(logged.minus(SAME)) ? this : new Spell(logged, times);
  }
}
