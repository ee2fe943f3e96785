package community.cloudy.services.copies.neighbours;

import community.cloudy.base.Message;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.services.copies.neighbours.Ledger.Copy;
import community.cloudy.services.copies.neighbours.Ledger.Listed;
import community.cloudy.services.copies.neighbours.Ledger.Neighbour;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Holds what this node believes to have at a neighbour against what is there. */
final class Listing {
  private static final String NODE_SENT = "node-sent";

  private final Errand errand;

  Listing(Errand errand) {
    this.errand = errand;
  }

  /**
   * Looks, and forgets copies that are not there, so that they are brought again.
   *
   * @return what they were of; not what has a newer copy there, for the ledger may be older than
   *     the copies, in a box that was restored
   */
  Set<String> compare() throws IOException {
    Set<String> there = errand.session().stock().names("snapshots");
    Set<String> noted =
        errand.known().listed().stream().map(Listed::id).collect(Collectors.toSet());
    if (!there.equals(noted)) {
      refresh();
    }
    Neighbour known = errand.known();
    Set<String> absent = new HashSet<>();
    Set<String> lost = new HashSet<>();
    known
        .copies()
        .forEach(
            (what, copy) -> {
              if (of(known, what).stream().noneMatch(one -> copy.is(one.made()))) {
                absent.add(what);
                if (of(known, what).stream().noneMatch(one -> one.made().isAfter(copy.made()))) {
                  lost.add(what);
                }
              }
            });
    errand.note(it -> it.without(absent));
    return lost;
  }

  /** Says by stack where a restore would take another copy than the one that this box sent last. */
  Map<String, String> superseded() {
    Neighbour known = errand.known();
    Map<String, String> found = new TreeMap<>();
    for (SavedStack saved : errand.archives().newest()) {
      String what = Snapshot.ofStack(saved.stack());
      Copy sent = known.copies().get(what);
      of(known, what).stream()
          .reduce((earlier, later) -> later)
          .filter(last -> sent != null && !sent.is(last.made()))
          .ifPresent(
              last ->
                  found.put(
                      saved.stack(),
                      Message.of(
                              "copy-superseded",
                              saved.stack(),
                              last.made().truncatedTo(ChronoUnit.SECONDS),
                              saved.stack())
                          .toString()));
    }
    return found;
  }

  /**
   * Notes the copy of the node that this box begins to send. Not in the ledger: that of a restored
   * box lacks the very copy that it came from.
   */
  void sendsNode(long arrival, Instant made) {
    errand.session().cache().put(NODE_SENT, arrival + " " + made.getEpochSecond());
  }

  /** Says so if another box has sent a copy of the node since this one did. */
  Optional<String> nodeSuperseded() throws IOException {
    Neighbour known = errand.known();
    Copy own = known.copies().get(Snapshot.NODE);
    Optional<String[]> sent = errand.session().cache().get(NODE_SENT).map(it -> it.split(" ", 2));
    List<Listed> there = of(known, Snapshot.NODE);
    if (sent.isEmpty()
        || there.isEmpty()
        || (own != null && own.is(there.get(there.size() - 1).made()))) {
      return Optional.empty();
    }
    return errand.session().newest().stream()
        .filter(it -> it.what().equals(Snapshot.NODE))
        .filter(it -> it.arrival() >= Long.parseLong(sent.get()[0]))
        .filter(it -> it.made().getEpochSecond() != Long.parseLong(sent.get()[1]))
        .findFirst()
        .map(it -> Message.of("node-copy-superseded", it.made()).toString());
  }

  private static List<Listed> of(Neighbour known, String what) {
    return known.listed().stream().filter(one -> one.what().equals(what)).toList();
  }

  /** Notes all that is there, and returns it in order of arrival. */
  List<Snapshot> refresh() throws IOException {
    List<Snapshot> all = errand.session().snapshots();
    Neighbour known = errand.known();
    Map<String, Long> sizes =
        known.listed().stream().collect(Collectors.toMap(Listed::id, Listed::bytes, Math::max));
    List<Listed> listed = new ArrayList<>();
    for (Snapshot one : all) {
      long size = Math.max(one.bytes(), sizes.getOrDefault(one.id(), 0L));
      Copy copy = known.copies().get(one.what());
      if (copy != null && copy.is(one.made())) {
        size = copy.bytes();
      }
      listed.add(new Listed(one.id(), one.what(), one.made(), size));
    }
    errand.note(it -> it.listing(listed));
    return all;
  }
}
