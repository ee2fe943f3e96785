package community.cloudy.containers.stacks.deploy;

import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.policy.Mount;
import community.cloudy.containers.policy.SwarmRules;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.settings.Values;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The file that {@code docker stack deploy} is given. It knows the words of Compose from 2020
 * alone, refuses some others and leaves the rest out: here each is put into those words.
 *
 * <p>A Swarm has no data of its own. A service that keeps some runs where they are, on this node.
 */
public final class SwarmFile {
  private static final Set<String> SAME =
      Set.of(
          "cap_add",
          "cap_drop",
          "command",
          "dns",
          "dns_search",
          "entrypoint",
          "environment",
          "hostname",
          "image",
          "init",
          "logging",
          "read_only",
          "stdin_open",
          "stop_grace_period",
          "stop_signal",
          "sysctls",
          "tty",
          "ulimits",
          "user",
          "working_dir");

  private static final Set<String> DEPLOY =
      Set.of("mode", "endpoint_mode", "rollback_config", "update_config");
  private static final Set<String> PLACEMENT =
      Set.of("constraints", "preferences", "max_replicas_per_node");
  private static final Set<String> HEALTH =
      Set.of("test", "interval", "timeout", "retries", "start_period", "disable");
  private static final Set<String> NETWORK =
      Set.of("name", "external", "internal", "attachable", "ipam", "labels");
  private static final Set<String> VOLUME = Set.of("name", "external", "driver", "driver_opts");
  private static final String OFFER = "cloudy.service.";

  private final String stack;
  private final Yaml.Fields run;
  private final String node;
  private final boolean balances;
  private final UnaryOperator<String> marks;

  /**
   * Makes it of a judged model.
   *
   * @param node this one's name in the Swarm
   * @param balances whether the kernel can lead a port to other nodes
   * @param marks returns for a file's path what is another when its content is
   */
  public SwarmFile(
      String stack, Yaml.Fields run, String node, boolean balances, UnaryOperator<String> marks) {
    this.stack = stack;
    this.run = run;
    this.node = node;
    this.balances = balances;
    this.marks = marks;
  }

  /** Says what a stack does not have in a Swarm of what its files say, a sentence each. */
  public static List<String> notes(Yaml.Fields run) {
    List<String> notes = new ArrayList<>();
    Set<String> without = SwarmRules.leftOut(run);
    if (!without.isEmpty()) {
      notes.add("A Swarm leaves these out: " + String.join(", ", without) + ".");
    }
    Yaml.Fields services = run.object("services");
    for (String name : services.fields().keySet()) {
      if (keepsData(services.object(name))) {
        notes.add("The service " + name + " has data on this node, and so runs here alone.");
      }
    }
    return notes;
  }

  private static Stream<Mount> mounts(Yaml.Fields service) {
    return items(service.get("volumes")).stream().flatMap(entry -> Mount.of(entry).stream());
  }

  private static boolean keepsData(Yaml.Fields service) {
    return mounts(service).anyMatch(mount -> !mount.kind().equals("tmpfs"));
  }

  public Yaml.Fields write() {
    Map<String, Yaml> whole = new LinkedHashMap<>();
    whole.put("version", Yaml.quoted("3.9"));
    whole.put("services", each("services", this::service));
    whole.put("networks", each("networks", (key, network) -> object(only(network, NETWORK))));
    whole.put("volumes", each("volumes", this::volume));
    whole.put("secrets", each("secrets", this::file));
    whole.put("configs", each("configs", this::file));
    return object(whole);
  }

  private Yaml each(String part, BiFunction<String, Yaml.Fields, Yaml> change) {
    Map<String, Yaml> all = new LinkedHashMap<>();
    Yaml.Fields given = run.object(part);
    given.fields().keySet().stream()
        .filter(key -> given.object(key).get("profiles").isEmpty())
        .forEach(key -> all.put(key, change.apply(key, given.object(key))));
    return object(all);
  }

  private Yaml service(String name, Yaml.Fields service) {
    Map<String, Yaml> all = only(service, SAME);
    Map<String, Yaml> labels = new LinkedHashMap<>();
    texts(service.get("labels")).forEach((key, text) -> labels.put(key, Yaml.quoted(text)));
    Map<String, Yaml> offer = new LinkedHashMap<>(labels);
    // What a container offers each node would announce; what the service does, this one alone.
    labels.keySet().removeIf(key -> key.startsWith(OFFER));
    offer.keySet().retainAll(offer.keySet().stream().filter(k -> k.startsWith(OFFER)).toList());
    labels.put(ComposeLabels.PROJECT, Yaml.quoted(stack));
    labels.put(ComposeLabels.SERVICE, Yaml.quoted(name));
    all.put("labels", object(labels));
    all.put("deploy", deploy(service, offer));
    service
        .get("healthcheck")
        .ifPresent(
            it -> all.put("healthcheck", object(only(service.object("healthcheck"), HEALTH))));
    all.put("extra_hosts", new Yaml.Items(0, hosts(service.get("extra_hosts"))));
    all.put("networks", networks(service));
    all.put(
        "ports", new Yaml.Items(0, items(service.get("ports")).stream().map(this::port).toList()));
    all.put("volumes", new Yaml.Items(0, volumes(service)));
    for (String files : List.of("secrets", "configs")) {
      all.put(
          files,
          new Yaml.Items(0, items(service.get(files)).stream().map(SwarmFile::use).toList()));
    }
    return object(all);
  }

