package community.cloudy.gossip.serf;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * An address of this host, and who could use it.
 *
 * @param link the network interface that has it
 * @param address the address
 * @param prefix how many of its bits name its network
 * @param use who could use it
 * @param outward whether the default route leaves by its link
 */
public record HostAddress(String link, InetAddress address, int prefix, Use use, boolean outward) {
  /** What the names of the bridges of tenants' networks begin with. */
  public static final String TENANT_BRIDGE = "clt-";

  /** Docker names its bridges after networks; OpenWrt's br-lan is a bridge of cards. */
  private static final Pattern DOCKER =
      Pattern.compile("docker[0-9]+|docker_gwbridge|br-[0-9a-f]{12}|" + TENANT_BRIDGE + ".+");

  private static final Pattern CONTAINERS =
      Pattern.compile(
          DOCKER.pattern() + "|(docker|veth|virbr|lxcbr|lxdbr|podman|cni|flannel|cali).*");

  private static final Pattern TUNNELS = Pattern.compile("(tun|tap|wg|ppp|tailscale|zt|tinc).*");
  private static final Path ROUTES = Path.of("/proc/net/route");

  /** Who could use an address. */
  public enum Use {
    /** Whoever has a route to its network. */
    OTHERS,
    /** Those at the other ends of a tunnel. */
    TUNNEL,
    /** Containers of this host, and nobody else. */
    CONTAINERS,
    /** This host or its link alone. */
    LOCAL
  }

  /**
   * Returns the addresses of all links that are up.
   *
   * @throws SocketException if the system does not list them
   */
  public static List<HostAddress> all() throws SocketException {
    return list(any -> {});
  }

  /**
   * Returns the same as {@link #all}, and passes the addresses of the other links to {@code down}.
   *
   * @throws SocketException if the system does not list them
   */
  public static List<HostAddress> list(Consumer<HostAddress> down) throws SocketException {
    List<String> outward = defaultRoutes();
    List<HostAddress> all = new ArrayList<>();
    for (NetworkInterface link : NetworkInterface.networkInterfaces().toList()) {
      Consumer<HostAddress> sink = isUp(link) ? all::add : down;
      for (InterfaceAddress each : link.getInterfaceAddresses()) {
        sink.accept(
            new HostAddress(
                link.getName(),
                withoutZone(each.getAddress()),
                each.getNetworkPrefixLength(),
                use(link.getName(), each.getAddress()),
                outward.contains(link.getName())));
      }
    }
    return all;
  }

  private static boolean isUp(NetworkInterface link) throws SocketException {
    try {
      return link.isUp();
    } catch (SocketException e) {
      // A container's link can vanish between the listing and this question.
      if (NetworkInterface.getByName(link.getName()) == null) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Java appends the link to every IPv6 address, as in {@code fd00::1%eth0}; other programs refuse
   * that.
   */
  private static InetAddress withoutZone(InetAddress address) {
    try {
      return address.isLinkLocalAddress()
          ? address
          : InetAddress.getByAddress(address.getAddress());
    } catch (UnknownHostException e) {
      throw new IllegalStateException("an address keeps its length", e);
    }
  }

  /** Tells whether {@code other} is in the network of this address. */
  public boolean isNextTo(InetAddress other) {
    byte[] here = address.getAddress();
    byte[] there = other.getAddress();
    if (here.length != there.length) {
      return false;
    }
    int rest = here.length * 8 - prefix;
    return new BigInteger(1, here)
        .shiftRight(rest)
        .equals(new BigInteger(1, there).shiftRight(rest));
  }

  /** Tells whether a link called {@code name} only leads to containers of this host. */
  public static boolean isForContainers(String name) {
    return CONTAINERS.matcher(name).matches();
  }

  /**
   * Tells whether such a link is a bridge of Docker, and not of virtual machines or another engine.
   */
  public static boolean isDockerBridge(String name) {
    return DOCKER.matcher(name).matches();
  }

  static Use use(String link, InetAddress address) {
    if (address.isLoopbackAddress()
        || address.isLinkLocalAddress()
        || address.isMulticastAddress()) {
      return Use.LOCAL;
    }
    if (isForContainers(link)) {
      return Use.CONTAINERS;
    }
    return TUNNELS.matcher(link).matches() ? Use.TUNNEL : Use.OTHERS;
  }

  /** Returns the links by which the default routes of IPv4 leave. */
  private static List<String> defaultRoutes() {
    try {
      return Files.readAllLines(ROUTES).stream()
          .map(line -> line.split("\t", 3))
          .filter(fields -> fields.length == 3 && fields[1].equals("00000000"))
          .map(fields -> fields[0])
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }
}
