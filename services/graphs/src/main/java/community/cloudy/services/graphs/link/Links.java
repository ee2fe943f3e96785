package community.cloudy.services.graphs.link;

import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.graphs.ping.Pinger.Reachability;
import community.cloudy.services.graphs.settings.LimitsSettings;
import community.cloudy.services.graphs.snmp.DeviceState;
import community.cloudy.services.graphs.snmp.DeviceState.Condition;
import community.cloudy.services.graphs.snmp.PortState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Judges links. */
public final class Links {
  /** How many ports are looked up in their files for one answer; the next does more. */
  private static final int MOST_LOOKED_UP = 2000;

  /** Damaged packets a second. A sound cable has none; radios always have some. */
  static final double MANY_ERRORS = 1;

  private final Function<String, Optional<DeviceState>> snmp;
  private final Function<String, Optional<Reachability>> ping;
  private final Habits habits;
  private final LimitsSettings limits;
  private final Instant now;
  private int lookedUp;

  /**
   * Makes one for a moment.
   *
   * @param snmp how a device answers by SNMP; empty if it is not asked
   * @param ping the same of pings
   */
  public Links(
      Function<String, Optional<DeviceState>> snmp,
      Function<String, Optional<Reachability>> ping,
      Habits habits,
      LimitsSettings limits,
      Instant now) {
    this.snmp = snmp;
    this.ping = ping;
    this.habits = habits;
    this.limits = limits;
    this.now = now;
  }

  /** Returns all links of some devices, those in trouble first, then by their traffic. */
  public List<Link> of(Collection<Device> devices) {
    List<Link> plain = plain(devices);
    // What is looked up first is what carries most.
    plain.sort(Comparator.comparingDouble(Link::traffic).reversed());
    List<Link> links =
        new ArrayList<>(plain.stream().map(link -> judged(link, habit(link))).toList());
    links.sort(
        Comparator.comparing((Link link) -> worst(link))
            .thenComparing(Comparator.comparingDouble(Link::traffic).reversed()));
    return links;
  }

  /**
   * Returns the links of a device, without looking up which traffic is usual: that is too much work
   * for all of them after each cycle.
   */
  public List<Link> briefly(Device device) {
    return plain(List.of(device)).stream()
        .map(link -> judged(link, isRadio(link) ? habit(link) : Habit.UNKNOWN))
        .toList();
  }

  /** Tells whether a device answers, by any means. */
  public boolean answers(String device) {
    return ping.apply(device).filter(Reachability::up).isPresent()
        || snmp.apply(device).filter(it -> it.condition() == Condition.ANSWERS).isPresent();
  }

  /** Tells whether a port is measured no more, though its device answers. */
  public boolean hasLost(String device, int port) {
    return snmp.apply(device)
        .map(
            it ->
                it.condition() == Condition.ANSWERS
                    && it.ports().stream().noneMatch(one -> one.number() == port))
        .orElse(false);
  }

  private List<Link> plain(Collection<Device> devices) {
    List<Link> plain = new ArrayList<>();
    for (Device device : devices) {
      Optional<DeviceState> state = snmp.apply(device.id());
      Set<Trouble> troubles = troubles(state, ping.apply(device.id()));
      if (!troubles.isEmpty()) {
        plain.add(link(device, Optional.empty(), PortState.NEW, Habit.UNKNOWN, troubles));
      }
      state.filter(one -> one.condition() == Condition.ANSWERS).stream()
          .flatMap(one -> one.ports().stream())
          .map(port -> port(device, port, state.orElseThrow().port(port.number())))
          .forEach(plain::add);
    }
    return plain;
  }

  private static int worst(Link link) {
    return link.troubles().isEmpty() ? Integer.MAX_VALUE : link.troubles().get(0).ordinal();
  }

  private static Link link(
      Device device, Optional<Port> port, PortState state, Habit habit, Set<Trouble> troubles) {
    return new Link(device, port, state, habit, List.copyOf(troubles));
  }

  /** On a link that loses packets that is no trouble of its own. */
  private static boolean missedOnce(DeviceState state) {
    return state.condition() == Condition.SILENT && state.failures() == 1;
  }

  private Set<Trouble> troubles(Optional<DeviceState> state, Optional<Reachability> reached) {
    Set<Trouble> troubles = EnumSet.noneOf(Trouble.class);
    boolean asked = state.map(one -> one.condition() != Condition.UNKNOWN).orElse(false);
    boolean answers = state.map(one -> one.condition() == Condition.ANSWERS).orElse(false);
    boolean up = reached.map(Reachability::up).orElse(false);
    if (!answers && !up && (asked || reached.isPresent())) {
      troubles.add(Trouble.DOWN);
    } else if (asked && !answers && state.filter(Links::missedOnce).isEmpty()) {
      troubles.add(Trouble.SILENT);
    }
    if (up && reached.map(one -> one.last().loss() >= limits.loss()).orElse(false)) {
      troubles.add(Trouble.LOSS);
    }
    return troubles;
  }

  private static Link port(Device device, Port port, PortState state) {
    return link(device, Optional.of(port), state, Habit.UNKNOWN, Set.of());
  }

  private Habit habit(Link link) {
    if (link.port().isEmpty()) {
      return Habit.UNKNOWN;
    }
    String device = link.device().id();
    int number = link.port().get().number();
    boolean known = habits.knows(device, number, now);
    return known || lookedUp++ < MOST_LOOKED_UP ? habits.of(device, number, now) : Habit.UNKNOWN;
  }

  private Link judged(Link link, Habit habit) {
    if (link.port().isEmpty()) {
      return link;
    }
    PortState state = link.now();
    boolean cut =
        link.received() == 0 && habits.isCut(link.device().id(), link.port().get().number(), now);
    Set<Trouble> troubles = EnumSet.noneOf(Trouble.class);
    add(troubles, Trouble.CUT, cut);
    add(troubles, Trouble.UNMEASURED, !state.missing().isEmpty());
    add(
        troubles,
        Trouble.ERRORS,
        !isRadio(link) && state.faults().filter(it -> it.errors() >= MANY_ERRORS).isPresent());
    add(troubles, Trouble.FADING, habit.fade() >= limits.fade());
    double near = state.wireless().map(radio -> radio.signal()).orElse(Double.NaN);
    double far = state.link().map(radio -> radio.far()).orElse(Double.NaN);
    add(troubles, Trouble.WEAK, near <= limits.signal() || far <= limits.signal());
    add(troubles, Trouble.BUSY, link.load() * 100 >= limits.load());
    add(
        troubles,
        Trouble.UNUSUAL,
        !cut && state.traffic().map(last -> habit.isUnusual(last.in(), last.out())).orElse(false));
    return link(link.device(), link.port(), state, habit, troubles);
  }

  private static boolean isRadio(Link link) {
    return link.now().wireless().isPresent() || link.now().link().isPresent();
  }

  private static void add(Set<Trouble> troubles, Trouble trouble, boolean there) {
    if (there) {
      troubles.add(trouble);
    }
  }
}
