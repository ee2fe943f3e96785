package community.cloudy.services.spi.carry;

import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.Catalogue;
import community.cloudy.services.spi.Labels;
import community.cloudy.services.spi.ModuleSignature;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Names below one node's that lead to another. The first has signed ahead that the second may
 * answer for them while it is silent; while it is there, its own word counts alone.
 *
 * @param node whose names they are
 * @param to who answers
 * @param labels the names below that of {@code node}; none stands for that name itself
 */
public record Delegation(String node, String to, List<String> labels) {
  /** The module that signs. */
  public static final String MODULE = "standin";

  /** The type of a node's announcement that it answers for names of another. */
  public static final String ANSWERS = "standin-for";

  /** The type of a node's announcement that another answers for names of its own. */
  public static final String AWAY = "standin-away";

  /** The attribute of {@link #ANSWERS} with the URL at which the owner can take the app over. */
  public static final String LINK = "link";

  /**
   * The attribute of {@link #AWAY} of a node that still runs the app, but that others cannot call.
   */
  public static final String UNREACHABLE = "unreachable";

  /** Checks the labels. */
  public Delegation {
    labels = List.copyOf(labels);
    if (!labels.stream().allMatch(Delegation::isLabel)) {
      throw new IllegalArgumentException("a name is no label of DNS");
    }
  }

  static boolean isLabel(String text) {
    return text.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
  }

  /** Returns what {@code node} signs for the one that has {@code key}. */
  public byte[] permit(NodeKey key) {
    return String.join("\n", "permit", node, to, text(key), String.join(",", labels))
        .getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the attributes by which {@code to} says that it answers. */
  public Map<String, String> answers(NodeKey ofNode, String signature) {
    return Map.of(
        "for", node, "names", String.join(",", labels), "key", text(ofNode), "permit", signature);
  }

  /** Returns the attributes by which {@code node} says so. */
  public Map<String, String> away() {
    return Map.of("at", to, "names", String.join(",", labels));
  }

  /** Returns a key in base64. */
  public static String text(NodeKey key) {
    return Base64.getEncoder().encodeToString(key.raw().array());
  }

  /** Reads one; throws {@code IllegalArgumentException} if it is none. */
  public static NodeKey key(String text) {
    return new NodeKey(Bytes.wrap(Base64.getDecoder().decode(text)));
  }

  /**
   * Returns the announcements that count for the DNS server of {@code self}. Whoever can ask an
   * unreachable node can also open the apps that it still runs.
   */
  public static List<Service> announcedTo(String self, Catalogue catalogue) {
    return catalogue.ofTypes(ANSWERS, AWAY).stream()
        .filter(it -> !it.node().equals(self) || !it.offer().attributes().containsKey(UNREACHABLE))
        .toList();
  }

  /** Returns those that hold now, each with the announcement of who answers. */
  public static Map<Delegation, Service> among(List<Service> services, Catalogue catalogue) {
    Map<Delegation, Service> found = new LinkedHashMap<>();
    for (Service service : services) {
      if (service.offer().type().equals(ANSWERS) && !service.elsewhere()) {
        permitted(service, catalogue)
            .filter(it -> it.isSilent(services, catalogue) || it.isSaid(services))
            .ifPresent(
                it -> {
                  found.putIfAbsent(it, service);
                  if (service.offer().attributes().containsKey(LINK)
                      && it.isSilent(services, catalogue)) {
                    // A standby with a take-over page also lists its apps at the silent node's
                    // name.
                    found.putIfAbsent(new Delegation(it.node(), it.to(), List.of()), service);
                  }
                });
      }
    }
    return found;
  }

  private static Optional<Delegation> permitted(Service service, Catalogue catalogue) {
    Map<String, String> said = service.offer().attributes();
    try {
      Delegation one =
          new Delegation(
              said.getOrDefault("for", ""),
              service.node(),
              List.of(said.getOrDefault("names", "").split(",", -1)));
      NodeKey signer = key(said.getOrDefault("key", ""));
      byte[] signature = Base64.getDecoder().decode(said.getOrDefault("permit", ""));
      // A node that never met the other would believe the first who comes with its name, too.
      return service
          .key()
          .filter(key -> !catalogue.revoked().containsKey(signer))
          .filter(key -> catalogue.key(one.node()).orElse(signer).equals(signer))
          .filter(key -> ModuleSignature.isGenuine(signer, MODULE, one.permit(key), signature))
          .map(key -> one);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Also a node that is spelt otherwise, and has the same name in DNS, outranks it. */
  private boolean isSilent(List<Service> services, Catalogue catalogue) {
    Optional<String> label = Labels.ofNode(node);
    return catalogue.address(node).isEmpty()
        && services.stream()
            .map(Service::node)
            .distinct()
            .noneMatch(it -> !it.equals(node) && Labels.ofNode(it).equals(label));
  }

  private boolean isSaid(List<Service> services) {
    return services.stream()
        .filter(it -> it.node().equals(node) && it.key().isPresent())
        .filter(it -> it.offer().type().equals(AWAY))
        .anyMatch(it -> it.offer().attributes().entrySet().containsAll(away().entrySet()));
  }
}
