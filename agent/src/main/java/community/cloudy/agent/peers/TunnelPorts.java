package community.cloudy.agent.peers;

import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.PortUse;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets neighbours check the ports of granted tunnels. Nothing listens on them until a guest gets
 * through, so the last port of each range answers during a check, and stands for the range.
 */
final class TunnelPorts implements Closeable {
  private static final Logger log = LoggerFactory.getLogger(TunnelPorts.class);

  private final List<Closeable> sockets = new ArrayList<>();

  /** Tells whether a port is in the range that tunnels use. */
  static boolean holds(int port) {
    return port >= TunnelHost.FIRST_PORT
        && port < TunnelHost.FIRST_PORT + TunnelHost.GUESTS * TunnelHost.PORTS;
  }

  /** Returns all ports of the tunnel that begins at {@code first}. */
  static Stream<NetworkPort> from(int first) {
    return Stream.of(PortUse.Protocol.TCP, PortUse.Protocol.UDP)
        .flatMap(
            protocol ->
                IntStream.range(first, first + TunnelHost.PORTS)
                    .mapToObj(it -> new NetworkPort(it, protocol)));
  }

  /** Returns the port that is probed in place of a tunnel's. */
  static NetworkPort last(NetworkPort port) {
    int first = port.number() - (port.number() - TunnelHost.FIRST_PORT) % TunnelHost.PORTS;
    return new NetworkPort(first + TunnelHost.PORTS - 1, port.protocol());
  }

  /** Answers probes there until this is closed. */
  void answer(InetAddress address, NetworkPort port) {
    try {
      if (port.protocol() == PortUse.Protocol.TCP) {
        sockets.add(new ServerSocket(port.number(), 0, address));
      } else {
        DatagramSocket udp = new DatagramSocket(port.number(), address);
        sockets.add(udp);
        DaemonThreads.start("tunnel-check", () -> echoOneByte(udp));
      }
    } catch (IOException e) {
      log.debug("A tunnel's last port is in use port={} reason={}", port, e.getMessage());
    }
  }

  private static void echoOneByte(DatagramSocket udp) {
    try {
      while (true) {
        DatagramPacket packet = new DatagramPacket(new byte[2], 2);
        udp.receive(packet);
        // An answer gets none, so that two nodes cannot be made to answer each other.
        if (packet.getLength() > 1) {
          packet.setLength(1);
          udp.send(packet);
        }
      }
    } catch (IOException e) {
      log.trace("The check is over", e);
    }
  }

  @Override
  public void close() throws IOException {
    for (Closeable socket : sockets) {
      socket.close();
    }
  }
}
