package community.cloudy.containers.stacks.model;

import community.cloudy.containers.engine.Configuration;
import community.cloudy.containers.engine.ContainerDetail;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.settings.Hosts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the names and addresses of a service in its networks with those of its container.
 *
 * @param joined the keys of the service's networks, by the engine's names for them
 */
record NetworkComparison(
    Yaml.Fields service, ContainerDetail made, Configuration own, Map<String, String> joined) {
  /** Returns the keys of the service that would have another value. */
  Stream<String> differing() {
    if (service.get("network_mode").isPresent()) {
      boolean bridge = service.text("network_mode").orElse("").equals("bridge");
      return Stream.of("network_mode")
          .filter(any -> bridge && !own.endpoints().containsKey("bridge"));
    }
    Map<String, Boolean> same = new TreeMap<>();
    same.put("networks", own.endpoints().keySet().containsAll(joined.keySet()));
    same.put("links", hasLinks());
    // Compose 2 does not pass it to an older engine, and a newer one also shows one that it chose.
    same.put(
        "mac_address",
        own.mac().isEmpty()
            || service
                .text("mac_address")
                .orElse(own.mac())
                .replace('-', ':')
                .equalsIgnoreCase(own.mac()));
    own.endpoints()
        .forEach(
            (name, endpoint) -> {
              String key = joined.get(name);
              if (key != null) {
                Yaml.Fields written = service.object("networks").object(key);
                String at = "networks." + key + ".";
                same.put(
                    at + "aliases",
                    chosen(written.texts("aliases")).equals(chosen(endpoint.aliases())));
                same.put(
                    at + "ipv4_address",
                    written.text("ipv4_address").orElse("").equals(endpoint.ipv4()));
                same.put(
                    at + "ipv6_address",
                    normal(written.text("ipv6_address").orElse(""))
                        .equals(normal(endpoint.ipv6())));
              }
            });
    return same.entrySet().stream().filter(it -> !it.getValue()).map(Map.Entry::getKey);
  }

  /** Leaves out the container's own names and ids, which Compose or the engine adds. */
  private Set<String> chosen(List<String> aliases) {
    List<String> names =
        List.of("", made.summary().service(), made.summary().name(), own.hostname());
    return aliases.stream()
        .filter(it -> !names.contains(it.replaceFirst("^[0-9a-f]{12}(_|$)", "")))
        .collect(Collectors.toSet());
  }

  /** Compose links a container under several names of its own, so only those of the files count. */
  private boolean hasLinks() {
    return service.texts("links").stream()
        .filter(it -> it.contains(":"))
        .map(it -> it.substring(it.indexOf(':')))
        .allMatch(
            alias ->
                own.endpoints().values().stream()
                    .flatMap(it -> it.links().stream())
                    .anyMatch(it -> it.endsWith(alias)));
  }

  private static String normal(String ipv6) {
    try {
      return Hosts.address(ipv6).getHostAddress();
    } catch (IllegalArgumentException e) {
      return ipv6;
    }
  }
}
