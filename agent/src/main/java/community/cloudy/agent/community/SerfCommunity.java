package community.cloudy.agent.community;

import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.GossipConfig;
import community.cloudy.agent.events.EventLog;
import community.cloudy.agent.revocation.Revocations;
import community.cloudy.auth.Secret;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.containers.network.NetworkWatch;
import community.cloudy.gossip.discovery.Discovery;
import community.cloudy.gossip.discovery.DiscoveryConfig;
import community.cloudy.gossip.discovery.catalogue.Dads;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.gossip.serf.KeyReport;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.OwnAddress;
import community.cloudy.gossip.serf.QueryListener;
import community.cloudy.gossip.serf.QueryRequest;
import community.cloudy.gossip.serf.Serf;
import community.cloudy.gossip.serf.SerfConfig;
import community.cloudy.gossip.serf.SerfEvent;
import community.cloudy.gossip.serf.SerfException;
import community.cloudy.gossip.serf.rpc.RpcServer;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.settings.HostPort;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The community as the Serf library knows it. */
public final class SerfCommunity implements Community {
  private final Serf serf;
  private final HeardQueries queries;
  private final Discovery discovery;
  private final Optional<RpcServer> rpc;
  private final OtherNetworks others;
  private final NetworkWatch network;
  private volatile List<HostAddress> reachable = HostNetwork.current().reachable();
  private volatile Optional<GossipPort> port = Optional.empty();
  private volatile Optional<SerfRevocations> revocations = Optional.empty();

  private SerfCommunity(
      Serf serf,
      HeardQueries queries,
      Discovery discovery,
      Optional<RpcServer> rpc,
      OtherNetworks others,
      Changes changes) {
    this.serf = serf;
    this.queries = queries;
    this.discovery = discovery;
    this.rpc = rpc;
    this.others = others;
    network = NetworkWatch.onChange(() -> follow(HostNetwork.current(), changes));
  }

  private void follow(HostNetwork host, Changes changes) {
    serf.networkChanged(host.addresses());
    discovery.networkChanged();
    changes.activity().changed();
    if (!host.reachable().equals(reachable)) {
      reachable = host.reachable();
      // Behind NAT the box gets another address without any news from gossip.
      serf.scheduler().schedule(0, () -> changes.signalMember(serf.localMember().name()));
    }
  }

  /**
   * Binds the gossip port, begins to join, to announce and to discover, and opens Serf's RPC where
   * that is wanted.
   *
   * @param about what this node tells of itself, as tags
   * @param snapshot file that remembers the members for the next start
   * @param discovery who this node is and what it announces
   * @param lists what routers of other networks list: URLs and files
   * @param news where it is told what happens
   * @param left called when a client of the RPC has made this node leave
   * @throws SerfException if gossip cannot start
   * @throws community.cloudy.gossip.discovery.DiscoveryException if discovery cannot
   */
  public static SerfCommunity start(
      GossipConfig gossip,
      Map<String, String> about,
      Path snapshot,
      DiscoveryConfig discovery,
      List<String> lists,
      News news,
      Runnable left) {
    HeardQueries queries = new HeardQueries();
    Path announced = snapshot.resolveSibling("announced-address");
    Serf serf =
        Serf.start(
            serfConfig(discovery.node(), gossip, about, snapshot),
            new CommunityEvents(news.events(), queries, news.changes()),
            own ->
                gossip.advertise().isPresent()
                    ? Optional.empty()
                    : GossipPort.saved(announced, own, gossip.bind().port()));
    try {
      SerfCommunity community =
          start(serf, queries, gossip, discovery, new OtherNetworks(lists), news, left);
      community.port = Optional.of(new GossipPort(serf, announced));
      return community;
    } catch (RuntimeException e) {
      serf.close();
      throw e;
    }
  }

  private static SerfCommunity start(
      Serf serf,
      HeardQueries queries,
      GossipConfig gossip,
      DiscoveryConfig config,
      OtherNetworks others,
      News news,
      Runnable left) {
    Discovery discovery =
        Discovery.start(
            config, serf, news.clock(), new ServiceEvents(news.events(), news.changes()));
    try {
      return new SerfCommunity(
          serf,
          queries,
          discovery,
          gossip.rpc().map(address -> openRpc(serf, address, gossip, left)),
          others,
          news.changes());
    } catch (RuntimeException e) {
      discovery.close();
      throw e;
    }
  }

  /**
   * Where a node is told what happens.
   *
   * @param changes says that something has changed
   * @param events the log
   * @param clock the time of day
   */
  public record News(Changes changes, EventLog events, InstantSource clock) {}

  private static RpcServer openRpc(
      Serf serf, HostPort address, GossipConfig gossip, Runnable left) {
    Optional<String> key = gossip.rpcAuth().map(Secret::revealText);
    try {
      InetAddress host = InetAddress.getByName(address.host());
      return RpcServer.start(serf, new InetSocketAddress(host, address.port()), key, left);
    } catch (IOException e) {
      throw new SerfException(
          SerfException.Code.BIND,
          "Could not listen for Serf's RPC on "
              + address
              + ": "
              + e.getMessage()
              + ". Choose another gossip.rpc, or stop what uses it.",
          e);
    }
  }

  static SerfConfig serfConfig(
      String nodeName, GossipConfig gossip, Map<String, String> about, Path snapshot) {
    SerfConfig config =
        SerfConfig.named(nodeName, bind(gossip).toString())
            .withProfile(gossip.profile())
            .withTags(tags(gossip, about))
            .withKeys(gossip.keys().stream().map(key -> Bytes.wrap(key.reveal())).toList())
            .withLabel(gossip.label())
            .withCompression(gossip.compression())
            .withVerification(gossip.verifyIncoming(), gossip.verifyOutgoing())
            .withNetworks(gossip.cidrs())
            .withReconnectTimeout(gossip.reconnectTimeout())
            .withJoin(gossip.join())
            .withSnapshot(snapshot);
    SerfConfig advertised =
        gossip
            .advertise()
            .map(advertise -> config.withAdvertise(advertise.toString()))
            .orElse(config);
    return gossip.keyringFile().map(advertised::withKeyringFile).orElse(advertised);
  }

