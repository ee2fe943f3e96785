package community.cloudy.services.graphs;

import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.graphs.ping.Pinger;
import community.cloudy.services.graphs.snmp.DeviceState;
import community.cloudy.services.graphs.snmp.PortState;
import community.cloudy.services.graphs.snmp.Step;
import community.cloudy.services.graphs.store.FileName;
import community.cloudy.services.graphs.store.FileName.Kind;
import community.cloudy.services.graphs.watch.SourceState;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Flat;
import community.cloudy.services.spi.json.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Devices as the API tells of them. */
final class GraphJson {
  private GraphJson() {}

  record DeviceList(List<DeviceJson> devices, List<SourceJson> sources) {}

  record SourceJson(
      String name,
      int devices,
      int skipped,
      @Doc("Why entries were skipped.") List<String> reasons,
      Optional<Instant> read,
      @Sentence Optional<String> problem) {
    static SourceJson of(SourceState it) {
      return new SourceJson(
          it.name(), it.devices(), it.skipped(), it.reasons(), it.read(), it.problem());
    }
  }

  record DeviceJson(
      String id,
      String title,
      String node,
      Optional<String> address,
      Optional<String> credential,
      Optional<Snmp> snmp,
      Optional<Ping> ping,
      List<PortJson> ports) {}

  record Snmp(
      DeviceState.Condition condition,
      Instant since,
      String why,
      String name,
      @Doc("How many ports it has.") int found,
      @Doc("How many ports are not measured.") int unmeasured,
      int failures,
      Optional<Instant> answered,
      Instant next) {
    static Snmp of(DeviceState it) {
      return new Snmp(
          it.condition(),
          it.since(),
          it.why(),
          it.name(),
          it.found(),
          it.unmeasured().size(),
          it.failures(),
          it.answered(),
          it.next());
    }
  }

  record Ping(
      boolean up,
      Instant since,
      @Doc("In percent.") double loss,
      @Doc("In milliseconds.") Optional<Double> latency) {
    static Ping of(Pinger.Reachability it) {
      return new Ping(it.up(), it.since(), it.last().loss(), known(it.last().latency()));
    }
  }

  record PortJson(
      int port,
      String title,
      Optional<String> name,
      @Flat Measured measured,
      Optional<Radio> radio,
      @Doc("True if its errors are recorded.") Optional<Boolean> faults) {}

  /** What was measured last of a port. */
  record Measured(
      @Doc("In bits a second.") Optional<Double> speed,
      @Doc("Why it is not measured.") Optional<String> missing,
      Optional<Instant> at,
      @Doc("Bytes a second.") Optional<Double> in,
      @Doc("Bytes a second.") Optional<Double> out,
      Optional<Double> errors,
      Optional<Double> discards) {
    static Measured of(PortState port) {
      return new Measured(
          Optional.of(port.speed()).filter(speed -> speed > 0),
          Optional.of(port.missing()).filter(why -> !why.isEmpty()),
          port.traffic().map(it -> it.at()),
          port.traffic().flatMap(it -> known(it.in())),
          port.traffic().flatMap(it -> known(it.out())),
          port.faults().flatMap(it -> known(it.errors())),
          port.faults().flatMap(it -> known(it.discards())));
    }
  }

  record Radio(
      @Doc("In dBm.") Optional<Double> signal,
      Optional<Double> clients,
      @Doc("The signal at the other end, in dBm.") Optional<Double> far,
      @Doc("In dBm.") Optional<Double> noise,
      Optional<Double> quality,
      @Doc("The rate of sending, in bits a second.") Optional<Double> sent,
      @Doc("The rate of receiving, in bits a second.") Optional<Double> received,
      Optional<Double> distance) {
    static Optional<Radio> measured(PortState port) {
      return Optional.of(port)
          .filter(it -> it.wireless().isPresent() || it.link().isPresent())
          .map(Radio::of);
    }

    static Radio of(PortState port) {
      return new Radio(
          port.wireless().flatMap(it -> known(it.signal())),
          port.wireless().flatMap(it -> known(it.clients())),
          port.link().flatMap(it -> known(it.far())),
          port.link().flatMap(it -> known(it.noise())),
          port.link().flatMap(it -> known(it.quality())),
          port.link().flatMap(it -> known(it.sent())),
          port.link().flatMap(it -> known(it.received())),
          port.link().flatMap(it -> known(it.distance())));
    }
  }

  record Steps(List<Step> steps) {}

  static DeviceList devices(Graphs graphs, List<Device> devices) {
    return new DeviceList(
        devices.stream().map(device -> device(graphs, device)).toList(),
        graphs.watch().sources().stream().map(SourceJson::of).toList());
  }

  static DeviceJson device(Graphs graphs, Device device) {
    Optional<DeviceState> snmp = graphs.poller().state(device.id());
    return new DeviceJson(
        device.id(),
        device.title(),
        device.node(),
        device.address().map(address -> address.getHostAddress()),
        device.credential(),
        snmp.map(Snmp::of),
        graphs.pinger().state(device.id()).map(Ping::of),
        device.ports().stream().map(port -> port(graphs, device, port, snmp)).toList());
  }

  private static PortJson port(
      Graphs graphs, Device device, Port port, Optional<DeviceState> snmp) {
    PortState now = snmp.map(state -> state.port(port.number())).orElse(PortState.NEW);
    Optional<Radio> radio = Radio.measured(now);
    // Of a device that is silent since we began, its files tell that there was a radio.
    if (radio.isEmpty()
        && now.traffic().isEmpty()
        && graphs.store().has(new FileName(device.id(), Kind.WIFI, port.number()))) {
      radio = Optional.of(Radio.of(now));
    }
    boolean hasFaults = graphs.store().has(new FileName(device.id(), Kind.ERRS, port.number()));
    return new PortJson(
        port.number(),
        port.title(),
        name(now).or(port::name),
        Measured.of(now),
        radio,
        hasFaults ? Optional.of(true) : Optional.empty());
  }

  /** Returns what the device itself calls a port. */
  static Optional<String> name(PortState port) {
    return Optional.of(port.said()).filter(name -> !name.isEmpty());
  }

  static Optional<Double> known(double value) {
    return Optional.of(value).filter(Double::isFinite);
  }
}
