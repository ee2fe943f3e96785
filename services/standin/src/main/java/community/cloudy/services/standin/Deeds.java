package community.cloudy.services.standin;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.containers.Progress;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Sentence;
import community.cloudy.services.standin.Pact.Consent;
import community.cloudy.services.standin.Pact.Phase;
import community.cloudy.settings.Identifiers;
import community.cloudy.settings.Values;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What people do about apps that two nodes share. Thread-safe.
 *
 * @param stir has a seat look at once
 */
record Deeds(ModuleContext context, Seats seats, Consumer<Seat> stir) {
  private static final Duration LEAST_SILENCE = Duration.ofMinutes(5);
  private static final Duration MOST = Duration.ofDays(365);
  private static final long PAUSE_MILLIS = 250;
  private static final int MAX_STACK = 40;
  private static final int MAX_NAME = 64;

  /** What an owner asks of a neighbour. */
  @Doc(name = "StandInWish")
  record Wish(
      @Doc("The stack.") String app,
      String neighbour,
      @Doc(value = "How long this box is silent before it is shown.", fallback = "30m")
          String silence,
      @Doc(value = "How old the copy may be by then.", fallback = "1d") String maxAge,
      @Doc(value = "Lets people change what is shown, which is not kept.", fallback = "false")
          boolean throwAway,
      @Doc(value = "Who else may open it for writing.", max = Deputies.MOST)
          Optional<List<String>> deputies,
      @Doc(value = "Also where it would not be quite the same.", fallback = "false") boolean anyway,
      @Doc(
              value =
                  "Takes changes after the silence without a password; both nodes may then be written to.",
              fallback = "false")
          boolean writable) {}

  /** What the owner is told once. */
  @Doc(name = "StandInAsked")
  record Asked(
      @Doc("By which the owner opens it for writing.") String password,
      @Doc("The same for each deputy.") Map<String, String> deputies,
      @Sentence List<String> notes) {}

  Asked ask(Wish wish) {
    Duration silence = time("silence", wish.silence(), LEAST_SILENCE);
    Duration maxAge =
        time("age", wish.maxAge(), silence.plus(Supply.BETWEEN_COPIES.multipliedBy(2)));
    List<String> notes = new ArrayList<>();
    notes.add(Message.of("standin-reads", wish.neighbour()).toString());
    notes.addAll(new Asking(context).check(wish));
    Map<String, String> passwords = new TreeMap<>(Map.of("", Deputies.password(context.random())));
    for (String name : wish.deputies().orElse(List.of())) {
      if (name.isBlank()
          || name.length() > MAX_NAME
          || !Printable.isPlain(name)
          || passwords.size() > Deputies.MOST) {
        throw new ServiceException(
            Code.INVALID, Message.of("standin-deputy-bounds", Deputies.MOST, MAX_NAME));
      }
      passwords.put(name.strip(), Deputies.password(context.random()));
    }
    Terms.Promise promise =
        new Terms.Promise(
            silence.toSeconds(),
            maxAge.toSeconds(),
            wish.throwAway(),
            passwords.entrySet().stream()
                .map(it -> new Terms.Deputy(it.getKey(), Deputies.hash(it.getValue())))
                .toList(),
            wish.writable(),
            true);
    Seat seat = seat(wish.app(), wish.neighbour());
    seat.ledger().change(it -> it.with(it.terms().with(promise)));
    seats.agreements().askAgainIfClosed(seat.pact());
    stir.accept(seat);
    return new Asked(Objects.requireNonNull(passwords.remove("")), passwords, notes);
  }

  private static Duration time(String what, String text, Duration least) {
    try {
      Duration time = Values.time(text);
      if (time.compareTo(least) >= 0 && time.compareTo(MOST) <= 0) {
        return time;
      }
    } catch (IllegalArgumentException e) {
      // Told below, with what it may be.
    }
    throw new ServiceException(
        Code.INVALID, Message.of("standin-time-form", what, least.toMinutes()));
  }

  /** Returns the seat of one of this node's apps; it is made if there is none. */
  private Seat seat(String app, String neighbour) {
    Seat seat =
        seats
            .ofStack(app)
            .orElseGet(
                () -> seats.add(new Asking(context).terms(app, neighbour, Terms.Promise.NONE)));
    if (!seat.isHome() || !seat.other().equals(neighbour)) {
      throw new ServiceException(
          Code.CONFLICT,
          Message.of("standin-already-shared", app, seat.other(), seat.pact().terms().id()));
    }
    return seat;
  }

  /** Agrees to stand in, or to take an app; what failed before is tried again at once. */
  synchronized Seat allow(Seat seat) {
    Pact pact = seat.pact();
    if (seat.isHome() || pact.place().consent() == Consent.KEPT) {
      throw new ServiceException(Code.CONFLICT, Message.of("standin-own-app"));
    }
    Terms terms = pact.terms();
    if (terms.promise().standsIn()
        && !terms.names().sites().isEmpty()
        && context.doorway().flatMap(Doorway::name).isEmpty()) {
      throw new ServiceException(Code.CONFLICT, Message.of("standin-door"));
    }
    seats.checkSize(terms.bytes());
    String stack = seat.stack().isEmpty() ? free(terms) : seat.stack();
    seat.ledger()
        .change(it -> it.with(new Pact.Place(it.place().consent(), stack, it.place().owns())));
    seats.agreements().store().grant(seats.agreements().of(pact));
    seat.ledger().change(seats.agreements()::applyTo);
    seat.attempts().forget();
    stir.accept(seat);
    return seat;
  }

