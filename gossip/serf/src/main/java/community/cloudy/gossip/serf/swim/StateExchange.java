package community.cloudy.gossip.serf.swim;

import community.cloudy.gossip.serf.swim.Counters.Counter;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.transport.Scheduler;
import community.cloudy.gossip.serf.transport.Transport;
import community.cloudy.gossip.serf.wire.Ack;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.gossip.serf.wire.ErrorReply;
import community.cloudy.gossip.serf.wire.Message;
import community.cloudy.gossip.serf.wire.PushPull;
import community.cloudy.gossip.serf.wire.PushPullNode.State;
import community.cloudy.gossip.serf.wire.RefusedStreamException;
import community.cloudy.gossip.serf.wire.StreamCodec;
import community.cloudy.gossip.serf.wire.UserMessage;
import community.cloudy.gossip.serf.wire.WireException;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Full exchanges of state over streams, and TCP pings (WIRE.md: Push/pull, Versions). */
final class StateExchange implements Prober.StreamPing {
  private static final int UNSCALED_MEMBERS = 32;

  /** Who has just died or moved is taken for alive a while, and costs a whole time-out. */
  private static final int PEERS_TRIED = 3;

  private static final String LARGE_LOST =
      "small messages arrive, large ones are lost on the way. Run on both nodes, as root:"
          + " sysctl -w net.ipv4.tcp_mtu_probing=1";

  private final Context context;
  private final Peers peers;
  private final Peer self;
  private final Membership membership;
  private final StreamCodec codec;
  private final Transport transport;
  private final SwimDelegate delegate;
  private final Pings pings;
  private Scheduler.@Nullable Timer next;
  private ExchangeListener listener = ExchangeListener.NONE;
  private boolean keyWrong;
  private @Nullable Endpoint losesLarge;
  private boolean stopped;

  StateExchange(
      Context context,
      Peers peers,
      Peer self,
      Membership membership,
      StreamCodec codec,
      Transport transport,
      Pings pings,
      SwimDelegate delegate) {
    this.context = context;
    this.peers = peers;
    this.self = self;
    this.membership = membership;
    this.codec = codec;
    this.transport = transport;
    this.pings = pings;
    this.delegate = delegate;
  }

  void listen(ExchangeListener to) {
    listener = to;
  }

  void start() {
    stopped = false;
    next = context.scheduler().schedule(context.random().nextLong(interval()), this::tick);
  }

  void stop() {
    stopped = true;
    if (next != null) {
      next.cancel();
    }
  }

  private long interval() {
    return scale(peers.size()) * context.config().pushPullInterval();
  }

  /** Returns how many times rarer exchanges become in a community of {@code members}. */
  static int scale(int members) {
    if (members <= UNSCALED_MEMBERS) {
      return 1;
    }
    double doublings = Math.log(members) / Math.log(2) - Math.log(UNSCALED_MEMBERS) / Math.log(2);
    return (int) Math.ceil(doublings) + 1;
  }

  private void tick() {
    next = context.scheduler().schedule(interval(), this::tick);
    exchangeWithAnybody();
  }

  /** Exchanges states with a random alive peer, and with another if that does not answer. */
  void exchangeWithAnybody() {
    exchangeWithAnybody(PEERS_TRIED);
  }

  private void exchangeWithAnybody(int tries) {
    for (Peer peer : peers.pick(1, p -> p != self && p.state == State.ALIVE)) {
      exchange(
          peer.endpoint,
          false,
          failure -> {
            if (failure.isPresent() && tries > 1 && !stopped) {
              exchangeWithAnybody(tries - 1);
            }
          });
    }
  }

  /** Exchanges states with {@code to}; {@code done} gets the failure, if there was one. */
  void exchange(Endpoint to, boolean join, Consumer<Optional<ExchangeFailure>> done) {
    if (isAlone() && listener.isOnOtherLink(to)) {
      // Peers on the present link get a head start, which saves a move if one of them answers.
      context
          .scheduler()
          .schedule(context.config().probeInterval(), () -> pingThenPush(to, join, done));
    } else {
      push(to, join, done);
    }
  }

  private boolean isAlone() {
    return peers.all().stream().noneMatch(it -> it != self && it.state == State.ALIVE);
  }

  /**
   * Lets this node move before it tells its address. If two nodes first told each other addresses
   * that they cannot reach, neither would hear of the other's move.
   */
  private void pingThenPush(Endpoint to, boolean join, Consumer<Optional<ExchangeFailure>> done) {
    long seqNo = pings.nextSeqNo();
    transport.request(
        to,
        codec.encode(pings.ping(seqNo, Bytes.EMPTY), true),
        context.config().tcpTimeout(),
        new ReportingHandler() {
          @Override
          public void reply(byte[] message) {
            if (acknowledges(message, seqNo)) {
              report(to);
            }
            push(to, join, done);
          }

          @Override
          public void failed(String reason) {
            context.counters().add(Counter.PUSH_PULLS_FAILED);
            done.accept(Optional.of(ExchangeFailure.of(reason)));
          }
        });
  }

  /** Keeps a connection's local address until the reply has proved valid. */
  private abstract class ReportingHandler implements Transport.ReplyHandler {
    private Optional<Bytes> source = Optional.empty();

    @Override
    public void connected(Bytes local) {
      source = Optional.of(local);
    }

    void report(Endpoint peer) {
      if (!stopped) {
        source.ifPresent(local -> listener.answered(peer, local));
      }
    }
  }

