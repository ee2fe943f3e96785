package community.cloudy.containers.engine;

import community.cloudy.base.Message;

/**
 * A port of the node that leads into a container.
 *
 * @param address the node's address it listens on; empty means the engine's default, in general all
 * @param port the node's port; 0 in a request means any that is free
 * @param containerPort where it leads
 * @param protocol of both
 */
public record PublishedPort(String address, int port, int containerPort, Protocol protocol) {
  private static final int MAX_PORT = 65535;

  /** Checks the ranges. */
  public PublishedPort {
    if (port < 0 || port > MAX_PORT || containerPort < 1 || containerPort > MAX_PORT) {
      throw Names.invalid(Message.of("part-port"), Message.of("port-bounds"));
    }
    if (!address.matches("[0-9A-Fa-f.:]{0,45}")) {
      throw Names.invalid(Message.of("part-port-address"), Message.of("must-be-ip-address"));
    }
  }

  /** Returns whether only programs on the node reach it. */
  public boolean isOnLoopback() {
    return isLoopback(address);
  }

  /** Returns the same of an address without brackets. */
  public static boolean isLoopback(String address) {
    return address.startsWith("127.") || address.equals("::1");
  }

  /** Returns whether anybody who reaches the node reaches it. */
  public boolean isOnAllAddresses() {
    return meansAll(address);
  }

  /** Tells whether Docker publishes on all addresses when it is given this one. */
  public static boolean meansAll(String address) {
    return address.isEmpty() || address.equals("0.0.0.0") || address.equals("::");
  }
}
