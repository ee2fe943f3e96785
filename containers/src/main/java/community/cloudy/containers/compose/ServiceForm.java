package community.cloudy.containers.compose;

import community.cloudy.containers.policy.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** One service, in words that every Compose knows. */
final class ServiceForm {
  /** What steers tools, or only Compose's own moments that are not ours. */
  private static final Set<String> DROPPED = Set.of("attach", "develop");

  private static final Set<String> FLAGS =
      Set.of("init", "privileged", "read_only", "stdin_open", "tty", "oom_kill_disable");
  private static final Set<String> WORDS =
      Set.of("container_name", "cpuset", "domainname", "hostname", "image", "user");
  // What can only speed a build up, or names and publishes what it makes.
  private static final Set<String> BUILD_HINTS =
      Set.of("cache_from", "cache_to", "no_cache", "platforms", "pull", "tags");

  /** What an empty variable leaves of a port's address, as in {@code :443:443}. */
  private static final Pattern UNSAID = Pattern.compile("^:(?=[^:]+:[^:]+$)|^::?(?=[^:]+$)");

  /** What a port means without saying it. */
  private static final Pattern SAME_PORT = Pattern.compile("^0\\.0\\.0\\.0:|/tcp$");

  private final Yaml.Fields services;
  private final HostFolders folders;
  private final Path base;
  private final Predicate<String> isFile;
  private final boolean classic;

  /**
   * Creates it for the services of a merged project.
   *
   * @param base the stack's folder
   * @param isFile tells whether the stack has a file of this name
   * @param classic whether Compose 1 will read it
   */
  ServiceForm(
      Yaml.Fields services,
      HostFolders folders,
      Path base,
      Predicate<String> isFile,
      boolean classic) {
    this.services = services;
    this.folders = folders;
    this.base = base;
    this.isFile = isFile;
    this.classic = classic;
  }

  Yaml of(Yaml value) {
    if (!(value instanceof Yaml.Fields service)) {
      return value;
    }
    Map<String, Yaml.Field> fields = new LinkedHashMap<>();
    for (Map.Entry<String, Yaml.Field> field : service.fields().entrySet()) {
      String key = field.getKey();
      Yaml old = field.getValue().value();
      boolean dropped =
          DROPPED.contains(key) || key.startsWith("x-") || Yaml.isNull(old) || isIdle(key, service);
      if (!dropped) {
        fields.put(key, new Yaml.Field(field.getValue().line(), changed(key, old)));
      }
    }
    limitProcesses(service, fields);
    return new Yaml.Fields(service.line(), fields);
  }

  /** Returns a service that Compose 2 has printed without what Compose 1 refuses in that. */
  static Yaml forClassic(Yaml service) {
    Yaml older = Each.at(service, "volumes", mounts -> Each.map(mounts, ServiceForm::mount));
    older = Each.at(older, "depends_on", needs -> Each.field(needs, ServiceForm::condition));
    older = Each.at(older, "extra_hosts", ServiceForm::hosts);
    return Each.at(older, "healthcheck", ServiceForm::classicCheck);
  }

  private static Yaml classicCheck(Yaml check) {
    return Each.without(check, Set.of("start_interval"));
  }

  private Yaml changed(String key, Yaml value) {
    if (FLAGS.contains(key)) {
      return flag(value);
    }
    if (WORDS.contains(key)) {
      return word(value);
    }
    return switch (key) {
      case "annotations", "environment", "labels", "sysctls" -> lastOnce(words(value));
      case "build" -> build(value);
      case "cap_add",
          "cap_drop",
          "dns_opt",
          "dns_search",
          "expose",
          "group_add",
          "links",
          "networks",
          "security_opt",
          "tmpfs" ->
          once(value);
      // The node may have no DNS server to supply.
      case "dns" ->
          once(
              Each.item(
                  value,
                  server ->
                      Optional.of(server).filter(it -> !Yaml.text(it).equals(Optional.of("")))));
      case "depends_on" -> Each.field(dependsOn(once(value)), need -> condition(need));
      case "deploy" -> deploy(value);
      case "devices" -> once(Each.item(value, device -> folders.device(device(device))));
      case "extra_hosts" -> once(hosts(value));
      case "ipc", "network_mode", "pid" -> sibling(value);
      case "healthcheck" -> classic ? classicCheck(value) : value;
      case "ports" ->
          once(Each.map(value, ServiceForm::port), port -> SAME_PORT.matcher(port).replaceAll(""));
      case "volumes" ->
          once(Each.item(value, entry -> folders.place(entry, base).map(ServiceForm::mount)));
      default -> value;
    };
  }

