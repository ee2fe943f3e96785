package community.cloudy.containers.apps;

import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;

/**
 * Says which ports an installation, a change or a clone may take. An instance reserves each port
 * that it accepts until it is closed, because nothing listens there while images are pulled.
 * Thread-safe.
 */
public final class FreePorts implements IntPredicate, AutoCloseable {
  /** Static, because ports belong to the host. */
  private static final Map<Integer, FreePorts> RESERVED = new ConcurrentHashMap<>();

  private final IntPredicate isAssigned;

  FreePorts(IntPredicate isAssigned) {
    this.isAssigned = isAssigned;
  }

  /** Also avoids the ports that stacks have, whether they run or not. */
  public static FreePorts beside(Stacks stacks) {
    Set<Integer> ports = new HashSet<>();
    for (String name : stacks.names()) {
      try {
        Map<String, byte[]> files = stacks.appliedFiles(name).content();
        InstalledApp.among(files).ifPresent(app -> ports.addAll(app.ports(files)));
      } catch (StackException e) {
        // It is being removed, or its own check reports its damaged file.
      }
    }
    return new FreePorts(port -> ports.contains(port) || stacks.access().hasPort(port));
  }

  /** Tells whether a port could be reserved now. */
  boolean isAvailable(int port) {
    return RESERVED.getOrDefault(port, this).equals(this) && !isAssigned.test(port) && isFree(port);
  }

  /** Reserves a port if it is available, and tells whether it was. */
  @Override
  public boolean test(int port) {
    return isAvailable(port) && RESERVED.computeIfAbsent(port, any -> this).equals(this);
  }

  @Override
  public void close() {
    RESERVED.values().removeIf(this::equals);
  }

  /** Tells whether {@code port} can be had on all addresses, by TCP and by UDP. */
  public static boolean isFree(int port) {
    InetSocketAddress everywhere = new InetSocketAddress(port);
    try (ServerSocket tcp = new ServerSocket();
        DatagramSocket udp = new DatagramSocket(null)) {
      tcp.setReuseAddress(false);
      tcp.bind(everywhere);
      udp.bind(everywhere);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
