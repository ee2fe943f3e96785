package community.cloudy.agent.revocation;

import community.cloudy.agent.revocation.RevocationPlan.Follows;
import community.cloudy.agent.revocation.RevocationPlan.RemainingNode;
import community.cloudy.agent.revocation.RevocationStatus.OpenVote;
import community.cloudy.agent.revocation.RevocationStatus.RevokedKey;
import community.cloudy.agent.state.Inventory;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.state.ClosedFiles;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Revokes node keys, and follows the revocations of other nodes. Thread-safe; methods block, and
 * are not for the gossip loop.
 */
public final class Revocations {
  /** The name of the state's file, beside the node's key. */
  public static final String FILE = "revocations.json";

  /** How often {@link #round} is to be called. */
  public static final Duration ROUND = Duration.ofSeconds(5);

  private static final Logger log = LoggerFactory.getLogger(Revocations.class);

  private final Settings settings;
  private final NodeKey self;
  private final GossipAccess gossip;
  private final RevocationState state;
  private final RevocationProtocol protocol;
  private volatile Map<NodeKey, String> revoked;

  /**
   * Who this node is, and whom it trusts.
   *
   * @param revokers fingerprints of the node keys whose votes count
   * @param folder where {@link #FILE} is
   */
  public record Settings(String node, KeyPair keys, Set<String> revokers, Path folder) {}

  /** Applies what was revoked before. The node must have a gossip key. */
  public Revocations(
      Settings settings, GossipAccess gossip, InstantSource clock, RandomGenerator random) {
    this.settings = settings;
    this.gossip = gossip;
    self = NodeKey.of(settings.keys().getPublic());
    state = new RevocationState(settings.folder().resolve(FILE), settings.revokers());
    protocol = new RevocationProtocol(settings, state, gossip, clock, random);
    revoked = Map.copyOf(state.revoked);
  }

  /**
   * Returns the revoked keys, each with the name that it had here or an empty one. Never blocks.
   */
  public Map<NodeKey, String> revoked() {
    return revoked;
  }

  /** Does what is due. */
  public synchronized void round() {
    protocol.round();
  }

  /** Saves what is known of other nodes now. */
  public synchronized void refresh() {
    protocol.refresh();
  }

  /** Takes a message that anybody may have sent. */
  public synchronized void receive(Bytes message) {
    try {
      // Votes and new gossip keys are verified against the pins.
      if (!ClosedFiles.has(settings.folder().resolveSibling(Inventory.PINS))) {
        protocol.receive(message);
      }
    } catch (IllegalArgumentException e) {
      log.debug("Dropped a malformed message about revocations");
    } finally {
      revoked = Map.copyOf(state.revoked);
    }
  }

  /**
   * Tells who would follow if {@code node} were revoked.
   *
   * @throws ServiceException if it is this node, or has no known key
   */
  public synchronized RevocationPlan plan(String node) {
    protocol.refresh();
    NodeKey key = keyOf(node);
    Set<String> alive = protocol.alive().keySet();
    Map<String, NodeKey> pins = gossip.pins();
    Map<String, RemainingNode> others = new TreeMap<>();
    Stream.concat(pins.keySet().stream(), gossip.members().stream().map(Member::name))
        .filter(name -> alive.contains(name) || !revoked.containsKey(pins.getOrDefault(name, self)))
        .forEach(
            name ->
                others.put(name, new RemainingNode(name, Follows.NEVER, false, Optional.empty())));
    for (Roster.Entry it : state.roster.holding(gossip.keys())) {
      others.put(
          it.node(),
          new RemainingNode(
              it.node(),
              alive.contains(it.node()) ? Follows.NOW : Follows.ON_RETURN,
              it.revokers().equals(state.votes.revokersHash()),
              Optional.of(it.since().truncatedTo(ChronoUnit.SECONDS))));
    }
    others.remove(node);
    others.remove(settings.node());
    return new RevocationPlan(
        node, key.fingerprint(), revoked.containsKey(key), List.copyOf(others.values()));
  }

  private NodeKey keyOf(String node) {
    NodeKey key = gossip.pins().get(node);
    if (key == null) {
      throw new ServiceException(
          Code.NOT_FOUND, Message.of("revoke-key-unknown", Printable.of(node)));
    } else if (key.equals(self)) {
      throw new ServiceException(Code.INVALID, Message.of("revoke-self"));
    }
    return key;
  }

