package community.cloudy.services.squid.pac;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import community.cloudy.services.squid.settings.Place;
import community.cloudy.settings.Network;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The script by which browsers choose a way (proxy auto-configuration). What people have written
 * stands in its lists alone, as JSON.
 *
 * @param port of the proxy
 * @param direct places to which browsers go without a proxy
 * @param others the proxies for when this one is gone
 */
public record PacScript(int port, List<Place> direct, List<InetSocketAddress> others) {
  /** Names that mean nothing on the Internet, and addresses that stay within a home. */
  private static final List<Place> AT_HOME =
      Stream.of(
              ".localhost",
              ".local",
              ".lan",
              ".internal",
              ".home.arpa",
              "127.0.0.0/8",
              "169.254.0.0/16",
              Network.MIXED_USE.cidr(),
              Network.HOME_ROUTERS.cidr(),
              "::1",
              "fe80::/10")
          .map(Place::new)
          .toList();

  // Written for browsers of any age. Those without isInNetEx know no networks of IPv6.
  private static final String SCRIPT =
      """
      // Written by Cloudy from the settings of the web proxy.
      var proxies = %s;
      var names = %s;
      var networks = %s;
      var networks6 = %s;

      function isNamed(host) {
        var name = "." + host.toLowerCase().replace(/[.]$/, "");
        if (name.indexOf(".", 1) < 0) {
          return true;
        }
        for (var i = 0; i < names.length; i++) {
          var isDomain = names[i].charAt(0) === ".";
          if (isDomain ? name.slice(-names[i].length) === names[i] : name === "." + names[i]) {
            return true;
          }
        }
        return false;
      }

      function isNear(host) {
        var address = /^[0-9.]+$/.test(host) ? host : dnsResolve(host);
        for (var i = 0; address && i < networks.length; i++) {
          if (isInNet(address, networks[i][0], networks[i][1])) {
            return true;
          }
        }
        return false;
      }

      function isNear6(address) {
        for (var i = 0; typeof isInNetEx === "function" && i < networks6.length; i++) {
          if (isInNetEx(address, networks6[i])) {
            return true;
          }
        }
        return false;
      }

      function FindProxyForURL(url, host) {
        var isDirect = host.indexOf(":") < 0 ? isNamed(host) || isNear(host) : isNear6(host);
        return isDirect ? "DIRECT" : proxies;
      }
      """;

  /** Copies the lists. */
  public PacScript {
    direct = List.copyOf(direct);
    others = List.copyOf(others);
  }

  /** Returns the script for a browser that reaches this node at {@code here}. */
  public String text(InetAddress here) {
    String proxies =
        Stream.concat(Stream.of(new InetSocketAddress(here, port)), others.stream())
            .map(PacScript::written)
            .distinct()
            .collect(Collectors.joining("; "));
    ArrayNode names = JsonNodeFactory.instance.arrayNode();
    ArrayNode networks = JsonNodeFactory.instance.arrayNode();
    ArrayNode networks6 = JsonNodeFactory.instance.arrayNode();
    for (Place place : Stream.concat(AT_HOME.stream(), direct.stream()).distinct().toList()) {
      if (!place.isNetwork()) {
        names.add(place.text());
        continue;
      }
      Network network = Network.parse(place.text());
      if (network.base() instanceof Inet4Address) {
        networks.addArray().add(network.base().getHostAddress()).add(mask(network.length()));
      } else {
        networks6.add(network.cidr());
      }
    }
    return SCRIPT.formatted(JsonNodeFactory.instance.textNode(proxies), names, networks, networks6);
  }

  private static String written(InetSocketAddress proxy) {
    String address = proxy.getAddress().getHostAddress().replaceFirst("%.*", "");
    boolean isOld = proxy.getAddress() instanceof Inet4Address;
    return "PROXY " + (isOld ? address : "[" + address + "]") + ":" + proxy.getPort();
  }

  private static String mask(int length) {
    long bits = 0xffffffffL << (32 - length);
    return "%d.%d.%d.%d"
        .formatted(bits >> 24 & 0xff, bits >> 16 & 0xff, bits >> 8 & 0xff, bits & 0xff);
  }
}
