package community.cloudy.agent.setup;

import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.identity.Identity;
import community.cloudy.agent.identity.MachineName;
import community.cloudy.agent.identity.NodeName;
import community.cloudy.base.Message;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.serf.HostAddress;
import java.net.Inet4Address;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a machine has that a node can use.
 *
 * @param addresses IPv4 by the name of its interface, those that others can use
 * @param engine the socket of the container engine, if it is there
 * @param programs path by name, of those that modules run and that are there
 * @param legacy whether an older Cloudy was set up here
 * @param nodeName that the node has since its first start
 */
public record Surroundings(
    Map<String, String> addresses,
    Optional<Path> engine,
    Map<String, Path> programs,
    boolean legacy,
    Optional<String> nodeName) {
  /** Setup writes no {@code node.data}. */
  private static final String STATE = "var/lib/cloudy";

  private static final List<String> PROGRAMS =
      List.of("syncthing", "squid", "named", "ffmpeg", "fping", "docker-compose");
  private static final List<String> FOLDERS = List.of("usr/bin", "usr/sbin", "usr/local/bin");

  /** Copies the maps. */
  public Surroundings {
    addresses = new TreeMap<>(addresses);
    programs = new LinkedHashMap<>(programs);
  }

  /**
   * Looks around; what cannot be read is not there.
   *
   * @param root where the machine's files are, {@code /} but in tests
   */
  public static Surroundings look(Path root) {
    Map<String, Path> programs = new LinkedHashMap<>();
    for (String program : PROGRAMS) {
      FOLDERS.stream()
          .map(folder -> root.resolve(folder).resolve(program))
          .filter(Files::isExecutable)
          .findFirst()
          .ifPresent(path -> programs.put(program, path));
    }
    return new Surroundings(
        ownAddresses(),
        Optional.of(root.resolve("var/run/docker.sock")).filter(Files::exists),
        programs,
        Files.exists(root.resolve("etc/avahi-ps-serf.conf")),
        new NodeName(root.resolve(STATE)).stored());
  }

  /** Returns why the node of this machine cannot take that name. */
  public static Optional<Message> nameRefusal(Path root, String name) {
    return new NodeName(root.resolve(STATE)).refusal(name);
  }

  /** Returns the machine's addresses as {@link #addresses} has them, and looks for nothing else. */
  public static Map<String, String> ownAddresses() {
    Map<String, String> addresses = new TreeMap<>();
    for (HostAddress each : HostNetwork.current().reachable()) {
      if (each.address() instanceof Inet4Address) {
        addresses.putIfAbsent(each.link(), each.address().getHostAddress());
      }
    }
    return addresses;
  }

  /** Returns which of the programs are not there. */
  public List<String> missing() {
    List<String> missing = new ArrayList<>(PROGRAMS);
    missing.removeAll(programs.keySet());
    return missing;
  }

  /** Returns the name to offer: the one the node has, else the machine's. */
  public String usualName() {
    return nodeName.orElseGet(MachineName::get);
  }

  /**
   * Returns the fingerprint of the node that {@code config} describes; empty before its first
   * start.
   */
  public static String fingerprint(Path root, Path config) {
    Path data =
        new ConfigFiles(Optional.of(config), List.of()).glance().node().data().toAbsolutePath();
    return Identity.fingerprintIn(root.resolve(Path.of("/").relativize(data))).orElse("");
  }
}
