package community.cloudy.services.copies.neighbours;

import community.cloudy.services.copies.keys.Sheet;
import community.cloudy.services.copies.store.DiskStore;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * What is known of this node's copies.
 *
 * @param neighbours who has them, or was asked
 * @param trials how the last trial of each stack went, by its name
 */
record Ledger(List<Neighbour> neighbours, Map<String, Trial> trials) {
  static final Ledger NONE = new Ledger(List.of(), Map.of());

  Ledger {
    neighbours = List.copyOf(neighbours);
    trials = Collections.unmodifiableMap(new TreeMap<>(trials));
  }

  /**
   * A trial: a stack brought up from its copy.
   *
   * @param neighbour where the copy was
   * @param made when the backup was made
   * @param at when it was tried
   * @param millis how long it took until the stack was well
   * @param problem why it did not become well; empty if it did
   * @param possible whether this node can try it at all
   * @param onlyRead whether the stack was not started
   * @param limits how it differed from a whole restore; empty if it did not
   */
  record Trial(
      String neighbour,
      Instant made,
      Instant at,
      long millis,
      String problem,
      boolean possible,
      boolean onlyRead,
      String limits) {
    static Trial failed(
        String neighbour, Instant made, Instant at, Exception why, boolean possible) {
      return new Trial(
          neighbour, made, at, 0, String.valueOf(why.getMessage()), possible, false, "");
    }

    private Trial notAheadOf(Instant now) {
      return new Trial(
          neighbour, made, earlier(at, now), millis, problem, possible, onlyRead, limits);
    }
  }

  /**
   * A thing that is there.
   *
   * @param made when the backup was made
   * @param copied when it was there
   * @param bytes of the whole
   * @param sent of these, what had to cross the network
   */
  record Copy(String id, Instant made, Instant copied, long bytes, long sent) {
    private Copy notAheadOf(Instant now) {
      return new Copy(id, made, earlier(copied, now), bytes, sent);
    }

    /** Tells whether that is this one; restic knows times to the second. */
    boolean is(Instant other) {
      return made.truncatedTo(ChronoUnit.SECONDS).equals(other.truncatedTo(ChronoUnit.SECONDS));
    }
  }

  /**
   * A copy as restic lists it, of today or older.
   *
   * @param id by which restic knows it
   * @param what of what it is
   * @param bytes of the whole; 0 if that is not known
   */
  record Listed(String id, String what, Instant made, long bytes) {}

  /**
   * A backup that there was no room for.
   *
   * @param id of the backup
   * @param free how many bytes were free then
   * @param reason as people were told
   */
  record Refused(String id, long free, String reason) {}

