package community.cloudy.services.graphs.incident;

import community.cloudy.services.graphs.link.Links;
import community.cloudy.services.graphs.link.Spells;
import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Inventory;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What is known after devices were asked.
 *
 * @param interval how often they are
 * @param alerted tells of a device's id whether its owner wants alerts of it
 * @param behind which device a person has put behind which
 */
public record Round(
    Instant now,
    Duration interval,
    Inventory inventory,
    Links links,
    Spells spells,
    Predicate<String> alerted,
    Map<String, String> behind) {
  long second() {
    return now.getEpochSecond();
  }

  /** Returns how many seconds so many rounds take. */
  long seconds(double rounds) {
    return Math.round(rounds * interval.toSeconds());
  }

  /** Returns what people call a device. */
  String title(String device) {
    String title = inventory.device(device).map(Device::title).orElse("");
    return title.isEmpty() || title.equals(device) ? device : title + " (" + device + ")";
  }
}
