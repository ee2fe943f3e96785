package community.cloudy.services.spi;

import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.store.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What front doors and relays say to each other, as attributes of their signed announcements: a
 * door asks relays for public names, and a relay tells which it leads to whom.
 */
public final class Relays {
  /** What a relay is announced as. */
  public static final String TYPE = "relay";

  /** Characters of a list. */
  public static final int MOST = 200;

  /** Names that one relay can tell of. */
  public static final int MOST_LED = 28;

  /** The attribute of a relay with what public names must lead to. */
  public static final String PUBLIC = "public";

  /** The attribute of a reverse proxy with the relays that it asks. */
  public static final String ASKED = "outside.relays";

  private static final String NAMES = "outside";
  private static final String PORT = "outside.port";
  private static final String LEADS = "leads";
  private static final Pattern NAME =
      Pattern.compile("(?:[a-z0-9][a-z0-9-]{0,62}\\.){1,10}[a-z][a-z0-9-]{1,62}");

  private Relays() {}

  /** A node's wish that a name leads to one of its ports. */
  public record Wish(String node, NodeKey key, String name, int port) {}

  /** Tells whether a public name can be so. */
  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /** Returns the attributes by which a door asks. */
  public static Map<String, String> asking(List<String> names, List<String> relays, int port) {
    return names.isEmpty() || relays.isEmpty()
        ? Map.of()
        : Map.of(
            NAMES,
            String.join(",", names),
            ASKED,
            String.join(",", relays),
            PORT,
            Integer.toString(port));
  }

  /** Returns what a service asks of the relay of that node. */
  public static List<Wish> wishes(Service door, String relay) {
    String port = door.offer().attributes().getOrDefault(PORT, "");
    if (door.key().isEmpty()
        || door.elsewhere()
        || !list(door, ASKED).contains(relay)
        || !port.matches("[1-9][0-9]{0,4}")
        || Integer.parseInt(port) > 0xffff) {
      return List.of();
    }
    return list(door, NAMES).stream()
        .filter(Relays::isName)
        .map(name -> new Wish(door.node(), door.key().get(), name, Integer.parseInt(port)))
        .toList();
  }

  /**
   * Returns the wish of a door behind a tunnel for all its names in the community, as {@code
   * *.NODE.ZONE}.
   */
  public static Optional<Wish> communityNames(Service door) {
    return names(door, "zone", "https");
  }

  /** Returns the same for its names in the community's public zone. */
  public static Optional<Wish> publicNames(Service door) {
    return names(door, "public_zone", "public_https");
  }

  private static Optional<Wish> names(Service door, String zoneKey, String portKey) {
    String port = door.offer().attributes().getOrDefault(portKey, "");
    return Labels.ofNode(door.node())
        .map(label -> label + "." + door.offer().attributes().getOrDefault(zoneKey, ""))
        .filter(
            name ->
                door.offer().type().equals("door")
                    && isName(name)
                    && port.matches("[1-9][0-9]{0,4}"))
        .flatMap(
            name ->
                door.key()
                    .map(key -> new Wish(door.node(), key, "*." + name, Integer.parseInt(port))));
  }

  /** Returns the attribute by which a relay tells what it leads where. */
  public static Map<String, String> leading(List<Wish> led) {
    return Map.of(
        LEADS, led.stream().map(it -> mark(it.node(), it.name())).collect(Collectors.joining(",")));
  }

  /** Tells whether a relay says that it leads a name to a node. */
  public static boolean leads(Service relay, String node, String name) {
    return list(relay, LEADS).contains(mark(node, name));
  }

  private static String mark(String node, String name) {
    return Sha256.of((node + " " + name).getBytes(StandardCharsets.UTF_8)).substring(0, 8);
  }

  private static List<String> list(Service service, String attribute) {
    return List.of(service.offer().attributes().getOrDefault(attribute, "").split(",", -1));
  }
}