  private void push(Endpoint to, boolean join, Consumer<Optional<ExchangeFailure>> done) {
    byte[] request = codec.encode(state(join), true);
    transport.request(
        to,
        request,
        context.config().tcpTimeout(),
        new ReportingHandler() {
          @Override
          public void reply(byte[] message) {
            passesLarge(to);
            Optional<ExchangeFailure> failure = merge(message);
            if (failure.isEmpty()) {
              report(to);
            }
            done.accept(failure);
          }

          @Override
          public void failed(String reason) {
            passesLarge(to);
            context.counters().add(Counter.PUSH_PULLS_FAILED);
            done.accept(Optional.of(ExchangeFailure.of(reason)));
          }

          @Override
          public void stalled(String reason) {
            context.counters().add(Counter.PUSH_PULLS_FAILED);
            explain(to, reason, why -> done.accept(Optional.of(ExchangeFailure.of(why))));
          }
        });
  }

  private void passesLarge(Endpoint peer) {
    if (peer.equals(losesLarge)) {
      losesLarge = null;
    }
  }

  /**
   * Finds out why a peer that took the connection did not answer. If it answers a ping in the same
   * way, it is well, and so are its port and its key: then only large packets vanish, as on a
   * tunnel whose size nobody tells (RFC 2923, black holes).
   */
  private void explain(Endpoint to, String reason, Consumer<String> done) {
    long seqNo = pings.nextSeqNo();
    transport.request(
        to,
        codec.encode(pings.ping(seqNo, Bytes.EMPTY), true),
        context.config().tcpTimeout(),
        new Transport.ReplyHandler() {
          @Override
          public void reply(byte[] message) {
            if (acknowledges(message, seqNo)) {
              losesLarge = to;
              done.accept(LARGE_LOST);
            } else {
              failed(reason);
            }
          }

          @Override
          public void failed(String unused) {
            passesLarge(to);
            done.accept(reason);
          }
        });
  }

  /** Returns the last peer that answers what is small, while what is large is lost on the way. */
  Optional<Endpoint> losesLarge() {
    return Optional.ofNullable(losesLarge);
  }

  /** Sends a user message by stream; {@code done} gets the answer, if there is one. */
  void request(Endpoint to, Bytes message, Consumer<Optional<Bytes>> done) {
    transport.request(
        to,
        codec.encode(new UserMessage(message), true),
        context.config().tcpTimeout(),
        new Transport.ReplyHandler() {
          @Override
          public void reply(byte[] reply) {
            done.accept(userMessage(reply));
          }

          @Override
          public void failed(String reason) {
            done.accept(Optional.empty());
          }
        });
  }

  private Optional<Bytes> userMessage(byte[] reply) {
    try {
      if (codec.decode(reply, false) instanceof UserMessage message) {
        return Optional.of(message.payload());
      }
    } catch (WireException e) {
      context.counters().add(Counter.REJECTED_MALFORMED);
    }
    return Optional.empty();
  }

  private Optional<ExchangeFailure> merge(byte[] reply) {
    try {
      Message message = codec.decode(reply, false);
      keyWrong = false;
      if (message instanceof PushPull remote) {
        merge(remote);
        return Optional.empty();
      }
      context.counters().add(Counter.PUSH_PULLS_FAILED);
      return Optional.of(
          ExchangeFailure.of(
              message instanceof ErrorReply error
                  ? "the peer answered: " + error.text().utf8()
                  : "the peer did not answer with its state"));
    } catch (RefusedStreamException e) {
      keyWrong = true;
      context.counters().add(Counter.PUSH_PULLS_FAILED);
      return Optional.of(new ExchangeFailure("wrong gossip key: " + e.getMessage(), true));
    } catch (WireException e) {
      context.counters().add(Counter.REJECTED_MALFORMED);
      context.counters().add(Counter.PUSH_PULLS_FAILED);
      return Optional.of(ExchangeFailure.of("the peer's answer is malformed: " + e.getMessage()));
    }
  }

  /**
   * Tells whether the last peer that was asked answered with another key, or one of two with none.
   */
  boolean isKeyWrong() {
    return keyWrong;
  }

  private byte[] state(boolean join) {
    return new PushPull(join, membership.entries(), delegate.localState(join)).encode();
  }

  /** Returns the reply to a peer's push/pull, then merges it. */
  byte[] answer(Endpoint from, PushPull remote) {
    if (!stopped && isAlone()) {
      listener.foundBy(from);
    }
    byte[] reply = codec.encode(state(remote.join()), false);
    merge(remote);
    return reply;
  }

  private void merge(PushPull remote) {
    context.counters().add(Counter.PUSH_PULLS);
    context.counters().add(Counter.REJECTED_MALFORMED, remote.refused());
    membership.merge(remote.nodes(), self.endpoint.port());
    if (!remote.userState().isEmpty()) {
      delegate.mergeState(remote.userState(), remote.join());
    }
  }

  @Override
  public void ping(Peer peer, long seqNo, long timeout, Runnable answered) {
    byte[] ping = pings.ping(seqNo, peer.name());
    transport.request(
        peer.endpoint,
        codec.encode(ping, true),
        timeout,
        new Transport.ReplyHandler() {
          @Override
          public void reply(byte[] message) {
            if (acknowledges(message, seqNo)) {
              answered.run();
            }
          }

          @Override
          public void failed(String reason) {}
        });
  }

  private boolean acknowledges(byte[] reply, long seqNo) {
    try {
      return codec.decode(reply, false) instanceof Ack ack && ack.seqNo() == seqNo;
    } catch (WireException e) {
      context.counters().add(Counter.REJECTED_MALFORMED);
      return false;
    }
  }
}
