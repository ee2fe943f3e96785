package community.cloudy.agent.community;

import community.cloudy.agent.revocation.GossipAccess;
import community.cloudy.agent.revocation.Revocations;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.base.TaskQueue;
import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Discovery;
import community.cloudy.gossip.discovery.DiscoveryException;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.Serf;
import community.cloudy.gossip.serf.SerfException;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Bytes;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@link Revocations} over Serf and discovery, on a thread of its own. */
final class SerfRevocations implements GossipAccess, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(SerfRevocations.class);

  /** Anybody can send messages: those that wait have so many bytes together, each a least share. */
  private static final int WAITING_BYTES = 2 << 20;

  private static final int LEAST_BYTES = 16 << 10;
  private static final int SENT_AT_ONCE = 8;

  private final Serf serf;
  private final Discovery discovery;
  private final Revocations revocations;
  private final Semaphore room = new Semaphore(WAITING_BYTES);
  private final TaskQueue thread = TaskQueue.serial("revocations").discarding();

  SerfRevocations(
      Serf serf, Discovery discovery, Revocations.Settings settings, InstantSource clock) {
    this.serf = serf;
    this.discovery = discovery;
    revocations = new Revocations(settings, this, clock, new SecureRandom());
    serf.onPlain(this::received);
    var unused =
        Recurring.begin(
            thread,
            Duration.ZERO,
            Revocations.ROUND,
            revocations::round,
            log,
            "ask for revocations");
  }

  Revocations revocations() {
    return revocations;
  }

  private void received(Bytes message) {
    int share = Math.max(LEAST_BYTES, message.length());
    if (room.tryAcquire(share)) {
      thread.execute(
          () -> {
            try {
              revocations.receive(message);
            } catch (RuntimeException e) {
              log.warn("Could not apply revocations", e);
            } finally {
              room.release(share);
            }
          });
    }
  }

  @Override
  public List<Member> members() {
    return serf.members();
  }

  @Override
  public Map<String, NodeKey> pins() {
    return discovery.pins().stream()
        .collect(Collectors.toMap(Discovery.Pin::node, Discovery.Pin::key));
  }

  @Override
  public void pin(String node, NodeKey key) {
    discovery.pin(node, key);
  }

  @Override
  public void revoke(NodeKey key) {
    discovery.revoke(key);
  }

  @Override
  public void announce(Map<String, String> attributes) {
    try {
      discovery.tellKeys(attributes);
    } catch (DiscoveryException e) {
      // With all announcements taken by services; plans then name this node as one that cannot
      // follow.
      log.debug("Could not announce this node's keys reason={}", e.getMessage());
    }
  }

  @Override
  public List<Announcement> announced() {
    return discovery.keys();
  }

  @Override
  public List<Bytes> keys() {
    return serf.keys();
  }

  @Override
  public void replaceKeys(Bytes key) {
    serf.replaceKeys(key);
  }

  @Override
  public void send(List<Endpoint> to, Bytes message) {
    Queue<Endpoint> left = new ConcurrentLinkedQueue<>(to);
    for (int i = 0; i < SENT_AT_ONCE; i++) {
      sendNext(left, message);
    }
  }

  private void sendNext(Queue<Endpoint> left, Bytes message) {
    Endpoint next = left.poll();
    if (next != null) {
      var unused = serf.sendPlain(next, message).thenRun(() -> sendNext(left, message));
    }
  }

  @Override
  public void join(Endpoint node) {
    var unused = serf.join(List.of(node.toString()), false);
  }

  @Override
  public void close() {
    thread.abandon();
    try {
      revocations.refresh();
    } catch (SerfException | DiscoveryException e) {
      log.warn("Could not save the keys of other nodes reason={}", e.getMessage());
    }
  }
}
