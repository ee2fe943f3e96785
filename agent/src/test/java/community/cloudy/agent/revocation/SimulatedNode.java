package community.cloudy.agent.revocation;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Bytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A node on a network in memory, on which only nodes with the same gossip key see each other. */
final class SimulatedNode implements GossipAccess {
  final String name;
  final KeyPair pair;
  final Map<String, NodeKey> pins = new HashMap<>();
  final List<Bytes> inbox = new ArrayList<>();
  Bytes gossipKey;
  boolean on;
  Revocations revocations;

  private final List<SimulatedNode> network;
  private final Endpoint at;
  private final Path folder;
  private Map<String, String> record = Map.of();

  SimulatedNode(String name, Bytes gossipKey, List<SimulatedNode> network, Path root)
      throws Exception {
    this.name = name;
    this.gossipKey = gossipKey;
    this.network = network;
    pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    at = new Endpoint(Bytes.wrap(new byte[] {127, 0, 0, 1}), network.size() + 1);
    folder = Files.createTempDirectory(root, name);
  }

  void start(Set<String> revokers) {
    on = true;
    revocations =
        new Revocations(
            new Revocations.Settings(name, pair, revokers, folder),
            this,
            () -> Instant.EPOCH,
            new Random(at.port()));
    revocations.refresh();
  }

  NodeKey key() {
    return NodeKey.of(pair.getPublic());
  }

  private Stream<SimulatedNode> heard() {
    return network.stream().filter(it -> it.on && it.gossipKey.equals(gossipKey));
  }

  @Override
  public List<Member> members() {
    return heard()
        .map(
            it ->
                new Member(
                    it.name,
                    it.at,
                    new TreeMap<>(),
                    MemberStatus.ALIVE,
                    new Member.Versions(1, 5, 2, 2, 5, 4)))
        .toList();
  }

  @Override
  public Map<String, NodeKey> pins() {
    heard().forEach(it -> pins.putIfAbsent(it.name, it.key()));
    return Map.copyOf(pins);
  }

  @Override
  public void pin(String node, NodeKey key) {
    pins.put(node, key);
  }

  @Override
  public void revoke(NodeKey key) {}

  @Override
  public void announce(Map<String, String> attributes) {
    record = attributes;
  }

  /** Those of all nodes, whatever their key: any record may be passed on by somebody. */
  @Override
  public List<Announcement> announced() {
    return network.stream().map(SimulatedNode::announcement).toList();
  }

  private Announcement announcement() {
    return new Announcement(
        key(),
        name,
        "cloudy-keys",
        1,
        60,
        Optional.of(
            new Announcement.Offer(
                "cloudy-keys",
                "Keys",
                "",
                List.of(new ServiceEndpoint("tcp", "", 1, "")),
                new TreeMap<>(record),
                Health.unchecked())));
  }

  @Override
  public List<Bytes> keys() {
    return List.of(gossipKey);
  }

  @Override
  public void replaceKeys(Bytes key) {
    gossipKey = key;
  }

  @Override
  public void send(List<Endpoint> to, Bytes message) {
    network.stream().filter(it -> it.on && to.contains(it.at)).forEach(it -> it.inbox.add(message));
  }

  @Override
  public void join(Endpoint node) {}
}
