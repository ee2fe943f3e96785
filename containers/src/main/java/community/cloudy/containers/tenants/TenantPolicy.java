package community.cloudy.containers.tenants;

import community.cloudy.base.Message;
import community.cloudy.containers.access.SiteLabels;
import community.cloudy.containers.data.UnnamedVolumes;
import community.cloudy.containers.policy.Quantity;
import community.cloudy.containers.policy.Refusal;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.gossip.serf.HostAddress;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What applies to a tenant's stack on top of the node's policy.
 *
 * @param model as the node's policy has allowed it, with its defaults
 */
public record TenantPolicy(Tenant tenant, String stack, Yaml.Fields model) {
  /**
   * How many stack names all tenants can have together; their ports end below the ephemeral ones.
   */
  static final int SLOTS = 3000;

  /** The root service's firewall knows tenants' bridges by this prefix. */
  static final String BRIDGE = HostAddress.TENANT_BRIDGE;

  static final String BRIDGE_NAME = "com.docker.network.bridge.name";

  private static final int FIRST_PORT = 26_000;
  private static final int SITES = 2;
  private static final int MAX_PARTS = 16;
  private static final long MIN_MEMORY = 16L << 20;
  private static final String LABEL = "cloudy.service.";
  private static final Pattern TCP = Pattern.compile(".*:([0-9]+)/tcp");
  private static final Yaml.Fields EMPTY = new Yaml.Fields(0, Map.of());

  /** They name things that the whole node shares, or put the service before others. */
  private static final Set<String> DROPPED =
      Set.of(
          "container_name",
          "cpu_shares",
          "cpuset",
          "mac_address",
          "mem_reservation",
          "platform",
          "ports",
          "networks");

  /**
   * Forged packets could pass the firewall as replies, and a backup with a device cannot be
   * restored.
   */
  private static final List<String> CAPABILITIES = List.of("NET_RAW", "MKNOD");

  private Set<String> names() {
    return new TreeSet<>(model.object("services").fields().keySet());
  }

  private Yaml.Fields service(String name) {
    return model.object("services").object(name);
  }

  /** Returns the bytes of memory that all its containers may use together. */
  public long memory() {
    return names().stream().mapToLong(it -> memory(service(it))).sum();
  }

  private static long memory(Yaml.Fields service) {
    return memoryOf(service.text("mem_limit").orElse(""));
  }

  /**
   * Returns the bytes that a container with that {@code mem_limit} gets; Docker takes 0 for no
   * limit.
   */
  public static long memoryOf(String limit) {
    return Math.max(MIN_MEMORY, Quantity.bytes(limit).orElse(0));
  }

  /** Returns what a tenant may not have. */
  public List<Refusal> refusals(Predicate<String> mayUseImage) {
    List<Refusal> found = new ArrayList<>();
    BiConsumer<String, Message> refuse =
        (key, fix) -> found.add(new Refusal(key, "", 0, Message.of("policy-tenant"), fix));
    for (String name : names()) {
      check(
          service(name),
          mayUseImage,
          (key, fix) -> refuse.accept("services." + name + "." + key, fix));
    }
    Yaml.Fields volumes = model.object("volumes");
    for (String key : volumes.fields().keySet()) {
      Yaml.Fields volume = volumes.object(key);
      if (volume.get("driver_opts").isPresent()
          || volume.get("external").isPresent()
          || volume.text("name").filter(it -> !it.equals(stack + "_" + key)).isPresent()) {
        refuse.accept("volumes." + key, Message.of("fix-ordinary-volume"));
      }
    }
    if (names().size() > MAX_PARTS
        || volumes.fields().size() > MAX_PARTS
        || sites().size() > SITES) {
      refuse.accept("services", Message.of("fix-tenant-size", MAX_PARTS, SITES));
    }
    if (sites().isEmpty()
        && names().stream().anyMatch(it -> !texts(service(it), "ports").isEmpty())) {
      refuse.accept("ports", Message.of("fix-tenant-web"));
    }
    return found;
  }

  /**
   * Returns a refusal of the node's policy without the advice to ask for a grant: tenants get none.
   */
  public static Refusal withoutGrants(Refusal it) {
    return it.grants().isEmpty()
        ? it
        : new Refusal(it.key(), it.file(), it.line(), it.why(), Message.of("fix-take-it-out"));
  }

  private static void check(
      Yaml.Fields service, Predicate<String> mayUseImage, BiConsumer<String, Message> refuse) {
    if (service.get("build").isPresent()) {
      refuse.accept("build", Message.of("fix-tenant-image"));
    } else if (service.text("image").filter(mayUseImage).isEmpty()) {
      refuse.accept("image", Message.of("fix-tenant-image"));
    }
    if (!service.text("network_mode").orElse("none").matches("none|service:.*")) {
      refuse.accept("network_mode", Message.of("fix-take-it-out"));
    }
    if (!service.text("scale").orElse("1").equals("1")) {
      refuse.accept("scale", Message.of("fix-take-it-out"));
    }
    if (UnnamedVolumes.mounts(service).stream()
        .anyMatch(it -> it.kind().equals("bind") && !it.readOnly())) {
      refuse.accept("volumes", Message.of("fix-tenant-volume"));
    }
  }

