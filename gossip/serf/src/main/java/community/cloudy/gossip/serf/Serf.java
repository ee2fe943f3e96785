package community.cloudy.gossip.serf;

import community.cloudy.gossip.serf.cluster.Cluster;
import community.cloudy.gossip.serf.cluster.KeyChange;
import community.cloudy.gossip.serf.coordinate.Coordinate;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.transport.Scheduler;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.gossip.serf.wire.TagsCodec;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A node of a Serf community: the public face of this library.
 *
 * <p>Every method may be called from any thread. Futures complete on the event loop; a continuation
 * that blocks must run elsewhere. They fail with {@link SerfException}.
 */
public final class Serf implements AutoCloseable {
  private final Node parts;
  private final Cluster cluster;
  private final LoopCalls calls;

  private Serf(Node parts) {
    this.parts = parts;
    cluster = parts.cluster();
    calls = new LoopCalls(parts.loop());
  }

  /**
   * Binds the sockets and starts the event loop; joining goes on in the background.
   *
   * @throws SerfException if the configuration is wrong, the address is in use or the snapshot
   *     cannot be written
   */
  public static Serf start(SerfConfig config, SerfListener listener) {
    return start(config, listener, own -> Optional.empty());
  }

  /**
   * Starts a node that may be behind NAT.
   *
   * @param outside returns what to {@link #announce} from the start, given this host's address
   */
  public static Serf start(
      SerfConfig config,
      SerfListener listener,
      Function<InetAddress, Optional<InetSocketAddress>> outside) {
    return new Serf(Node.start(config, listener, outside));
  }

  /** Returns this node. */
  public Member localMember() {
    return calls.call(cluster::localMember);
  }

  /** Returns where this node says that it is, and why there. */
  public OwnAddress address() {
    return parts.watch().own();
  }

  /** Returns the address of this host to which {@link #address} leads: another one behind NAT. */
  public InetAddress listenAddress() {
    return parts.watch().local();
  }

  /**
   * Tells the node the host's addresses, for an application that watches them itself. The first
   * call ends the node's own polling, so call it after every change. Returns at once.
   */
  public void networkChanged(List<HostAddress> addresses) {
    List<HostAddress> copy = List.copyOf(addresses);
    var unused = calls.later(done -> parts.watch().networkChanged(copy));
  }

  /** Falls silent as after a lost vote on this node's name, or takes part again. */
  public void yieldName(boolean yields) {
    calls.call(
        () -> {
          cluster.yieldName(yields);
          return true;
        });
  }

  /** Returns the port on which this node listens. */
  public int listenPort() {
    return parts.transport().localAddress().getPort();
  }

  /**
   * Moves to an endpoint that leads here, such as a router's, until this host's address changes;
   * one with another port stays even then; with none, back to this host's own.
   */
  public void announce(Optional<InetSocketAddress> outside) {
    calls.call(
        () -> {
          parts.watch().announce(outside);
          return true;
        });
  }

  /**
   * Sends what is meant for each key to its value, in place of earlier redirects. Messages and
   * member lists keep the announced endpoints.
   */
  public void redirect(Map<Endpoint, Endpoint> all) {
    calls.call(
        () -> {
          parts.transport().redirect(all);
          return true;
        });
  }

  /** Handles a datagram that arrived by another way than the socket; blocks until that is done. */
  public void receive(Endpoint from, byte[] datagram) {
    calls.call(
        () -> {
          parts.inbound().packet(from, datagram, datagram.length);
          return true;
        });
  }

  /**
   * Hands datagrams that begin with {@code prefix} to {@code receiver}, on the event loop. Anybody
   * can send them.
   */
  public void divert(Bytes prefix, Consumer<Bytes> receiver) {
    parts.loop().execute(() -> parts.inbound().divert(prefix, receiver));
  }

  /** Tells whether the last peer that was asked for its state has other keys than this node. */
  public boolean isKeyWrong() {
    return calls.call(cluster::isKeyWrong);
  }

  /** Returns the last peer that answers what is small, while what is large is lost on the way. */
  public Optional<Endpoint> losesLarge() {
    return calls.call(cluster::losesLarge);
  }

  /** Returns all known members, this node included, sorted by name. */
  public List<Member> members() {
    return calls.call(cluster::members);
  }

  /** Returns the member of that name, in whatever state. */
  public Optional<Member> member(String name) {
    return calls.call(() -> cluster.member(Bytes.utf8(name)));
  }

  /**
   * Contacts each of {@code addresses} ({@code [name/]host[:port]}) once.
   *
   * @param ignoreOldEvents whether user events from before the join are not replayed
   * @return how many were reached, or are this node's own; fails if none was
   */
  public CompletableFuture<Integer> join(List<String> addresses, boolean ignoreOldEvents) {
    return calls.later(
        (CompletableFuture<Integer> done) ->
            cluster.join(
                addresses,
                ignoreOldEvents,
                outcome -> {
                  int good = outcome.reached() + outcome.own();
                  if (good > 0) {
                    done.complete(good);
                  } else {
                    done.completeExceptionally(
                        SerfException.joinFailed(outcome.failures(), outcome.isKeyWrong()));
                  }
                }));
  }

  /**
   * Leaves the community gracefully and for good: the snapshot forgets its members. Completes when
   * others have been told.
   */
  public CompletableFuture<Void> leave() {
    parts.memory().ifPresent(Memory::leave);
    return leaveForNow();
  }

