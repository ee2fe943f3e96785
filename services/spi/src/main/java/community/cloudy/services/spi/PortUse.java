package community.cloudy.services.spi;

/**
 * A port that must be open to others. The manual's firewall table, the reachability check, the
 * router's port mappings and tunnels follow from these.
 *
 * @param port 0 if it is turned off
 * @param last the end of a range, or {@code port}; ranges are listed but not checked
 * @param purpose in English, for the manual
 * @param setting the key that changes it, below the module's; may be empty
 */
public record PortUse(
    int port,
    int last,
    Protocol protocol,
    Audience audience,
    Tunnel tunnel,
    String purpose,
    String setting) {
  /** The transport. */
  public enum Protocol {
    TCP,
    UDP
  }

  /** Who connects. */
  public enum Audience {
    /** Other nodes. */
    NODES,
    /** People's devices in the community. */
    USERS,
    /** Nobody needs it open: nodes use the module through the peer port. */
    OPTIONAL,
    /** The Internet; neighbours cannot check that. */
    INTERNET
  }

  /** What becomes of it while the node is reached through a neighbour. */
  public enum Tunnel {
    /** It is closed to other nodes. */
    CLOSED,
    /**
     * The tunnel carries it. Only for TCP that is encrypted end to end, and trusts no source
     * address.
     */
    CARRIED,
    /** It is closed, but what is announced at it is used through another port. */
    BYPASSED
  }

  /** Returns a TCP port. */
  public static PortUse tcp(int port, Audience audience, String purpose, String setting) {
    return new PortUse(port, port, Protocol.TCP, audience, Tunnel.CLOSED, purpose, setting);
  }

  /** Returns a UDP port. */
  public static PortUse udp(int port, Audience audience, String purpose, String setting) {
    return new PortUse(port, port, Protocol.UDP, audience, Tunnel.CLOSED, purpose, setting);
  }

  /** Returns the range from this port to {@code end}. */
  public PortUse upTo(int end) {
    return new PortUse(port, end, protocol, audience, tunnel, purpose, setting);
  }

  /** Returns a copy that a tunnel treats otherwise. */
  public PortUse with(Tunnel other) {
    return new PortUse(port, last, protocol, audience, other, purpose, setting);
  }
}
