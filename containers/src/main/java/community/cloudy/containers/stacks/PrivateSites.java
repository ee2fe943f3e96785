package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.policy.Yaml;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a stack needs to be private: a site that the reverse proxy can serve, and ports that can be
 * closed. A stack without service labels gets them for its web port while it is private.
 */
final class PrivateSites {
  private static final String PREFIX = "cloudy.service.";
  private static final Set<String> HTTPS = Set.of("443", "8443", "9443");

  /** The usual ports of databases, brokers, games and file sharing, which browsers do not block. */
  private static final Set<String> NOT_WEB =
      Set.of(
          "445 1433 1883 3306 3389 5432 5672 5900 6379 6881 8883 9092 11211 22000 25565 27017 51413"
              .split(" "));

  private record WebPort(String service, String target) {
    /** Usual web ports come first, and HTTPS last, because its certificate is the app's own. */
    int rank() {
      return HTTPS.contains(target) ? 2 : SitePorts.WEB.contains(target) ? 0 : 1;
    }
  }

  private PrivateSites() {}

  /** Returns the services that have a site, or would have one as a private stack. */
  static Set<String> services(Yaml.Fields model) {
    Set<String> labelled = labelled(model);
    return labelled.isEmpty()
        ? webPort(model).map(it -> Set.of(it.service())).orElse(Set.of())
        : labelled;
  }

  private static Set<String> labelled(Yaml.Fields model) {
    return model.object("services").fields().keySet().stream()
        .filter(it -> SitePorts.labels(model, it).containsKey(DeclaredSites.LABEL))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** The label {@code cloudy.service.port} alone overrides the guess. */
  private static Optional<WebPort> webPort(Yaml.Fields model) {
    List<WebPort> all = new ArrayList<>();
    SitePorts.of(model)
        .forEach(
            (service, ports) ->
                ports.stream()
                    .filter(SitePorts::isSingleTcp)
                    .forEach(it -> all.add(new WebPort(service, it.target()))));
    return all.stream()
        .filter(
            it -> it.target().equals(SitePorts.labels(model, it.service()).get(PREFIX + "port")))
        .findFirst()
        .or(
            () ->
                all.stream()
                    .filter(
                        it ->
                            !NOT_WEB.contains(it.target())
                                && !SitePorts.BLOCKED.contains(it.target()))
                    .min(Comparator.comparingInt(WebPort::rank)));
  }

  /** Returns a validated model with the labels of a site, if it is private and has none. */
  static Yaml.Fields withSite(String stack, Yaml.Fields model, StackAccess access) {
    if (!access.closesPorts() || !labelled(model).isEmpty()) {
      return model;
    }
    return webPort(model).map(it -> withLabels(stack, model, it)).orElse(model);
  }

  private static Yaml.Fields withLabels(String stack, Yaml.Fields model, WebPort web) {
    Map<String, String> labels = new TreeMap<>();
    labels.put(DeclaredSites.LABEL, "website");
    labels.put(PREFIX + "name", stack);
    labels.put(PREFIX + "path", "/");
    labels.put(PREFIX + "scheme", HTTPS.contains(web.target()) ? "https" : "http");
    labels.putAll(SitePorts.labels(model, web.service()));
    labels.put(PREFIX + "port", web.target());
    Yaml.Fields written = new Yaml.Fields(0, Map.of());
    for (Map.Entry<String, String> label : labels.entrySet()) {
      written = written.with(label.getKey(), new Yaml.Scalar(0, label.getValue(), false));
    }
    Yaml.Fields services = model.object("services");
    return model.with(
        "services",
        services.with(web.service(), services.object(web.service()).with("labels", written)));
  }

  /** Tells whether the containers of the model's sites have their labels yet. */
  static boolean areLabelledAs(Yaml.Fields model, List<Container> containers) {
    Set<String> wanted = labelled(model);
    return containers.stream()
        .filter(it -> wanted.contains(it.service()))
        .allMatch(it -> it.labels().containsKey(DeclaredSites.LABEL));
  }

  /** Says why the network would reach a stack without a login, although it is private. */
  static Optional<Message> obstacle(Yaml.Fields model, boolean swarm) {
    if (swarm) {
      return Optional.of(Message.of("not-private-swarm"));
    }
    Yaml.Fields services = model.object("services");
    Yaml.Fields networks = model.object("networks");
    return services.fields().keySet().stream()
        .filter(it -> services.object(it).text("network_mode").orElse("").equals("host"))
        .map(it -> Message.of("not-private-host-network", it))
        .findFirst()
        .or(
            () ->
                networks.fields().keySet().stream()
                    .filter(
                        it ->
                            networks
                                .object(it)
                                .object("driver_opts")
                                .get("com.docker.network.bridge.name")
                                .isPresent())
                    .map(it -> Message.of("not-private-bridge", it))
                    .findFirst());
  }

  /**
   * Says why a new stack cannot be private. One without ports can: those that it gets are closed.
   */
  static Optional<Message> refusal(Yaml.Fields model, boolean swarm) {
    boolean onlyOtherPorts =
        services(model).isEmpty()
            && SitePorts.of(model).values().stream().anyMatch(it -> !it.isEmpty());
    return obstacle(model, swarm)
        .or(() -> Optional.of(Message.of("not-private-no-web-port")).filter(any -> onlyOtherPorts));
  }
}