  /** Leaves gracefully, but finds the community again at the next start. */
  public CompletableFuture<Void> leaveForNow() {
    return calls.later(done -> cluster.leave(() -> done.complete(null)));
  }

  /**
   * Declares a failed member as left.
   *
   * @param prune whether it is also forgotten at once
   */
  public CompletableFuture<Void> forceLeave(String node, boolean prune) {
    return calls.later(
        done -> cluster.forceLeave(Bytes.utf8(node), prune, () -> done.complete(null)));
  }

  /** Changes this node's tags: first removes, then sets. */
  public CompletableFuture<Void> updateTags(Map<String, String> set, Set<String> remove) {
    return calls.later(
        done -> {
          SortedMap<Bytes, Bytes> tags = cluster.tags();
          remove.forEach(key -> tags.remove(Bytes.utf8(key)));
          tags.putAll(Node.bytes(set));
          cluster.setTags(tags, () -> done.complete(null));
        });
  }

  /** Broadcasts a user event. */
  public CompletableFuture<Void> event(String name, Bytes payload, boolean coalesce) {
    return calls.later(
        done -> {
          cluster.userEvent(Bytes.utf8(name), payload, coalesce);
          done.complete(null);
        });
  }

  /**
   * Asks the community; the future completes once the question is on its way.
   *
   * @param answers hears the answers on the event loop
   */
  public CompletableFuture<Void> query(QueryRequest request, QueryListener answers) {
    return calls.later(
        done -> {
          cluster.query(request, answers);
          done.complete(null);
        });
  }

  /** Asks all members to accept messages encrypted with {@code key}. */
  public CompletableFuture<KeyReport> installKey(Bytes key) {
    return calls.later(done -> cluster.changeKey(KeyChange.INSTALL, key, done::complete));
  }

  /** Asks all members to encrypt with {@code key}, which must be installed everywhere. */
  public CompletableFuture<KeyReport> useKey(Bytes key) {
    return calls.later(done -> cluster.changeKey(KeyChange.USE, key, done::complete));
  }

  /** Asks all members to forget {@code key}. */
  public CompletableFuture<KeyReport> removeKey(Bytes key) {
    return calls.later(done -> cluster.changeKey(KeyChange.REMOVE, key, done::complete));
  }

  /** Asks all members which keys they have. */
  public CompletableFuture<KeyReport> listKeys() {
    return calls.later(done -> cluster.listKeys(done::complete));
  }

  /** Returns this node's keys, the primary one first; none without encryption. */
  public List<Bytes> keys() {
    return calls.call(cluster::keys);
  }

  /**
   * Makes {@code key} this node's only key, and tells nobody. Does nothing without encryption.
   *
   * @throws SerfException if the keyring cannot be written; the key is in use all the same
   */
  public void replaceKeys(Bytes key) {
    calls.call(
        () -> {
          cluster.replaceKeys(key);
          return true;
        });
  }

  /**
   * Sends {@code message} unencrypted to {@link #onPlain} of a node; completes whether it arrived
   * or not.
   */
  public CompletableFuture<Void> sendPlain(Endpoint to, Bytes message) {
    return calls.later(done -> parts.plain().send(to, message, () -> done.complete(null)));
  }

  /**
   * Names who gets such messages, on the event loop. Anybody can send them: it must authenticate
   * each.
   */
  public void onPlain(Consumer<Bytes> receiver) {
    parts.loop().execute(() -> parts.plain().receiveBy(receiver));
  }

  /** Returns where {@code node} is in the space of round trips, if that is known. */
  public Optional<Coordinate> coordinate(String node) {
    return calls.call(() -> cluster.coordinate(Bytes.utf8(node)));
  }

  /** Returns where members are in the space of round trips, for those of which that is known. */
  public Map<String, Coordinate> coordinates() {
    return calls.call(
        () -> {
          Map<String, Coordinate> known = new TreeMap<>();
          for (Member member : cluster.members()) {
            cluster
                .coordinate(Bytes.utf8(member.name()))
                .ifPresent(coordinate -> known.put(member.name(), coordinate));
          }
          return known;
        });
  }

  /**
   * Opens the application's own channel among the members that have {@code tag}; once in a node's
   * life. The link is used on the event loop only.
   */
  public ChannelLink open(String tag, Channel handler) {
    return calls.call(() -> cluster.open(tag, handler));
  }

  /** Returns the event loop's clock and timers; they may be used from any thread. */
  public Scheduler scheduler() {
    return parts.loop();
  }

  /** Tells whether {@code tags} are few enough to be told to the others: 512 bytes, encoded. */
  public static boolean fit(Map<String, String> tags) {
    return TagsCodec.fit(Node.bytes(tags));
  }

  /**
   * Tells {@code listener} of events from now on.
   *
   * @return stops that
   */
  public Runnable listen(SerfListener listener) {
    parts.listeners().add(listener);
    return () -> parts.listeners().remove(listener);
  }

  /** Returns the counters and gauges of the protocol, by Prometheus-style name without prefix. */
  public Map<String, Long> metrics() {
    Map<String, Long> metrics = new TreeMap<>(parts.transport().metrics());
    metrics.put("event_loop_failures_total", parts.loop().failures());
    calls.call(
        () -> {
          cluster.report(metrics);
          return true;
        });
    return metrics;
  }

  /** Stops at once, without telling anybody; others will see this node fail. */
  @Override
  public void close() {
    parts.close();
  }
}
