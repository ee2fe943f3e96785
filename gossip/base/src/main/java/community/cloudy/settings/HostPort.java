package community.cloudy.settings;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;

/**
 * A host and a port, as written: {@code 10.1.2.3:7946}, {@code localhost:7000} or {@code
 * [2001:db8::1]:7946}. Nothing is resolved.
 *
 * @param host a name or an address; an IPv6 address without its brackets
 * @param port 0 to 65535; 0 lets the system choose
 */
public record HostPort(String host, int port) {
  /** Checks the host's characters and the port's range. */
  public HostPort {
    if (host.length() > 255 || !host.matches("[A-Za-z0-9._-]+|[0-9A-Fa-f:.]+(%[A-Za-z0-9._-]+)?")) {
      throw new InvalidValueException(Message.of("host-invalid"));
    }
    if (port < 0 || port > 65535) {
      throw new InvalidValueException(Message.of("port-out-of-range", port));
    }
  }

  /**
   * Reads {@code host:port}, or a host alone, which then has the usual port. No host before a port
   * means all addresses of this machine.
   *
   * @throws IllegalArgumentException if {@code text} is something else
   */
  public static HostPort parse(String text, int usual) {
    String written = text.strip().replaceFirst("^\\*?:(?=[0-9]+$)", "0.0.0.0:");
    if (written.matches("[0-9]*")) {
      throw new InvalidValueException(Message.of("host-port-form", usual));
    }
    try {
      return new HostPort(Hosts.address(written).getHostAddress(), usual);
    } catch (IllegalArgumentException e) {
      return parse(written.matches("[^:\\s\\p{Cntrl}]+") ? written + ":" + usual : written);
    }
  }

  /**
   * Reads {@code host:port}.
   *
   * @throws IllegalArgumentException if {@code text} is something else
   */
  public static HostPort parse(String text) {
    String written = text.strip();
    int colon = written.lastIndexOf(':');
    String host = colon < 0 ? "" : written.substring(0, colon);
    boolean bracketed = host.startsWith("[") && host.endsWith("]");
    if (host.isEmpty() || host.indexOf(':') >= 0 != bracketed) {
      throw new InvalidValueException(Message.of("host-port-brackets", text));
    }
    String digits = written.substring(colon + 1);
    if (!digits.matches("[0-9]{1,9}")) {
      throw new InvalidValueException(Message.of("port-number-missing", text));
    }
    return new HostPort(
        bracketed ? host.substring(1, host.length() - 1) : ascii(host), Integer.parseInt(digits));
  }

  /** Reads a host alone, an IPv6 address without brackets. */
  public static String host(String text) {
    return new HostPort(ascii(text.strip()), 0).host();
  }

  private static String ascii(String host) {
    return host.chars().allMatch(c -> c < 0x80) ? host : Hosts.name(host);
  }

  /** Tells whether it stands for all addresses of this machine. */
  public boolean isWildcard() {
    return host.equals("0.0.0.0") || host.equals("::");
  }

  /** Tells whether only this machine can connect to it. */
  public boolean isLoopback() {
    return host.equalsIgnoreCase("localhost")
        || host.matches("127(\\.[0-9]{1,3}){3}")
        || host.matches("(0*:)+:?0*1");
  }

  @Override
  public String toString() {
    return host.indexOf(':') < 0 ? host + ":" + port : "[" + host + "]:" + port;
  }
}
