package community.cloudy.services.standin;

import community.cloudy.base.Message;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.Parcel;
import community.cloudy.containers.data.Changes;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.carry.Apps;
import community.cloudy.services.standin.Attempts.Kind;
import community.cloudy.services.standin.Pact.Aside;
import community.cloudy.services.standin.Pact.Claim;
import community.cloudy.services.standin.Pact.Consent;
import community.cloudy.services.standin.Pact.Held;
import community.cloudy.services.standin.Pact.Intent;
import community.cloudy.services.standin.Pact.Phase;
import community.cloudy.services.standin.Pact.Proof;
import community.cloudy.services.standin.Pact.Turn;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/**
 * One node's side of an app that two may run. {@link #step} is called by one thread at a time and
 * alone moves it from phase to phase; all else may be called from any. The power may fail between
 * any two lines, and the other's word may be old.
 */
final class Seat {
  /** All times are counted in these, and none is read from a clock. */
  static final Duration LOOK = Duration.ofSeconds(10);

  /** So long a box that comes back asks its neighbour, before it starts without its word. */
  private static final Duration ASKING = Duration.ofMinutes(2);

  /** So long a stopped app waits for a node that was to take it over and does not begin. */
  private static final Duration YIELDING = Duration.ofMinutes(10);

  private final boolean isHome;
  private final Ledger ledger;
  private final Apps apps;
  private final Copies copies;
  private final Attempts attempts;
  private final Supply supply;
  private final StandBy standBy;
  private final Outage outage;
  private final AtomicLong looks = new AtomicLong();
  private final Queue<Wish> wishes = new ConcurrentLinkedQueue<>();
  private volatile Optional<Word> last = Optional.empty();
  private volatile long heardAt;
  private volatile boolean isHeard;
  private volatile boolean isUnreachable;
  private volatile boolean moving;
  private volatile boolean over;
  private long waitsSince;

  /** What a person says. */
  sealed interface Wish {}

  /** Run it here, whatever the other node does; for good, if it {@code stays}. */
  record Open(String by, boolean stays) implements Wish {}

  /** Of two that were written to, go on with the data here, or with the other's. */
  record Choose(boolean own) implements Wish {}

  /** Make an end of the pact. */
  record End() implements Wish {}

  Seat(
      boolean isHome,
      Ledger ledger,
      Apps apps,
      Parcel parcel,
      Copies.Fetcher fetcher,
      InstantSource clock) {
    this.isHome = isHome;
    this.ledger = ledger;
    this.apps = apps;
    attempts = new Attempts(looks::get);
    ReplicaProgress progress = new ReplicaProgress(() -> attempts().gotFurther(Kind.COPY));
    copies = new Copies(ledger, parcel, fetcher, progress, clock, looks::get);
    supply = new Supply(isHome, ledger, apps, copies, attempts);
    outage = new Outage(apps, looks::get);
    standBy = new StandBy(ledger, apps, copies, attempts);
  }

  static long looks(Duration time) {
    // Duration.dividedBy would reckon with BigDecimal.
    return time.toMillis() / LOOK.toMillis();
  }

  /** Counts a look, at which the other node is among those that gossip or is not. */
  void look(boolean isThere) {
    looks.incrementAndGet();
    standBy.look(isThere);
  }

  /** Takes the other's word; empty if it did not answer. */
  void hear(Optional<Word> word) {
    isHeard = word.isPresent();
    if (isHeard) {
      if (!word.map(Word::held).equals(last.map(Word::held))) {
        // The copy that did not come may only have given way to this one.
        attempts.forget(Kind.COPY);
      }
      heardAt = copies.now();
      last = word;
      standBy.hear(word.orElseThrow().down());
    }
  }

  void wish(Wish said) {
    attempts.forget();
    wishes.add(said);
  }

  /** Has the app handed to the other node, or calls that off while it still runs. */
  void move(boolean wanted) {
    if (wanted) {
      attempts.forget();
    }
    moving = wanted;
  }

