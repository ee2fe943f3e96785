package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.access.Openings;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A port that a stack publishes.
 *
 * @param port the node's; empty while Docker has yet to choose it; {@link #HOST} for a container on
 *     the host's network, which opens whatever it likes
 * @param containerPort where it leads
 */
public record StackPort(
    String service, String port, String containerPort, String protocol, State state) {
  /** Stands for all ports of a container on the host's network. */
  public static final String HOST = "host";

  private static final Pattern CHOICE =
      Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?(?:/(tcp|udp|sctp))?");

  /** Who reaches it, and why. */
  public enum State {
    /** The network, because the stack is public. */
    OPEN,
    /** Only the node, because the stack is private. */
    CLOSED,
    /** Only the node, because the stack's files say so. */
    LOOPBACK,
    /** The network, because an admin has said so. */
    EXCEPTION,
    /** The network, although the stack is private. */
    EXPOSED
  }

  /** Returns it as people type it, such as {@code 2222} or {@code 5353/udp}. */
  public String label() {
    return protocol.equals("tcp") ? port : port + "/" + protocol;
  }

  String key() {
    return Openings.port(service, containerPort, protocol);
  }

  /** Tells whether {@code choice} means it: a label, a range of ports, or {@code all}. */
  boolean isMeantBy(String choice) {
    String text = choice.strip().toLowerCase(Locale.ROOT);
    if (text.equals("all") || text.equals(HOST)) {
      return text.equals("all") || port.equals(HOST);
    }
    Matcher parts = CHOICE.matcher(text);
    if (!parts.matches()) {
      throw new StackException(Code.INVALID, Message.of("stack-port-form", choice));
    }
    int first = Integer.parseInt(parts.group(1));
    int last = parts.group(2) == null ? first : Integer.parseInt(parts.group(2));
    return port.matches("[0-9]+")
        && first <= Integer.parseInt(port)
        && Integer.parseInt(port) <= last
        && (parts.group(3) == null || parts.group(3).equals(protocol));
  }
}
