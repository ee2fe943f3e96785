package community.cloudy.containers.policy;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.PublishedPort;
import community.cloudy.containers.policy.Grant.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** On which of the node's addresses a container's ports may be. */
final class PortRules {
  private static final Set<String> LONG_KEYS =
      Set.of("target", "published", "host_ip", "protocol", "mode", "name", "app_protocol");

  private final Judging judging;

  PortRules(Judging judging) {
    this.judging = judging;
  }

  /** Judges a list of ports and returns them, each bound to an address. */
  Yaml judge(Key key, Yaml ports) {
    List<Yaml> bound = new ArrayList<>();
    if (!(ports instanceof Yaml.Items list)) {
      judging.findings().malformed(key, Message.of("expected-list"));
      return ports;
    }
    for (int i = 0; i < list.items().size(); i++) {
      Key at = key.then(i);
      Optional<Port> port = port(at, list.items().get(i));
      if (port.isEmpty()) {
        judging.findings().malformed(at, Message.of("expected-port"));
      }
      Yaml entry = list.items().get(i);
      port.map(p -> bind(at, p))
          .map(p -> judging.scope().swarm() ? SwarmRules.port(entry, p) : p.yaml())
          .ifPresent(bound::add);
    }
    return new Yaml.Items(0, bound);
  }

  private Optional<Port> port(Key key, Yaml entry) {
    if (entry instanceof Yaml.Fields fields) {
      fields.fields().keySet().stream()
          .filter(field -> !LONG_KEYS.contains(field))
          .forEach(field -> judging.findings().unknown(key.then(field)));
      String text =
          fields.text("host_ip").map(ip -> ip.contains(":") ? "[" + ip + "]:" : ip + ":").orElse("")
              + fields.text("published").orElse("")
              + ":"
              + fields.text("target").orElse("")
              + "/"
              + fields.text("protocol").orElse("tcp");
      return Port.parse(text.startsWith(":") ? text.substring(1) : text);
    }
    return Yaml.text(entry).flatMap(Port::parse);
  }

  private Port bind(Key key, Port port) {
    return port.on(address(key, port.address()));
  }

  /** Returns where a port asked for on {@code address} is published. */
  String address(Key key, String address) {
    if (judging.scope().swarm()) {
      return new SwarmRules(judging).address(key);
    }
    boolean everywhere = PublishedPort.meansAll(address);
    if (judging.scope().exceptions().allow(Kind.ADDRESS, everywhere ? "0.0.0.0" : address)) {
      return everywhere ? "0.0.0.0" : address;
    }
    if (everywhere) {
      return judging.settings().address();
    }
    if (!PublishedPort.isLoopback(address) && !address.equals(judging.settings().address())) {
      judging
          .findings()
          .refuse(
              key,
              Message.of("policy-foreign-address", address, judging.settings().address()),
              Message.of("fix-omit-address"),
              new Grant(Kind.ADDRESS, address));
    }
    return address;
  }
}
