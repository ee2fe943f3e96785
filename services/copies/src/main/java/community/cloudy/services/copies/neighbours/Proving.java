package community.cloudy.services.copies.neighbours;

import community.cloudy.base.Message;
import community.cloudy.services.copies.neighbours.Ledger.Proof;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads again what a neighbour has, and mends what its disk has changed. Only what came whole and
 * is not what its name says counts as changed: links drop, and neighbours restart.
 */
final class Proving {
  private static final List<String> LISTS = List.of("index", "snapshots");
  private static final String DATA = "data";

  private final Errand errand;
  private final Listing listing;
  private final Room room;
  private final Bringing bringing;

  Proving(Errand errand, Listing listing, Room room, Bringing bringing) {
    this.errand = errand;
    this.listing = listing;
    this.room = room;
    this.bringing = bringing;
  }

  private record Changed(String kind, String name) {}

  /** Reads one of {@link Proof#PARTS} parts of it. */
  void read(int part) throws IOException {
    errand
        .works()
        .doing(Message.of("reading-part-of-copies", part + 1, Proof.PARTS, errand.node()));
    check("--read-data-subset=%d/%d".formatted(part + 1, Proof.PARTS));
    errand.note(it -> it.with(it.proof().read(part, errand.now())));
  }

  /** Reads all that is there. */
  void readAll() throws IOException {
    errand.works().doing(Message.of("reading-all-copies", errand.node()));
    check("--read-data");
    errand.note(it -> it.with(it.proof().readAll(errand.now())));
  }

  private void check(String much) throws IOException {
    try {
      errand.session().call(restic -> restic.run("check", "--no-lock", much));
    } catch (ResticException e) {
      List<Changed> changed = changed(e);
      if (changed.isEmpty() && !e.isLack()) {
        throw new IOException(
            Message.of("copies-not-all-read", errand.node(), e.getMessage()).toString(), e);
      }
      String found = mend(changed);
      tell(found);
      throw new IOException(found, e);
    }
  }

  /** Has people told for a week, as of all damage. */
  void tell(String found) {
    errand.works().tell(found);
    errand.note(it -> it.with(it.proof().damaged(found, errand.now())));
  }

  private List<Changed> changed(ResticException trouble) throws IOException {
    errand.works().doing(Message.of("looking-again-at-copies", errand.node()));
    Stock stock = errand.session().stock();
    List<Changed> changed = new ArrayList<>();
    for (String kind : LISTS) {
      changed.addAll(changed(kind, stock.names(kind)));
    }
    changed.addAll(changed(DATA, trouble.suspects(stock.names(DATA))));
    return changed;
  }

  private List<Changed> changed(String kind, Collection<String> names) throws IOException {
    List<Changed> changed = new ArrayList<>();
    for (String name : names) {
      if (!errand.session().stock().isAsNamed(kind, name)) {
        changed.add(new Changed(kind, name));
      }
    }
    return changed;
  }

  /**
   * Gives up what was changed, brings the newest backups again, of which only the missing pieces
   * cross the network, and gives up older copies that are no longer whole.
   *
   * @return what was found and done
   */
  private String mend(List<Changed> changed) throws IOException {
    errand.works().doing(Message.of("mending-copies", errand.node()));
    for (Changed file : changed) {
      errand.session().stock().remove(file.kind(), file.name());
    }
    errand.session().call(restic -> restic.run("rebuild-index"));
    Set<String> broken = new HashSet<>(listing.compare());
    broken(Snapshot.newest(listing.refresh())).forEach(copy -> broken.add(copy.what()));
    errand.note(it -> it.without(broken));
    Map<String, String> problems = bringing.all(false);
    List<Snapshot> lost = stillBroken(problems);
    if (!lost.isEmpty()) {
      for (Snapshot older : lost) {
        bringing.again(older);
      }
      lost = stillBroken(problems);
    }
    if (!lost.isEmpty()) {
      room.giveUp(lost);
    }
    if (!problems.isEmpty()) {
      return Message.of("copies-damaged-not-all-replaced", errand.node(), Visit.text(problems))
          .toString();
    }
    String older = lost.isEmpty() ? "" : Message.of("older-copies-lost", lost.size()).toString();
    return changed.isEmpty()
        ? Message.of("copies-lacked-pieces", errand.node(), older).toString()
        : Message.of("damaged-copies-replaced", errand.node(), changed.size(), older).toString();
  }

  /** What could not be brought now may be brought later, and mend them. */
  private List<Snapshot> stillBroken(Map<String, String> problems) throws IOException {
    return broken(listing.refresh()).stream()
        .filter(copy -> !problems.containsKey(copy.name()))
        .toList();
  }

  /** Returns those of which the store no longer lists every piece. */
  private List<Snapshot> broken(Collection<Snapshot> copies) throws IOException {
    List<Snapshot> broken = new ArrayList<>();
    for (Snapshot copy : copies) {
      try {
        errand
            .session()
            .call(restic -> restic.run("stats", "--mode=raw-data", "--no-lock", copy.id()));
      } catch (ResticException e) {
        if (!e.isLack()) {
          throw e;
        }
        broken.add(copy);
      }
    }
    return broken;
  }
}
