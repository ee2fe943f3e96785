package community.cloudy.agent.modules;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Message;
import community.cloudy.services.spi.ClientNetworks;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.settings.Settings;
import community.cloudy.settings.Network;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Applies {@code node.networks} to the modules whose own list of client networks has its default.
 *
 * @param address the node's announced address
 */
record CommunityNetworks(List<Network> networks, Supplier<InetAddress> address) {
  <C extends Record> C addTo(ServiceModule<C, ?> module, C settings) {
    Optional<ClientNetworks> list =
        module.clientNetworks().filter(it -> !networks.isEmpty() && isDefault(it, settings));
    if (list.isEmpty()) {
      return settings;
    }
    ObjectNode json = Settings.json(settings);
    ArrayNode array = json.withArray(list.get().pointer()).removeAll();
    served(list.get()).map(Network::cidr).forEach(array::add);
    return Settings.bind(module.settings(), json);
  }

  /** A module that refuses the node's own public address refuses its neighbours too. */
  Optional<Issue> issue(ServiceModule<?, ?> module, Record settings, Instant now) {
    String id = module.descriptor().id();
    return module
        .clientNetworks()
        .filter(it -> refuses(it, address.get()) && isDefault(it, settings))
        .map(
            any ->
                Issue.warning(
                        "networks " + id,
                        Message.of("networks-refused", id, address.get().getHostAddress()),
                        now)
                    .withFix(Message.of("networks-refused-fix")));
  }

  private boolean refuses(ClientNetworks list, InetAddress own) {
    return !own.isLoopbackAddress()
        && !Network.isInternal(own)
        && served(list).noneMatch(it -> it.holds(own));
  }

  private Stream<Network> served(ClientNetworks list) {
    return Stream.concat(list.defaults().stream(), networks.stream()).distinct();
  }

  private static boolean isDefault(ClientNetworks list, Record settings) {
    List<Network> set =
        Settings.json(settings)
            .at(list.pointer())
            .valueStream()
            .map(it -> Network.parse(it.asText()))
            .toList();
    return set.isEmpty() || set.equals(list.defaults());
  }
}
