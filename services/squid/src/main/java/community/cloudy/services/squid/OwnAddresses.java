package community.cloudy.services.squid;

import community.cloudy.gossip.serf.HostAddress;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's addresses and the networks of its containers, sorted.
 *
 * @param addresses all of them
 * @param containers networks of bridges that the container engine has made
 */
record OwnAddresses(Set<String> addresses, Set<String> containers) {
  private static final Logger log = LoggerFactory.getLogger(OwnAddresses.class);
  private static final String DOCKER = "172.17.";
  private static final int LAST_HOST = 0xffff;

  /** Looks at the network interfaces. */
  static OwnAddresses now() {
    try {
      return of(HostAddress.all());
    } catch (SocketException e) {
      log.warn("Could not look at the network interfaces: {}", e.getMessage());
      return of(List.of());
    }
  }

  static OwnAddresses of(List<HostAddress> all) {
    OwnAddresses own = new OwnAddresses(new TreeSet<>(), new TreeSet<>());
    SortedSet<Integer> inDefaultNetwork = new TreeSet<>();
    for (HostAddress each : all) {
      String text = text(each.address());
      own.addresses.add(text);
      if (HostAddress.isForContainers(each.link())) {
        own.containers.add(text + "/" + each.prefix());
      } else if (text.startsWith(DOCKER)) {
        inDefaultNetwork.add(ByteBuffer.wrap(each.address().getAddress()).getInt() & LAST_HOST);
      }
    }
    own.containers.addAll(defaultNetworkWithout(inDefaultNetwork));
    return own;
  }

  /**
   * Docker's default network counts before its bridge exists. A node that has an address in it, as
   * one in a container does, is no container of its own: {@code own_ports} decides there.
   */
  private static List<String> defaultNetworkWithout(SortedSet<Integer> hosts) {
    if (hosts.isEmpty()) {
      return List.of(DOCKER + "0.0/16");
    }
    List<String> ranges = new ArrayList<>();
    int first = 0;
    for (int end : Stream.concat(hosts.stream(), Stream.of(LAST_HOST + 1)).toList()) {
      if (first < end) {
        ranges.add(inDefaultNetwork(first) + "-" + inDefaultNetwork(end - 1));
      }
      first = end + 1;
    }
    return ranges;
  }

  private static String inDefaultNetwork(int host) {
    return DOCKER + (host >> 8) + "." + (host & 0xff);
  }

  private static String text(InetAddress address) {
    String text = address.getHostAddress();
    int zone = text.indexOf('%');
    return zone < 0 ? text : text.substring(0, zone);
  }
}
