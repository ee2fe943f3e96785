package community.cloudy.services.copies.neighbours;

import community.cloudy.base.Message;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.Form;
import community.cloudy.containers.backup.ResticBackups;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.services.copies.neighbours.Ledger.Copy;
import community.cloudy.services.copies.neighbours.Ledger.Neighbour;
import community.cloudy.services.copies.neighbours.Ledger.Refused;
import community.cloudy.services.spi.settings.Size;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** Brings the newest backups to a neighbour. What cannot be brought keeps no other from it. */
final class Bringing {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);
  private static final Duration DAY = Duration.ofHours(23);
  private static final long MOST_SPARE = 64 << 20;
  private static final int SPARE_PART = 50;
  private static final long LEAST_WANTED = 16 << 20;

  private final Errand errand;
  private final Listing listing;
  private final Room room;
  private List<Snapshot> there = List.of();

  Bringing(Errand errand, Listing listing, Room room) {
    this.errand = errand;
    this.listing = listing;
    this.room = room;
  }

  /**
   * Something to bring.
   *
   * @param size about how many bytes it takes if nothing of it is there; 0 if that is not known. Of
   *     one in the repository, only what came in with it
   * @param lent whether it lies in the node's repository, and is copied from there
   */
  private record Thing(
      String what, String id, Instant made, long size, boolean lent, Restic.Feed content) {
    String name() {
      return Snapshot.name(what);
    }

    boolean isNode() {
      return what.equals(Snapshot.NODE);
    }
  }

  /**
   * Brings all that is not there.
   *
   * @param isAsked whether a person waits for it, who wants the node as it is now
   * @return why some could not be brought, by name
   */
  Map<String, String> all(boolean isAsked) throws IOException {
    List<Thing> due = due(isAsked);
    Set<String> whats = due.stream().map(Thing::what).collect(Collectors.toSet());
    errand.note(it -> it.refusingOnly(whats));
    Map<String, String> problems = new LinkedHashMap<>();
    // Either box may have the older settings, so only the owner decides.
    Optional<String> superseded = isAsked ? Optional.empty() : listing.nodeSuperseded();
    if (superseded.isPresent()) {
      problems.put(Snapshot.name(Snapshot.NODE), superseded.get());
      due.removeIf(Thing::isNode);
    }
    List<Thing> wanted = new ArrayList<>();
    for (Thing thing : due) {
      Optional<Refused> before = isAsked ? Optional.empty() : stillRefused(thing);
      before.ifPresentOrElse(
          it -> problems.put(thing.name(), it.reason()), () -> wanted.add(thing));
    }
    if (!wanted.isEmpty()) {
      bring(wanted, problems);
    }
    return problems;
  }

  private void bring(List<Thing> things, Map<String, String> problems) throws IOException {
    if (errand.known().last().unfinished()) {
      errand.session().startNarrow();
      errand.works().doing(Message.of("looking-for-copies-there", errand.node()));
      errand.session().call(restic -> restic.run("rebuild-index"));
    }
    there = listing.refresh();
    long arrival = there.stream().mapToLong(Snapshot::arrival).max().orElse(0);
    errand.note(it -> it.unfinished(true));
    boolean isCut = false;
    for (Thing thing : things) {
      arrival++;
      try {
        long wanted = bring(thing, arrival);
        if (wanted > 0) {
          problems.put(thing.name(), refused(thing, wanted));
          // Then what was sent of it is of use when there is room.
          isCut |= errand.known().terms().freeSoon() >= wanted;
        }
      } catch (UnreadableException e) {
        if (Thread.currentThread().isInterrupted()) {
          throw e;
        }
        String reason = Message.of("not-copied", thing.name(), e.getMessage()).toString();
        errand.works().tell(reason);
        problems.put(thing.name(), reason);
      }
    }
    boolean isUnfinished = isCut;
    errand.note(it -> it.unfinished(isUnfinished));
    List<Snapshot> unused = listing.refresh();
  }

  /** Sends what an older copy lacks, if this node still has its backup and there is room. */
  void again(Snapshot copy) throws IOException {
    if (copy.backup().isEmpty()) {
      return;
    }
    String id = copy.backup().get();
    errand.session().allow(errand.terms().free() / 2);
    try {
      there = listing.refresh();
      long unused = copyPieces(id, copy.arrival());
    } catch (UnreadableException | NoMoreException e) {
      if (e instanceof NoMoreException ended && !ended.isFull()) {
        throw ended;
      }
      errand.works().tell("could not repair the copy of %s: %s".formatted(id, e.getMessage()));
    }
  }

  /** Returns what is not there: this node first, then the small before the large. */
  private List<Thing> due(boolean isAsked) {
    List<Thing> due = new ArrayList<>();
    Neighbour known = errand.known();
    Copy node = known.copies().get(Snapshot.NODE);
    Instant now = errand.now();
    // A date ahead of now counts for none: the clock was wrong.
    if (isAsked
        || node == null
        || node.made().isAfter(now)
        || node.made().plus(DAY).isBefore(now)
        || errand
            .archives()
            .nodeChanged()
            .filter(it -> it.isAfter(node.made()) && !it.isAfter(now))
            .isPresent()) {
      due.add(new Thing(Snapshot.NODE, now.toString(), now, 0, false, this::writeNode));
    }
    errand.archives().newest().stream()
        .sorted(Comparator.comparingLong(SavedStack::size))
        .map(
            it ->
                new Thing(
                    Snapshot.ofStack(it.stack()),
                    it.id(),
                    it.made(),
                    it.size(),
                    it.form() == Form.REPOSITORY,
                    out -> errand.archives().write(it.id(), out)))
        .filter(it -> !isThere(known, it))
        .forEach(due::add);
    return due;
  }

  private static boolean isThere(Neighbour known, Thing thing) {
    Copy copy = known.copies().get(thing.what());
    return copy != null && copy.id().equals(thing.id());
  }

  private void writeNode(OutputStream out) throws IOException {
    for (Path unread : errand.archives().writeNode(out)) {
      errand.works().tell("not in the copy of the node, for the agent may not read it: " + unread);
    }
  }

  /** The same backup is not tried again for as long as there is no more room than then. */
  private Optional<Refused> stillRefused(Thing thing) {
    Neighbour known = errand.known();
    return Optional.ofNullable(known.refused().get(thing.what()))
        .filter(it -> it.id().equals(thing.id()) && known.terms().free() <= it.free());
  }

  /** Returns how much room is wanting for it; 0 if it is there now. */
  private long bring(Thing thing, long arrival) throws IOException {
    long wanted = wanting(thing, arrival);
    if (wanted > 0) {
      long free = errand.terms().free();
      room.make(wanted);
      if (errand.terms().free() > free) {
        return wanting(thing, arrival);
      }
    }
    return wanted;
  }

  private long wanting(Thing thing, long arrival) throws IOException {
    Terms terms = errand.terms();
    // Lists must find room, and this node itself.
    long spare = Math.min(MOST_SPARE, terms.room() / SPARE_PART);
    long free = terms.free() - spare;
    boolean isNew = isNew(thing);
    long size = isNew ? whole(thing) : thing.size();
    boolean fits = size <= free;
    if (isNew && !fits) {
      return size + spare;
    }
    // Little may have changed. If it was much, what others will need must not be full of it.
    long allowed = fits ? free : free / 2;
    long before = errand.session().sent();
    try {
      errand.session().allow(thing.isNode() ? Long.MAX_VALUE : allowed);
      errand
          .works()
          .doing(
              Message.of(
                  "copying",
                  thing.isNode() ? Message.of("node-itself") : thing.name(),
                  errand.node()),
              size > 0 ? size : Progress.UNKNOWN);
      copy(thing, arrival);
      return 0;
    } catch (NoMoreException e) {
      if (!e.isFull()) {
        throw e;
      }
      // As much as was sent may be missing, but no more than all of it.
      long likely = Math.max(2 * (errand.session().sent() - before), LEAST_WANTED);
      return spare + (thing.isNode() ? likely : Math.min(likely, whole(thing) / 10 * 11));
    }
  }

  /** Tells whether nothing of it is there: a tar has other pieces than the files themselves. */
  private boolean isNew(Thing thing) {
    return there.stream()
        .noneMatch(
            copy -> copy.what().equals(thing.what()) && copy.backup().isPresent() == thing.lent());
  }

  /** Returns about how many bytes it takes if nothing of it is there. */
  private long whole(Thing thing) throws IOException {
    return thing.lent() ? lent(thing.id(), errand.session()::size) : thing.size();
  }

  private <T> T lent(String id, ResticBackups.Use<T> use) throws IOException {
    try {
      return errand
          .archives()
          .lend(id, use)
          .orElseThrow(
              () ->
                  new UnreadableException(
                      new IOException(Message.of("backup-removed-meanwhile").toString())));
    } catch (ResticException e) {
      // If the neighbour is gone this throws; else it is the backup, which keeps no other from it.
      Terms unused = errand.terms();
      throw errand.session().isStopped() ? e : new UnreadableException(e);
    }
  }

  private void copy(Thing thing, long arrival) throws IOException {
    if (thing.isNode()) {
      listing.sendsNode(arrival, thing.made());
    }
    long before = errand.session().sent();
    long bytes = thing.lent() ? copyPieces(thing.id(), arrival) : copyTar(thing, arrival);
    long sent = errand.session().sent() - before;
    Copy copy = new Copy(thing.id(), thing.made(), errand.now(), bytes, sent);
    errand.note(it -> it.with(thing.what(), copy));
    errand
        .works()
        .tell(
            "copied %s to %s: %d bytes, of which %d were sent"
                .formatted(thing.name(), errand.node(), bytes, sent));
  }

  private long copyPieces(String id, long arrival) throws IOException {
    boolean isThere = there.stream().anyMatch(copy -> copy.backup().equals(Optional.of(id)));
    return lent(
        id,
        backup -> {
          errand.session().bring(backup, id, arrival, isThere);
          return backup.bytes();
        });
  }

  private long copyTar(Thing thing, long arrival) throws IOException {
    AtomicLong bytes = new AtomicLong();
    List<String> backup =
        List.of(
            "backup",
            "--stdin",
            "--stdin-filename=" + Snapshot.file(thing.what()),
            "--host=" + errand.self(),
            "--time=" + TIME.format(thing.made()),
            "--tag=" + Snapshot.mark(arrival),
            "--quiet");
    String unused =
        errand.session().call(restic -> restic.feed(backup, out -> sew(thing, out, bytes)));
    return bytes.get();
  }

  private static void sew(Thing thing, OutputStream out, AtomicLong bytes) throws IOException {
    Seams.Writer seams = new Seams.Writer(out);
    thing.content().write(counted(seams, bytes));
    seams.close();
  }

  private static OutputStream counted(OutputStream out, AtomicLong count) {
    return new FilterOutputStream(out) {
      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        out.write(bytes, from, length);
        count.addAndGet(length);
      }
    };
  }

  /** Notes that there was no room for it, and returns that for people. */
  private String refused(Thing thing, long wanted) throws IOException {
    Terms terms = errand.terms();
    if (errand.known().place().isOwn()) {
      String full =
          Message.of(
                  "not-copied-disk-full",
                  thing.name(),
                  errand.known().host(),
                  Size.text(terms.free()),
                  Size.text(wanted))
              .toString();
      return refused(thing, terms, full);
    }
    String full =
        Message.of(
                "no-more-room-for-copies",
                Size.text(terms.room()),
                Size.text(terms.used()),
                Size.text(terms.removed()),
                Room.KEPT_DAYS)
            .toString();
    Optional<LocalDate> day = terms.day(wanted);
    String reason;
    if (day.isPresent()) {
      reason = Message.of("not-copied-room-on", thing.name(), full, day.get()).toString();
    } else if (terms.freeSoon() >= wanted) {
      reason = Message.of("not-copied-room-soon", thing.name(), full).toString();
    } else {
      // A tenth more than what is there and this.
      long needed = (terms.room() - terms.freeSoon() + wanted) / 10 * 11;
      reason =
          Message.of(
                  "not-copied-ask-for-more", thing.name(), full, errand.node(), (needed >> 20) + 1)
              .toString();
    }
    return refused(thing, terms, reason);
  }

  private String refused(Thing thing, Terms terms, String reason) {
    errand.note(it -> it.refusing(thing.what(), new Refused(thing.id(), terms.free(), reason)));
    errand.works().tell(reason);
    return reason;
  }
}
