package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.graphs.model.Station;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Makes traffic of the counters of a device's stations. Used by the polling thread. */
final class StationMeter {
  private static final long WRAP = 1L << 32;

  /** Stations count the radio's own headers and repetitions, which its interface does not. */
  private static final double OVERHEAD = 1.25;

  /** By the numbers of ports. */
  private final Map<Integer, Counts> counts = new HashMap<>();

  private record Counts(Instant at, Map<String, Reading.Octets> stations) {}

  /** Forgets all ports but these. */
  void retain(Set<Integer> numbers) {
    counts.keySet().retainAll(numbers);
  }

  /**
   * Returns the stations of a port with what they carried since the visit before.
   *
   * @param whole what the port carried meanwhile
   */
  List<Station> take(Port port, List<Registration> rows, Instant at, Rates whole) {
    Counts before = counts.remove(port.number());
    if (rows.isEmpty()) {
      return List.of();
    }
    Map<String, Reading.Octets> now = new HashMap<>();
    rows.forEach(row -> now.put(row.key(), row.octets()));
    counts.put(port.number(), new Counts(at, now));
    return rows.stream()
        .map(row -> before == null ? row.station() : carrying(row, before, at, whole))
        .toList();
  }

  private static Station carrying(Registration row, Counts before, Instant at, Rates whole) {
    Reading.Octets was = before.stations().getOrDefault(row.key(), Reading.Octets.NONE);
    double seconds = Duration.between(before.at(), at).toNanos() / 1e9;
    return was.known() && row.octets().known() && seconds > 0
        ? row.station()
            .carrying(
                rate(was.in(), row.octets().in(), seconds, whole.in()),
                rate(was.out(), row.octets().out(), seconds, whole.out()))
        : row.station();
  }

  /**
   * A counter goes back when it wraps, and when the station has joined anew. It was a wrap only if
   * the port carried that much.
   */
  private static double rate(long before, long now, double seconds, double whole) {
    if (now >= before) {
      return (now - before) / seconds;
    }
    double wrapped = (now + WRAP - before) / seconds;
    return before < WRAP && wrapped <= whole * OVERHEAD ? wrapped : Double.NaN;
  }
}
