package community.cloudy.gossip.serf.host;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The network namespaces of a test, which must itself end the processes that it starts there. */
public final class Namespaces implements AutoCloseable {
  private static final boolean PERMITTED = succeeds("unshare", "--mount", "--net", "true");
  private static final boolean HAS_IP = succeeds("ip", "-Version");
  private static final AtomicInteger COUNT = new AtomicInteger();

  private final List<Namespace> added = new ArrayList<>();

  /** Skips the test unless it may make namespaces and mounts; root in a container may not. */
  public static void needed() {
    assumeTrue(PERMITTED, "needs root with the right to make namespaces and mounts");
  }

  private static boolean succeeds(String... command) {
    try {
      return new ProcessBuilder(command).start().onExit().join().exitValue() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Makes one with loopback up, or skips the test where that is not possible. */
  public Namespace add() throws IOException, InterruptedException {
    needed();
    assumeTrue(HAS_IP, "needs iproute2");
    // Short, because Docker puts it in the paths of Unix sockets.
    long number = ProcessHandle.current().pid() * 1000 + COUNT.getAndIncrement();
    Namespace namespace = new Namespace("cl" + Long.toString(number, 36));
    Exec.run("ip", "netns", "add", namespace.name());
    added.add(namespace);
    namespace.up("lo");
    return namespace;
  }

  @Override
  public void close() throws IOException {
    try {
      while (!added.isEmpty()) {
        Exec.run("ip", "netns", "del", added.remove(0).name());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while deleting namespaces", e);
    }
  }

  /** One network namespace. A command that fails throws an exception with its output. */
  public record Namespace(String name) {
    /** Returns its file. */
    public Path file() {
      return Path.of("/run/netns", name);
    }

    /** Prefixes a command so that it runs here, with the test's mounts and control groups. */
    public List<String> enter(String... command) {
      return Stream.concat(Stream.of("nsenter", "--net=" + file()), Stream.of(command)).toList();
    }

    /** Prefixes a command so that it runs here, with its own mounts and this network's /sys. */
    public List<String> isolate(String... command) {
      return Stream.concat(Stream.of("ip", "netns", "exec", name), Stream.of(command)).toList();
    }

    /** Runs a command here, split at spaces. */
    public void run(String line) throws IOException, InterruptedException {
      Exec.run(enter(line.split(" ", -1)));
    }

    /** Gives a device addresses, such as {@code 10.0.0.1/24}, and brings it up. */
    public void up(String device, String... addresses) throws IOException, InterruptedException {
      for (String address : addresses) {
        run("ip addr add " + address + " dev " + device);
      }
      run("ip link set dev " + device + " up");
    }

    /** Adds a veth pair from here to {@code peer}; both ends are down. */
    public void link(String device, Namespace peer, String peerDevice)
        throws IOException, InterruptedException {
      run(
          "ip link add name %s type veth peer name %s netns %s"
              .formatted(device, peerDevice, peer.name()));
    }

    /** Adds a bridge that is up. */
    public void bridge(String bridge) throws IOException, InterruptedException {
      run("ip link add name " + bridge + " type bridge");
      up(bridge);
    }

    /** Links a new port of a bridge here to {@code peer}, whose end is down. */
    public void plug(String bridge, String port, Namespace peer, String peerDevice)
        throws IOException, InterruptedException {
      link(port, peer, peerDevice);
      run("ip link set dev " + port + " master " + bridge + " up");
    }
  }
}
