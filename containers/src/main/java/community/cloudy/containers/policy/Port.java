package community.cloudy.containers.policy;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A published port, or a range of them.
 *
 * @param address the node's, without brackets; empty for all
 * @param published the node's port or range; empty if the engine chooses
 * @param target the container's port or range
 */
public record Port(String address, String published, String target, String protocol) {
  private static final String NUMBERS = "[0-9]{1,5}(?:-[0-9]{1,5})?";
  private static final Pattern SHORT =
      Pattern.compile(
          "(?:(\\[[0-9a-fA-F:.]+\\]|[0-9]+(?:\\.[0-9]+){3}|[0-9a-fA-F:]*::[0-9a-fA-F:]*):)?(?:("
              + NUMBERS
              + ")?:)?("
              + NUMBERS
              + ")(?:/(tcp|udp|sctp))?");

  /** Reads an entry of a service's ports; empty if it is not in the short syntax. */
  public static Optional<Port> of(Yaml entry) {
    return Yaml.text(entry).flatMap(Port::parse);
  }

  static Optional<Port> parse(String text) {
    Matcher matcher = SHORT.matcher(text);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    String address = matcher.group(1) == null ? "" : matcher.group(1).replaceAll("[\\[\\]]", "");
    String published = matcher.group(2) == null ? "" : matcher.group(2);
    String protocol = matcher.group(4) == null ? "tcp" : matcher.group(4);
    return Optional.of(new Port(address, published, matcher.group(3), protocol));
  }

  /** Returns the same on another address. */
  public Port on(String other) {
    return new Port(other, published, target, protocol);
  }

  /** Returns it as the policy writes it. */
  public Yaml yaml() {
    return Yaml.quoted(toString());
  }

  @Override
  public String toString() {
    String ip = address.contains(":") ? "[" + address + "]" : address;
    return ip + ":" + published + ":" + target + "/" + protocol;
  }
}