  private static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }

  /**
   * What was read again of a store, a part a day.
   *
   * @param read when each part was last found good; {@link Instant#EPOCH} if never
   * @param damage what was found last that was not good; empty if nothing ever
   * @param damagedAt when that was
   */
  record Proof(List<Instant> read, String damage, Instant damagedAt) {
    /** In so many parts a store is read. */
    static final int PARTS = 30;

    static final Proof NONE =
        new Proof(Collections.nCopies(PARTS, Instant.EPOCH), "", Instant.EPOCH);

    Proof {
      read = List.copyOf(read);
    }

    private Proof notAheadOf(Instant now) {
      List<Instant> parts = read.stream().map(at -> at.isAfter(now) ? Instant.EPOCH : at).toList();
      return new Proof(parts, damage, earlier(damagedAt, now));
    }

    Proof read(int part, Instant now) {
      List<Instant> parts = new ArrayList<>(read);
      parts.set(part, now);
      return new Proof(parts, damage, damagedAt);
    }

    Proof readAll(Instant now) {
      return new Proof(Collections.nCopies(PARTS, now), damage, damagedAt);
    }

    Proof damaged(String what, Instant now) {
      return new Proof(read, what, now);
    }

    /** Returns the part that was not read for the longest time. */
    int next() {
      return read.indexOf(Collections.min(read));
    }

    Instant last() {
      return Collections.max(read);
    }

    /** Returns since when all was read and found good; empty if some never was. */
    Optional<Instant> since() {
      return Optional.of(Collections.min(read)).filter(Instant.EPOCH::isBefore);
    }

    int partsRead() {
      return (int) read.stream().filter(Instant.EPOCH::isBefore).count();
    }
  }

  /**
   * How the last visit went.
   *
   * @param tidied when old copies were last given up
   * @param unfinished whether it was cut short while something was brought
   * @param problem what went wrong; empty if nothing
   * @param since when that began to be so
   */
  record Last(
      Instant tidied, boolean unfinished, String problem, Instant since, boolean unplugged) {
    Last {
      unplugged |= DiskStore.isReleasedMissingText(problem);
    }
  }

  /**
   * A neighbour.
   *
   * @param host where its store was last seen
   * @param copies the newest there, by what they are of
   * @param listed all that are there, in order of arrival
   * @param refused what there was no room for, by what it is of
   */
  record Neighbour(
      String node,
      String host,
      int port,
      Terms terms,
      Map<String, Copy> copies,
      Proof proof,
      Last last,
      List<Listed> listed,
      Map<String, Refused> refused) {
    Neighbour {
      copies = Collections.unmodifiableMap(new TreeMap<>(copies));
      listed = List.copyOf(listed);
      refused = Collections.unmodifiableMap(new TreeMap<>(refused));
    }

    /** Returns one that was just asked. */
    static Neighbour of(String node, String host, int port, Instant now) {
      Last last = new Last(now, false, "", now, false);
      return new Neighbour(
          node, host, port, Terms.ASKED, Map.of(), Proof.NONE, last, List.of(), Map.of());
    }

    /** Tells whether it is a disk that was not plugged in at the last visit. */
    boolean unplugged() {
      return host.startsWith("/") && last.unplugged();
    }

    /** Returns where it answers, as people read it. */
    Sheet.Place place() {
      return new Sheet.Place(node, host, port);
    }

    Neighbour at(String nowHost, int nowPort) {
      return new Neighbour(node, nowHost, nowPort, terms, copies, proof, last, listed, refused);
    }

    Neighbour with(Terms now) {
      return new Neighbour(node, host, port, now, copies, proof, last, listed, refused);
    }

    Neighbour with(Proof now) {
      return new Neighbour(node, host, port, terms, copies, now, last, listed, refused);
    }

    Neighbour with(Last now) {
      return new Neighbour(node, host, port, terms, copies, proof, now, listed, refused);
    }

    Neighbour with(Map<String, Copy> now) {
      return new Neighbour(node, host, port, terms, now, proof, last, listed, refused);
    }

    Neighbour with(String what, Copy copy) {
      Map<String, Copy> more = new TreeMap<>(copies);
      more.put(what, copy);
      return with(more);
    }

    Neighbour without(Set<String> whats) {
      Map<String, Copy> less = new TreeMap<>(copies);
      less.keySet().removeAll(whats);
      return with(less);
    }

    Neighbour listing(List<Listed> now) {
      return new Neighbour(node, host, port, terms, copies, proof, last, now, refused);
    }

    Neighbour refusing(String what, Refused now) {
      Map<String, Refused> more = new TreeMap<>(refused);
      more.put(what, now);
      return refusing(more);
    }

    /** Forgets what was refused of things that are not among these. */
    Neighbour refusingOnly(Set<String> whats) {
      Map<String, Refused> less = new TreeMap<>(refused);
      less.keySet().retainAll(whats);
      return refusing(less);
    }

    private Neighbour refusing(Map<String, Refused> now) {
      return new Neighbour(node, host, port, terms, copies, proof, last, listed, now);
    }

    /** Returns this without dates that a clock wrote which was ahead: they would hold back work. */
    Neighbour notAheadOf(Instant now) {
      Map<String, Copy> known = new TreeMap<>(copies);
      known.replaceAll((what, copy) -> copy.notAheadOf(now));
      Last then =
          new Last(
              earlier(last.tidied(), now),
              last.unfinished(),
              last.problem(),
              earlier(last.since(), now),
              last.unplugged());
      return with(known).with(proof.notAheadOf(now)).with(then);
    }

    Neighbour unfinished(boolean now) {
      return with(new Last(last.tidied(), now, last.problem(), last.since(), last.unplugged()));
    }

    Neighbour tidied(Instant now) {
      return with(new Last(now, last.unfinished(), last.problem(), last.since(), last.unplugged()));
    }

    Neighbour problem(String reason, boolean unplugged, Instant now) {
      boolean same = last.problem().isEmpty() == reason.isEmpty();
      Instant since = same ? last.since() : now;
      return with(new Last(last.tidied(), last.unfinished(), reason, since, unplugged));
    }
  }

  /** Returns this without dates of a clock that was ahead. */
  Ledger notAheadOf(Instant now) {
    Map<String, Trial> tried = new TreeMap<>(trials);
    tried.replaceAll((stack, trial) -> trial.notAheadOf(now));
    return new Ledger(neighbours.stream().map(it -> it.notAheadOf(now)).toList(), tried);
  }

  /** Tells whether a disk is away while another takes its turn; after five weeks it is missed. */
  boolean isResting(Neighbour disk, Instant now) {
    return disk.unplugged()
        && disk.last().since().plus(Duration.ofDays(35)).isAfter(now)
        && neighbours.stream()
            .anyMatch(
                it ->
                    it.host().startsWith("/")
                        && it.last().problem().isEmpty()
                        && !it.copies().isEmpty());
  }

  Optional<Neighbour> find(String node) {
    return neighbours.stream().filter(it -> it.node().equalsIgnoreCase(node)).findFirst();
  }

  /** Returns this with a neighbour added, or changed. */
  Ledger with(Neighbour neighbour) {
    List<Neighbour> all = new ArrayList<>(neighbours);
    all.removeIf(it -> it.node().equals(neighbour.node()));
    all.add(neighbour);
    all.sort(Comparator.comparing(Neighbour::node));
    return new Ledger(all, trials);
  }

  /** Returns this with a neighbour changed, if it is still there. */
  Ledger change(String node, UnaryOperator<Neighbour> change) {
    return find(node).map(change).map(this::with).orElse(this);
  }

  Ledger without(String node) {
    return new Ledger(neighbours.stream().filter(it -> !it.node().equals(node)).toList(), trials);
  }

  Ledger with(String stack, Trial trial) {
    Map<String, Trial> more = new TreeMap<>(trials);
    more.put(stack, trial);
    return new Ledger(neighbours, more);
  }
}
