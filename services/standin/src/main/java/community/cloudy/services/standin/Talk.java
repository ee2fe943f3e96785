package community.cloudy.services.standin;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.carry.Delegation;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.standin.Pact.Consent;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps one seat and the other node's in step. Used by one thread at a time, but for {@link #stir}.
 */
final class Talk {
  private static final int MISSES = 3;

  /** While nothing changes, the other is asked at each so many-th look. */
  private static final long AT_REST = Seat.looks(Duration.ofMinutes(1));

  private final ModuleContext context;
  private final Client client;
  private final Seats seats;
  private final Seat seat;
  private final AtomicBoolean hasNews = new AtomicBoolean(true);
  private final AtomicLong unasked = new AtomicLong();
  private int misses;
  private Optional<Word> told = Optional.empty();

  Talk(ModuleContext context, Client client, Seats seats, Seat seat) {
    this.context = context;
    this.client = client;
    this.seats = seats;
    this.seat = seat;
  }

  /** Counts a look. */
  void look() {
    seat.unreachable(Peers.of(context).isUnreachable());
    // The silence of a revoked node is no reason to stand in for it.
    seat.look(
        isRevoked() || (context.catalogue().address(seat.other()).isPresent() && !onlyCallsOut()));
    if (unasked.incrementAndGet() >= AT_REST) {
      stir();
    }
  }

  /**
   * Such a node refutes each report of its failure. Its own finding counts only together with
   * failed calls from here, because either alone may come from one bad link.
   */
  private boolean onlyCallsOut() {
    return seat.theirs().isEmpty()
        && context.catalogue().of(seat.other()).stream()
            .filter(it -> it.offer().type().equals(Delegation.AWAY) && it.key().isPresent())
            .filter(it -> Wire.party(it).equals(seat.party()))
            .anyMatch(it -> it.offer().attributes().containsKey(Delegation.UNREACHABLE));
  }

  private boolean isRevoked() {
    return seat.pact().terms().isRevokedIn(context.catalogue());
  }

  /** Has the other asked at the next turn. */
  void stir() {
    hasNews.set(true);
  }

  /** Hears the other node, if it is time. */
  void hear() {
    if (isRevoked()) {
      seat.hear(Optional.empty());
      note(Message.of("standin-key-revoked").toString());
      return;
    }
    // An unreachable node gets no news, and may believe that all others have failed.
    boolean isUnreachable = Peers.of(context).isUnreachable();
    boolean isThere = isUnreachable || context.catalogue().address(seat.other()).isPresent();
    if (isThere && !hasNews.getAndSet(false) && !seat.isAsking() && !isUnreachable) {
      return;
    }
    // Only now, for it goes through all services of the community.
    Optional<Service> at = isThere ? Wire.announced(context, seat.party()) : Optional.empty();
    if (at.isPresent()) {
      unasked.set(0);
      ask(at.get());
    } else {
      seat.hear(Optional.empty());
      note("");
      stir();
    }
  }

  private void ask(Service at) {
    Terms terms = seat.pact().terms();
    try {
      Optional<Word> word =
          client.word(at, terms.id()).filter(it -> isSame(it.pact().terms(), terms));
      seat.hear(word);
      note(word.isPresent() ? "" : unknown(at, terms));
      if (seat.isHome()) {
        new Asking(context).renew(seat);
      } else {
        word.ifPresent(it -> take(it.pact().terms()));
      }
    } catch (IOException e) {
      seat.hear(Optional.empty());
      note(
          Message.of(
                  "standin-port", at.node(), at.offer().endpoints().get(0).port(), e.getMessage())
              .toString());
    }
  }

  /**
   * Acts on the other's having no such pact, and returns the trouble that is. A box that was
   * restored from an older backup has none either, and the copy here may be all that is left.
   */
  private String unknown(Service at, Terms terms) throws IOException {
    if (seat.isHome()) {
      client.tell(at, terms.id());
      return Message.of("standin-unfetched", at.node()).toString();
    } else if (!seat.pact().held().isThere() || client.hasEnded(at, terms)) {
      ended();
      return "";
    }
    return Message.of("standin-unknown", at.node()).toString();
  }

  /** An agent that restarts, or has not heard of this one yet, is no trouble. */
  private void note(String trouble) {
    misses = trouble.isEmpty() ? 0 : misses + 1;
    if (misses == 0) {
      seat.attempts().forget(Attempts.Kind.TALK);
    } else if (misses >= MISSES) {
      seat.attempts().fail(Attempts.Kind.TALK, trouble);
    }
  }

  private static boolean isSame(Terms one, Terms other) {
    return one.with(other.promise()).with(other.names()).equals(other);
  }

  /** What the door cannot take is not taken: who may open the app would not hold. */
  private void take(Terms terms) {
    if (seat.pact().place().consent() != Consent.KEPT) {
      Optional<String> refusal =
          context.doorway().flatMap(door -> door.refusal(Lodging.of(terms, seat.stack())));
      refusal.ifPresentOrElse(
          reason -> seat.attempts().fail(Attempts.Kind.NAMES, reason),
          () -> {
            seat.attempts().forget(Attempts.Kind.NAMES);
            seat.ledger().change(it -> it.with(terms));
          });
    }
  }

  /** The app's own node has made an end. What runs here stays, without that node's names. */
  private void ended() {
    if (seat.phase().follows()) {
      seat.wish(new Seat.End());
    } else if (seat.phase() == Pact.Phase.WRITES) {
      Terms.Names nameless = seat.pact().terms().names().unsigned();
      seat.ledger().change(it -> it.with(Consent.KEPT).with(it.terms().with(nameless)));
    }
  }

  /** Tells the other node that there is news, if there is; returns whether there was. */
  boolean tell() {
    Word word = seats.word(seat);
    Optional<Word> now = Optional.of(word.timeless());
    if (now.equals(told) && !seat.isOver()) {
      return false;
    }
    told = now;
    Wire.announced(context, seat.party())
        .ifPresent(at -> client.tell(at, word.pact().terms().id()));
    return true;
  }
}
