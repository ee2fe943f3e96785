package community.cloudy.containers.stacks;

import community.cloudy.base.SocketTable;
import community.cloudy.containers.engine.PublishedPort;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * The ports on which something listens, as the kernel lists them: that takes no right to have them,
 * and tells of which address they are.
 */
record TakenPorts(List<InetSocketAddress> listeners) {
  /** Looks which there are now; none where the kernel does not tell. */
  static TakenPorts now() {
    return new TakenPorts(
        Stream.of("tcp", "udp")
            .flatMap(it -> SocketTable.of(it).stream())
            // What has nobody at its other end listens.
            .filter(it -> it.remote().getPort() == 0)
            .map(SocketTable.Row::local)
            .toList());
  }

  /** Tells whether {@code port} can be had on {@code address}. */
  boolean isFree(String address, int port) {
    return listeners.stream()
        .filter(it -> it.getPort() == port)
        .map(InetSocketAddress::getAddress)
        .noneMatch(
            it ->
                PublishedPort.meansAll(address)
                    || it.isAnyLocalAddress()
                    || it.getHostAddress().equals(address));
  }
}