  /**
   * Adds the owner's signature, or else this node's vote. If the key is revoked then, changes the
   * gossip key.
   *
   * @param fingerprint of the key, as the plan told it
   * @param recipients names of the nodes that the admin has seen in the plan, and that get the new
   *     key
   * @throws ServiceException if that is not allowed; nothing has changed
   */
  public synchronized RevocationStatus revoke(
      String node, String fingerprint, Set<String> recipients, Optional<String> ownerSignature) {
    RevocationPlan plan = plan(node);
    NodeKey key = keyOf(node);
    if (!key.fingerprint().equals(fingerprint)) {
      throw new ServiceException(Code.CONFLICT, Message.of("revoke-key-changed", node));
    }
    checkOmitted(plan, recipients);
    if (!plan.revoked()) {
      Vote.Motion motion = new Vote.Motion(node, key, Optional.empty());
      Vote vote =
          ownerSignature.map(text -> ownersVote(text, motion)).orElseGet(() -> ownVote(motion));
      if (!state.votes.add(vote)) {
        throw new ServiceException(Code.CONFLICT, Message.of("too-many-revocations"));
      }
    }
    // The node itself stays a recipient until enough have voted.
    protocol.approve(
        state.roster.holding(gossip.keys()).stream()
            .filter(it -> recipients.contains(it.node()) || it.key().equals(key))
            .map(Roster.Entry::key)
            .collect(Collectors.toSet()),
        key);
    publish();
    return status();
  }

  private void publish() {
    protocol.decide();
    revoked = Map.copyOf(state.revoked);
    protocol.publish();
  }

  /** Otherwise any member could revoke a spare box of their own to cut somebody else off. */
  private void checkOmitted(RevocationPlan plan, Set<String> recipients) {
    List<String> omitted =
        plan.others().stream()
            .filter(it -> it.follows() == Follows.NOW && !recipients.contains(it.node()))
            .map(RemainingNode::node)
            .toList();
    boolean isTrusted =
        state.votes.isRevoker(self)
            && plan.others().stream()
                .filter(it -> it.follows() != Follows.NEVER && recipients.contains(it.node()))
                .allMatch(RemainingNode::sameRevokers);
    if (!omitted.isEmpty() && !isTrusted) {
      throw new ServiceException(
          Code.CONFLICT, Message.of("revoke-would-cut-off", String.join(", ", omitted)));
    }
  }

  private static Vote ownersVote(String signature, Vote.Motion motion) {
    Vote vote = Vote.byOwner(motion, signature);
    if (!signature.matches("[0-9a-f]{128}") || !vote.isGenuine()) {
      throw new ServiceException(Code.INVALID, Message.of("revocation-invalid", motion.node()));
    }
    return vote;
  }

  private Vote ownVote(Vote.Motion motion) {
    if (!state.votes.isRevoker(self)) {
      throw new ServiceException(Code.INVALID, Message.of("not-a-revoker", motion.node()));
    }
    return Vote.sign(settings.keys(), motion);
  }

  /**
   * Runs {@code accept}, which pins another key to a name here. If the former key is revoked and
   * this node is a revoker, that is also its vote that all nodes do so.
   */
  public synchronized void accept(String node, Runnable accept) {
    NodeKey before = gossip.pins().get(node);
    accept.run();
    if (before != null && revoked.containsKey(before) && state.votes.isRevoker(self)) {
      state.votes.add(ownVote(new Vote.Motion(node, before, Optional.of(keyOf(node)))));
      protocol.refresh();
      publish();
    }
  }

  /** Returns the revoked nodes that may still have the gossip key. */
  public synchronized List<String> exposedTo() {
    return state.toExclude.stream().map(key -> revoked.getOrDefault(key, "")).sorted().toList();
  }

  /** Returns what is revoked, what is voted on, and who has yet to follow. */
  public synchronized RevocationStatus status() {
    List<OpenVote> pending = new ArrayList<>();
    state
        .votes
        .count(revoked.keySet())
        .forEach(
            (motion, votes) -> {
              if (votes < state.votes.quorum()
                  && (motion.successor().isPresent() || !revoked.containsKey(motion.key()))) {
                pending.add(
                    new OpenVote(
                        motion.node(),
                        motion.key().fingerprint(),
                        motion.successor().map(NodeKey::fingerprint),
                        votes));
              }
            });
    return new RevocationStatus(
        state.revoked.entrySet().stream()
            .map(it -> new RevokedKey(it.getValue(), it.getKey().fingerprint()))
            .toList(),
        pending,
        state.votes.quorum(),
        exposedTo(),
        waitingFor());
  }

  private List<String> waitingFor() {
    Roster heard = new Roster();
    List<Bytes> keys = gossip.keys();
    gossip.announced().forEach(said -> heard.learn(said, keys, Instant.EPOCH));
    Set<NodeKey> recipients = state.rekey.map(it -> it.sealed().keySet()).orElse(Set.of());
    return state.roster.holding(keys).stream()
        .filter(it -> recipients.contains(it.key()) && heard.find(it.key()).isEmpty())
        .map(Roster.Entry::node)
        .sorted()
        .toList();
  }
}
