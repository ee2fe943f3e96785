package community.cloudy.services.bind;

import community.cloudy.base.Message;
import community.cloudy.services.bind.settings.BindSettings;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sees whether ports are free before named is told to use them: it goes on without those it lacks.
 */
final class Ports {
  private Ports() {}

  /**
   * Checks the ports that {@code next} uses on loopback.
   *
   * @param now what runs, whose ports it has itself
   * @throws ServiceException if somebody else has one
   */
  static void check(BindSettings next, Optional<BindSettings> now) {
    Set<Integer> asked = new HashSet<>(of(next));
    now.ifPresent(settings -> asked.removeAll(of(settings)));
    for (int port : asked) {
      // A port that this process may not have at all is left to named, which may.
      if (refusal(port).contains("in use")) {
        throw new ServiceException(
            Code.CONFLICT, Message.of("port-taken-by-another-program", port));
      }
    }
  }

  private static List<Integer> of(BindSettings settings) {
    return List.of(settings.port(), settings.controlPort(), settings.statisticsPort());
  }

  /** Returns the ports that this process has no right to open. */
  static List<String> denied(BindSettings settings) {
    return of(settings).stream()
        .filter(port -> port < 1024)
        .filter(port -> refusal(port).contains("Permission denied"))
        .map(String::valueOf)
        .toList();
  }

  /** Returns why the port cannot be opened; empty if it can. */
  private static String refusal(int port) {
    InetAddress loopback = Hosts.address("127.0.0.1");
    try (ServerSocket tcp = new ServerSocket()) {
      tcp.setReuseAddress(true);
      tcp.bind(new InetSocketAddress(loopback, port));
      new DatagramSocket(port, loopback).close();
      return "";
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
