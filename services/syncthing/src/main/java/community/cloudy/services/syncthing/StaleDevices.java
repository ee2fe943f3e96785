package community.cloudy.services.syncthing;

import community.cloudy.base.Message;
import community.cloudy.base.state.StateFile;
import community.cloudy.services.spi.Issue;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds devices that share a folder and have not synchronised for a week. Syncthing's own "last
 * seen" would not do: it counts a device that connects and takes nothing, and in old versions it is
 * the start of a connection. Thread-safe.
 */
final class StaleDevices {
  private static final Duration WEEK = Duration.ofDays(7);

  private final StateFile<Times> file;
  private volatile Times times;

  /**
   * What is stored.
   *
   * @param devices when each last synchronised, or else began to share a folder
   */
  record Times(Map<String, Instant> devices) {}

  StaleDevices(Path path) {
    file = StateFile.of(path, Times.class, new Times(Map.of()));
    times = file.get();
  }

  /** Notes which devices synchronise. What the owner has paused here is not counted. */
  synchronized void look(View before, View view, Instant now) {
    // Whole hours spare the disk.
    Instant hour = now.truncatedTo(ChronoUnit.HOURS);
    Map<String, Instant> devices = new TreeMap<>();
    view.devices()
        .forEach(
            (id, device) -> {
              if (!device.paused() && !device.changes().isEmpty()) {
                boolean isCurrent = synchronises(before, id, device);
                devices.put(id, isCurrent ? hour : times.devices().getOrDefault(id, hour));
              }
            });
    if (!devices.equals(times.devices())) {
      times = new Times(devices);
      boolean unused = file.tryWrite(times);
    }
  }

  /** A device on a slow link may lack something for weeks, and still make progress. */
  private static boolean synchronises(View before, String id, View.Device device) {
    View.Device former = before.devices().getOrDefault(id, device);
    return device.connected()
        && (device.lacks().values().stream().allMatch(bytes -> bytes == 0)
            || !former.changes().equals(device.changes()));
  }

  List<Issue> issues(View view, Instant now) {
    List<Issue> issues = new ArrayList<>();
    view.devices()
        .forEach(
            (id, device) -> {
              Duration since = Duration.between(times.devices().getOrDefault(id, now), now);
              if (since.compareTo(WEEK) >= 0) {
                String name = device.name().isBlank() ? id : device.name();
                Message evidence = Message.of("device-stale", name, since.toDays());
                issues.add(
                    Issue.warning("device " + id, evidence, now)
                        .withFix(Message.of("device-stale-fix")));
              }
            });
    return issues;
  }
}
