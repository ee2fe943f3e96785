package community.cloudy.services.graphs;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.graphs.ping.Pinger;
import community.cloudy.services.graphs.snmp.DeviceState;
import community.cloudy.services.graphs.snmp.PortState;
import community.cloudy.services.graphs.snmp.Step;
import community.cloudy.services.graphs.store.FileName;
import community.cloudy.services.graphs.store.FileName.Kind;
import community.cloudy.services.graphs.watch.SourceState;
import community.cloudy.services.spi.json.RecordJson;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Devices as the API tells of them. */
final class GraphJson {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private GraphJson() {}

  static ObjectNode devices(Graphs graphs) {
    ObjectNode json = JSON.objectNode();
    ArrayNode list = json.putArray("devices");
    graphs.watch().inventory().all().forEach(device -> list.add(device(graphs, device)));
    ArrayNode sources = json.putArray("sources");
    graphs.watch().sources().forEach(source -> sources.add(source(source)));
    return json;
  }

  private static ObjectNode source(SourceState source) {
    ObjectNode json =
        JSON.objectNode()
            .put("name", source.name())
            .put("devices", source.devices())
            .put("skipped", source.skipped());
    ArrayNode reasons = json.putArray("reasons");
    source.reasons().forEach(reasons::add);
    source.read().ifPresent(read -> json.put("read", read.toString()));
    source.problem().ifPresent(problem -> json.put("problem", problem));
    RecordJson.say(json, "problem");
    return json;
  }

  static ObjectNode device(Graphs graphs, Device device) {
    ObjectNode json =
        JSON.objectNode()
            .put("id", device.id())
            .put("title", device.title())
            .put("node", device.node());
    device.address().ifPresent(address -> json.put("address", address.getHostAddress()));
    device.credential().ifPresent(credential -> json.put("credential", credential));
    Optional<DeviceState> snmp = graphs.poller().state(device.id());
    snmp.ifPresent(state -> json.set("snmp", snmp(state)));
    graphs.pinger().state(device.id()).ifPresent(state -> json.set("ping", ping(state)));
    ArrayNode ports = json.putArray("ports");
    for (Port port : device.ports()) {
      ObjectNode one = ports.addObject().put("port", port.number()).put("title", port.title());
      port.name().ifPresent(name -> one.put("name", name));
      snmp.ifPresent(state -> measured(one, state.port(port.number())));
      if (graphs.store().has(new FileName(device.id(), Kind.ERRS, port.number()))) {
        one.put("faults", true);
      }
      // Of a device that is silent since we began, its files tell that there was a radio.
      if (!one.has("at")
          && !one.has("radio")
          && graphs.store().has(new FileName(device.id(), Kind.WIFI, port.number()))) {
        one.putObject("radio");
      }
    }
    return json;
  }

  /** Writes how a port is. */
  static void measured(ObjectNode json, PortState port) {
    if (!port.said().isEmpty()) {
      json.put("name", port.said());
    }
    if (port.speed() > 0) {
      json.put("speed", port.speed());
    }
    if (!port.missing().isEmpty()) {
      json.put("missing", port.missing());
    }
    port.traffic()
        .ifPresent(
            last -> {
              json.put("at", last.at().toString());
              known(json, "in", last.in());
              known(json, "out", last.out());
            });
    port.faults()
        .ifPresent(last -> json.put("errors", last.errors()).put("discards", last.discards()));
    if (port.wireless().isPresent() || port.link().isPresent()) {
      radio(json.putObject("radio"), port);
    }
  }

  private static void radio(ObjectNode json, PortState port) {
    port.wireless()
        .ifPresent(
            last -> {
              known(json, "signal", last.signal());
              known(json, "clients", last.clients());
            });
    port.link()
        .ifPresent(
            last -> {
              known(json, "far", last.far());
              known(json, "noise", last.noise());
              known(json, "quality", last.quality());
              known(json, "sent", last.sent());
              known(json, "received", last.received());
              known(json, "distance", last.distance());
            });
  }

  static void known(ObjectNode json, String name, double value) {
    if (Double.isFinite(value)) {
      json.put(name, value);
    }
  }

  private static ObjectNode snmp(DeviceState state) {
    ObjectNode json =
        JSON.objectNode()
            .put("condition", state.condition().name().toLowerCase(Locale.ROOT))
            .put("since", state.since().toString())
            .put("why", state.why())
            .put("name", state.name())
            .put("found", state.found())
            .put("unmeasured", state.unmeasured().size())
            .put("failures", state.failures());
    state.answered().ifPresent(answered -> json.put("answered", answered.toString()));
    return json.put("next", state.next().toString());
  }

  private static ObjectNode ping(Pinger.Reachability state) {
    ObjectNode json =
        JSON.objectNode()
            .put("up", state.up())
            .put("since", state.since().toString())
            .put("loss", state.last().loss());
    if (Double.isFinite(state.last().latency())) {
      json.put("latency", state.last().latency());
    }
    return json;
  }

  static ObjectNode steps(List<Step> steps) {
    ObjectNode json = JSON.objectNode();
    ArrayNode list = json.putArray("steps");
    steps.forEach(
        step ->
            list.addObject()
                .put("what", step.what())
                .put("ok", step.ok())
                .put("found", step.found()));
    return json;
  }
}
