package community.cloudy.containers.stacks;

import community.cloudy.containers.engine.PublishedPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ports on which something listens, as the kernel lists them: that takes no right to have them,
 * and tells of which address they are.
 */
final class TakenPorts {
  private static final List<Path> TABLES =
      List.of(
          Path.of("/proc/net/tcp"),
          Path.of("/proc/net/tcp6"),
          Path.of("/proc/net/udp"),
          Path.of("/proc/net/udp6"));

  /** Number, own address and port, other address and port, state. */
  private static final Pattern SOCKET =
      Pattern.compile(
          "\\s*\\d+: ([0-9A-F]{8}|[0-9A-F]{32}):([0-9A-F]{4}) [0-9A-F]+:([0-9A-F]{4}) [0-9A-F]{2}"
              + " .*");

  private final Set<String> taken;

  private TakenPorts(Set<String> taken) {
    this.taken = taken;
  }

  /** Looks which there are now; none where the kernel does not tell. */
  static TakenPorts now() {
    Set<String> taken = new HashSet<>();
    for (Path table : TABLES) {
      taken.addAll(of(lines(table)).taken);
    }
    return new TakenPorts(taken);
  }

  private static List<String> lines(Path table) {
    try {
      return Files.readAllLines(table);
    } catch (IOException e) {
      // Without IPv6 there is no such table.
      return List.of();
    }
  }

  static TakenPorts of(List<String> lines) {
    Set<String> taken = new HashSet<>();
    for (String line : lines) {
      Matcher socket = SOCKET.matcher(line);
      // What has nobody at its other end listens.
      if (socket.matches() && socket.group(3).equals("0000")) {
        taken.add(address(socket.group(1)) + " " + Integer.parseInt(socket.group(2), 16));
      }
    }
    return new TakenPorts(taken);
  }

  /** Tells whether {@code port} can be had on {@code address}. */
  boolean isFree(String address, int port) {
    boolean everywhere = PublishedPort.meansAll(address);
    return taken.stream()
        .noneMatch(
            one ->
                one.equals(address + " " + port)
                    || one.equals(" " + port)
                    || (everywhere && one.endsWith(" " + port)));
  }

  /**
   * The kernel writes each four bytes of an address backwards; all addresses are written as none.
   */
  private static String address(String hex) {
    byte[] bytes = HexFormat.of().parseHex(hex);
    for (int i = 0; i < bytes.length; i += 4) {
      swap(bytes, i, i + 3);
      swap(bytes, i + 1, i + 2);
    }
    try {
      java.net.InetAddress address = java.net.InetAddress.getByAddress(bytes);
      return address.isAnyLocalAddress() ? "" : address.getHostAddress();
    } catch (java.net.UnknownHostException e) {
      throw new IllegalStateException(hex, e);
    }
  }

  private static void swap(byte[] bytes, int one, int other) {
    byte kept = bytes[one];
    bytes[one] = bytes[other];
    bytes[other] = kept;
  }
}
