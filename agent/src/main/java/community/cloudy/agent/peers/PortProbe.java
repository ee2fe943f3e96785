package community.cloudy.agent.peers;

import community.cloudy.services.spi.PortUse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds which ports of one address answer, all at once and within three seconds. */
final class PortProbe {
  private static final Logger log = LoggerFactory.getLogger(PortProbe.class);
  private static final int ROUNDS = 3;
  private static final int NTP_BYTES = 48;
  private static final byte NTP_CLIENT = 0x23;

  private PortProbe() {}

  /**
   * A TCP port must accept a connection. A UDP port must answer an NTP request, as DNS servers do
   * too, with an error.
   */
  static Set<NetworkPort> open(InetAddress address, Collection<NetworkPort> ports)
      throws IOException {
    Set<NetworkPort> open = new HashSet<>();
    Set<NetworkPort> waiting = new HashSet<>(ports);
    List<SelectableChannel> channels = new ArrayList<>();
    try (Selector selector = Selector.open()) {
      for (int round = 0; round < ROUNDS; round++) {
        waiting.removeIf(port -> !begin(address, port, selector, channels));
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        while (!waiting.isEmpty() && System.nanoTime() - end < 0) {
          selector.select(
              key -> {
                NetworkPort port = (NetworkPort) key.attachment();
                if (hasAnswered(key.channel())) {
                  open.add(port);
                }
                waiting.remove(port);
                close(key.channel());
              },
              250);
        }
      }
    } finally {
      for (SelectableChannel channel : channels) {
        channel.close();
      }
    }
    return open;
  }

  private static boolean begin(
      InetAddress address, NetworkPort port, Selector selector, List<SelectableChannel> channels) {
    InetSocketAddress to = new InetSocketAddress(address, port.number());
    try {
      if (port.protocol() == PortUse.Protocol.TCP) {
        SocketChannel tcp = SocketChannel.open();
        channels.add(tcp.configureBlocking(false));
        tcp.register(
            selector, tcp.connect(to) ? SelectionKey.OP_WRITE : SelectionKey.OP_CONNECT, port);
      } else {
        DatagramChannel udp = DatagramChannel.open();
        channels.add(udp.configureBlocking(false));
        udp.connect(to).write(ByteBuffer.allocate(NTP_BYTES).put(0, NTP_CLIENT));
        udp.register(selector, SelectionKey.OP_READ, port);
      }
      return true;
    } catch (IOException e) {
      log.debug("Could not probe to={} reason={}", to, e.getMessage());
      return false;
    }
  }

  /** At once, because the port of invitations serves one caller at a time. */
  private static void close(SelectableChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      log.trace("Could not close a probe", e);
    }
  }

  private static boolean hasAnswered(SelectableChannel channel) {
    try {
      return channel instanceof SocketChannel tcp
          ? tcp.finishConnect()
          : ((DatagramChannel) channel).read(ByteBuffer.allocate(1)) > 0;
    } catch (IOException e) {
      return false;
    }
  }
}
