package community.cloudy.services.squid;

import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.settings.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * This node's addresses and the networks of its containers, sorted.
 *
 * @param addresses all of them
 * @param containers networks of bridges that the container engine has made
 */
record OwnAddresses(Set<String> addresses, Set<String> containers) {

  private static final int LAST_HOST = 0xffff;

  static OwnAddresses now() {
    return of(HostNetwork.current().addresses());
  }

  /** For the access rules, which would otherwise miss a new bridge until their next update. */
  static OwnAddresses fresh() {
    try {
      return of(HostNetwork.read().addresses());
    } catch (IOException e) {
      return now();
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
      } else if (Network.DOCKER_DEFAULT.holds(each.address())) {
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
      return List.of(Network.DOCKER_DEFAULT.cidr());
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
    byte[] base = Network.DOCKER_DEFAULT.base().getAddress();
    return (base[0] & 0xff) + "." + (base[1] & 0xff) + "." + (host >> 8) + "." + (host & 0xff);
  }

  private static String text(InetAddress address) {
    String text = address.getHostAddress();
    int zone = text.indexOf('%');
    return zone < 0 ? text : text.substring(0, zone);
  }
}