  /** Does what is to be done now, which may take hours. */
  void step() {
    Optional<Word> theirs = theirs();
    if (isHome && pact().terms().promise().standsIn()) {
      outage.check(stack(), attempts.reason(Kind.COPY).isPresent());
    }
    if (pact().place().consent() != Consent.KEPT) {
      theirs.map(word -> word.turn().claim()).ifPresent(this::learn);
    }
    for (Wish said = wishes.peek(); said != null && !over; said = wishes.peek()) {
      try {
        obey(said);
      } finally {
        wishes.remove();
      }
    }
    if (over) {
      return;
    }
    switch (pact().place().consent()) {
      case ASKED -> {}
      case NO -> attempts.inTime(Kind.TIDY, this::refuse);
      case KEPT -> attempts.inTime(Kind.TIDY, this::own);
      case YES -> act(theirs.filter(word -> word.turn().claim().equals(claim())));
    }
  }

  /** Acts; only a word that knows the same claim says anything of what is to be done. */
  private void act(Optional<Word> theirs) {
    switch (phase()) {
      case FOLLOWS, SHOWS, TORN -> follow(theirs);
      case STARTS -> start();
      case WRITES -> write(theirs.filter(word -> word.turn().phase().follows()));
      case STOPS -> stop();
      case YIELDS -> await(theirs);
      case LOSES -> attempts.inTime(Kind.LAY_ASIDE, this::lose);
    }
  }

  private void learn(Claim theirs) {
    if (theirs.number() > claim().number()) {
      boolean loses = theirs.isHome() != isHome && !phase().follows();
      moving &= !loses;
      attempts.forget();
      ledger.change(it -> it.with(it.turn().knowing(theirs).in(loses ? Phase.LOSES : phase())));
    }
  }

  private void obey(Wish said) {
    if (said instanceof End) {
      over = attempts.now(Kind.TIDY, this::end);
    } else if (said instanceof Choose choice && phase() == Phase.TORN) {
      ledger.change(
          it -> it.with(it.turn().meaning(new Intent("", false, choice.own())).in(Phase.FOLLOWS)));
    } else if (said instanceof Open open && phase().follows()) {
      Held held = pact().held();
      boolean prefersOwn = phase() == Phase.TORN || pact().turn().intent().own() || held.isOfHome();
      begin(new Intent(open.by(), open.stays(), isHome && prefersOwn && apps.has(stack())));
    }
  }

  private void begin(Intent intent) {
    ledger.change(it -> it.with(it.turn().meaning(intent).in(Phase.STARTS)));
  }

  private void write(Optional<Word> theirs) {
    if (isAsking() || isOutdated()) {
      return;
    }
    if (!apps.has(stack())) {
      attempts.inTime(Kind.RUN, this::missing);
    } else {
      attempts.now(Kind.RUN, () -> apps.keepUp(stack()));
    }
    theirs
        .filter(word -> word.consent() == Consent.YES)
        .ifPresent(word -> attempts.inTime(Kind.COPY, () -> supply.step(word, moving)));
  }

  private void missing() {
    throw new ServiceException(
        ServiceException.Code.NOT_FOUND, Message.of("standin-stack-gone", stack()));
  }

  private void stop() {
    boolean isPacked =
        attempts.now(
            Kind.HAND_OVER,
            () -> {
              hold();
              copies.pack(it -> it.with(Phase.YIELDS));
            });
    waitsSince = looks.get();
    if (!isPacked && phase() == Phase.STOPS) {
      resume();
    }
  }

  private void await(Optional<Word> theirs) {
    attempts.now(Kind.RUN, this::hold);
    Optional<Word> declined =
        theirs.filter(
            word ->
                word.turn().declined().equals(pact().held().copy().id())
                    || word.consent() != Consent.YES);
    if (theirs.filter(word -> word.turn().phase() == Phase.STARTS).isPresent()) {
      waitsSince = looks.get();
    } else if (declined.isPresent() || looks.get() - waitsSince > looks(YIELDING)) {
      String why = theirs.map(Word::problem).orElse("It does not answer.");
      attempts.fail(
          Kind.HAND_OVER, Message.of("standin-not-taken", other(), stack(), why).toString());
      resume();
    }
  }

