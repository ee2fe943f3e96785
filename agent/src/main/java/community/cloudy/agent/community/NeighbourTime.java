package community.cloudy.agent.community;

import community.cloudy.agent.identity.Identity;
import community.cloudy.agent.identity.NodeClock;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.base.TaskQueue;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.QueryListener;
import community.cloudy.gossip.serf.QueryRequest;
import community.cloudy.gossip.serf.SerfEvent;
import community.cloudy.gossip.serf.SerfException;
import community.cloudy.gossip.serf.wire.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.SignatureException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks a few neighbours for the time where no time service vouches for it, and answers theirs.
 *
 * <p>The query {@value #QUERY} carries 16 random bytes. An answer is the milliseconds since 1970 in
 * 8 bytes, 1 if a time service vouches for them or else 0, the node's public key, and its signature
 * of the query's name and bytes and those 9.
 */
public final class NeighbourTime implements AutoCloseable {
  static final String QUERY = "cloudy-time";

  private static final Logger log = LoggerFactory.getLogger(NeighbourTime.class);
  private static final Duration LOOK = Duration.ofSeconds(15);
  private static final int FIRST = 4;
  private static final int HOURLY = 240;
  private static final int ASKED = 7;
  private static final int NONCE = 16;
  private static final int SAID = Long.BYTES + 1;
  private static final int SIGNATURE = 64;

  private final Community community;
  private final NodeClock clock;
  private final Identity identity;
  private final SecureRandom random = new SecureRandom();
  private final TaskQueue timer = TaskQueue.serial("time").discarding();
  private final AtomicBoolean asking = new AtomicBoolean();
  private long looks;
  private long due = FIRST;
  private int tries;

  /** By how much a clock is behind a neighbour's. */
  record Vote(Duration behind, boolean vouched) {
    Vote plus(Duration more) {
      return new Vote(behind.plus(more), vouched);
    }
  }

  private NeighbourTime(Community community, NodeClock clock, Identity identity) {
    this.community = community;
    this.clock = clock;
    this.identity = identity;
  }

  /**
   * Begins to answer, and to ask: soon while the clock cannot be right, else after a minute and
   * each hour.
   */
  public static NeighbourTime start(Community community, NodeClock clock, Identity identity) {
    NeighbourTime time = new NeighbourTime(community, clock, identity);
    community.onTimeQuery(
        query -> {
          // Whoever asks too often is not answered.
          if (time.timer.backlog() < NONCE) {
            time.timer.execute(() -> time.answer(query));
          }
        });
    var unused =
        Recurring.begin(time.timer, LOOK, LOOK, time::look, log, "ask neighbours for the time");
    return time;
  }

  private static boolean counts(NodeClock.Look look) {
    return look.judge() == NodeClock.Judge.SERVICE || look.judge() == NodeClock.Judge.CLOCK;
  }

  /** Hearsay is not passed on: it would come back as another's word. */
  private void answer(SerfEvent.Query query) {
    NodeClock.Look look = clock.look();
    if (counts(look) && query.payload().length() == NONCE) {
      ByteBuffer answer =
          ByteBuffer.allocate(SAID + NodeKey.LENGTH + SIGNATURE)
              .putLong(look.time().toEpochMilli())
              .put((byte) (look.judge() == NodeClock.Judge.SERVICE ? 1 : 0))
              .put(NodeKey.of(identity.publicKey()).raw().array());
      try {
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(identity.privateKey());
        signed(signature, query.payload().array(), answer.array());
        query.responder().respond(Bytes.wrap(answer.put(signature.sign()).array()));
      } catch (GeneralSecurityException | SerfException e) {
        log.debug("Could not tell the time reason={}", e.getMessage());
      }
    }
  }

  private static void signed(Signature signature, byte[] nonce, byte[] answer)
      throws SignatureException {
    signature.update(QUERY.getBytes(StandardCharsets.US_ASCII));
    signature.update(nonce);
    signature.update(answer, 0, SAID);
  }

  private void look() {
    NodeClock.Judge judge = clock.look().judge();
    boolean isLost = judge == NodeClock.Judge.BEHIND || judge == NodeClock.Judge.AHEAD;
    tries = isLost ? tries : 0;
    if ((++looks < due && (!isLost || tries > 0)) || judge == NodeClock.Judge.SERVICE) {
      return;
    }
    List<String> others =
        community.members().stream()
            .filter(it -> it.status() == MemberStatus.ALIVE && it.tags().containsKey(Release.TAG))
            .map(Member::name)
            .filter(name -> !name.equals(identity.name()))
            .collect(Collectors.toCollection(ArrayList::new));
    if (others.size() >= 2 && asking.compareAndSet(false, true)) {
      due = looks + (isLost ? Math.min(HOURLY, ++tries) : HOURLY);
      Collections.shuffle(others, random);
      ask(others.subList(0, Math.min(ASKED, others.size())));
    }
  }

  private void ask(List<String> nodes) {
    byte[] nonce = new byte[NONCE];
    random.nextBytes(nonce);
    Map<String, Vote> votes = new HashMap<>();
    QueryListener listener =
        new QueryListener() {
          @Override
          public void acknowledged(String from) {}

          @Override
          public void answered(String from, Bytes payload) {
            if (nodes.contains(from)) {
              timer.execute(
                  () ->
                      vote(from, nonce, payload.array()).ifPresent(vote -> votes.put(from, vote)));
            }
          }

          @Override
          public void finished() {
            timer.execute(
                () -> {
                  asking.set(false);
                  // The clock may have been set since they answered: they were held against one
                  // that is not.
                  NodeClock.Look look = clock.look();
                  Duration set = Duration.between(look.shown(), clock.running().instant());
                  agreed(votes.values().stream().map(vote -> vote.plus(set)).toList(), counts(look))
                      .ifPresent(clock::hear);
                });
          }
        };
    QueryRequest request =
        new QueryRequest(
            QUERY,
            Bytes.wrap(nonce),
            nodes,
            Map.of(),
            false,
            0,
            Optional.of(Duration.ofSeconds(8)));
    var unused =
        community
            .query(request, listener)
            .exceptionally(
                failure -> {
                  asking.set(false);
                  return null;
                });
  }

  private Optional<Vote> vote(String from, byte[] nonce, byte[] answer) {
    if (answer.length < SAID + NodeKey.LENGTH + SIGNATURE) {
      return Optional.empty();
    }
    try {
      NodeKey key =
          new NodeKey(Bytes.wrap(Arrays.copyOfRange(answer, SAID, SAID + NodeKey.LENGTH)));
      Signature signature = Signature.getInstance("Ed25519");
      signature.initVerify(key.toPublicKey());
      signed(signature, nonce, answer);
      boolean isTheirs =
          community.services().pins().stream()
              .noneMatch(pin -> pin.node().equals(from) != pin.key().equals(key));
      return isTheirs && signature.verify(answer, SAID + NodeKey.LENGTH, SIGNATURE)
          ? Optional.of(
              new Vote(
                  Duration.between(
                      clock.running().instant(),
                      Instant.ofEpochMilli(ByteBuffer.wrap(answer).getLong())),
                  answer[Long.BYTES] == 1))
          : Optional.empty();
    } catch (GeneralSecurityException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the median, if two neighbours and most of all agree with it. Clocks without a battery
   * are all behind after the same power cut: so one that counts is put back only where time
   * services vouch.
   *
   * @param hasVote whether this node's own clock counts, as one of all
   */
  static Optional<Duration> agreed(List<Vote> votes, boolean hasVote) {
    List<Duration> all =
        Stream.concat(
                votes.stream().map(Vote::behind), Stream.of(Duration.ZERO).filter(own -> hasVote))
            .sorted()
            .toList();
    if (all.isEmpty()) {
      return Optional.empty();
    }
    Duration median = all.get(all.size() / 2);
    Predicate<Duration> agrees = it -> it.minus(median).abs().compareTo(NodeClock.SLACK) <= 0;
    boolean goesBack = hasVote && median.plus(NodeClock.SLACK).isNegative();
    long neighbours =
        votes.stream()
            .filter(it -> agrees.test(it.behind()) && (it.vouched() || !goesBack))
            .count();
    return neighbours >= 2 && all.stream().filter(agrees).count() * 2 > all.size()
        ? Optional.of(median)
        : Optional.empty();
  }

  @Override
  public void close() {
    timer.close();
  }
}
