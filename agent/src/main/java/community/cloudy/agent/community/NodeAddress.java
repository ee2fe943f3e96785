package community.cloudy.agent.community;

import community.cloudy.settings.Hosts;
import community.cloudy.settings.Network;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One address of a node, with the ports there that lead to its gossip and to its peer port. */
public record NodeAddress(InetAddress address, int gossipPort, int peerPort) {
  /** The attribute of a node's signed record, as {@code 10.1.2.3 7801 7802,fd00::1 7946 7945}. */
  public static final String ATTRIBUTE = "at";

  private static final int MOST = 6;

  /** An attribute may have 255 bytes, and the whole record 1,000. */
  private static final int MOST_BYTES = 200;

  /** Checks the ports. */
  public NodeAddress {
    if (Math.min(gossipPort, peerPort) < 1 || Math.max(gossipPort, peerPort) > 0xffff) {
      throw new IllegalArgumentException("a port is 1 to 65535");
    }
  }

  public InetSocketAddress gossip() {
    return new InetSocketAddress(address, gossipPort);
  }

  public InetSocketAddress peer() {
    return new InetSocketAddress(address, peerPort);
  }

  /** Writes as many of the first ones as fit. */
  public static String write(List<NodeAddress> all) {
    String text =
        all.stream()
            .distinct()
            .limit(MOST)
            .map(it -> it.host() + " " + it.gossipPort + " " + it.peerPort)
            .collect(Collectors.joining(","));
    return text.length() <= MOST_BYTES
        ? text
        : text.substring(0, text.lastIndexOf(',', MOST_BYTES));
  }

  /** Returns the address in its short form. */
  public String host() {
    return new Network(address, 8 * address.getAddress().length).toString();
  }

  /** Reads a list, without the entries that this release cannot read. No name is looked up. */
  public static List<NodeAddress> read(String text) {
    return Stream.of(text.split(",", -1)).limit(MOST).flatMap(NodeAddress::entry).toList();
  }

  private static Stream<NodeAddress> entry(String text) {
    String[] words = text.split(" ", 4);
    try {
      return words.length < 3
          ? Stream.empty()
          : Stream.of(
              new NodeAddress(
                  Hosts.address(words[0]), Integer.parseInt(words[1]), Integer.parseInt(words[2])));
    } catch (IllegalArgumentException e) {
      return Stream.empty();
    }
  }
}
