package community.cloudy.services.copies.neighbours;

import community.cloudy.base.Deadline;
import community.cloudy.base.Message;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.services.copies.neighbours.Ledger.Trial;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.restore.RestoreProof;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One visit to a neighbour who has room for this node's copies: brings what is new, reads a part of
 * what is there, and gives up what is old. Each step is noted when it is done, so whatever ends a
 * visit, the next goes on from there.
 */
final class Visit {
  private static final Duration DAY = Duration.ofHours(23);
  private static final Duration WEEK = Duration.ofDays(7);

  private final Errand errand;
  private final Listing listing;
  private final Room room;
  private final Bringing bringing;
  private final Proving proving;

  /** Prepares one. */
  Visit(Errand errand) {
    this.errand = errand;
    // Restic would try for a quarter of an hour, while all other places wait.
    errand.session().giveUpAfter(Deadline.STALL);
    errand.session().onMoved(errand.works()::moved);
    listing = new Listing(errand);
    room = new Room(errand, listing);
    bringing = new Bringing(errand, listing, room);
    proving = new Proving(errand, listing, room, bringing);
  }

  /**
   * Does all that is due.
   *
   * @param isAsked whether a person waits for it, who wants the node as it is now
   * @return what could not be brought, and why; empty if all was
   */
  String run(boolean isAsked) throws IOException {
    Optional<String> lost = prepare();
    // What a cut has left would count as old, and the room may be short.
    if (!errand.known().last().unfinished()) {
      tidy();
    }
    if (isAsked || errand.known().proof().last().plus(DAY).isBefore(errand.now())) {
      replaceDamaged();
    }
    Map<String, String> problems = bringing.all(isAsked);
    listing.superseded().forEach(problems::putIfAbsent);
    tidy();
    if (lost.isEmpty() && errand.known().proof().last().plus(DAY).isBefore(errand.now())) {
      proving.read(errand.known().proof().next());
    }
    return text(problems);
  }

  /** Fetches what the backups on this box have lost; only the missing pieces cross the network. */
  private void replaceDamaged() throws IOException {
    for (Snapshot copy :
        errand.archives().damaged().isEmpty()
            ? List.<Snapshot>of()
            : errand.session().snapshots()) {
      Optional<String> id = copy.backup().filter(errand.archives().damaged()::contains);
      if (id.isPresent()) {
        try {
          SavedStack unused = errand.archives().take(id.get(), errand.session().coming(copy));
          errand.works().tell("repaired the backup %s from %s".formatted(id.get(), errand.node()));
        } catch (IOException e) {
          errand
              .works()
              .tell("could not repair the backup %s: %s".formatted(id.get(), e.getMessage()));
        }
      }
    }
  }

  private void tidy() throws IOException {
    if (errand.known().last().tidied().plus(WEEK).isBefore(errand.now())) {
      room.tidy();
    }
  }

  /** Returns for people why things were not brought, by name; empty if all were. */
  static String text(Map<String, String> problems) {
    Iterator<String> reasons = problems.values().iterator();
    if (problems.size() < 2) {
      return reasons.hasNext() ? reasons.next() : "";
    }
    String others = problems.keySet().stream().skip(1).collect(Collectors.joining(", "));
    return Message.of("not-copied-either", reasons.next(), others).toString();
  }

  /**
   * Makes the store ready, and sees whether all is there that was.
   *
   * @return what is not, for people
   */
  private Optional<String> prepare() throws IOException {
    errand.session().sweep();
    if (!errand.session().exists()) {
      begin();
    }
    int mended = errand.session().keys().mend();
    if (mended > 0) {
      proving.tell(Message.of("damaged-copies-replaced", errand.node(), mended, "").toString());
    }
    Set<String> lost = listing.compare();
    if (lost.isEmpty()) {
      return Optional.empty();
    }
    String names = lost.stream().map(Snapshot::name).sorted().collect(Collectors.joining(", "));
    String said = Message.of("copies-gone", errand.node(), names, errand.self()).toString();
    proving.tell(said);
    return Optional.of(said);
  }

  /** Of a first visit that was cut a key may be there, which restic would take for another's. */
  private void begin() throws IOException {
    errand.works().doing(Message.of("preparing-room", errand.node()));
    Stock stock = errand.session().stock();
    if (!stock.names("snapshots").isEmpty()) {
      throw new IOException(
          Message.of("copies-unreadable-for-good", errand.node(), errand.self()).toString());
    }
    for (String key : stock.names("keys")) {
      stock.remove("keys", key);
    }
    errand.session().call(restic -> restic.run("init", "--repository-version", "2"));
  }

