package community.cloudy.containers.data;

import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.Volume;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How much lies in places, as far as that can be counted in a short time. Pages and schedules count
 * at any moment, without the lock of a stack: so counting gives way to who removes a volume.
 */
public final class Sizes {
  /** Stands for what could not be counted. */
  public static final long UNKNOWN = -1;

  /** Those that count now. Its lock is held while one begins or ends, and while a volume goes. */
  private static final Set<Carrier> COUNTING = new HashSet<>();

  private Sizes() {}

  /** Returns the bytes that each place takes on the disk, or {@link #UNKNOWN}. */
  public static Map<Place, Long> of(Engine engine, List<Place> places) {
    Map<Place, Long> sizes = new LinkedHashMap<>();
    places.forEach(place -> sizes.put(place, UNKNOWN));
    if (!places.isEmpty()) {
      try {
        begin(engine, places).ifPresent(carrier -> count(carrier, sizes));
      } catch (EngineException e) {
        // A folder that is not there, or that the engine may not have, leaves all uncounted.
        return sizes;
      }
    }
    return sizes;
  }

  /** Returns the same of a plan's entries, of which some must not be read. */
  public static Map<DataEntry, Long> ofEntries(Engine engine, List<DataEntry> entries) {
    Map<Place, Long> counted =
        of(engine, entries.stream().filter(DataEntry::isReadable).map(DataEntry::place).toList());
    Map<DataEntry, Long> sizes = new LinkedHashMap<>();
    entries.forEach(it -> sizes.put(it, counted.getOrDefault(it.place(), UNKNOWN)));
    return sizes;
  }

  /**
   * Removes a volume, also one that is being counted: the engine would call that "in use".
   *
   * @throws EngineException if it is not there, or another container has it
   */
  public static void removeVolume(Engine engine, String volume) {
    synchronized (COUNTING) {
      for (Carrier carrier : List.copyOf(COUNTING)) {
        if (carrier.places().stream().anyMatch(place -> place.source().equals(volume))) {
          end(carrier);
        }
      }
      engine.volumes().remove(volume);
    }
  }

  private static Optional<Carrier> begin(Engine engine, List<Place> places) {
    synchronized (COUNTING) {
      // The engine would make a volume that is not there.
      Set<String> volumes =
          engine.volumes().list().stream().map(Volume::name).collect(Collectors.toSet());
      List<Place> there =
          places.stream()
              .filter(
                  place -> place.kind() != Place.Kind.VOLUME || volumes.contains(place.source()))
              .toList();
      if (there.isEmpty()) {
        return Optional.empty();
      }
      Carrier carrier = Carrier.at(engine, there);
      COUNTING.add(carrier);
      return Optional.of(carrier);
    }
  }

  private static void count(Carrier carrier, Map<Place, Long> sizes) {
    try {
      for (int i = 0; i < carrier.places().size(); i++) {
        sizes.put(carrier.places().get(i), size(carrier, i));
      }
    } finally {
      end(carrier);
    }
  }

  private static void end(Carrier carrier) {
    synchronized (COUNTING) {
      if (COUNTING.remove(carrier)) {
        carrier.close();
      }
    }
  }

  private static long size(Carrier carrier, int index) {
    try {
      return carrier.size(index);
    } catch (IOException | NumberFormatException e) {
      // One that was ended may have said nothing.
      return UNKNOWN;
    }
  }
}
