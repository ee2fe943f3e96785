package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.PublishedPort;
import community.cloudy.containers.policy.Port;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.deploy.SwarmFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The ports at which a stack's web sites are published. */
final class SitePorts {
  private static final Set<String> WEB =
      Set.of("80", "443", "3000", "5000", "8000", "8080", "8443");

  /** The Fetch standard's "bad ports". */
  private static final Set<String> BLOCKED =
      Set.of(
          """
      1 7 9 11 13 15 17 19 20 21 22 23 25 37 42 43 53 69 77 79 87 95 101 102 103 104 109 110 111
      113 115 117 119 123 135 137 139 143 161 179 389 427 465 512 513 514 515 526 530 531 532
      540 548 554 556 563 587 601 636 989 990 993 995 1719 1720 1723 2049 3659 4045 4190 5060
      5061 6000 6566 6665 6666 6667 6668 6669 6679 6697 10080
      """
              .split("\\s+"));

  private SitePorts() {}

  /** Returns a validated model in which the sites of those services listen on loopback. */
  static Yaml.Fields onLoopback(Yaml.Fields model, Predicate<String> kept) {
    Yaml.Fields services = model.object("services");
    for (String name : model.object("services").fields().keySet()) {
      Yaml.Fields service = services.object(name);
      Map<String, String> labels = SwarmFile.texts(service.get("labels"));
      if (labels.containsKey(DeclaredSites.LABEL) && kept.test(name)) {
        List<Yaml> ports = ports(service).map(port -> onLoopback(port, labels)).toList();
        if (!ports.equals(ports(service).toList())) {
          services = services.with(name, service.with("ports", new Yaml.Items(0, ports)));
        }
      }
    }
    return services.equals(model.object("services")) ? model : model.with("services", services);
  }

  private static Yaml onLoopback(Yaml port, Map<String, String> labels) {
    return singleTcp(port)
        .filter(it -> isSite(labels, it.target()))
        .filter(it -> !PublishedPort.isLoopback(it.address()) && !it.address().equals("[::1]"))
        .map(it -> it.on("127.0.0.1").yaml())
        .orElse(port);
  }

  private static Optional<Port> singleTcp(Yaml entry) {
    return Port.of(entry)
        .filter(it -> it.protocol().equals("tcp") && !(it.published() + it.target()).contains("-"));
  }

  /**
   * Returns a validated model with every port on loopback: any of them may lead to a setup page.
   */
  static Yaml.Fields allOnLoopback(Yaml.Fields model) {
    Yaml.Fields services = model.object("services");
    for (String name : model.object("services").fields().keySet()) {
      Yaml.Fields service = services.object(name);
      List<Yaml> ports =
          ports(service)
              .flatMap(port -> Yaml.text(port).stream())
              .map(port -> port.replaceFirst("^.*(?=:[0-9-]*:[0-9-]+/)", "127.0.0.1"))
              .distinct()
              .<Yaml>map(Yaml::quoted)
              .toList();
      if (!ports.isEmpty()) {
        services = services.with(name, service.with("ports", new Yaml.Items(0, ports)));
      }
    }
    return model.with("services", services);
  }

  /** Warns of web sites at ports that browsers refuse to open. */
  static List<String> warnings(Yaml.Fields model) {
    List<String> warnings = new ArrayList<>();
    Yaml.Fields services = model.object("services");
    for (String name : services.fields().keySet()) {
      Map<String, String> labels = SwarmFile.texts(services.object(name).get("labels"));
      boolean hasPages = labels.containsKey("cloudy.service.path");
      ports(services.object(name))
          .flatMap(port -> singleTcp(port).stream())
          .filter(it -> !it.address().startsWith("127.") && BLOCKED.contains(it.published()))
          .filter(it -> WEB.contains(it.target()) || (hasPages && isSite(labels, it.target())))
          .forEach(
              it ->
                  warnings.add(
                      Message.of("port-blocked-by-browsers", it.published(), name).toString()));
    }
    return warnings;
  }

  private static boolean isSite(Map<String, String> labels, String containerPort) {
    return labels.getOrDefault("cloudy.service.port", containerPort).equals(containerPort);
  }

  private static Stream<Yaml> ports(Yaml.Fields service) {
    return service.get("ports").orElse(null) instanceof Yaml.Items all
        ? all.items().stream()
        : Stream.empty();
  }
}
