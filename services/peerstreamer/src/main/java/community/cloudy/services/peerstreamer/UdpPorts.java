package community.cloudy.services.peerstreamer;

import community.cloudy.base.SocketTable;
import java.net.DatagramSocket;
import java.net.SocketException;

/** The UDP ports of this node, as the system tells. */
final class UdpPorts {
  private UdpPorts() {}

  /** Tells whether a program has opened the port, at whatever address. */
  static boolean isOpen(int port) {
    return SocketTable.of("udp").stream().anyMatch(it -> it.local().getPort() == port);
  }

  /** Tells whether the port can be opened at every address. */
  static boolean isFree(int port) {
    try (DatagramSocket socket = new DatagramSocket(port)) {
      return socket.isBound();
    } catch (SocketException e) {
      return false;
    }
  }
}
