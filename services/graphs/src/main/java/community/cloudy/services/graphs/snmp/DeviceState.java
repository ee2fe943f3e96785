package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.model.Neighbour;
import community.cloudy.services.graphs.model.Port;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How a device is, as far as SNMP tells.
 *
 * @param device its id
 * @param condition whether it answers
 * @param since since when it is so
 * @param why the reason, for people, without the full stop; empty if it answers
 * @param answered when it last answered; empty if never since the agent began
 * @param name what it calls itself; empty if that is not known
 * @param ports what is measured; those without an index were not found on it
 * @param found how many interfaces were found on it
 * @param measured how each port is, by number; empty if it does not answer
 * @param failures how many visits in a row were in vain
 * @param next when it is visited next; in the past if it is due
 * @param neighbours of whom it had heard when its interfaces were last found
 */
public record DeviceState(
    String device,
    Condition condition,
    Instant since,
    String why,
    Optional<Instant> answered,
    String name,
    List<Port> ports,
    int found,
    Map<Integer, PortState> measured,
    int failures,
    Instant next,
    List<Neighbour> neighbours) {
  /** Whether a device answers. */
  public enum Condition {
    /** Not asked yet. */
    UNKNOWN,
    /** It does. */
    ANSWERS,
    /** Nothing comes back. */
    SILENT,
    /** It, or this node, refuses; the reason says who and what. */
    REFUSED
  }

  /** Copies the collections. */
  public DeviceState {
    ports = List.copyOf(ports);
    measured = Map.copyOf(measured);
    neighbours = List.copyOf(neighbours);
  }

  /** Returns what was measured last of a port. */
  public PortState port(int number) {
    return Optional.ofNullable(measured.get(number)).orElse(PortState.NEW);
  }

  /** Returns the port that is measured at an ifIndex. */
  public Optional<Port> portAt(int index) {
    return ports.stream().filter(port -> port.index().equals(OptionalInt.of(index))).findFirst();
  }

  /** Returns the ports that have no values though the device answers. */
  public List<Port> unmeasured() {
    return ports.stream().filter(port -> !port(port.number()).missing().isEmpty()).toList();
  }
}
