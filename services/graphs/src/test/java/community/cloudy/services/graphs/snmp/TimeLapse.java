package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.incident.Incidents;
import community.cloudy.services.graphs.incident.Round;
import community.cloudy.services.graphs.incident.Topology;
import community.cloudy.services.graphs.link.Habits;
import community.cloudy.services.graphs.link.Link;
import community.cloudy.services.graphs.link.Links;
import community.cloudy.services.graphs.link.Spells;
import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Inventory;
import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.graphs.model.Sample;
import community.cloudy.services.graphs.ping.Pinger.Reachability;
import community.cloudy.services.graphs.settings.LimitsSettings;
import community.cloudy.services.graphs.store.Store;
import community.cloudy.services.graphs.store.StoreSettings;
import community.cloudy.services.graphs.watch.Found;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import org.snmp4j.smi.Counter32;
import org.snmp4j.smi.Gauge32;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;

/**
 * Devices in memory and the module's own polling, storing and judging, on a clock that is given.
 */
final class TimeLapse implements AutoCloseable {
  static final Duration ROUND = Duration.ofMinutes(5);
  static final Instant BEGIN = Instant.parse("2026-03-02T00:00:00Z");
  private static final LimitsSettings LIMITS = new LimitsSettings(80, -75, 4, 20);
  private static final int TICK = 10;

  final Store store;
  final Map<String, String> behind = new HashMap<>();
  Predicate<String> alerted = any -> true;
  Instant now = BEGIN;
  Topology topology;
  Incidents incidents;

  private final Path folder;
  private final Map<String, Box> boxes = new LinkedHashMap<>();
  private final Map<String, Device> devices = new LinkedHashMap<>();
  private final Map<String, Reachability> pings = new HashMap<>();
  private final Habits habits;
  private Polling polling;

  /** A port, which receives so many bytes a second and sends half as many. */
  static final class Wire {
    final String name;
    int megabits = 100;
    boolean wide = true;
    DoubleSupplier rate = () -> 0;
    double octets;
    double errorsASecond;
    double errors;

    Wire(String name) {
      this.name = name;
    }

    Wire carries(double bytes) {
      rate = () -> bytes;
      return this;
    }
  }

  /** A device. */
  final class Box {
    final FakeAgent agent = new FakeAgent();
    final List<Wire> wires = new ArrayList<>();
    final InetAddress address;
    Instant started = BEGIN.minus(Duration.ofDays(30));
    BooleanSupplier loses = () -> false;
    boolean off;
    int firstIndex = 1;
    private List<Object> shown = List.of();

    Box(InetAddress address) {
      this.address = address;
    }

    Wire wire(String name) {
      Wire wire = new Wire(name);
      wires.add(wire);
      return wire;
    }

    /** Has it tell by CDP that another is at one of its ports. */
    void hears(Box other, int index) {
      String row = "." + index + "." + Byte.toUnsignedInt(other.address.getAddress()[3]);
      agent.objects.put(
          new OID("1.3.6.1.4.1.9.9.23.1.2.1.1.4" + row),
          new OctetString(other.address.getAddress()));
    }

    private CompletableFuture<Answer> ask(Device device, Question question) {
      if (!shown.equals(List.of(firstIndex, wires.size()))) {
        shown = List.of(firstIndex, wires.size());
        Map<Integer, String> names = new HashMap<>();
        wires.forEach(wire -> names.put(firstIndex + names.size(), wire.name));
        agent.interfaces(names, false);
      }
      agent.uptime(Duration.between(started, now).toMillis() / 10);
      int index = firstIndex;
      for (Wire wire : wires) {
        agent.objects.put(Oids.at(Oids.IF_HIGH_SPEED, index), new Gauge32(wire.megabits));
        agent.objects.put(Oids.at(Oids.IF_IN_ERRORS, index), new Counter32((long) wire.errors));
        agent.count(index++, (long) wire.octets, (long) wire.octets / 2, wire.wide);
      }
      agent.silent = off || loses.getAsBoolean();
      return agent.ask(device, question);
    }
  }

  TimeLapse(Path folder) throws IOException {
    this.folder = folder;
    store = new Store(folder.resolve("rrdb"), StoreSettings.LEGACY);
    habits = new Habits(() -> store);
    topology = new Topology(folder.resolve("topology.json"));
    incidents = new Incidents(folder.resolve("incidents.json"), topology);
    polling = polling();
  }

  private Polling polling() {
    return new Polling(
        (device, question) -> box(device.id()).ask(device, question),
        this::inventory,
        (device, found) -> found.stream().map(one -> port(device, one)).toList(),
        store::write,
        () -> now,
        ROUND,
        10);
  }

  private Port port(Device device, Found found) {
    int number = box(device.id()).wires.stream().map(it -> it.name).toList().indexOf(found.name());
    return new Port(number, Optional.of(found.name()), OptionalInt.of(found.index()), "");
  }

  /** Forgets all that an agent forgets when it is started anew. */
  void restart() {
    pings.clear();
    topology = new Topology(folder.resolve("topology.json"));
    incidents = new Incidents(folder.resolve("incidents.json"), topology);
    polling = polling();
  }

  Box add(String id) throws IOException {
    Box box = new Box(InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) (boxes.size() + 1)}));
    boxes.put(id, box);
    devices.put(
        id,
        new Device(
            id, "", "", Optional.of(box.address), Optional.of("c"), List.of(), true, List.of()));
    return box;
  }

  Box box(String id) {
    return Optional.ofNullable(boxes.get(id)).orElseThrow();
  }

  void remove(String id) {
    boxes.remove(id);
    devices.remove(id);
  }

  private Inventory inventory() {
    return new Inventory(devices, Map.of());
  }

  DeviceState state(String id) {
    return polling.state(id).orElseThrow();
  }

  private Links judge() {
    return new Links(polling::state, id -> Optional.ofNullable(pings.get(id)), habits, LIMITS, now);
  }

  List<Link> links() {
    return judge().of(devices.values());
  }

  Spells spells() {
    return new Spells(store, LIMITS, now);
  }

  void pass(Duration time) {
    rounds((int) time.dividedBy(ROUND));
  }

  /** Each round pings, polls, and is judged a minute later, as in the module. */
  void rounds(int count) {
    for (int round = 0; round < count; round++) {
      boxes.forEach(this::ping);
      for (int second = 0; second < ROUND.toSeconds(); second += TICK) {
        polling.tick();
        if (second == 60) {
          Links links = judge();
          topology.learn(inventory(), polling::state, links::answers);
          incidents.judge(new Round(now, ROUND, inventory(), links, spells(), alerted, behind));
        }
        boxes.values().forEach(TimeLapse::flow);
        now = now.plusSeconds(TICK);
      }
    }
  }

  private static void flow(Box box) {
    box.agent.asked.clear();
    for (Wire wire : box.wires) {
      wire.octets += wire.rate.getAsDouble() * TICK;
      wire.errors += wire.errorsASecond * TICK;
    }
  }

  private void ping(String id, Box box) {
    double millis = box.off ? Double.NaN : 5;
    Sample.Ping sample = new Sample.Ping(id, now, box.off ? 100 : 0, millis, millis, millis);
    pings.put(id, new Reachability(!box.off, now, sample));
    store.write(List.of(sample));
    if (!box.off) {
      polling.wake(id);
    }
  }

  @Override
  public void close() throws IOException {
    store.close();
  }
}