  /** What is moved keeps its name if it can. */
  private String free(Terms terms) {
    String longer = Identifiers.of(terms.app() + "-" + terms.home().node(), MAX_STACK - 3);
    return Stream.concat(
            terms.promise().standsIn() ? Stream.of(longer) : Stream.of(terms.app(), longer),
            IntStream.range(2, Seats.MOST).mapToObj(number -> longer + "-" + number))
        .filter(name -> !context.apps().isTaken(name) && seats.ofStack(name).isEmpty())
        .findFirst()
        .orElseThrow();
  }

  /** Ends a pact: at the neighbour's by saying no. No data go that are nowhere else. */
  Seat end(Seat seat) {
    boolean isKept = seat.pact().place().consent() == Consent.KEPT;
    if (seat.isHome() || isKept) {
      if (seat.phase() != Phase.LOSES) {
        refuseWhileChanging(seat);
      }
      seat.wish(new Seat.End());
    } else {
      seat.ledger()
          .change(
              it -> {
                if (!it.turn().phase().follows()) {
                  throw new ServiceException(
                      Code.CONFLICT, Message.of("standin-active-here", seat.stack()));
                }
                seats.agreements().end(it);
                return it.with(Consent.NO);
              });
    }
    stir.accept(seat);
    return seat;
  }

  /** Ends failover for an app that was removed here. One that runs at the neighbour's goes on. */
  void removed(String stack) {
    seats
        .ofStack(stack)
        .filter(it -> it.isHome() && it.phase() == Phase.WRITES)
        .ifPresent(this::end);
  }

  private static void refuseWhileChanging(Seat seat) {
    if (!seat.phase().follows() && seat.phase() != Phase.WRITES) {
      throw new ServiceException(Code.CONFLICT, Message.of("standin-in-transit", seat.stack()));
    }
  }

  /** Says who opens an app with that password; at its own node an admin needs none. */
  String opener(Seat seat, String password) {
    return seat.isHome()
        ? ""
        : Deputies.who(seat.pact().terms(), password)
            .orElseThrow(() -> new ServiceException(Code.INVALID, Message.of("standin-password")));
  }

  /** Has the app take changes here, whatever the other node does; returns at once. */
  void open(Seat seat, Seat.Open open) {
    Consent consent = seat.pact().place().consent();
    if (consent == Consent.ASKED || consent == Consent.NO || !seat.pact().held().isThere()) {
      throw new ServiceException(
          Code.CONFLICT, Message.of("standin-no-copy", seat.pact().terms().app()));
    }
    seat.wish(open);
    stir.accept(seat);
  }

  /** Does the same, and returns once it does. */
  void awaitOpen(Seat seat, Seat.Open open, Progress progress) throws InterruptedException {
    open(seat, open);
    progress.report(Message.of("standin-step-start"), 0, Progress.UNKNOWN);
    while (seat.hasWish() || seat.phase() == Phase.STARTS) {
      Thread.sleep(PAUSE_MILLIS);
    }
    if (seat.phase() != Phase.WRITES) {
      refuseWhileChanging(seat);
      throw new ServiceException(Code.FAILED, Message.uncoded(seat.attempts().problem()));
    }
  }

  /** Makes another node's app this one's own: nothing goes back to whoever has that box. */
  void keep(Seat seat, String by, Progress progress) throws InterruptedException {
    if (seat.isHome()) {
      throw new ServiceException(Code.CONFLICT, Message.of("standin-own-app"));
    }
    awaitOpen(seat, new Seat.Open(by, true), progress);
    seat.ledger()
        .change(
            it -> {
              refuseWhileChanging(seat);
              return it.with(Consent.KEPT);
            });
    stir.accept(seat);
  }

  /** Goes on with the data of that node; the other's stay as a backup here. */
  Seat choose(Seat seat, String node) {
    if (seat.phase() != Phase.TORN) {
      throw new ServiceException(Code.CONFLICT, Message.of("standin-nothing-to-choose"));
    } else if (!node.equals(context.node()) && !node.equals(seat.other())) {
      throw new ServiceException(
          Code.INVALID, Message.of("standin-choose", context.node(), seat.other()));
    }
    seat.wish(new Seat.Choose(node.equals(context.node())));
    stir.accept(seat);
    return seat;
  }

  void move(String stack, String node, boolean anyway, Progress progress)
      throws InterruptedException {
    Optional<Seat> back =
        seats.ofStack(stack).filter(it -> !it.isHome() && it.other().equals(node));
    if (back.isEmpty()) {
      new Asking(context).check(stack, node, false, anyway).forEach(progress::note);
    }
    Seat seat = back.orElseGet(() -> seat(stack, node));
    if (seat.phase() != Phase.WRITES || seat.pact().place().consent() != Consent.YES) {
      throw new ServiceException(Code.CONFLICT, Message.of("standin-not-ours-to-move", stack));
    }
    if (seat.isHome()) {
      seat.ledger().change(it -> it.with(it.terms().with(it.terms().promise().withAccounts())));
    }
    seat.move(true);
    try {
      stir.accept(seat);
      new Move(seat, progress).await();
    } finally {
      seat.move(false);
    }
  }
}
