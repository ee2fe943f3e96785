package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.containers.access.Openings;
import community.cloudy.containers.access.SiteLabels;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.PublishedPort;
import community.cloudy.containers.policy.Port;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.deploy.SwarmFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** The ports in a stack's model, and how they are closed to the network. */
final class SitePorts {
  static final Set<String> WEB = Set.of("80", "443", "3000", "5000", "8000", "8080", "8443");

  /** The Fetch standard's "bad ports". */
  static final Set<String> BLOCKED =
      Set.of(
          """
      1 7 9 11 13 15 17 19 20 21 22 23 25 37 42 43 53 69 77 79 87 95 101 102 103 104 109 110 111
      113 115 117 119 123 135 137 139 143 161 179 389 427 465 512 513 514 515 526 530 531 532
      540 548 554 556 563 587 601 636 989 990 993 995 1719 1720 1723 2049 3659 4045 4190 5060
      5061 6000 6566 6665 6666 6667 6668 6669 6679 6697 10080
      """
              .split("\\s+"));

  private SitePorts() {}

  /** Returns a validated model with the ports on loopback that these rules close. */
  static Yaml.Fields confined(Yaml.Fields model, StackAccess access) {
    return onLoopback(
        model,
        (service, port) ->
            access.closes(service, labels(model, service), port.target(), port.protocol()));
  }

  /**
   * Returns a validated model with every port on loopback: any of them may lead to a setup page.
   */
  static Yaml.Fields allOnLoopback(Yaml.Fields model) {
    return onLoopback(model, (service, port) -> true);
  }

  private static Yaml.Fields onLoopback(Yaml.Fields model, BiPredicate<String, Port> closed) {
    Yaml.Fields services = model.object("services");
    for (Map.Entry<String, List<Port>> one : of(model).entrySet()) {
      String name = one.getKey();
      List<Port> ports =
          one.getValue().stream()
              .map(it -> !isOnLoopback(it) && closed.test(name, it) ? it.on("127.0.0.1") : it)
              .distinct()
              .toList();
      if (!ports.equals(one.getValue())) {
        Yaml.Items items = new Yaml.Items(0, ports.stream().map(Port::yaml).toList());
        services = services.with(name, services.object(name).with("ports", items));
      }
    }
    return services.equals(model.object("services")) ? model : model.with("services", services);
  }

  /** Returns the ports of a validated model, by service. */
  static Map<String, List<Port>> of(Yaml.Fields model) {
    Map<String, List<Port>> all = new TreeMap<>();
    Yaml.Fields services = model.object("services");
    for (String name : services.fields().keySet()) {
      all.put(name, ports(services.object(name)).flatMap(it -> Port.of(it).stream()).toList());
    }
    return all;
  }

  /** Returns the keys of the ports that the network reaches in that model. */
  static Set<String> open(Yaml.Fields model) {
    Set<String> keys = new TreeSet<>();
    of(model)
        .forEach(
            (service, ports) ->
                ports.stream()
                    .filter(it -> !isOnLoopback(it))
                    .forEach(it -> keys.add(key(service, it))));
    return keys;
  }

  /** Tells whether the containers' ports are open, closed and labelled as the model has them. */
  static boolean areBoundAs(Yaml.Fields model, List<Container> containers) {
    Set<String> wanted = open(model);
    Set<String> declared = new TreeSet<>();
    of(model).forEach((service, ports) -> ports.forEach(it -> declared.add(key(service, it))));
    for (Container container : containers) {
      Map<String, Boolean> isOpen = new TreeMap<>();
      for (PublishedPort port : container.ports()) {
        isOpen.merge(key(container.service(), of(port)), !port.isOnLoopback(), Boolean::logicalOr);
      }
      isOpen.keySet().retainAll(declared);
      if (isOpen.entrySet().stream()
          .anyMatch(it -> it.getValue() != wanted.contains(it.getKey()))) {
        return false;
      }
    }
    return PrivateSites.areLabelledAs(model, containers);
  }

  static Port of(PublishedPort port) {
    return new Port(
        port.address(),
        Integer.toString(port.port()),
        Integer.toString(port.containerPort()),
        port.protocol().text());
  }

  static String key(String service, Port port) {
    return Openings.port(service, port.target(), port.protocol());
  }

  static boolean isOnLoopback(Port port) {
    return PublishedPort.isLoopback(port.address());
  }

  static Map<String, String> labels(Yaml.Fields model, String service) {
    return SwarmFile.texts(model.object("services").object(service).get("labels"));
  }

  static boolean isSingleTcp(Port port) {
    return port.protocol().equals("tcp") && !(port.published() + port.target()).contains("-");
  }

  /** Warns of web sites at ports that browsers refuse to open. */
  static List<String> warnings(Yaml.Fields model) {
    List<String> warnings = new ArrayList<>();
    Yaml.Fields services = model.object("services");
    for (String name : services.fields().keySet()) {
      Map<String, String> labels = labels(model, name);
      boolean hasPages = labels.containsKey("cloudy.service.path");
      ports(services.object(name))
          .flatMap(port -> Port.of(port).stream())
          .filter(SitePorts::isSingleTcp)
          .filter(it -> !it.address().startsWith("127.") && BLOCKED.contains(it.published()))
          .filter(
              it ->
                  WEB.contains(it.target())
                      || (hasPages && SiteLabels.matchPort(labels, it.target())))
          .forEach(
              it ->
                  warnings.add(
                      Message.of("port-blocked-by-browsers", it.published(), name).toString()));
    }
    return warnings;
  }

  private static Stream<Yaml> ports(Yaml.Fields service) {
    return service.get("ports").orElse(null) instanceof Yaml.Items all
        ? all.items().stream()
        : Stream.empty();
  }
}
