package community.cloudy.containers.engine;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of an image or a container that do not concern the node. A container has those of
 * its image wherever it was given none. A text that is not set is empty.
 *
 * @param healthTest the health check as the engine has it: {@code CMD}, {@code CMD-SHELL} or {@code
 *     NONE}, then the command
 * @param healthNumbers the check's times in nanoseconds and its retries, by the engine's keys
 * @param endpoints by the network's name; an image has none
 */
public record Configuration(
    Program program,
    Map<String, String> labels,
    String hostname,
    String domainname,
    String mac,
    boolean openStdin,
    String stopSignal,
    Optional<Duration> stopTimeout,
    List<String> healthTest,
    Map<String, Long> healthNumbers,
    Map<String, Endpoint> endpoints) {
  /**
   * A container's place in one network.
   *
   * @param links each as {@code container:alias}
   * @param ipv4 the address that was asked for, not one that the engine chose; so is {@code ipv6}
   */
  public record Endpoint(List<String> aliases, List<String> links, String ipv4, String ipv6) {}

  /** Reads the inspection of either. */
  static Configuration read(Raw inspection) {
    Raw config = inspection.object("Config");
    Raw health = config.object("Healthcheck");
    Map<String, Long> numbers = new LinkedHashMap<>();
    health.values().keySet().forEach(key -> numbers.put(key, health.number(key)));
    numbers.remove("Test");
    Raw networks = inspection.object("NetworkSettings").object("Networks");
    Map<String, Endpoint> endpoints = new LinkedHashMap<>();
    networks
        .values()
        .keySet()
        .forEach(name -> endpoints.put(name, endpoint(networks.object(name))));
    return new Configuration(
        ContainerReader.program(config, inspection.object("HostConfig").flag("Init")),
        Map.copyOf(config.textMap("Labels")),
        config.text("Hostname"),
        config.text("Domainname"),
        config.text("MacAddress"),
        config.flag("OpenStdin"),
        config.text("StopSignal"),
        Optional.ofNullable(config.values().get("StopTimeout"))
            .map(any -> Duration.ofSeconds(config.number("StopTimeout"))),
        health.texts("Test"),
        Map.copyOf(numbers),
        Map.copyOf(endpoints));
  }

  private static Endpoint endpoint(Raw raw) {
    Raw asked = raw.object("IPAMConfig");
    return new Endpoint(
        raw.texts("Aliases"),
        raw.texts("Links"),
        asked.text("IPv4Address"),
        asked.text("IPv6Address"));
  }
}
