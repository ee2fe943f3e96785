package community.cloudy.containers.backup;

import community.cloudy.base.state.StateFile;
import community.cloudy.containers.engine.Availability;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.ImageReference;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.containers.stacks.ImagePin;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Knows which images a new box would get from their registries, by digest. Thread-safe. */
public final class ImageEvidence {
  /** So long a silent registry is believed: an outage must not put every image into a backup. */
  private static final Duration OUTAGE = Duration.ofDays(7);

  /** Longer than that and the time between two weekly backups, with their way off the box. */
  private static final Duration LASTS = Duration.ofDays(30);

  private final StateFile<Confirmed> file;

  /**
   * By {@code repository@digest}, in epoch seconds.
   *
   * @param at when each was last seen at its registry
   * @param refused when its registry last said no, unless it has said yes since
   */
  record Confirmed(Map<String, Long> at, Map<String, Long> refused) {
    Confirmed {
      refused = Objects.requireNonNullElse(refused, Map.of());
    }
  }

  /** Reads what backups and restore tests of these stacks have found out. */
  public ImageEvidence(Stacks stacks) {
    file =
        StateFile.of(
            stacks.work().resolveSibling("backups.images"),
            Confirmed.class,
            new Confirmed(Map.of(), Map.of()));
  }

  /** Returns the images that are neither in a backup nor known to be at a registry. Asks nobody. */
  public List<String> lacking(Manifest backup) {
    return backup.pins().stream()
        .filter(pin -> !backup.holds(pin) && !isConfirmed(pin, LASTS))
        .map(ImagePin::name)
        .distinct()
        .toList();
  }

  boolean isAvailable(ImagePin pin) {
    return isConfirmed(pin, OUTAGE);
  }

  boolean isRefused(ImagePin pin) {
    return pin.source().filter(file.get().refused()::containsKey).isPresent();
  }

  private boolean isConfirmed(ImagePin pin, Duration within) {
    return pin.source().map(file.get().at()::get).filter(at -> isRecent(at, within)).isPresent();
  }

  private static boolean isRecent(long at, Duration within) {
    return Math.abs(Instant.now().getEpochSecond() - at) < within.toSeconds();
  }

  /** Asks the registries; one that is silent is waited for once. */
  void refresh(Engine engine, List<ImagePin> pins) {
    Set<String> silent = new HashSet<>();
    for (String source : pins.stream().flatMap(it -> it.source().stream()).distinct().toList()) {
      ImageReference image = ImageReference.parse(source);
      String registry = image.registry().orElse("");
      if (!silent.contains(registry)) {
        Availability answer = engine.images().availability(image);
        if (answer == Availability.UNKNOWN) {
          silent.add(registry);
        } else {
          boolean refused = answer == Availability.REFUSED;
          boolean available = !refused && !runsHere(engine, registry);
          file.change(
              it ->
                  new Confirmed(
                      noted(it.at(), source, available), noted(it.refused(), source, refused)));
        }
      }
    }
  }

  private static Map<String, Long> noted(Map<String, Long> before, String source, boolean isSo) {
    Map<String, Long> at = new TreeMap<>(before);
    at.values().removeIf(time -> !isRecent(time, LASTS));
    at.compute(source, (key, old) -> isSo ? Instant.now().getEpochSecond() : null);
    return at;
  }

  /** A registry in a container of this box would be lost with it. */
  private static boolean runsHere(Engine engine, String registry) {
    if (engine.containers().list(Map.of()).stream()
        .flatMap(it -> it.ports().stream())
        .noneMatch(it -> registry.endsWith(":" + it.port()))) {
      return false;
    }
    try {
      InetAddress address = InetAddress.getByName(registry.replaceFirst(":.*", ""));
      return HostNetwork.read().isOwn(address);
    } catch (IOException e) {
      return true;
    }
  }
}
