package community.cloudy.containers.stacks.model;

import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.Quantity;
import community.cloudy.containers.policy.Yaml;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares what a service may have of the node with what its container has. What the engine or the
 * policy adds by itself is no difference.
 *
 * @param hostConfig the container's, by the engine's keys
 */
record HostComparison(Yaml.Fields service, Map<String, Object> hostConfig) {
  /** Docker's name for each list or mapping of a service. */
  private static final Map<String, String> SETS =
      Map.of(
          "cap_add", "CapAdd",
          "cap_drop", "CapDrop",
          "dns", "Dns",
          "dns_opt", "DnsOptions",
          "dns_search", "DnsSearch",
          "extra_hosts", "ExtraHosts",
          "group_add", "GroupAdd",
          "sysctls", "Sysctls");

  /** The policy refuses these keys, so no container that is made from the files has them. */
  private static final Map<String, String> REFUSED =
      Map.of(
          "cgroup_parent", "CgroupParent",
          "cpu_quota", "CpuQuota",
          "device_cgroup_rules", "DeviceCgroupRules",
          "gpus", "DeviceRequests",
          "oom_kill_disable", "OomKillDisable",
          "storage_opt", "StorageOpt");

  private static final Map<String, String> NAMESPACES =
      Map.of(
          "ipc", "IpcMode",
          "network_mode", "NetworkMode",
          "pid", "PidMode",
          "userns_mode", "UsernsMode",
          "uts", "UTSMode");

  private static final long USUAL_SHM_SIZE = 64L << 20;

  /** Returns the keys of the service that would have another value. */
  Stream<String> differing() {
    Map<String, Boolean> same = new TreeMap<>();
    SETS.forEach((key, theirs) -> same.put(key, written(key).equals(entries(host(theirs)))));
    REFUSED.forEach(
        (key, theirs) -> same.put(key, host(theirs).toString().matches("|0|false|\\[]|\\{}")));
    NAMESPACES.forEach(
        (key, theirs) ->
            same.put(key, sharing(text(key)).equals(sharing(host(theirs).toString()))));
    same.put("privileged", isOn("privileged") == host("Privileged").equals(true));
    same.put("read_only", isOn("read_only") == host("ReadonlyRootfs").equals(true));
    same.put("restart", hasRestart());
    same.put("tmpfs", places(written("tmpfs")).equals(places(entries(host("Tmpfs")))));
    same.put("devices", hasDevices());
    same.put(
        "security_opt",
        chosen(written("security_opt")).equals(chosen(entries(host("SecurityOpt")))));
    same.put(
        "ulimits", service.object("ulimits").fields().keySet().stream().allMatch(this::hasUlimit));
    same.put("logging", hasLogging());
    same.put("cpuset", text("cpuset").equals(host("CpusetCpus")));
    same.put("cpu_shares", amount("cpu_shares") == number("CpuShares"));
    same.put("oom_score_adj", amount("oom_score_adj") == number("OomScoreAdj"));
    limits(same);
    return same.entrySet().stream().filter(it -> !it.getValue()).map(Map.Entry::getKey);
  }

  /** Where the container has no limit, the policy adds one in any case, or the kernel has none. */
  private void limits(Map<String, Boolean> same) {
    Map.of(
            "mem_limit", "Memory",
            "mem_reservation", "MemoryReservation",
            "mem_swappiness", "MemorySwappiness",
            "pids_limit", "PidsLimit")
        .forEach(
            (key, theirs) -> same.put(key, number(theirs) <= 0 || amount(key) == number(theirs)));
    // By itself the engine allows as much swap as memory.
    long swap = number("MemorySwap");
    same.put(
        "memswap_limit",
        swap <= 0 || swap == 2 * number("Memory") || swap == amount("memswap_limit"));
    long shared = number("ShmSize");
    same.put(
        "shm_size",
        shared == 0 || Quantity.bytes(text("shm_size")).orElse(USUAL_SHM_SIZE) == shared);
    long cpus = number("NanoCpus");
    same.put("cpus", cpus == 0 || Math.abs(Quantity.cpus(text("cpus")) - cpus / 1e9) < 0.001);
  }

  /** Returns with whom a namespace is shared; empty for one of the container's own. */
  private static String sharing(String mode) {
    String kind = mode.replaceFirst("^(service|container):.*", ":");
    return List.of("host", "none", ":").contains(kind) ? kind : "";
  }

