package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.model.Sample;
import community.cloudy.services.graphs.model.Station;
import java.util.List;
import java.util.Optional;

/**
 * What was measured last of a port.
 *
 * @param said what the device calls it, to the last character, which other ports may be called too;
 *     empty if not found
 * @param speed in bits a second, as the device states it; 0 if it does not
 * @param missing why there are no values of its traffic, for people, without the full stop; empty
 *     if there are some, or will be with the next visit
 * @param traffic the last
 * @param wireless the last
 * @param link the last
 * @param faults the last
 * @param stations the other ends of a radio, where it tells of them
 */
public record PortState(
    String said,
    double speed,
    String missing,
    Optional<Sample.Traffic> traffic,
    Optional<Sample.Wireless> wireless,
    Optional<Sample.Link> link,
    Optional<Sample.Faults> faults,
    List<Station> stations) {
  /** Nothing was measured yet. */
  public static final PortState NEW =
      new PortState("", 0, "", Optional.empty(), Optional.empty(), Optional.empty());

  /** Copies the list. */
  public PortState {
    stations = List.copyOf(stations);
  }

  /** Makes one that knows of no faults and no stations. */
  public PortState(
      String said,
      double speed,
      String missing,
      Optional<Sample.Traffic> traffic,
      Optional<Sample.Wireless> wireless,
      Optional<Sample.Link> link) {
    this(said, speed, missing, traffic, wireless, link, Optional.empty(), List.of());
  }

  PortState called(String name, double bits) {
    return new PortState(name, bits, missing, traffic, wireless, link, faults, stations);
  }

  PortState counted(String why, Optional<Sample.Traffic> last) {
    return new PortState(said, speed, why, last, wireless, link, faults, stations);
  }
}
