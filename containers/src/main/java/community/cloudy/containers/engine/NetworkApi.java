package community.cloudy.containers.engine;

import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.Network.Ipam;
import community.cloudy.base.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What can be done with networks. {@code network} is a name or an id. May be called from any
 * thread, and blocks; all methods throw {@link EngineException}.
 */
public final class NetworkApi {
  private final Connection connection;
  private volatile Optional<SubnetPool> pool = Optional.empty();

  NetworkApi(Connection connection) {
    this.connection = connection;
  }

  /** Returns all networks. */
  public List<Network> list() {
    return connection.ask(
        Message.of("action-list-networks"),
        client ->
            client.listNetworksCmd().exec().stream().map(found -> read(Raw.of(found))).toList());
  }

  /** Returns one. */
  public Network inspect(String network) {
    Names.network(network);
    return connection.ask(
        Message.of("action-inspect-network", network),
        client -> read(Raw.of(client.inspectNetworkCmd().withNetworkId(network).exec())));
  }

  private static Network read(Raw raw) {
    return new Network(
        raw.text("Id"),
        raw.text("Name"),
        raw.text("Driver"),
        raw.flag("Internal"),
        raw.object("IPAM").objects("Config").stream().map(range -> range.text("Subnet")).toList(),
        raw.textMap("Labels"),
        raw.textMap("Options"));
  }

  /** Has {@link #createInPool} take its subnets from {@code subnets}. */
  public void usePool(SubnetPool subnets) {
    pool = Optional.of(subnets);
  }

  /** Returns where stacks get their subnets; empty if the engine chooses. */
  public Optional<SubnetPool> pool() {
    return pool;
  }

  /**
   * Makes a bridge with a subnet of the {@link #pool}.
   *
   * @return false if no subnet with that prefix length is free
   */
  public synchronized boolean createInPool(
      String name,
      int prefix,
      boolean internal,
      Map<String, String> labels,
      Map<String, String> options) {
    Names.network(name);
    List<String> used = list().stream().flatMap(it -> it.subnets().stream()).toList();
    Optional<Ipam> ipam =
        pool.flatMap(it -> it.free(prefix, used))
            // Without a named gateway, Docker 20.10 panics at every start after a power cut during
            // the network's removal (moby/moby#45057).
            .map(it -> new Ipam.Config().withSubnet(it.cidr()).withGateway(SubnetPool.gateway(it)))
            .map(it -> new Ipam().withDriver("default").withConfig(it));
    ipam.ifPresent(
        subnet ->
            connection.change(
                Message.of("action-create-network", name),
                client ->
                    client
                        .createNetworkCmd()
                        .withName(name)
                        .withDriver("bridge")
                        .withCheckDuplicate(true)
                        .withAttachable(true)
                        .withInternal(internal)
                        .withIpam(subnet)
                        .withLabels(labels)
                        .withOptions(options)
                        .exec()));
    return ipam.isPresent();
  }

  /** Connects a container to one, where others find it by {@code aliases}. */
  public void connect(String network, String container, List<String> aliases) {
    Names.network(network);
    Names.container(container);
    connection.change(
        Message.of("action-connect-container", container, network),
        client ->
            client
                    .connectToNetworkCmd()
                    .withNetworkId(network)
                    .withContainerId(container)
                    .withContainerNetwork(new ContainerNetwork().withAliases(aliases))
                    .exec()
                == null);
  }

  /** Removes one that no container is in. */
  public void remove(String network) {
    Names.network(network);
    connection.change(
        Message.of("action-remove-network", network),
        client -> client.removeNetworkCmd(network).exec());
  }
}
