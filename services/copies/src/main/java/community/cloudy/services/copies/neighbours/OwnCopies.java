package community.cloudy.services.copies.neighbours;

import community.cloudy.base.Message;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.PathTrouble;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.Service.Trust;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.copies.compat.SignedRequest;
import community.cloudy.services.copies.keys.Sheet;
import community.cloudy.services.copies.keys.Sheet.Place;
import community.cloudy.services.copies.neighbours.Ledger.Neighbour;
import community.cloudy.services.copies.neighbours.Ledger.Trial;
import community.cloudy.services.copies.settings.OwnSettings;
import community.cloudy.services.copies.store.DiskStore;
import community.cloudy.services.copies.store.OwnStore;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Resource.Work;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.Tally;
import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.OwnRequests;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.spi.restore.OffSite;
import community.cloudy.services.spi.settings.Times;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/** This node's copies at its neighbours. Thread-safe. */
public final class OwnCopies implements AutoCloseable {
  /** The type under which room is announced. */
  public static final String TYPE = "copies";

  private static final String DISK = "unix:dev";
  private static final String COPIED = Message.of("has-copies-of-all-backups").toString();
  private static final Duration MONTH = Duration.ofDays(30);
  private static final Duration DAY = Duration.ofHours(23);
  private static final Duration ANSWERED_WITHIN = Duration.ofMinutes(5);
  // Before this no clock is right.
  private static final Instant SET = Instant.parse("2025-01-01T00:00:00Z");

  private final ModuleContext context;
  private final OwnSettings settings;
  private final StateFile<Ledger> ledger;
  private final Works works;
  private final OwnKey key;
  private final RoomRequests requests;
  private final KnownDisks disks;
  private final Retries retries = new Retries();
  private volatile Optional<Session> open = Optional.empty();
  private volatile boolean isAsked;
  private Instant awake = Instant.EPOCH;
  private Instant judged = Instant.EPOCH;

  /** Reads what is known of them; nothing is done before {@link #look}. */
  public OwnCopies(OwnSettings settings, ModuleContext context) {
    this.settings = settings;
    this.context = context;
    ledger = new StateFile<>(context.folder().resolve("copies.json"), Ledger.class, Ledger.NONE);
    works = new Works(context.clock(), context::changed);
    key = new OwnKey(context);
    requests = new RoomRequests(new OwnRequests(Agreements.of(context), TYPE), key);
    disks = new KnownDisks(context.folder(), context.random());
  }

  /** Where a neighbour announces its store, if the announcement is signed. */
  private Optional<ServiceEndpoint> place(String node) {
    return context.catalogue().of(spelling(node)).stream()
        .filter(it -> it.offer().type().equals(TYPE))
        .filter(it -> it.trust() != Trust.UNVERIFIED)
        .map(Service::offer)
        .flatMap(offer -> offer.endpoints().stream())
        .findFirst();
  }

  /** Returns a node's name as the node spells it. */
  private String spelling(String called) {
    return context.catalogue().address(called).isPresent()
        ? called
        : context.catalogue().nodes().stream()
            .filter(called::equalsIgnoreCase)
            .sorted()
            .findFirst()
            .orElse(called);
  }

  private Session open(Neighbour neighbour) throws IOException {
    if (neighbour.place().isOwn()) {
      return own(neighbour);
    }
    if (context
        .catalogue()
        .key(neighbour.node())
        .filter(context.catalogue().revoked()::containsKey)
        .isPresent()) {
      throw new IOException(Message.of("copies-neighbour-revoked").toString());
    }
    // One that is not heard of for a moment has not moved.
    AtomicReference<InetSocketAddress> last =
        new AtomicReference<>(new InetSocketAddress(neighbour.host(), neighbour.port()));
    Session session =
        new Session(
            key.read(),
            neighbour.node(),
            () -> {
              place(neighbour.node())
                  .ifPresent(at -> last.set(new InetSocketAddress(at.host(), at.port())));
              return last.get();
            },
            settings,
            context.folder().resolve("restic"),
            context.random(),
            Peers.of(context));
    session
        .remote()
        .onFetched(bytes -> context.tally().got(Tally.Kind.BYTES, neighbour.node(), bytes));
    return session;
  }

