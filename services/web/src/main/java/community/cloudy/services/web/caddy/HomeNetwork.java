package community.cloudy.services.web.caddy;

import community.cloudy.settings.Network;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The devices that may use the node without HTTPS.
 *
 * @param address the node's own, at which they reach it
 * @param except addresses in {@code networks} that may pass on what comes from elsewhere
 */
public record HomeNetwork(InetAddress address, List<Network> networks, List<InetAddress> except) {
  private static final Path ROUTES = Path.of("/proc/net/route");

  /** Copies the lists. */
  public HomeNetwork {
    networks = List.copyOf(networks);
    except = List.copyOf(except);
  }

  /**
   * Returns that of this machine now; empty if it has none.
   *
   * @param written the networks of the settings; none for the subnet of {@code own}
   */
  public static Optional<HomeNetwork> find(List<Network> written, InetAddress own) {
    try {
      List<InterfaceAddress> addresses =
          NetworkInterface.networkInterfaces()
              .flatMap(link -> link.getInterfaceAddresses().stream())
              .toList();
      if (!written.isEmpty()) {
        return Optional.of(of(written, own, addresses));
      }
      List<InetAddress> except = gateways(Files.readAllLines(ROUTES));
      addresses.forEach(it -> except.add(it.getAddress()));
      return addresses.stream()
          .filter(it -> it.getAddress().equals(own))
          .findFirst()
          .flatMap(it -> around(own, it.getNetworkPrefixLength(), except));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** A box with two cards is opened at the address that it has at home. */
  private static HomeNetwork of(
      List<Network> written, InetAddress own, List<InterfaceAddress> all) {
    Stream<InetAddress> others =
        all.stream()
            .map(InterfaceAddress::getAddress)
            .filter(Inet4Address.class::isInstance)
            .sorted(Comparator.comparing(it -> new BigInteger(1, it.getAddress())));
    InetAddress address =
        Stream.concat(Stream.of(own), others)
            .filter(it -> written.stream().anyMatch(network -> network.holds(it)))
            .findFirst()
            .orElse(own);
    return new HomeNetwork(address, written, List.of());
  }

  /** A public subnet has other people's homes in it. */
  static Optional<HomeNetwork> around(InetAddress own, int length, List<InetAddress> except) {
    Network subnet = new Network(own, length);
    return Network.PRIVATE.stream().anyMatch(it -> it.holds(own) && it.length() <= length)
        ? Optional.of(
            new HomeNetwork(
                own, List.of(subnet), except.stream().filter(subnet::holds).distinct().toList()))
        : Optional.empty();
  }

  /** A router that masquerades what it forwards shows strangers under its own address. */
  static List<InetAddress> gateways(List<String> routes) throws IOException {
    List<InetAddress> gateways = new ArrayList<>();
    for (String route : routes) {
      String[] fields = route.split("\t", 4);
      if (fields.length == 4 && fields[2].matches("[0-9A-F]{8}")) {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder());
        gateways.add(
            InetAddress.getByAddress(
                bytes.putInt(Integer.parseUnsignedInt(fields[2], 16)).array()));
      }
    }
    return gateways;
  }

  /** Tells whether a device at that address is at home. */
  public boolean holds(InetAddress device) {
    return !except.contains(device) && networks.stream().anyMatch(it -> it.holds(device));
  }

  /** Returns the node's address as browsers write it in a URL. */
  public String host() {
    String text = new Network(address, 8 * address.getAddress().length).toString();
    return text.contains(":") ? "[" + text + "]" : text;
  }

  /** Returns the origin of a port of the node. */
  public String origin(int port) {
    return "http://" + host() + (port == 80 ? "" : ":" + port);
  }
}
