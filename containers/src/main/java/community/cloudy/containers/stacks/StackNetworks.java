package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Network;
import community.cloudy.containers.engine.SubnetPool;
import community.cloudy.containers.policy.Declared;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.deploy.ServiceNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a stack's networks with small subnets before Compose would, labelled so that Compose
 * takes them for its own. The subnet stays out of the stack's files, because a backup may be
 * restored on a node where it is taken.
 */
record StackNetworks(Engine engine, String project, Yaml.Fields run) {
  private static final Logger log = LoggerFactory.getLogger(StackNetworks.class);
  private static final String KEY = "com.docker.compose.network";

  /** Compose 1 warns of labels that the file lacks, unless they begin like Docker's. */
  private static final String DEFINITION = "com.docker.cloudy.definition";

  /**
   * Creates those that are missing.
   *
   * @param removeContainers is run before a network is replaced whose definition has changed;
   *     Compose notices that only of networks that it created
   */
  void prepare(Runnable removeContainers) {
    List<Network> existing = engine.networks().list();
    containersByNetwork()
        .forEach(
            (key, containers) -> {
              Declared declared = new Declared(key, run.object("networks").object(key));
              if (!declared.isExternal()) {
                prepare(declared, SubnetPool.prefixFor(containers), existing, removeContainers);
              }
            });
  }

  /**
   * Refuses unless the external networks are here. None is created, because a backup does not know
   * its driver and subnet, and it may be one that another stack has to create.
   */
  void requireExternal() {
    List<Network> existing = engine.networks().list();
    List<String> missing =
        ServiceNames.expected(run).stream()
            .flatMap(it -> external(run.object("services").object(it)))
            .filter(
                name ->
                    existing.stream()
                        .noneMatch(it -> it.name().equals(name) || it.id().equals(name)))
            .distinct()
            .toList();
    if (!missing.isEmpty()) {
      throw new StackException(
          StackException.Code.CONFLICT,
          Message.of(
              "external-network-missing", project, String.join(", ", missing), missing.get(0)));
    }
  }

  private Stream<String> external(Yaml.Fields service) {
    return Stream.concat(
        joined(service).stream()
            .map(key -> new Declared(key, run.object("networks").object(key)))
            .filter(Declared::isExternal)
            .map(Declared::name),
        service
            .text("network_mode")
            .filter(
                it ->
                    !it.matches("|default|bridge|host|none|.*:.*") && !it.startsWith(project + "_"))
            .stream());
  }

  private void prepare(
      Declared declared, int prefix, List<Network> existing, Runnable removeContainers) {
    Yaml.Fields fields = declared.fields();
    String name = fields.text("name").orElse(project + "_" + declared.key());
    boolean internal = fields.text("internal").filter("true"::equalsIgnoreCase).isPresent();
    Map<String, String> options = texts(fields.object("driver_opts"));
    boolean hasOwnAddresses =
        fields.object("ipam").get("config").isPresent()
            || fields.text("enable_ipv6").filter("true"::equalsIgnoreCase).isPresent()
            || fields.text("enable_ipv4").filter("false"::equalsIgnoreCase).isPresent();
    String definition =
        hasOwnAddresses ? "" : "/" + prefix + " internal=" + internal + " " + options;
    Optional<Network> found = existing.stream().filter(it -> it.name().equals(name)).findFirst();
    if (found.isPresent()) {
      Map<String, String> labels = found.get().labels();
      if (!project.equals(labels.get(ComposeLabels.PROJECT))
          || labels.getOrDefault(DEFINITION, definition).equals(definition)) {
        return;
      }
      removeContainers.run();
      engine.networks().remove(found.get().id());
    }
    Optional<SubnetPool> pool = engine.networks().pool();
    if (hasOwnAddresses || pool.isEmpty()) {
      return;
    }
    Map<String, String> labels = texts(fields.object("labels"));
    labels.putAll(
        Map.of(ComposeLabels.PROJECT, project, KEY, declared.key(), DEFINITION, definition));
    if (!engine.networks().createInPool(name, prefix, internal, labels, options)) {
      exhausted(pool.get(), name);
    }
  }

  /** A range that the owner chose is binding; the default must not stop what ran without it. */
  private static void exhausted(SubnetPool pool, String name) {
    if (!pool.range().equals(SubnetPool.DEFAULT)) {
      throw new StackException(
          StackException.Code.FULL, Message.of("no-subnet-free", name, pool.range()));
    }
    log.warn("No subnet of containers.subnets is free, so Docker chooses one network={}", name);
  }

  private Map<String, Long> containersByNetwork() {
    Map<String, Long> all = new TreeMap<>();
    for (String name : ServiceNames.all(run)) {
      Yaml.Fields service = run.object("services").object(name);
      long count =
          service
              .text("scale")
              .or(() -> service.object("deploy").text("replicas"))
              .filter(it -> it.matches("[0-9]{1,4}"))
              .map(Long::parseLong)
              .orElse(1L);
      joined(service).forEach(key -> all.merge(key, count, Long::sum));
    }
    return all;
  }

  static List<String> joined(Yaml.Fields service) {
    List<String> keys =
        service.get("networks").orElse(null) instanceof Yaml.Items list
            ? list.items().stream().flatMap(it -> Yaml.text(it).stream()).toList()
            : List.copyOf(service.object("networks").fields().keySet());
    return keys.isEmpty() && service.get("network_mode").isEmpty() ? List.of("default") : keys;
  }

  private static Map<String, String> texts(Yaml.Fields fields) {
    Map<String, String> all = new TreeMap<>();
    fields.fields().keySet().forEach(key -> all.put(key, fields.text(key).orElse("")));
    return all;
  }
}
