package community.cloudy.services.copies.neighbours;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.copies.neighbours.Ledger.Neighbour;
import community.cloudy.services.copies.settings.OwnSettings;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Resource.Work;
import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.spi.settings.Times;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Brings new backups to each destination in turn, within the allowed hours. */
final class Rounds {
  private static final String COPIED = Message.of("has-copies-of-all-backups").toString();
  private static final Duration ANSWERED_WITHIN = Duration.ofMinutes(5);
  // Before this no clock is right.
  private static final Instant SET = Instant.parse("2025-01-01T00:00:00Z");

  private final OwnSettings settings;
  private final ModuleContext context;
  private final StateFile<Ledger> ledger;
  private final Works works;
  private final RoomRequests requests;
  private final Sessions sessions;
  private final Transfer transfer;
  private final CopyTests tests;
  private final Retries retries = new Retries();
  private final AtomicBoolean hasNews = new AtomicBoolean();

  Rounds(
      OwnSettings settings,
      ModuleContext context,
      StateFile<Ledger> ledger,
      Works works,
      RoomRequests requests,
      Sessions sessions,
      Transfer transfer,
      CopyTests tests) {
    this.settings = settings;
    this.context = context;
    this.ledger = ledger;
    this.works = works;
    this.requests = requests;
    this.sessions = sessions;
    this.transfer = transfer;
    this.tests = tests;
  }

  /** How a visit went; the problem is empty if there was none. */
  private record Visited(String said, String problem) {}

  void look() {
    if (context.clock().instant().isBefore(SET)) {
      // Copies would get the date of a box that has just started and asks others for the time.
      return;
    } else if (!mayNow()) {
      // It goes on from there when the next hours begin.
      if (!transfer.isAsked()) {
        transfer.stop();
      }
    } else if (works.isIdle() && !ledger.get().neighbours().isEmpty()) {
      var unused = works.begin(this::dueRound);
    }
  }

  void lookIfExpected() {
    Instant recently = context.clock().instant().minus(ANSWERED_WITHIN);
    if ((works.isIdle() && (hasNews.getAndSet(false) || retries.tick()))
        || Agreements.of(context).list(Agreement.BACKUP, Agreement.Direction.OUTGOING).stream()
            .filter(Agreement::granted)
            .flatMap(it -> ledger.get().find(it.node()).stream())
            .anyMatch(
                it ->
                    it.terms().said() == Terms.Said.WAITS && it.last().since().isAfter(recently))) {
      look();
    }
  }

  /** Copies stop counting as soon as their agreement ends; a visit then finds what is left. */
  void followAgreements() {
    for (Neighbour it : ledger.get().neighbours()) {
      boolean counts = it.terms().said() == Terms.Said.YES;
      if (counts ? requests.closed(it.node()).isPresent() : requests.isGranted(it.node())) {
        sessions.note(it.node(), now -> now.with(now.terms().ended()));
        hasNews.set(true);
      }
    }
  }

  Work now() {
    return transfer.work(() -> round(true));
  }

  private Outcome dueRound() {
    try {
      return round(false);
    } catch (RuntimeException e) {
      works.tell("the copying ended early: " + e.getMessage());
      throw e;
    }
  }

  private boolean mayNow() {
    LocalDateTime now = LocalDateTime.ofInstant(context.clock().instant(), ZoneId.systemDefault());
    return Times.allow(settings.hours(), now);
  }

  private Outcome round(boolean asked) {
    transfer.setAsked(asked);
    Instant now = context.clock().instant();
    if (now.isAfter(SET)) {
      Ledger unused = ledger.change(all -> all.notAheadOf(now));
    }
    Map<String, String> visits = new LinkedHashMap<>();
    for (Neighbour neighbour : ledger.get().neighbours()) {
      if (!isCalledOff()) {
        visits.put(neighbour.node(), visit(neighbour));
      }
    }
    if (!isCalledOff()) {
      tests.tryNext();
    }
    Ledger after = ledger.get();
    return Outcome.of(
        visits,
        after.neighbours().stream()
            .filter(it -> !COPIED.equals(visits.get(it.node())) && !after.isResting(it, now))
            .filter(it -> !isEndedHere(it.node()))
            .map(Neighbour::node)
            .toList());
  }