  private Yaml deploy(Yaml.Fields service, Map<String, Yaml> offer) {
    Yaml.Fields wanted = service.object("deploy");
    Map<String, Yaml> deploy = only(wanted, DEPLOY);
    if (!wanted.text("mode").orElse("").equals("global")) {
      deploy.put("replicas", Yaml.plain(service.text("scale").orElse("1")));
    }
    if (!balances) {
      deploy.put("endpoint_mode", Yaml.quoted("dnsrr"));
    }
    // The version before is brought back by this node, with its data.
    if (wanted.object("update_config").text("failure_action").orElse("").equals("rollback")) {
      Map<String, Yaml> update = values(wanted.object("update_config"));
      update.put("failure_action", Yaml.quoted("pause"));
      deploy.put("update_config", object(update));
    }
    Map<String, Yaml> labels = new LinkedHashMap<>(offer);
    texts(wanted.get("labels")).forEach((key, text) -> labels.put(key, Yaml.quoted(text)));
    deploy.put("labels", object(labels));
    deploy.put("resources", resources(service));
    deploy.put("restart_policy", wanted.get("restart_policy").orElseGet(() -> restart(service)));
    Map<String, Yaml> placement = only(wanted.object("placement"), PLACEMENT);
    if (keepsData(service)) {
      List<Yaml> constraints =
          new ArrayList<>(items(wanted.object("placement").get("constraints")));
      constraints.add(Yaml.quoted("node.id == " + node));
      placement.put("constraints", new Yaml.Items(0, constraints));
    }
    deploy.put("placement", object(placement));
    return object(deploy);
  }

  private static Yaml resources(Yaml.Fields service) {
    Map<String, Yaml> limits = new LinkedHashMap<>();
    service.text("mem_limit").ifPresent(text -> limits.put("memory", Yaml.quoted(text)));
    service.text("cpus").ifPresent(text -> limits.put("cpus", Yaml.quoted(text)));
    service.text("pids_limit").ifPresent(text -> limits.put("pids", Yaml.plain(text)));
    Map<String, Yaml> least = new LinkedHashMap<>();
    service.text("mem_reservation").ifPresent(text -> least.put("memory", Yaml.quoted(text)));
    return object(Map.of("limits", object(limits), "reservations", object(least)));
  }

  /** What ends well is done, unless it is to go on: a Swarm would start everything for ever. */
  private static Yaml restart(Yaml.Fields service) {
    String[] words = service.text("restart").orElse("no").split(":", 2);
    boolean always = words[0].equals("always") || words[0].equals("unless-stopped");
    Map<String, Yaml> policy = new LinkedHashMap<>();
    policy.put("condition", Yaml.quoted(always ? "any" : "on-failure"));
    if (words.length > 1) {
      policy.put("max_attempts", Yaml.plain(words[1]));
    }
    return object(policy);
  }

  private static List<Yaml> hosts(Optional<Yaml> hosts) {
    List<Yaml> lines = new ArrayList<>();
    if (hosts.orElse(null) instanceof Yaml.Fields) {
      texts(hosts).forEach((name, address) -> lines.add(Yaml.quoted(name + ":" + address)));
    } else {
      items(hosts).stream()
          .flatMap(item -> Yaml.text(item).stream())
          .forEach(line -> lines.add(Yaml.quoted(line.replaceFirst("=", ":"))));
    }
    return lines;
  }

  private static Yaml networks(Yaml.Fields service) {
    Map<String, Yaml> networks = new LinkedHashMap<>();
    if (service.get("networks").orElse(null) instanceof Yaml.Items items) {
      items.items().stream()
          .flatMap(item -> Yaml.text(item).stream())
          .forEach(name -> networks.put(name, object(Map.of())));
    }
    Yaml.Fields named = service.object("networks");
    for (String name : named.fields().keySet()) {
      networks.put(name, object(only(named.object(name), Set.of("aliases"))));
    }
    return networks.isEmpty() ? object(Map.of("default", object(Map.of()))) : object(networks);
  }

