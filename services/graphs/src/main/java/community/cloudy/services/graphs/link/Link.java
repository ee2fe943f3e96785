package community.cloudy.services.graphs.link;

import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.graphs.model.Sample;
import community.cloudy.services.graphs.snmp.PortState;
import java.util.List;
import java.util.Optional;

/**
 * A port of a device, or a device as such.
 *
 * @param port empty if it is about the device
 * @param now what was measured last
 * @param habit what is usual; unknown where that was not looked up
 * @param troubles the worst first
 */
public record Link(
    Device device, Optional<Port> port, PortState now, Habit habit, List<Trouble> troubles) {
  private static final int BITS = 8;

  /** Copies the list. */
  public Link {
    troubles = List.copyOf(troubles);
  }

  /** Returns the traffic of the busier direction, in bytes a second; 0 if it is not known. */
  public double traffic() {
    return now.traffic().map(Link::most).orElse(0.0);
  }

  private static double most(Sample.Traffic traffic) {
    double in = Double.isNaN(traffic.in()) ? 0 : traffic.in();
    return Math.max(in, Double.isNaN(traffic.out()) ? 0 : traffic.out());
  }

  /** Returns what it can carry, in bits a second: of a radio, at the moment. NaN if not known. */
  public double speed() {
    double radio =
        now.link().map(link -> Math.max(link.sent(), link.received())).orElse(Double.NaN);
    return now.speed() > 0 ? now.speed() : radio;
  }

  /** Returns how full it is, 0 to 1, or more where it does more than it says; NaN if not known. */
  public double load() {
    return traffic() * BITS / speed();
  }

  /** Returns what its device calls the port; empty if it is about the device. */
  public String name() {
    return now.said().isEmpty() ? port.flatMap(Port::name).orElse("") : now.said();
  }

  /** Tells whether what was measured shows that a trouble is not there. */
  public boolean isKnownToBeWithout(Trouble trouble) {
    return !troubles.contains(trouble)
        && switch (trouble) {
          case CUT -> received() > 0;
          case FADING -> Double.isFinite(habit.fade());
          default -> Double.isFinite(received());
        };
  }

  /** Returns how many bytes a second it received; NaN if that is not known. */
  double received() {
    return now.traffic().map(Sample.Traffic::in).orElse(Double.NaN);
  }
}
