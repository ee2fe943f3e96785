package community.cloudy.services.copies.neighbours;

import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.copies.keys.Sheet;
import community.cloudy.services.copies.keys.Sheet.Place;
import community.cloudy.services.copies.neighbours.Ledger.Neighbour;
import community.cloudy.services.copies.settings.OwnSettings;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Resource.Work;
import community.cloudy.services.spi.Tally;
import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.OwnRequests;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.spi.restore.OffSite;
import java.time.Instant;
import java.util.List;

/** This node's copies at its neighbours: the public face of this package. Thread-safe. */
public final class OwnCopies implements AutoCloseable {
  /** The type under which room is announced. */
  public static final String TYPE = "copies";

  private final ModuleContext context;
  private final StateFile<Ledger> ledger;
  private final Works works;
  private final OwnKey key;
  private final RoomRequests requests;
  private final Destinations destinations;
  private final Transfer transfer;
  private final CopyTests tests;
  private final Rounds rounds;
  private final CopyReads reads;
  private Instant awake = Instant.EPOCH;
  private Instant judged = Instant.EPOCH;

  /** Reads what is known of them; nothing is done before {@link #look}. */
  public OwnCopies(OwnSettings settings, ModuleContext context) {
    this.context = context;
    ledger = new StateFile<>(context.folder().resolve("copies.json"), Ledger.class, Ledger.NONE);
    works = new Works(context.clock(), context::changed);
    key = new OwnKey(context);
    requests = new RoomRequests(new OwnRequests(Agreements.of(context), TYPE), key);
    KnownDisks disks = new KnownDisks(context.folder(), context.random());
    Sessions sessions = new Sessions(settings, context, ledger, key, disks);
    destinations = new Destinations(context, ledger, key, disks, requests, sessions);
    transfer = new Transfer(context, ledger, works);
    tests = new CopyTests(settings, context, ledger, works, sessions, transfer);
    rounds = new Rounds(settings, context, ledger, works, requests, sessions, transfer, tests);
    reads = new CopyReads(context, ledger, works, sessions, transfer);
  }

  /** Notes in the tally the room that this node knows its copies to take at neighbours. */
  public void tally() {
    ledger.get().neighbours().stream()
        .filter(it -> !it.place().isOwn())
        .forEach(it -> context.tally().got(Tally.Kind.ROOM, it.node(), it.terms().used()));
  }

  /**
   * Has copies at another place of this node's own from now on, too.
   *
   * @param name by which people call it
   * @param at a folder on another disk, or an address such as {@code rclone:nas:backups}; what else
   *     is there stays as it is
   */
  public void add(String name, String at) {
    destinations.add(name, at);
  }

  /**
   * Asks a neighbour for room.
   *
   * @param room how many bytes; 0 leaves it to the neighbour
   */
  public void ask(String called, long room) {
    destinations.ask(called, room);
  }

  /** Makes agreements of what an older release has asked for. */
  public void importAgreements() {
    requests.importAll(ledger.get().neighbours());
  }

  /** Brings a neighbour no more copies; those that are there stay until its owner deletes them. */
  public void leave(String node) {
    destinations.leave(node);
  }

  /** Hears that this node's owner ends an agreement. Stored copies can still be fetched. */
  public void end(String node) {
    if (ledger.get().find(node).filter(it -> !it.listed().isEmpty()).isEmpty()) {
      destinations.forget(node);
    }
  }

  /** To be called when an agreement has changed; returns at once. */
  public void followAgreements() {
    rounds.followAgreements();
  }

  /** Does what is due, if nothing is being done; to be called every few minutes. */
  public void look() {
    rounds.look();
  }

  /**
   * To be called every few seconds. A backup neighbour grants room seconds after it is asked, and a
   * link that has dropped is often back as soon.
   */
  public void lookIfExpected() {
    rounds.lookIfExpected();
  }

  /** Returns what does what is due, whatever the hours of this node. */
  public Work now() {
    return rounds.now();
  }

  /** Returns what reads all that a neighbour has. */
  public Work check(String called) {
    return reads.check(called);
  }

  /** Returns what starts a stack from its copy, cut off from every network, and removes it. */
  public Work trial(String stack) {
    return tests.trial(stack);
  }

  /**
   * Returns what puts a copy of a stack among this node's backups.
   *
   * @param asOf a day or time, for the newest that is not after it; an ID; or empty for the newest
   */
  public Work fetch(String called, String stack, String asOf) {
    return reads.fetch(called, stack, asOf);
  }

  /** Returns all copies at neighbours, older ones too. */
  public AllCopies all() {
    return AllCopies.of(ledger.get());
  }

  /** Returns the recovery sheet. A secret. */
  public Sheet sheet() {
    List<Place> places =
        ledger.get().neighbours().stream()
            .filter(it -> it.terms().said().hasCopies())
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
    works.close(transfer::stop);
  }
}