  private boolean hasRestart() {
    Map<?, ?> policy = mapping(host("RestartPolicy"));
    String running = field(policy, "Name") + ":" + field(policy, "MaximumRetryCount");
    return retries(text("restart")).equals(retries(running));
  }

  private static String retries(String restart) {
    return restart.replaceFirst(":0?$", "").replaceFirst("^no$", "");
  }

  private boolean hasDevices() {
    Set<String> written =
        service.texts("devices").stream()
            .map(it -> it.replaceFirst(":[rwm]+$", ""))
            .map(it -> it.contains(":") ? it : it + ":" + it)
            .collect(Collectors.toSet());
    return mappings("Devices")
        .map(it -> field(it, "PathOnHost") + ":" + field(it, "PathInContainer"))
        .collect(Collectors.toSet())
        .equals(written);
  }

  /** Leaves out what the engine or the policy adds, and what the engine keeps in another form. */
  private static Set<String> chosen(Set<String> options) {
    return options.stream()
        .filter(it -> !it.matches("no-new-privileges.*|label:disable|systempaths:.*"))
        .map(it -> it.replaceFirst("(?s)^seccomp:(?!unconfined$).*", "seccomp"))
        .collect(Collectors.toSet());
  }

  /** Those that only the container has may be the engine's defaults. */
  private boolean hasUlimit(String name) {
    Yaml.Fields all = service.object("ulimits");
    String soft = all.text(name).or(() -> all.object(name).text("soft")).orElse("0");
    String hard = all.text(name).or(() -> all.object(name).text("hard")).orElse("0");
    return mappings("Ulimits")
        .map(it -> List.of(field(it, "Name"), field(it, "Soft"), field(it, "Hard")))
        .anyMatch(List.of(name, soft, hard)::equals);
  }

  /**
   * Only what the files add to the policy's defaults counts: the engine has defaults of its own.
   */
  private boolean hasLogging() {
    Map<?, ?> running = mapping(host("LogConfig"));
    Yaml.Fields written = service.object("logging");
    Yaml.Fields usual = Policy.usualLogging();
    return hasAdded(written, usual, "driver", field(running, "Type"))
        && written.object("options").fields().keySet().stream()
            .allMatch(
                key ->
                    hasAdded(
                        written.object("options"),
                        usual.object("options"),
                        key,
                        field(mapping(running.get("Config")), key)));
  }

  private static boolean hasAdded(
      Yaml.Fields written, Yaml.Fields usual, String key, String running) {
    return written.text(key).equals(usual.text(key))
        || written.text(key).orElse(running).equals(running);
  }

  private Set<String> written(String key) {
    Yaml.Fields mapping = service.object(key);
    return normal(
        Stream.concat(
            mapping.fields().keySet().stream().map(it -> it + ":" + mapping.text(it).orElse("")),
            service.texts(key).stream()));
  }

  private static Set<String> entries(Object value) {
    if (value instanceof Map<?, ?> mapping) {
      return normal(mapping.entrySet().stream().map(it -> it.getKey() + ":" + it.getValue()));
    }
    return value instanceof Collection<?> list
        ? normal(list.stream().map(String::valueOf))
        : Set.of();
  }

  /** Without their options: the policy adds a size. */
  private static Set<String> places(Set<String> tmpfs) {
    return tmpfs.stream().map(it -> it.split(":", 2)[0]).collect(Collectors.toSet());
  }

  private static Set<String> normal(Stream<String> entries) {
    return entries
        .map(it -> it.replace('=', ':').replaceAll("^CAP_|[\\[\\]]", ""))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private boolean isOn(String key) {
    return text(key).equals("true");
  }

  private String text(String key) {
    return service.text(key).orElse("");
  }

  private long amount(String key) {
    return Quantity.bytes(text(key)).orElse(0);
  }

  private Object host(String key) {
    return hostConfig.getOrDefault(key, "");
  }

  private Stream<Map<?, ?>> mappings(String key) {
    return host(key) instanceof List<?> all
        ? all.stream().map(HostComparison::mapping)
        : Stream.empty();
  }

  private static Map<?, ?> mapping(@Nullable Object value) {
    return value instanceof Map<?, ?> fields ? fields : Map.of();
  }

  private static String field(Map<?, ?> mapping, String key) {
    return Objects.toString(mapping.get(key), "");
  }

  private long number(String key) {
    return host(key) instanceof Number number ? number.longValue() : 0;
  }
}
