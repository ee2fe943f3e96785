package community.cloudy.agent.community;

import community.cloudy.agent.revocation.Revocations;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.KeyReport;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.OwnAddress;
import community.cloudy.gossip.serf.QueryListener;
import community.cloudy.gossip.serf.QueryRequest;
import community.cloudy.gossip.serf.SerfEvent;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Bytes;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * What the agent asks of the gossip community. Every method may be called from any thread; futures
 * fail with {@link community.cloudy.gossip.serf.SerfException}.
 */
public interface Community extends AutoCloseable {
  /** The tag that says what people call a box. */
  String TITLE = "cloudy-title";

  /** Returns this node. */
  Member localMember();

  /** Returns what people call this node: its title, or else its name. */
  default String title() {
    Member self = localMember();
    return Optional.ofNullable(self.tags().get(TITLE))
        .filter(it -> !it.isBlank())
        .orElse(self.name());
  }

  /** Returns the address at which others reach this node. */
  default InetAddress address() {
    return addressOf(localMember());
  }

  /** Returns where services listen: behind NAT, {@link #address} is the router's. */
  default InetAddress listenAddress() {
    return address();
  }

  /** Returns the address at which others reach a member. */
  static InetAddress addressOf(Member member) {
    try {
      return InetAddress.getByAddress(member.endpoint().address().array());
    } catch (UnknownHostException e) {
      throw new IllegalStateException("a member's address is no IP address", e);
    }
  }

  /** Returns where this node says that it is, and why there. */
  default OwnAddress ownAddress() {
    return new OwnAddress(address(), "", OwnAddress.Reason.CONFIGURED);
  }

  /** Tells whether the last node that was asked for its state has other keys than this one. */
  default boolean isKeyWrong() {
    return false;
  }

  /** Returns the last node that answers what is small, while what is large is lost on the way. */
  default Optional<Endpoint> losesLarge() {
    return Optional.empty();
  }

  /** Returns all known members, this node included, sorted by name. */
  List<Member> members();

  /** Returns the member of that name, in whatever state. */
  default Optional<Member> member(String name) {
    return members().stream().filter(it -> it.name().equals(name)).findFirst();
  }

  /**
   * Contacts each of {@code addresses} ({@code [name/]host[:port]}) once.
   *
   * @return how many were reached; fails if none was
   */
  CompletableFuture<Integer> join(List<String> addresses, boolean ignoreOldEvents);

  /** Leaves gracefully and for good; completes when others have been told. */
  CompletableFuture<Void> leave();

  /** Leaves gracefully, to come back by itself at the next start. */
  CompletableFuture<Void> leaveForNow();

  /** Leaves in the same way, but has others go on offering this node's services for a while. */
  default CompletableFuture<Void> leaveToRestart() {
    return leaveForNow();
  }

  /** Declares a failed member as left; {@code prune} also forgets it at once. */
  CompletableFuture<Void> forceLeave(String node, boolean prune);

  /** Changes what this node tells of itself: first removes, then sets. */
  CompletableFuture<Void> updateTags(Map<String, String> set, Set<String> remove);

  /** Sends a user event to everybody; fails if name and payload are too long together. */
  CompletableFuture<Void> event(String name, Bytes payload, boolean coalesce);

  /**
   * Asks everybody, or some; completes once the question is on its way.
   *
   * @param answers hears the answers on the gossip loop: it must return at once
   */
  CompletableFuture<Void> query(QueryRequest request, QueryListener answers);

  /**
   * Answers a question of another node, one of the last that were heard; tells whether it is.
   *
   * @param query the id that its event has
   * @throws community.cloudy.gossip.serf.SerfException if its time is over or the answer too long
   */
  boolean answer(String query, Bytes payload);

  /** Names who hears the questions for the time, on the gossip loop; they are in no log. */
  default void onTimeQuery(Consumer<SerfEvent.Query> listener) {}

  /** Asks all members which keys they have. */
  CompletableFuture<KeyReport> listKeys();

  /** Has all members accept gossip that is encrypted with {@code key}. */
  CompletableFuture<KeyReport> installKey(Bytes key);

  /** Has all members encrypt with {@code key}, which must be installed everywhere. */
  CompletableFuture<KeyReport> useKey(Bytes key);

  /** Has all members forget {@code key}. */
  CompletableFuture<KeyReport> removeKey(Bytes key);

  /** Returns the revocations of node keys; empty where gossip does not require a key. */
  default Optional<Revocations> revocations() {
    return Optional.empty();
  }

  /** Returns the revoked node keys, each with the name that it had here or an empty one. */
  default Map<NodeKey, String> revoked() {
    return revocations().map(Revocations::revoked).orElse(Map.of());
  }

  /** Returns the gossip port; empty if there is no real one. */
  default Optional<GossipPort> gossipPort() {
    return Optional.empty();
  }

  /** Returns what the members offer each other. */
  Services services();

  /** Returns where members are in the space of round trips. */
  Coordinates coordinates();

  /** Returns the protocol's counters and gauges by Prometheus-style name without prefix. */
  Map<String, Long> metrics();

  /** Stops at once, without telling anybody. */
  @Override
  void close();
}