  /** A container that the file itself names is the stack's own, by whatever name it gets. */
  private Yaml sibling(Yaml value) {
    String prefix = "container:";
    String text = Yaml.text(value).orElse("");
    return services.fields().keySet().stream()
        .filter(
            name ->
                services
                    .object(name)
                    .text("container_name")
                    .filter(own -> text.equals(prefix + own))
                    .isPresent())
        .findFirst()
        .<Yaml>map(name -> new Yaml.Scalar(value.line(), "service:" + name, false))
        .orElse(value);
  }

  /** Tells whether a key says nothing here. */
  private boolean isIdle(String key, Yaml.Fields service) {
    return key.equals("build") && service.get("image").isPresent() && !canBuild(service);
  }

  /** Many files say how their image was built, by who has the sources. */
  private boolean canBuild(Yaml.Fields service) {
    String context =
        service
            .get("build")
            .flatMap(build -> Yaml.text(build).or(() -> service.object("build").text("context")))
            .orElse(".");
    if (service.object("build").get("dockerfile_inline").isPresent()) {
      return true;
    }
    String dockerfile = service.object("build").text("dockerfile").orElse("Dockerfile");
    return RelativePaths.inside("", context + "/" + dockerfile).filter(isFile).isPresent();
  }

  private Yaml build(Yaml value) {
    Optional<String> context = Yaml.text(value);
    if (context.isPresent()) {
      return new Yaml.Scalar(value.line(), absoluteIfAbove(context.get()), false);
    }
    if (!(Each.without(value, BUILD_HINTS) instanceof Yaml.Fields build)) {
      return value;
    }
    Map<String, Yaml.Field> fields = new LinkedHashMap<>(build.fields());
    fields.computeIfPresent(
        "context",
        (key, old) -> {
          String text = absoluteIfAbove(Yaml.text(old.value()).orElse("."));
          return new Yaml.Field(old.line(), new Yaml.Scalar(old.line(), text, false));
        });
    fields.computeIfPresent(
        "args", (k, old) -> new Yaml.Field(old.line(), lastOnce(words(old.value()))));
    return new Yaml.Fields(build.line(), fields);
  }

  /** Compose resolves a copy: what is above the folder must be above the right one. */
  private String absoluteIfAbove(String path) {
    boolean above = path.equals("..") || path.startsWith("../") || path.contains("/..");
    return above && !path.contains("://") ? base.resolve(path).normalize().toString() : path;
  }

  private static Yaml hosts(Yaml value) {
    return value instanceof Yaml.Items ? Each.map(value, ServiceForm::host) : value;
  }

  /** Compose 1 knows only the colon between a host and its address. */
  private static Yaml host(Yaml entry) {
    return Yaml.text(entry)
        .<Yaml>map(text -> new Yaml.Scalar(entry.line(), text.replaceFirst("=", ":"), false))
        .orElse(entry);
  }

  /** Leaves out what is not needed and not there. */
  private Yaml dependsOn(Yaml value) {
    if (!(value instanceof Yaml.Fields needs)) {
      return value;
    }
    Map<String, Yaml.Field> kept = new LinkedHashMap<>(needs.fields());
    kept.keySet()
        .removeIf(
            name ->
                needs.object(name).text("required").orElse("true").equals("false")
                    && !services.fields().containsKey(name));
    return new Yaml.Fields(needs.line(), kept);
  }

  /** This node makes and starts containers itself, with all that hang on them. */
  private static Yaml condition(Yaml need) {
    Yaml condition =
        Yaml.asFields(need)
            .flatMap(fields -> fields.get("condition"))
            .orElse(new Yaml.Scalar(need.line(), "service_started", false));
    return new Yaml.Fields(
        need.line(), Map.of("condition", new Yaml.Field(need.line(), condition)));
  }

  private static Yaml deploy(Yaml value) {
    return Each.field(
        value,
        part ->
            Each.field(
                part,
                inner ->
                    inner instanceof Yaml.Fields ? Each.without(inner, Set.of("pids")) : inner));
  }

  /** An older Compose does not know this limit where the specification has it now. */
  private static void limitProcesses(Yaml.Fields service, Map<String, Yaml.Field> fields) {
    service
        .object("deploy")
        .object("resources")
        .object("limits")
        .get("pids")
        .ifPresent(pids -> fields.putIfAbsent("pids_limit", new Yaml.Field(pids.line(), pids)));
  }