  /** Notes in the tally the room that this node knows its copies to take at neighbours. */
  public void tally() {
    ledger.get().neighbours().stream()
        .filter(it -> !it.place().isOwn())
        .forEach(it -> context.tally().got(Tally.Kind.ROOM, it.node(), it.terms().used()));
  }

  private Session own(Neighbour disk) throws IOException {
    Path folder = context.folder().resolve("restic");
    try {
      return Session.own(key.read(), located(disk), settings, folder, context.random());
    } catch (NoSuchFileException e) {
      String now = context.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString();
      String missing = DiskStore.missing(disk.host(), now);
      String before = disk.last().problem();
      throw new IOException(before.startsWith(missing.replace(now, "")) ? before : missing, e);
    }
  }

  private Place located(Neighbour own) throws IOException {
    if (!own.host().startsWith("/")) {
      return own.place();
    }
    String at =
        disks
            .find(own.node(), Path.of(own.host()), key.read().access().id())
            .orElseThrow(() -> new NoSuchFileException(own.host()))
            .toString();
    note(own.node(), it -> it.at(at, 0));
    return Place.own(own.node(), at);
  }

  /**
   * Has copies at another place of this node's own from now on, too.
   *
   * @param name by which people call it
   * @param at a folder on another disk, or an address such as {@code rclone:nas:backups}; what else
   *     is there stays as it is
   */
  public void add(String name, String at) {
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9-]{0,62}")) {
      throw new ServiceException(Code.INVALID, Message.of("copies-disk-name"));
    } else if (ledger.get().find(name).isPresent() || place(name).isPresent()) {
      throw new ServiceException(Code.CONFLICT, Message.of("copies-place-taken", name));
    } else if (!Place.isOwn(at)) {
      throw new ServiceException(Code.INVALID, Message.of("copies-disk-folder"));
    } else if (at.startsWith("/")) {
      prepare(name, Path.of(at));
    } else {
      reach(name, at);
    }
    Neighbour added =
        Neighbour.of(name, at, 0, context.clock().instant()).with(Terms.of(Terms.Said.YES));
    Ledger unused = ledger.change(all -> all.with(added));
    context.changed();
  }

  private void prepare(String name, Path folder) {
    // On a disk that Cloudy mounts, only the folder of the copies is the agent's.
    Optional<PathTrouble> trouble =
        PathTrouble.writing(folder.resolve("cloudy-copies"))
            .flatMap(any -> PathTrouble.writing(folder));
    if (trouble.isPresent() && !Files.notExists(folder)) {
      throw new ServiceException(
          Code.FAILED, Message.of("copies-disk-not-written", folder, trouble.get().clause()));
    }
    try {
      if (Files.getAttribute(folder, DISK).equals(Files.getAttribute(context.folder(), DISK))) {
        throw new ServiceException(Code.CONFLICT, Message.of("copies-disk-same", folder));
      }
      Optional<String> known = disks.placeAt(folder);
      if (known.flatMap(ledger.get()::find).isPresent()) {
        throw new ServiceException(Code.CONFLICT, Message.of("copies-disk-known", known.get()));
      }
      known.ifPresent(disks::forget);
      DiskStore.prepare(folder, key.read().access().id());
      disks.claim(name, folder);
    } catch (IOException e) {
      throw new ServiceException(
          Code.FAILED,
          Message.of("copies-disk-not-written", folder, FileTrouble.clauseMessage(e)),
          e);
    }
  }

  /** Sees whether an address can be used, before anybody counts on it. */
  private void reach(String name, String at) {
    try (OwnStore store = new OwnStore(at, name, key.read().access().id(), context.random())) {
      long unused = store.used();
    } catch (IOException e) {
      throw new ServiceException(Code.FAILED, Message.of("part-destination-unusable", at, e), e);
    }
  }

  /**
   * Asks a neighbour for room.
   *
   * @param room how many bytes; 0 leaves it to the neighbour
   */
  public void ask(String called, long room) {
    if (called.equalsIgnoreCase(context.node())) {
      throw new ServiceException(Code.INVALID, Message.of("copy-to-self", context.node()));
    }
    Neighbour neighbour =
        offering(called)
            .or(() -> ledger.get().find(called).filter(it -> !it.place().isOwn()))
            .orElseThrow(
                () ->
                    new ServiceException(
                        Code.NOT_FOUND, Message.of("node-offers-no-space", called)));
    String node = neighbour.node();
    requests.ask(node, room, () -> askOlder(neighbour, room));
    Ledger unused = ledger.change(all -> all.find(node).isPresent() ? all : all.with(neighbour));
    context.changed();
  }

  private Optional<Neighbour> offering(String called) {
    return place(called)
        .map(at -> Neighbour.of(spelling(called), at.host(), at.port(), context.clock().instant()));
  }

  private void askOlder(Neighbour neighbour, long room) {
    try (Session session = open(neighbour)) {
      session.remote().ask(context.node(), room, request -> SignedRequest.sign(request, context));
    } catch (IOException e) {
      throw new ServiceException(Code.UNAVAILABLE, Message.of("not-asked", neighbour.node(), e), e);
    }
  }

  /** Makes agreements of what an older release has asked for. */
  public void importAgreements() {
    requests.importAll(ledger.get().neighbours());
  }

  private Neighbour known(String node) {
    return ledger
        .get()
        .find(node)
        .orElseThrow(
            () ->
                new ServiceException(
                    Code.NOT_FOUND, Message.of("node-not-asked-for-copies", node)));
  }

  /** Brings a neighbour no more copies; those that are there stay until its owner deletes them. */
  public void leave(String node) {
    Neighbour place = known(node);
    if (!place.place().isOwn()) {
      requests.end(place.node());
    }
    forget(place.node());
  }

  /** Forgets a place and what it has, if it is known. */
  public void forget(String name) {
    Ledger unused = ledger.change(all -> all.without(name));
    disks.forget(name);

    context.changed();
  }

  /** Does what is due, if nothing is being done; to be called every few minutes. */
  public void look() {
    if (context.clock().instant().isBefore(SET)) {
      // Copies would get the date of a box that has just started and asks others for the time.
      return;
    } else if (!mayNow()) {
      // It goes on from there when the next hours begin.
      open.filter(session -> !isAsked).ifPresent(Session::stop);
    } else if (works.isIdle() && !ledger.get().neighbours().isEmpty()) {
      var unused = works.begin(this::dueRound);
    }
  }

  /**
   * To be called every few seconds. A backup neighbour grants room seconds after it is asked, and a
   * link that has dropped is often back as soon.
   */
  public void lookIfExpected() {
    Instant recently = context.clock().instant().minus(ANSWERED_WITHIN);
    if ((works.isIdle() && retries.tick())
        || Agreements.of(context).list(Agreement.BACKUP, Agreement.Direction.OUTGOING).stream()
            .filter(Agreement::granted)
            .flatMap(it -> ledger.get().find(it.node()).stream())
            .anyMatch(
                it ->
                    it.terms().said() == Terms.Said.WAITS && it.last().since().isAfter(recently))) {
      look();
    }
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

  /** Returns what does what is due, whatever the hours of this node. */
  public Work now() {
    return work(() -> round(true));
  }

  private Work work(Callable<Outcome> task) {
    return progress -> works.run(progress, () -> open.ifPresent(Session::stop), task);
  }

  private Outcome round(boolean asked) {
    isAsked = asked;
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
      tryNext();
    }
    Ledger after = ledger.get();
    return Outcome.of(
        visits,
        after.neighbours().stream()
            .filter(it -> !COPIED.equals(visits.get(it.node())) && !after.isResting(it, now))
            .map(Neighbour::node)
            .toList());
  }

  private static boolean isCalledOff() {
    return Thread.currentThread().isInterrupted();
  }

  private String visit(Neighbour neighbour) {
    String node = neighbour.node();
    Visited visited;
    try (Session session = open(neighbour)) {
      Optional<ServiceEndpoint> seen = neighbour.place().isOwn() ? Optional.empty() : place(node);
      seen.ifPresent(at -> note(node, it -> it.at(at.host(), at.port())));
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
    note(node, it -> it.problem(problem, context.clock().instant()));
    if (!problem.equals(neighbour.last().problem())) {
      context.changed();
    }
    return visited.said();
  }

  /** How a visit went; the problem is empty if there was none. */
  private record Visited(String said, String problem) {}

  private Visited visit(String node, Session session) throws IOException {
    Terms terms = session.remote().terms();
    note(node, it -> it.with(terms));
    requests.takeOlderAnswer(node, terms);
    if (terms.said() != Terms.Said.YES) {
      return new Visited(
          terms.said() == Terms.Said.WAITS
              ? Message.of("owner-has-not-answered").toString()
              : Message.of("owner-gives-no-room").toString(),
          "");
    } else if (!terms.open()) {
      return new Visited(Message.of("takes-copies-at", terms.hours()).toString(), "");
    }
    // A restore takes what arrived last, and either box may have the older data.
    String problem =
        Peers.of(context).isCloned() && !known(node).host().startsWith("/")
            ? Message.of("copies-paused-for-clone").toString()
            : visitor(node, session).run(isAsked);
    Terms then = session.remote().terms();
    note(node, it -> it.with(then));
    return new Visited(problem.isEmpty() ? COPIED : problem, problem);
  }

  private Visit visitor(String node, Session session) {
    open = Optional.of(session);
    return new Visit(
        new Errand(
            context.node(), node, session, context.archives(), ledger, context.clock(), works));
  }

  /** Tells whether a visit ended only because its hours did, here or there. */
  private boolean isClosed(Neighbour neighbour) {
    try (Session session = open(neighbour)) {
      Terms terms = session.remote().terms();
      return !mayNow() || (terms.said() == Terms.Said.YES && !terms.open());
    } catch (IOException e) {
      return false;
    }
  }

  private void note(String node, UnaryOperator<Neighbour> change) {
    Ledger unused = ledger.change(all -> all.change(node, change));
  }

  /**
   * Tries one copy a day, so that each was tried within a month or little more. Of what did not
   * start, a newer copy is tried at once: it may be whole by now.
   */
  private void tryNext() {
    Instant now = context.clock().instant();
    Map<String, Trial> trials = ledger.get().trials();
    boolean isQuiet = trials.values().stream().noneMatch(it -> it.at().plus(DAY).isAfter(now));
    if (settings.trials()) {
      context.archives().newest().stream()
          .map(SavedStack::stack)
          .filter(stack -> having(stack).isPresent())
          .filter(
              stack ->
                  isWorthAnother(stack) || (isQuiet && lastTrial(stack).plus(MONTH).isBefore(now)))
          .min(Comparator.comparing(this::lastTrial))
          .ifPresent(this::tryOut);
    }
  }

  private boolean isWorthAnother(String stack) {
    Trial last = ledger.get().trials().get(stack);
    return last != null
        && !last.problem().isEmpty()
        && having(stack)
            .map(it -> it.copies().get(Snapshot.ofStack(stack)))
            .filter(copy -> copy.made().isAfter(last.made()))
            .isPresent();
  }

  private Instant lastTrial(String stack) {
    return Optional.ofNullable(ledger.get().trials().get(stack))
        .map(Trial::at)
        .orElse(Instant.EPOCH);
  }

  /** Returns a place with a copy; one whose last visit went wrong only if no other has any. */
  private Optional<Neighbour> having(String stack) {
    return ledger.get().neighbours().stream()
        .filter(it -> it.copies().containsKey(Snapshot.ofStack(stack)))
        .max(Comparator.comparing(it -> it.last().problem().isEmpty()));
  }

  private void tryOut(String stack) {
    Neighbour neighbour = having(stack).orElseThrow();
    try (Session session = open(neighbour)) {
      visitor(neighbour.node(), session).tryOut(stack);
    } catch (IOException e) {
      works.tell("could not try the copy of " + stack + ": " + e.getMessage());
    }
  }

  /** Returns what reads all that a neighbour has. */
  public Work check(String called) {
    Neighbour neighbour = known(called);
    return work(
        () -> {
          isAsked = true;
          try (Session session = open(neighbour)) {
            visitor(neighbour.node(), session).readAll();
          }
          return Outcome.of(Message.of("neighbour-copies-all-read", neighbour.node()).toString());
        });
  }

  /** Returns what starts a stack from its copy, cut off from every network, and removes it. */
  public Work trial(String stack) {
    if (having(stack).isEmpty()) {
      throw new ServiceException(Code.NOT_FOUND, Message.of("neighbours-have-no-copy", stack));
    }
    return work(
        () -> {
          Trial before = ledger.get().trials().get(stack);
          tryOut(stack);
          Trial trial = ledger.get().trials().get(stack);
          if (trial == null || trial.equals(before)) {
            throw new IOException("it could not be read");
          } else if (!trial.problem().isEmpty()) {
            throw new IOException(trial.problem());
          } else if (!trial.limits().isEmpty()) {
            return Outcome.of(
                Message.of(
                        "copy-tested-in-part",
                        stack,
                        trial.made(),
                        trial.neighbour(),
                        Message.uncoded(trial.limits()))
                    .toString());
          }
          return Outcome.of(
              Message.of(
                      "copy-started", stack, trial.made(), trial.neighbour(), trial.millis() / 1000)
                  .toString());
        });
  }

  /** Returns what puts the newest copy of a stack among this node's backups. */
  public Work fetch(String called, String stack) {
    return fetch(called, stack, "");
  }

  /**
   * Returns what puts a copy of a stack among this node's backups.
   *
   * @param asOf a day or time, for the newest that is not after it; an ID; or empty for the newest
   */
  public Work fetch(String called, String stack, String asOf) {
    Neighbour neighbour =
        ledger.get().find(called).or(() -> offering(called)).orElseGet(() -> known(called));
    AsOf wanted = AsOf.read(asOf, ZoneId.systemDefault());
    return work(
        () -> {
          works.doing(
              Message.of("step-fetch-copy", stack, neighbour.node()),
              Optional.ofNullable(neighbour.copies().get(Snapshot.ofStack(stack)))
                  .map(Ledger.Copy::bytes)
                  .orElse(Progress.UNKNOWN));
          isAsked = true;
          try (Session session = open(neighbour)) {
            open = Optional.of(session);
            session.onMoved(works::moved);
            Snapshot copy =
                wanted
                    .in(session.snapshots(), stack)
                    .orElseThrow(
                        () ->
                            new IOException(
                                Message.of("has-no-such-copy", neighbour.node(), stack)
                                    .toString()));
            SavedStack saved =
                copy.backup().isPresent()
                    ? context.archives().take(copy.backup().get(), session.coming(copy))
                    : session.read(copy, context.archives()::read);
            return Outcome.of("It is here. Restore it with: cloudy backup restore " + saved.id());
          }
        });
  }

  /** Returns all copies at neighbours, older ones too. */
  public AllCopies all() {
    return AllCopies.of(ledger.get());
  }

  /** Returns the recovery sheet. A secret. */
  public Sheet sheet() {
    List<Place> places =
        ledger.get().neighbours().stream()
            .filter(it -> it.terms().said() == Terms.Said.YES)
            .map(Neighbour::place)
            .toList();
    return new Sheet(context.node(), key.read().toString(), places)
        .withOtherAddresses(Peers.of(context)::otherPlaces);
  }

  /** Returns what is known of the copies of each stack. */
  public OffSite offSite() {
    return new CopyEvidence(ledger.get(), this::sheet, context.archives());
  }

  /** Returns three parts of the recovery key, of which any two suffice. Secrets. */
  public List<String> split() {
    return key.read().split(context.random());
  }

  /** Returns how the copies are, for people. */
  public View view() {
    return View.of(ledger.get(), works.doing(), context.archives().unsaved());
  }

  /** Returns how the copies are, in a word. */
  public synchronized Health health() {
    Instant now = context.clock().instant();
    // A box without a clock learns some time after its start for how long it was off.
    if (now.isBefore(awake) || now.isAfter(judged.plus(View.LATE))) {
      awake = now;
    }
    judged = now;
    return View.health(ledger.get(), now, awake);
  }

  /** Returns the failed transfers, unless {@link #health} fails already. */
  public List<Issue> issues() {
    return health().state() == Health.State.FAILING
        ? List.of()
        : View.issues(ledger.get(), context.clock().instant());
  }

  /** Returns the last lines of what happened. */
  public List<String> log(int lines) {
    return works.log(lines);
  }

  /** Returns how many neighbours have copies. */
  public int places() {
    return (int) ledger.get().neighbours().stream().filter(it -> !it.copies().isEmpty()).count();
  }

  /** Ends what is being done; the next start goes on from there. */
  @Override
  public void close() {
    works.close();
    open.ifPresent(Session::stop);
  }
}