  /**
   * The IPv4 wildcard covers IPv6 too. Without a key, it does so only on a host without IPv4,
   * because an IPv6 address may be public.
   */
  private static HostPort bind(GossipConfig gossip) {
    if (!gossip.bind().host().equals("0.0.0.0")) {
      return gossip.bind();
    }
    HostNetwork host = HostNetwork.current();
    Set<Boolean> isIpv6 =
        host.reachable().stream()
            .map(it -> it.address() instanceof Inet6Address)
            .collect(Collectors.toSet());
    boolean needsKey = !gossip.keys().isEmpty() && gossip.verifyIncoming();
    // Loopback counts, because the other addresses may come after the start.
    boolean supportsIpv6 =
        host.addresses().stream().anyMatch(it -> it.address() instanceof Inet6Address);
    return (needsKey ? supportsIpv6 : isIpv6.equals(Set.of(true)))
        ? new HostPort("::", gossip.bind().port())
        : gossip.bind();
  }

  /** Tells whether the configured tags fit beside those that the node sets itself. */
  public static boolean tagsFit(AgentConfig config) {
    return Serf.fit(
        tags(
            config.gossip(),
            Place.of(config.node()).map(it -> Map.of(Place.TAG, it.tag())).orElse(Map.of())));
  }

  private static Map<String, String> tags(GossipConfig gossip, Map<String, String> about) {
    Map<String, String> tags = new HashMap<>(about);
    tags.putAll(gossip.tags());
    tags.putAll(Discovery.initialTags());
    if (!Discovery.leavesRoom(tags)) {
      tags.remove(Dads.SYNC_TAG); // The owner's own tags come first.
    }
    if (!Serf.fit(tags)) {
      tags.remove(Release.TAG);
    }
    return tags;
  }

  /** Begins to follow revocations, which takes a gossip key; closes this if it cannot. */
  public void followRevocations(Revocations.Settings settings, InstantSource clock) {
    try {
      revocations = Optional.of(new SerfRevocations(serf, discovery, settings, clock));
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  @Override
  public Optional<Revocations> revocations() {
    return revocations.map(SerfRevocations::revocations);
  }

  @Override
  public Optional<GossipPort> gossipPort() {
    return port;
  }

  @Override
  public Services services() {
    return new DiscoveredServices(discovery, others);
  }

  @Override
  public Member localMember() {
    return serf.localMember();
  }

  @Override
  public InetAddress listenAddress() {
    return serf.listenAddress();
  }

  @Override
  public OwnAddress ownAddress() {
    return serf.address();
  }

  @Override
  public boolean isKeyWrong() {
    return serf.isKeyWrong();
  }

  @Override
  public Optional<Endpoint> losesLarge() {
    return serf.losesLarge();
  }

  @Override
  public List<Member> members() {
    return serf.members();
  }

  @Override
  public Optional<Member> member(String name) {
    return serf.member(name);
  }

  @Override
  public CompletableFuture<Integer> join(List<String> addresses, boolean ignoreOldEvents) {
    return serf.join(addresses, ignoreOldEvents);
  }

  @Override
  public CompletableFuture<Void> leave() {
    return serf.leave();
  }

  @Override
  public CompletableFuture<Void> leaveForNow() {
    return serf.leaveForNow();
  }

  @Override
  public CompletableFuture<Void> leaveToRestart() {
    return discovery.announceRestart().thenCompose(told -> serf.leaveForNow());
  }

  @Override
  public CompletableFuture<Void> forceLeave(String node, boolean prune) {
    return serf.forceLeave(node, prune);
  }

  @Override
  public CompletableFuture<Void> updateTags(Map<String, String> set, Set<String> remove) {
    return discovery.updateTags(set, remove);
  }

  @Override
  public CompletableFuture<Void> event(String name, Bytes payload, boolean coalesce) {
    return serf.event(name, payload, coalesce);
  }

  @Override
  public CompletableFuture<Void> query(QueryRequest request, QueryListener answers) {
    return serf.query(request, answers);
  }

  @Override
  public boolean answer(String query, Bytes payload) {
    return queries.answer(query, payload);
  }

  @Override
  public void onTimeQuery(Consumer<SerfEvent.Query> listener) {
    var unused =
        serf.listen(
            event -> {
              if (event instanceof SerfEvent.Query query
                  && query.name().equals(NeighbourTime.QUERY)) {
                listener.accept(query);
              }
            });
  }

  @Override
  public CompletableFuture<KeyReport> listKeys() {
    return serf.listKeys();
  }

  @Override
  public CompletableFuture<KeyReport> installKey(Bytes key) {
    return serf.installKey(key);
  }

  @Override
  public CompletableFuture<KeyReport> useKey(Bytes key) {
    return serf.useKey(key);
  }

  @Override
  public CompletableFuture<KeyReport> removeKey(Bytes key) {
    return serf.removeKey(key);
  }

  @Override
  public Coordinates coordinates() {
    return new Coordinates(serf.coordinates());
  }

  @Override
  public Map<String, Long> metrics() {
    return serf.metrics();
  }

  @Override
  public void close() {
    network.close();
    rpc.ifPresent(RpcServer::close);
    revocations.ifPresent(SerfRevocations::close);
    discovery.close();
    serf.close();
  }
}