  /** Reads all that is there; throws what was found if that is not all that was there. */
  void readAll() throws IOException {
    Optional<String> lost = prepare();
    if (lost.isPresent()) {
      Map<String, String> unused = bringing.all(false);
      throw new IOException(lost.get());
    } else if (errand.known().listed().isEmpty()) {
      throw new IOException(Message.of("has-no-copies-yet", errand.node()).toString());
    }
    proving.readAll();
  }

  private RestoreProof testAndRepair(Snapshot copy) throws IOException {
    try {
      return test(copy);
    } catch (ResticException e) {
      if (!ResticException.isDamage(e)) {
        throw e;
      }
      repair();
      return test(errand.session().newest(copy.name()).orElseThrow(() -> e));
    }
  }

  /** Restic does not name the file that a restore fails at, so all are read. */
  private void repair() {
    try {
      proving.readAll();
    } catch (IOException found) {
      // Damage is an issue by now, and the next test tells whether it remains.
      errand.works().tell("after a failed restore test: " + found.getMessage());
    }
  }

  private RestoreProof test(Snapshot copy) throws IOException {
    Session session = errand.session();
    return copy.backup().isPresent()
        ? errand
            .archives()
            .test(copy.backup().get(), session.coming(copy), () -> session.readAll(copy))
        : session.read(copy, errand.archives()::test);
  }

  /**
   * A new box needs the node before any app, so its failure fails the test of every stack there.
   */
  private boolean nodeComesBack(String stack) throws IOException {
    // The second attempt begins with a listing, which throws if it was the link that failed.
    Optional<IOException> failure = testNode();
    if (failure.isPresent()) {
      if (ResticException.isDamage(failure.get())) {
        repair();
      }
      failure = testNode();
    }
    if (failure.isEmpty()) {
      return true;
    } else if (errand.session().isStopped() || Thread.currentThread().isInterrupted()) {
      throw failure.get();
    }
    IOException why =
        new IOException(
            Message.of("node-copy-not-restored", errand.node(), failure.get()).toString());
    Set<String> stacks = new HashSet<>(Set.of(stack));
    errand.archives().newest().forEach(it -> stacks.add(it.stack()));
    for (Snapshot copy : errand.session().newest()) {
      if (stacks.contains(copy.name())) {
        Trial failed = Trial.failed(errand.node(), copy.made(), errand.now(), why, true);
        Ledger unused = errand.ledger().change(all -> all.with(copy.name(), failed));
      }
    }
    errand.works().tell(String.valueOf(why.getMessage()));
    return false;
  }

  private Optional<IOException> testNode() throws IOException {
    Optional<Snapshot> copy =
        errand.session().newest().stream()
            .filter(it -> it.what().equals(Snapshot.NODE))
            .findFirst();
    if (copy.isEmpty()) {
      return Optional.of(new IOException(Message.of("node-copy-missing").toString()));
    }
    try {
      return errand
          .session()
          .read(
              copy.get(),
              in -> {
                errand.archives().testNode(in);
                return Optional.empty();
              });
    } catch (NoMoreException | ServiceException e) {
      // That says nothing of the copy.
      throw new IOException(e.getMessage(), e);
    } catch (IOException e) {
      return Optional.of(e);
    }
  }

  /** Brings a stack up from its newest copy there, cut off from every network. */
  void tryOut(String stack) throws IOException {
    Closeable emptyCache = errand.session().withEmptyCache();
    try (emptyCache) {
      test(stack);
    }
  }

  private void test(String stack) throws IOException {
    errand.works().doing(Message.of("trying-copy", stack, errand.node()));
    Optional<Snapshot> copy = errand.session().newest(stack);
    if (copy.isPresent() && nodeComesBack(stack)) {
      Instant made = copy.get().made();
      String node = errand.node();
      Trial trial;
      try {
        RestoreProof proof = testAndRepair(copy.get());
        trial =
            new Trial(
                node,
                made,
                errand.now(),
                proof.took().toMillis(),
                "",
                true,
                !proof.started(),
                proof.limits().map(Message::toString).orElse(""));
      } catch (ResticException | NoMoreException | ServiceException e) {
        // Of a copy that did not come whole nobody knows whether it starts, unless it is damaged.
        trial = Trial.failed(node, made, errand.now(), e, ResticException.isDamage(e));
      } catch (IOException e) {
        trial = Trial.failed(node, made, errand.now(), e, true);
      }
      if (!trial.problem().isEmpty() && errand.session().isStopped()) {
        // The hours have ended, or the agent: that says nothing of the copy.
        throw new IOException("it was stopped");
      }
      Trial done = trial;
      String passed = trial.onlyRead() ? "it was read" : "it started";
      Ledger unused = errand.ledger().change(all -> all.with(stack, done));
      errand
          .works()
          .tell(
              "tried the copy of %s at %s: %s"
                  .formatted(stack, node, trial.problem().isEmpty() ? passed : trial.problem()));
    }
  }
}