  private static Yaml port(Yaml entry) {
    if (!(entry instanceof Yaml.Fields port) || !PORT.containsAll(port.fields().keySet())) {
      return Yaml.text(entry)
          .<Yaml>map(
              text -> new Yaml.Scalar(entry.line(), UNSAID.matcher(text).replaceFirst(""), false))
          .orElse(entry);
    }
    if (port.text("mode").orElse("").equals("host") && port.get("host_ip").isEmpty()) {
      // That means something to a Swarm, and has no short form.
      return Each.field(Each.without(port, Set.of("name", "app_protocol")), ServiceForm::number);
    }
    String address =
        port.text("host_ip").map(ip -> ip.contains(":") ? "[" + ip + "]:" : ip + ":").orElse("");
    String published = port.text("published").map(text -> text + ":").orElse("");
    String text = address + (address.isEmpty() || !published.isEmpty() ? published : ":");
    String protocol = port.text("protocol").map(name -> "/" + name).orElse("");
    return new Yaml.Scalar(entry.line(), text + port.text("target").orElse("") + protocol, false);
  }

  private static Yaml number(Yaml value) {
    String text = Yaml.text(value).orElse("");
    return text.matches("[0-9]+") ? new Yaml.Scalar(value.line(), text, true) : value;
  }

  private static final Set<String> PORT =
      Set.of("target", "published", "host_ip", "protocol", "mode", "name", "app_protocol");

  private static Yaml device(Yaml entry) {
    if (!(entry instanceof Yaml.Fields device)) {
      return entry;
    }
    String source = device.text("source").orElse("");
    List<String> parts = new ArrayList<>(List.of(source, device.text("target").orElse(source)));
    device.text("permissions").ifPresent(parts::add);
    return new Yaml.Scalar(entry.line(), String.join(":", parts), false);
  }

  private static Yaml mount(Yaml entry) {
    return entry instanceof Yaml.Fields fields && fields.get("bind").isPresent()
        ? withoutMaking(fields)
        : entry;
  }

  /** Where a folder is missing the engine makes it, as Compose does by itself. */
  private static Yaml withoutMaking(Yaml.Fields entry) {
    Map<String, Yaml.Field> fields = new LinkedHashMap<>(entry.fields());
    Yaml bind = Each.without(entry.object("bind"), Set.of("create_host_path"));
    fields.put("bind", new Yaml.Field(entry.line(), bind));
    if (((Yaml.Fields) bind).fields().isEmpty()) {
      fields.remove("bind");
    }
    return new Yaml.Fields(entry.line(), fields);
  }

  /** An older Compose refuses a list that says something twice. */
  private static Yaml once(Yaml value) {
    return once(value, UnaryOperator.identity());
  }

  private static Yaml once(Yaml value, UnaryOperator<String> meaning) {
    Set<String> known = new LinkedHashSet<>();
    return value instanceof Yaml.Items
        ? Each.item(
            value,
            item ->
                Yaml.text(item).map(meaning).map(known::add).orElse(true)
                    ? Optional.of(item)
                    : Optional.empty())
        : value;
  }

  /** Of settings the last counts, so that is the one to keep. */
  private static Yaml lastOnce(Yaml value) {
    return reversed(once(reversed(value)));
  }

  private static Yaml reversed(Yaml value) {
    if (!(value instanceof Yaml.Items list)) {
      return value;
    }
    List<Yaml> items = new ArrayList<>(list.items());
    Collections.reverse(items);
    return new Yaml.Items(list.line(), items);
  }

  private static Yaml words(Yaml value) {
    return value instanceof Yaml.Items
        ? Each.item(value, item -> Optional.of(word(item)))
        : Each.field(value, ServiceForm::truth);
  }

  /** A number stays as Compose reads it; true and false are words. */
  private static Yaml truth(Yaml value) {
    return value instanceof Yaml.Scalar scalar
            && scalar.plain()
            && scalar.text().matches("(?i)true|false")
        ? new Yaml.Scalar(value.line(), scalar.text().toLowerCase(Locale.ROOT), false)
        : value;
  }

  private static Yaml word(Yaml value) {
    return value instanceof Yaml.Scalar scalar && !scalar.isNull()
        ? new Yaml.Scalar(value.line(), scalar.text(), false)
        : value;
  }

  static Yaml flag(Yaml value) {
    String text = Yaml.text(value).orElse("").toLowerCase(Locale.ROOT);
    boolean on = Set.of("true", "yes", "on", "y").contains(text);
    boolean off = Set.of("false", "no", "off", "n").contains(text);
    return on || off ? new Yaml.Scalar(value.line(), Boolean.toString(on), true) : value;
  }
}