  /** With a higher number: the other may have taken over after all. */
  private void resume() {
    moving = false;
    begin(new Intent(claim().by(), claim().stays(), true));
  }

  private void start() {
    Intent intent = pact().turn().intent();
    Held held = pact().held();
    AtomicReference<Held> used = new AtomicReference<>(held);
    boolean isReady =
        attempts.now(
            Kind.START,
            () -> {
              if (!intent.own()) {
                used.set(
                    isHome || intent.stays()
                        ? restore(held)
                        : standBy.bringUp(Long.MAX_VALUE, this::restore));
              } else if (claim().isHome() != isHome && held.isThere() && !held.isOfHome()) {
                copies.keep(held.copy());
              }
            });
    if (!isReady) {
      ledger.change(
          it ->
              it.with(
                  new Turn(claim(), Phase.FOLLOWS, intent, it.turn().wrote(), held.copy().id())));
      return;
    }
    if (intent.own()) {
      // They are the app's only data, whether it is well with them or not.
      attempts.now(Kind.RUN, () -> apps.up(stack()));
    }
    if (isHome && !claim().isHome()) {
      // The newest backup lacks what was written meanwhile, and may be of a rejected side.
      apps.backUpSoon(stack());
    }
    int number = claim().number() + (claim().isHome() == isHome ? 2 : 1);
    Claim mine =
        new Claim(
            number,
            intent.by(),
            Objects.requireNonNull(used.get()).copy().changes().fingerprint(),
            intent.stays());
    attempts.forget(Kind.SHOW, Kind.PROVE, Kind.COPY);
    ledger.change(it -> it.with(new Turn(mine, Phase.WRITES, Intent.NONE, number, "")));
  }

  private Held restore(Held held) {
    if (!pact().place().owns() && apps.has(stack())) {
      throw new ServiceException(
          ServiceException.Code.CONFLICT, Message.of("standin-name-taken", stack()));
    }
    if (!held.equals(pact().held())) {
      // The newest copy does not start, but has data that are nowhere else now.
      copies.keep(pact().held().copy());
    }
    ledger.change(it -> it.owning(true));
    copies.parcel().start(held.copy(), stack(), Progress.NONE);
    return held;
  }

  /** What the other did not go on from is laid aside; from the neighbour it also goes home. */
  private void lose() {
    hold();
    boolean has = pact().place().owns() && apps.has(stack());
    Changes mine = has ? apps.changes(stack()) : Changes.NONE;
    if (!has
        || mine.fingerprint().equals(claim().base())
        || (isHome && copies.hasSameContent(mine))) {
      ledger.change(it -> it.with(it.turn().meaning(Intent.NONE).in(Phase.FOLLOWS)));
      return;
    }
    String backup = apps.setAside(stack());
    UnaryOperator<Pact> noted =
        it ->
            it.with(new Aside(mine, it.aside().backups()).and(backup))
                .with(it.turn().meaning(Intent.NONE).in(isHome ? Phase.TORN : Phase.FOLLOWS));
    if (isHome) {
      ledger.change(noted);
    } else {
      copies.pack(noted);
    }
  }

  private void hold() {
    if (pact().place().owns()) {
      apps.hold(stack(), Message.of("standin-held", stack(), other()).toString());
    }
  }

  private void follow(Optional<Word> theirs) {
    attempts.now(Kind.RUN, this::retire);
    Optional<Word> writer =
        theirs.filter(word -> word.consent() == Consent.YES && claim().isHome() != isHome);
    writer
        .filter(word -> word.held().serial() > pact().held().serial())
        .ifPresent(word -> attempts.inTime(Kind.COPY, () -> copies.fetch(word, false)));
    Turn turn = pact().turn();
    if (writer.filter(this::isHandedOver).isPresent() && turn.phase() != Phase.TORN) {
      begin(new Intent("", !isHome, isHome && turn.intent().own()));
    } else if (!isHome && pact().held().isThere() && !pact().place().owns()) {
      standBy.step();
    }
  }

