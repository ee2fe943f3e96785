package community.cloudy.gossip.serf;

import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Bytes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads what people write for addresses and finds the one to tell others (WIRE.md: Addresses). */
final class Addresses {
  private Addresses() {}

  /**
   * A host and a port as written.
   *
   * @param host a name or an address, without brackets
   * @param port 0 to 65535
   */
  record HostPort(String host, int port) {}

  /**
   * Parses {@code host}, {@code host:port}, {@code [v6]} or {@code [v6]:port}.
   *
   * @throws SerfException if it is none of these
   */
  static HostPort parse(String text, int defaultPort) {
    int bracket = text.indexOf(']');
    String host = text;
    String port = "";
    if (text.startsWith("[") && bracket > 0) {
      host = text.substring(1, bracket);
      port = text.substring(bracket + 1);
    } else if (text.indexOf(':') >= 0 && text.indexOf(':') == text.lastIndexOf(':')) {
      host = text.substring(0, text.indexOf(':'));
      port = text.substring(text.indexOf(':'));
    }
    if (host.isEmpty() || (!port.isEmpty() && !port.matches(":[0-9]{1,5}"))) {
      throw invalid(text);
    }
    int number = port.isEmpty() ? defaultPort : Integer.parseInt(port.substring(1));
    if (number > 65535) {
      throw invalid(text);
    }
    return new HostPort(host, number);
  }

  private static SerfException invalid(String text) {
    return new SerfException(
        SerfException.Code.INVALID,
        "Could not read address \""
            + text
            + "\": it is not host, host:port or [ipv6]:port with a port up to 65535. Correct it.");
  }

  /** Tells whether {@code host} is an address rather than a name to look up. */
  static boolean isLiteral(String host) {
    return host.indexOf(':') >= 0 || host.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}");
  }

  /**
   * Resolves an address to bind or advertise.
   *
   * @throws SerfException if the host is unknown
   */
  static InetSocketAddress resolve(String text, int defaultPort) {
    HostPort parsed = parse(text, defaultPort);
    try {
      return new InetSocketAddress(InetAddress.getByName(parsed.host()), parsed.port());
    } catch (UnknownHostException e) {
      throw new SerfException(
          SerfException.Code.INVALID,
          "Could not use address \"" + text + "\": the host is not known. Give an IP address.",
          e);
    }
  }

  static Endpoint endpoint(InetAddress address, int port) {
    return new Endpoint(Bytes.wrap(address.getAddress()), port);
  }

  /**
   * Returns the address to tell others: the one the configuration names, or the best of the host.
   *
   * @param bound where the node listens
   * @param known where members are expected
   */
  static OwnAddress own(SerfConfig config, InetAddress bound, List<Endpoint> known) {
    if (config.advertise().isPresent()) {
      InetAddress told = resolve(config.advertise().orElseThrow(), 0).getAddress();
      return new OwnAddress(told, "", OwnAddress.Reason.CONFIGURED);
    }
    if (!bound.isAnyLocalAddress()) {
      return new OwnAddress(bound, "", OwnAddress.Reason.CONFIGURED);
    }
    try {
      return AddressWatch.choose(HostAddress.all(), known, Optional.empty())
          .orElse(OwnAddress.MISSING);
    } catch (SocketException e) {
      // Java also throws if no interface has an address.
      return OwnAddress.MISSING;
    }
  }

  /** Returns where members were before a restart, and those to join. */
  static List<Endpoint> known(SerfConfig config, List<Endpoint> previous) {
    List<Endpoint> others = new ArrayList<>(previous);
    config.join().forEach(text -> literal(text).ifPresent(others::add));
    return others;
  }

  /** Returns the port to tell others, for a node that listens on {@code bound}. */
  static int port(SerfConfig config, int bound) {
    return config.advertise().map(text -> parse(text, bound).port()).orElse(bound);
  }

  /**
   * Reads {@code [name/]host[:port]} if the host is an address; a name may take long to look up.
   */
  private static Optional<Endpoint> literal(String text) {
    try {
      HostPort parsed = parse(text.substring(text.indexOf('/') + 1), SerfConfig.DEFAULT_PORT);
      return isLiteral(parsed.host())
          ? Optional.of(endpoint(InetAddress.getByName(parsed.host()), parsed.port()))
          : Optional.empty();
    } catch (SerfException | UnknownHostException | IllegalArgumentException e) {
      // Whoever joins it says so.
      return Optional.empty();
    }
  }
}
