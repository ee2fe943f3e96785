package community.cloudy.services.squid;

import community.cloudy.settings.Network;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Writes address ranges for Squid's ACLs. */
final class AddressRanges {
  private AddressRanges() {}

  /**
   * Returns a network without some addresses. A second, negated ACL would not do: it also matches a
   * name that has one of these addresses beside a forbidden one.
   */
  static List<String> without(Network network, Collection<InetAddress> left) {
    List<BigInteger> gaps =
        left.stream().filter(network::holds).map(AddressRanges::number).sorted().toList();
    if (gaps.isEmpty()) {
      return List.of(network.cidr());
    }
    int bytes = network.base().getAddress().length;
    BigInteger first = number(network.base());
    BigInteger after = first.add(BigInteger.ONE.shiftLeft(8 * bytes - network.length()));
    List<String> ranges = new ArrayList<>();
    for (BigInteger end : Stream.concat(gaps.stream(), Stream.of(after)).toList()) {
      if (first.compareTo(end) < 0) {
        ranges.add(text(first, bytes) + "-" + text(end.subtract(BigInteger.ONE), bytes));
      }
      first = end.add(BigInteger.ONE);
    }
    return ranges;
  }

  private static BigInteger number(InetAddress address) {
    return new BigInteger(1, address.getAddress());
  }

  private static String text(BigInteger number, int bytes) {
    // The leading one keeps zeros, and is cut off again.
    byte[] padded = number.setBit(8 * bytes).toByteArray();
    try {
      return InetAddress.getByAddress(Arrays.copyOfRange(padded, 1, bytes + 1)).getHostAddress();
    } catch (UnknownHostException e) {
      throw new IllegalStateException(e);
    }
  }
}