  private Yaml port(Yaml port) {
    if (balances || !(port instanceof Yaml.Fields fields)) {
      return port;
    }
    Map<String, Yaml> changed = values(fields);
    changed.put("mode", Yaml.quoted("host"));
    return object(changed);
  }

  private static List<Yaml> volumes(Yaml.Fields service) {
    List<Yaml> volumes = new ArrayList<>();
    mounts(service)
        .forEach(
            mount -> {
              Map<String, Yaml> entry = new LinkedHashMap<>();
              entry.put("type", Yaml.quoted(mount.kind()));
              if (!mount.source().isEmpty()) {
                entry.put("source", Yaml.quoted(mount.source()));
              }
              entry.put("target", Yaml.quoted(mount.target()));
              entry.put("read_only", Yaml.plain(Boolean.toString(mount.readOnly())));
              volumes.add(object(entry));
            });
    for (Yaml item : items(service.get("tmpfs"))) {
      volumes.add(inMemory(Yaml.text(item).orElse("").replaceFirst(":.*", ""), Optional.empty()));
    }
    service
        .text("shm_size")
        .ifPresent(size -> volumes.add(inMemory("/dev/shm", Optional.of(bytes(size)))));
    return volumes;
  }

  private static String bytes(String size) {
    return size.matches("[0-9]+") ? size : Long.toString(Values.bytes(size));
  }

  private static Yaml inMemory(String path, Optional<String> size) {
    Map<String, Yaml> entry = new LinkedHashMap<>();
    entry.put("type", Yaml.quoted("tmpfs"));
    entry.put("target", Yaml.quoted(path));
    size.ifPresent(bytes -> entry.put("tmpfs", object(Map.of("size", Yaml.plain(bytes)))));
    return object(entry);
  }

  /** A mode such as 0440 is a number of base 8, however it is written. */
  private static Yaml use(Yaml use) {
    if (!(use instanceof Yaml.Fields fields)) {
      return use;
    }
    Map<String, Yaml> changed = values(fields);
    fields
        .text("mode")
        .filter(mode -> mode.matches("0o?[0-7]{1,4}"))
        .map(mode -> Integer.toString(Integer.parseInt(mode.replace("o", ""), 8)))
        .ifPresent(mode -> changed.put("mode", Yaml.plain(mode)));
    return object(changed);
  }

  private Yaml volume(String key, Yaml.Fields volume) {
    Map<String, Yaml> all = only(volume, VOLUME);
    if (volume.get("external").isEmpty()) {
      Map<String, Yaml> labels = new LinkedHashMap<>();
      texts(volume.get("labels")).forEach((name, text) -> labels.put(name, Yaml.quoted(text)));
      labels.put(ComposeLabels.PROJECT, Yaml.quoted(stack));
      labels.put(ComposeLabels.VOLUME, Yaml.quoted(key));
      all.put("labels", object(labels));
    }
    return object(all);
  }

  /** A Swarm never changes what it was given as a file: another content needs another name. */
  private Yaml file(String key, Yaml.Fields declared) {
    String path = declared.text("file").orElse("");
    String name = stack + "_" + marks.apply(key + "\0" + path);
    return object(Map.of("name", Yaml.quoted(name), "file", Yaml.quoted(path)));
  }

  private static Map<String, Yaml> only(Yaml.Fields fields, Set<String> keys) {
    Map<String, Yaml> all = values(fields);
    all.keySet().retainAll(keys);
    return all;
  }

  private static Map<String, Yaml> values(Yaml.Fields fields) {
    Map<String, Yaml> all = new LinkedHashMap<>();
    fields.fields().keySet().forEach(key -> fields.get(key).ifPresent(v -> all.put(key, v)));
    return all;
  }

  private static Yaml.Fields object(Map<String, Yaml> values) {
    Map<String, Yaml.Field> fields = new LinkedHashMap<>();
    values.forEach((key, value) -> fields.put(key, new Yaml.Field(0, value)));
    return new Yaml.Fields(0, fields);
  }

  private static List<Yaml> items(Optional<Yaml> value) {
    return value
        .map(it -> it instanceof Yaml.Items all ? all.items() : List.of(it))
        .orElse(List.of());
  }

  /** Returns what is written as an object, or as a list of NAME=VALUE. */
  public static Map<String, String> texts(Optional<Yaml> value) {
    Map<String, String> texts = new LinkedHashMap<>();
    if (value.orElse(null) instanceof Yaml.Fields fields) {
      fields.fields().keySet().forEach(key -> texts.put(key, fields.text(key).orElse("")));
    } else {
      items(value).stream()
          .flatMap(item -> Yaml.text(item).stream())
          .map(text -> (text + "=").split("=", 2))
          .forEach(pair -> texts.put(pair[0], pair[1].replaceFirst("=$", "")));
    }
    return texts;
  }
}
