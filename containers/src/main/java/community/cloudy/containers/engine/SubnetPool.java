package community.cloudy.containers.engine;

import community.cloudy.settings.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The IPv4 range from which stacks get their subnets. Docker's own pools give each network a /16,
 * which hides every community device in it from this node.
 *
 * @param range from a /8 to a /26
 * @param reserved addresses that must stay reachable, such as the members'
 */
public record SubnetPool(Network range, Supplier<List<InetAddress>> reserved) {
  /** The end of 172.16.0.0/12, which apps expect Docker to use, and which Docker takes last. */
  public static final Network DEFAULT = Network.parse("172.31.240.0/20");

  private static final int SMALLEST = 26;

  /** A route to more than this is a way to the whole community, not to a network in use. */
  private static final int WIDEST_ROUTE = 16;

  /** Checks the range. */
  public SubnetPool {
    if (!(range.base() instanceof Inet4Address)
        || range.length() < 8
        || range.length() > SMALLEST) {
      throw new IllegalArgumentException(
          "must be an IPv4 network from /8 to /26, such as 172.31.240.0/20");
    }
  }

  /** Returns the prefix length for so many containers, with room to replace each of them. */
  public static int prefixFor(long containers) {
    return Math.min(SMALLEST, Long.numberOfLeadingZeros(2 * containers + 2) - 32);
  }

  /** Returns the first subnet that overlaps none of {@code used}, no route and nothing reserved. */
  public Optional<Network> free(int prefix, List<String> used) {
    if (prefix < range.length()) {
      return Optional.empty();
    }
    List<Network> taken =
        Stream.of(
                used.stream().filter(it -> !it.isEmpty()).map(Network::parse),
                routes().stream(),
                reserved.get().stream().filter(range::holds).map(it -> new Network(it, 32)))
            .flatMap(it -> it)
            .toList();
    int first = ByteBuffer.wrap(range.base().getAddress()).getInt();
    return IntStream.range(0, 1 << (prefix - range.length()))
        .mapToObj(i -> network(first + (i << (32 - prefix)), prefix))
        .filter(one -> taken.stream().noneMatch(it -> it.holds(one.base()) || one.holds(it.base())))
        .findFirst();
  }

  /**
   * Returns the gateways that the first networks get, for apps that must know theirs beforehand.
   */
  public List<String> firstGateways() {
    int first = ByteBuffer.wrap(range.base().getAddress()).getInt();
    return IntStream.range(0, Math.min(32, 1 << (SMALLEST - range.length())))
        .mapToObj(i -> gateway(network(first + (i << (32 - SMALLEST)), SMALLEST)))
        .toList();
  }

  /** Returns the first address of a subnet, which Docker would choose too. */
  static String gateway(Network subnet) {
    return network(ByteBuffer.wrap(subnet.base().getAddress()).getInt() + 1, 32).toString();
  }

  private static List<Network> routes() {
    try (Stream<String> lines =
        Files.lines(Path.of("/proc/net/route"), StandardCharsets.ISO_8859_1)) {
      return lines
          .skip(1)
          .map(line -> line.split("\t", -1))
          .map(row -> network(number(row[1]), Integer.bitCount(number(row[7]))))
          .filter(it -> it.length() >= WIDEST_ROUTE)
          .toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of();
    }
  }

  /** The kernel prints an address as the processor reads its bytes. */
  private static int number(String hex) {
    int read = Integer.parseUnsignedInt(hex, 16);
    return ByteOrder.nativeOrder().equals(ByteOrder.BIG_ENDIAN) ? read : Integer.reverseBytes(read);
  }

  private static Network network(int base, int prefix) {
    return Network.parse(
        "%s.%s.%s.%s/%s"
            .formatted(base >>> 24, (base >> 16) & 255, (base >> 8) & 255, base & 255, prefix));
  }
}