  private boolean isHandedOver(Word theirs) {
    Held held = pact().held();
    return theirs.turn().phase() == Phase.YIELDS
        && theirs.held().serial() == held.serial()
        && !pact().turn().declined().equals(held.copy().id());
  }

  /** The app's own node keeps its old stack; the neighbour has no more use for one. */
  private void retire() {
    hold();
    if (!isHome && pact().place().owns()) {
      if (apps.has(stack())) {
        if (!pact().turn().declined().isEmpty()) {
          // A start that was cut short, and then failed, may have taken changes.
          String backup = apps.setAside(stack());
          ledger.change(it -> it.with(it.aside().and(backup)));
        }
        apps.remove(stack());
      }
      apps.letGo(stack());
      ledger.change(it -> it.owning(false));
    }
  }

  private void refuse() {
    ledger.change(it -> it.with(it.terms().with(it.terms().names().withoutAccounts())));
    tidy();
  }

  private void tidy() {
    if (pact().held().isThere()) {
      end();
      Phase next = phase().follows() ? Phase.FOLLOWS : Phase.WRITES;
      ledger.change(it -> it.with(Held.NONE).with(Proof.NONE).with(next));
    }
  }

  /** Of an app that is the neighbour's for good only the names and who may open it are left. */
  private void own() {
    tidy();
    over = !apps.has(stack());
  }

  private void end() {
    if (!stack().isEmpty()) {
      apps.removeShown(stack());
      if (pact().place().owns()) {
        apps.letGo(stack());
      }
    }
    copies.parcel().delete();
  }

  boolean isHome() {
    return isHome;
  }

  Ledger ledger() {
    return ledger;
  }

  Pact pact() {
    return ledger.get();
  }

  Phase phase() {
    return pact().turn().phase();
  }

  Claim claim() {
    return pact().turn().claim();
  }

  String stack() {
    return pact().place().stack();
  }

  Terms.Party party() {
    return isHome ? pact().terms().neighbour() : pact().terms().home();
  }

  String other() {
    return party().node();
  }

  Copies copies() {
    return copies;
  }

  StandBy standBy() {
    return standBy;
  }

  Attempts attempts() {
    return attempts;
  }

  /** Returns the other's word, while it answers. */
  Optional<Word> theirs() {
    return isHeard ? last : Optional.empty();
  }

  /** Returns the last that it said since this agent began. */
  Optional<Word> last() {
    return last;
  }

  /** Returns when that was, in Unix time. */
  long heardAt() {
    return heardAt;
  }

  boolean isDown() {
    return outage.isDown();
  }

  /** Notes whether neighbours have found that they cannot call this node. */
  void unreachable(boolean now) {
    isUnreachable = now;
  }

  /** Tells whether the app runs at home, where only the household reaches it, and has a standby. */
  boolean isUnreachable() {
    return isUnreachable && isHome && claim().isHome() && pact().terms().promise().standsIn();
  }

  boolean isMoving() {
    return moving;
  }

  boolean hasWish() {
    return !wishes.isEmpty();
  }

  /** Tells whether the pact is at an end, and all of it is removed. */
  boolean isOver() {
    return over;
  }

  /** Tells whether the app waits for the other's word before it starts. */
  boolean isAsking() {
    return last.isEmpty() && pact().held().isThere() && looks.get() < looks(ASKING);
  }

  /** Tells whether the other has reported a takeover that no step has acted on yet. */
  boolean isOutdated() {
    return last.filter(word -> word.turn().claim().number() > claim().number()).isPresent();
  }

  /** Returns what the other is told. */
  Word word(String door) {
    boolean wants =
        isHome
            && phase() == Phase.FOLLOWS
            && (!claim().stays() || pact().turn().intent().own())
            && attempts.may(Kind.START)
            && !isDown();
    return new Word(
        pact(),
        wants,
        door,
        attempts.problem(),
        copies.now(),
        isDown(),
        standBy.rehearsal().report(),
        copies.progress().text());
  }
}