  /**
   * Returns the container port of each web site, by service. A file without our labels has one per
   * service with a port.
   */
  private Map<String, String> sites() {
    boolean labelled =
        names().stream().anyMatch(it -> labels(service(it)).containsKey(LABEL + "type"));
    Map<String, String> sites = new TreeMap<>();
    for (String name : names()) {
      Map<String, String> labels = labels(service(name));
      if (!labelled
          || labels.containsKey(LABEL + "path")
          || labels.getOrDefault(LABEL + "type", "").matches("web|website")) {
        texts(service(name), "ports").stream()
            .map(TCP::matcher)
            .filter(Matcher::matches)
            .map(it -> it.group(1))
            .filter(port -> SiteLabels.matchPort(labels, port))
            .findFirst()
            .ifPresent(port -> sites.put(name, port));
      }
    }
    return sites;
  }

  /**
   * Returns the model that is executed: limited, on one firewalled bridge, and reached only by the
   * reverse proxy.
   */
  public Yaml.Fields confined() {
    int slot = Objects.requireNonNull(tenant.stacks().get(stack));
    int port = FIRST_PORT + SITES * slot;
    Map<String, String> sites = sites();
    Yaml.Fields services = EMPTY;
    for (String name : names()) {
      Yaml.Fields service = limited(service(name));
      Map<String, String> labels = labels(service);
      labels.remove(LABEL + "openid");
      labels.remove(LABEL + "type");
      if (sites.containsKey(name)) {
        // A type is a host name too, and other nodes act on some types.
        labels.put(LABEL + "type", "hosted-app");
        labels.putIfAbsent(LABEL + "path", "/");
        service =
            service.with(
                "ports", items(Stream.of("127.0.0.1:" + port++ + ":" + sites.get(name) + "/tcp")));
      }
      if (service.get("network_mode").isEmpty()) {
        service =
            service.with(
                "networks", EMPTY.with("default", aliases(service(name).object("networks"))));
      }
      services = services.with(name, service.with("labels", fields(labels)));
    }
    Yaml.Fields bridge = EMPTY.with("driver_opts", fields(Map.of(BRIDGE_NAME, BRIDGE + slot)));
    return model.with("services", services).with("networks", EMPTY.with("default", bridge));
  }

  /** Processors and processes follow the memory, so that one sum bounds all three. */
  private Yaml.Fields limited(Yaml.Fields service) {
    long memory = memory(service);
    double share = tenant.quota().millicpus() * ((double) memory / tenant.quota().memory());
    long millicpus =
        (long) Math.max(10, Math.min(share, 1000 * Quantity.cpus(service.text("cpus").orElse(""))));
    long pids =
        Math.max(1, Math.min(memory >> 20, Quantity.count(service.text("pids_limit").orElse(""))));
    Map<String, Yaml.Field> kept = new LinkedHashMap<>(service.fields());
    kept.keySet().removeAll(DROPPED);
    kept.computeIfPresent("stop_grace_period", (key, any) -> new Yaml.Field(0, Yaml.quoted("30s")));
    return new Yaml.Fields(0, kept)
        .with("mem_limit", Yaml.plain(Long.toString(memory)))
        .with("memswap_limit", Yaml.plain(Long.toString(memory)))
        .with("cpus", Yaml.plain(BigDecimal.valueOf(millicpus, 3).toPlainString()))
        .with("pids_limit", Yaml.plain(Long.toString(pids)))
        .with("oom_score_adj", Yaml.plain("500"))
        .with("security_opt", items(Stream.of("no-new-privileges:true")))
        .with(
            "cap_add",
            items(
                texts(service, "cap_add").stream()
                    .filter(
                        it ->
                            CAPABILITIES.stream()
                                .noneMatch(it.toUpperCase(Locale.ROOT)::contains))))
        .with(
            "cap_drop",
            items(Stream.concat(texts(service, "cap_drop").stream(), CAPABILITIES.stream())))
        .with(
            "logging",
            fields(Map.of("driver", "json-file"))
                .with("options", fields(Map.of("max-size", "1m", "max-file", "2"))));
  }

  private static Yaml.Fields aliases(Yaml.Fields networks) {
    return EMPTY.with(
        "aliases",
        items(
            networks.fields().keySet().stream()
                .flatMap(it -> texts(networks.object(it), "aliases").stream())));
  }

  private static Map<String, String> labels(Yaml.Fields service) {
    Map<String, String> all = new TreeMap<>();
    Yaml.Fields labels = service.object("labels");
    labels.fields().keySet().forEach(key -> all.put(key, labels.text(key).orElse("")));
    return all;
  }

  private static List<String> texts(Yaml.Fields parent, String key) {
    return parent.get(key).orElse(null) instanceof Yaml.Items list
        ? list.items().stream().flatMap(it -> Yaml.text(it).stream()).toList()
        : List.of();
  }

  private static Yaml items(Stream<String> texts) {
    return new Yaml.Items(0, texts.distinct().<Yaml>map(Yaml::quoted).toList());
  }

  private static Yaml.Fields fields(Map<String, String> texts) {
    Map<String, Yaml.Field> all = new TreeMap<>();
    texts.forEach((key, text) -> all.put(key, new Yaml.Field(0, Yaml.quoted(text))));
    return new Yaml.Fields(0, all);
  }
}
