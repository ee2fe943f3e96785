package community.cloudy.settings;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A range of addresses.
 *
 * @param base its first address
 * @param length how many bits all its addresses share
 */
public record Network(InetAddress base, int length) {
  /** The private range that community networks use. */
  public static final Network COMMUNITY = parse("10.0.0.0/8");

  /** The private range that home routers use, and community networks do not. */
  public static final Network HOME_ROUTERS = parse("192.168.0.0/16");

  /** The private range that may be a home's, Docker's, or that of a community's backbone. */
  public static final Network MIXED_USE = parse("172.16.0.0/12");

  /** The private range of IPv6. */
  public static final Network UNIQUE_LOCAL = parse("fc00::/7");

  /** The range of Docker's default bridge. */
  public static final Network DOCKER_DEFAULT = parse("172.17.0.0/16");

  /** The private ranges of IPv4 (RFC 1918) and IPv6 (RFC 4193). */
  public static final List<Network> PRIVATE =
      List.of(COMMUNITY, MIXED_USE, HOME_ROUTERS, UNIQUE_LOCAL);

  /** Where a home may be. Use it to keep strangers out of homes, never to admit anybody. */
  public static final List<Network> POSSIBLE_HOMES = List.of(HOME_ROUTERS, MIXED_USE);

  private static final Pattern ZEROS = Pattern.compile("(?:^|:)(0(?::0)+)(?::|$)");

  /** Checks the length, and clears the bits behind it. */
  public Network {
    if (length < 0 || length > 8 * base.getAddress().length) {
      throw new InvalidValueException(
          Message.of("prefix-length-bounds", 8 * base.getAddress().length));
    }
    base = masked(base, length);
  }

  /**
   * Reads {@code 10.0.0.0/8}, {@code 10.0.0.0/255.0.0.0} or an address, which is a range of one. An
   * address within the range stands for the range, as in {@code 10.1.2.3/24}.
   *
   * @throws IllegalArgumentException if it is none; the message follows the key: "must be …"
   */
  public static Network parse(String text) {
    String[] parts = text.split("/", 2);
    InetAddress address;
    try {
      address = Hosts.address(parts[0]);
    } catch (IllegalArgumentException e) {
      throw new InvalidValueException(Message.of("network-form"), e);
    }
    int most = 8 * address.getAddress().length;
    if (parts.length == 1) {
      return new Network(address, most);
    }
    String length = parts[1].strip();
    if (length.matches("[0-9]{1,3}")) {
      return new Network(address, Integer.parseInt(length));
    }
    return new Network(address, most == 32 ? maskLength(length) : -1);
  }

  private static int maskLength(String text) {
    try {
      int mask = 0;
      for (byte part : Hosts.address(text).getAddress()) {
        mask = (mask << 8) | (part & 0xff);
      }
      int length = Integer.bitCount(mask);
      return length == Integer.numberOfLeadingZeros(~mask) ? length : -1;
    } catch (IllegalArgumentException e) {
      return -1;
    }
  }

  private static InetAddress masked(InetAddress address, int length) {
    byte[] bytes = address.getAddress();
    for (int i = 0; i < bytes.length; i++) {
      int kept = Math.max(0, Math.min(8, length - 8 * i));
      bytes[i] &= (byte) (0xff << (8 - kept));
    }
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException e) {
      throw new IllegalStateException("an address keeps its length", e);
    }
  }

  /** Tells whether {@code address} is in one of the {@link #PRIVATE} ranges. */
  public static boolean isPrivate(InetAddress address) {
    return PRIVATE.stream().anyMatch(it -> it.holds(address));
  }

  /** Tells whether it is private or in IPv6's deprecated site-local range; for refusals. */
  public static boolean isInternal(InetAddress address) {
    return isPrivate(address) || address.isSiteLocalAddress();
  }

  /** Tells whether {@code address} is in it. */
  public boolean holds(InetAddress address) {
    return address.getAddress().length == base.getAddress().length
        && Arrays.equals(masked(address, length).getAddress(), base.getAddress());
  }

  /** Returns it with its length, such as {@code 10.1.2.3/32}. */
  public String cidr() {
    String address = base.getHostAddress();
    // RFC 5952: the longest run of zeros is left out, as browsers do.
    String shorter =
        ZEROS
            .matcher(address)
            .results()
            .max(Comparator.comparingInt(it -> it.group(1).length()))
            .map(it -> address.substring(0, it.start()) + "::" + address.substring(it.end()))
            .orElse(address);
    return shorter + "/" + length;
  }

  /** Returns it as {@link #parse} reads it; a range of one without its length. */
  @Override
  public String toString() {
    return length == 8 * base.getAddress().length ? cidr().replaceFirst("/.*", "") : cidr();
  }
}
