package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.settings.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Set;

/**
 * Which hosts this node may fetch from. The community's network is made of private addresses, so
 * those are fine; refused are this node itself, its link and its containers, which strangers must
 * not reach through it.
 *
 * @param allowed names or addresses to which all that does not apply
 */
public record Reach(Set<String> allowed) {
  /** Copies the set. */
  public Reach {
    allowed = Set.copyOf(allowed);
  }

  /**
   * Returns the one address to use for {@code host}.
   *
   * @throws AppException if it has none, or one that is refused
   */
  public InetAddress resolve(String host) {
    String name = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    try {
      InetAddress[] addresses = InetAddress.getAllByName(name);
      if (!allowed.contains(name)) {
        for (InetAddress address : addresses) {
          check(name, address);
        }
      }
      return addresses[0];
    } catch (UnknownHostException e) {
      throw new AppException(
          RefusedException.Code.UNREACHABLE, Message.of("catalogue-address-not-found", name), e);
    } catch (IOException e) {
      throw new AppException(
          RefusedException.Code.UNREACHABLE, Message.of("catalogue-not-read", e.toString()), e);
    }
  }

  /**
   * Returns the one address to use for {@code host}, which must be of the public network: for
   * addresses that nobody here wrote.
   *
   * @throws AppException if it has none, or one that is refused
   */
  public InetAddress resolvePublic(String host) {
    InetAddress address = resolve(host);
    if (Network.isInternal(address) && !allowed.contains(host)) {
      throw new AppException(RefusedException.Code.INVALID, Message.of("address-not-public", host));
    }
    return address;
  }

  private static void check(String name, InetAddress address) throws IOException {
    if (address.isLoopbackAddress()
        || address.isLinkLocalAddress()
        || address.isAnyLocalAddress()
        || address.isMulticastAddress()
        || isThisNode(address)) {
      throw new AppException(
          RefusedException.Code.INVALID,
          Message.of("catalogue-address-is-internal", name, address.getHostAddress()));
    }
  }

  private static boolean isThisNode(InetAddress address) throws IOException {
    HostNetwork host = HostNetwork.read();
    return host.isOwn(address) || host.isContainer(address);
  }
}