  private static boolean isCalledOff() {
    return Thread.currentThread().isInterrupted();
  }

  private String visit(Neighbour neighbour) {
    String node = neighbour.node();
    Visited visited;
    try (Session session = sessions.open(neighbour)) {
      Optional<ServiceEndpoint> seen =
          neighbour.place().isOwn() ? Optional.empty() : sessions.place(node);
      seen.ifPresent(at -> sessions.note(node, it -> it.at(at.host(), at.port())));
      visited = visit(node, session);
      retries.succeeded(node);
    } catch (IOException | RuntimeException e) {
      if (!neighbour.place().isOwn() && !isCalledOff()) {
        retries.failed(node);
      }
      String reason = String.valueOf(e.getMessage());
      visited = new Visited(reason, isCalledOff() || isClosed(neighbour) ? "" : reason);
      works.tell("the visit to " + node + " ended early: " + reason);
    }
    String problem = visited.problem();
    if (!problem.isEmpty()) {
      requests.recheck(node);
    }
    boolean unplugged = !problem.isEmpty() && sessions.isUnplugged(neighbour);
    sessions.note(node, it -> it.problem(problem, unplugged, context.clock().instant()));
    if (!problem.equals(neighbour.last().problem())) {
      context.changed();
    }
    return visited.said();
  }

  private Visited visit(String node, Session session) throws IOException {
    Terms terms = noteTerms(node, session);
    if (terms.said() != Terms.Said.YES) {
      Message said =
          switch (terms.said()) {
            case WAITS -> Message.of("owner-has-not-answered");
            case ENDED -> Message.of("copies-agreement-ended");
            case YES, NO -> Message.of("owner-gives-no-room");
          };
      return new Visited(said.toString(), "");
    } else if (!terms.open()) {
      return new Visited(Message.of("takes-copies-at", terms.hours()).toString(), "");
    }
    // A restore takes what arrived last, and either box may have the older data.
    String problem =
        Peers.of(context).isCloned() && !sessions.known(node).host().startsWith("/")
            ? Message.of("copies-paused-for-clone").toString()
            : transfer.visitor(node, session).run(transfer.isAsked());
    Terms unused = noteTerms(node, session);
    return new Visited(problem.isEmpty() ? COPIED : problem, problem);
  }

  private Terms noteTerms(String node, Session session) throws IOException {
    Terms told = session.remote().terms();
    // Asking again changes nothing until the neighbour agrees.
    boolean hasEnded =
        requests.closed(node).isPresent()
            || (ledger
                    .get()
                    .find(node)
                    .filter(it -> it.terms().said() == Terms.Said.ENDED)
                    .isPresent()
                && !requests.isGranted(node));
    Terms terms = hasEnded ? told.ended() : told;
    sessions.note(node, it -> it.with(terms));
    if (terms.said() == Terms.Said.NO) {
      // Copies that are known to be deleted are no damage once the neighbour gives room again.
      boolean isOver = isEndedHere(node);
      Ledger unused =
          ledger.change(
              all ->
                  isOver
                      ? all.without(node)
                      : all.change(node, it -> it.with(Map.of()).listing(List.of())));
    }
    return terms;
  }

  private boolean isEndedHere(String node) {
    return requests.closed(node).filter(it -> !it.pursued() && !it.lost()).isPresent();
  }

  /** Tells whether a visit ended only because its hours did, here or there. */
  private boolean isClosed(Neighbour neighbour) {
    try (Session session = sessions.open(neighbour)) {
      Terms terms = session.remote().terms();
      return !mayNow() || (terms.said() == Terms.Said.YES && !terms.open());
    } catch (IOException e) {
      return false;
    }
  }
}
