package community.cloudy.agent.config;

import community.cloudy.settings.HostPort;
import community.cloudy.settings.Hosts;
import community.cloudy.settings.Origin;
import community.cloudy.settings.Problem;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Looks whether this machine has the addresses at which a configuration has it listen. Asks no name
 * server, so that a name is only warned of.
 */
final class OwnPlaces {
  private final Map<String, ConfigValue> values;
  private final List<Problem> notes = new ArrayList<>();

  private OwnPlaces(Map<String, ConfigValue> values) {
    this.values = values;
  }

  /** Returns what may be wrong with them. */
  static List<Problem> notes(AgentConfig config, Map<String, ConfigValue> values) {
    OwnPlaces places = new OwnPlaces(values);
    places.check("gossip.bind", Optional.of(config.gossip().bind()));
    places.check("gossip.rpc", config.gossip().rpc());
    places.check("api.listen", config.api().listen());
    return places.notes;
  }

  private void check(String key, Optional<HostPort> place) {
    String host = place.map(HostPort::host).orElse("localhost");
    if (host.equalsIgnoreCase("localhost")) {
      return;
    }
    try {
      if (!isHere(Hosts.address(host))) {
        add(key, host + ", which this machine does not have now");
      }
    } catch (IllegalArgumentException e) {
      add(key, "the name " + host + ", which must be that of an address of this machine");
    }
  }

  private void add(String key, String what) {
    Origin origin =
        Optional.ofNullable(values.get(key))
            .flatMap(ConfigValue::origin)
            .orElse(Origin.whole("the configuration"));
    notes.add(new Problem(origin, key + " is " + what + "."));
  }

  private static boolean isHere(InetAddress address) {
    try {
      return address.isAnyLocalAddress()
          || address.isLoopbackAddress()
          || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      return true;
    }
  }
}
