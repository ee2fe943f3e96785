package community.cloudy.gossip.serf.host;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Random;

/** Ports that a test opens later, opens again, or expects to be closed. */
public final class Ports {
  // The system gives those above to connections, maybe while a service that had one starts anew.
  private static final int FIRST = 10_000;
  private static final int COUNT = 22_000;
  private static final int OFFSET = new Random().nextInt(COUNT);

  // A process locks one byte for each of its ports, until it ends.
  private static final FileChannel CLAIMS = claims();

  private static int tried;

  private Ports() {}

  private static FileChannel claims() {
    Path file = Path.of("/tmp", "cloudy-test-ports-" + System.getProperty("user.name"));
    try {
      return FileChannel.open(file, CREATE, WRITE, NOFOLLOW_LINKS);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns one that is free on loopback by TCP and UDP, and that no other call returned, in any
   * running process of this user.
   */
  public static synchronized int free() {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    while (tried < COUNT) {
      // A prime step reaches all, and spares the next ports, which some programs take as well.
      int port = FIRST + (OFFSET + 101 * tried++) % COUNT;
      try {
        if (CLAIMS.tryLock(port, 1, false) != null) {
          new ServerSocket(port, 1, loopback).close();
          new DatagramSocket(port, loopback).close();
          return port;
        }
      } catch (BindException e) {
        // A program of this machine has it.
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    throw new IllegalStateException("All ports are given out. Run fewer tests in one process.");
  }
}
