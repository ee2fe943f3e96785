package community.cloudy.services.copies.neighbours;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.copies.neighbours.Ledger.Neighbour;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * This node's copies, for people.
 *
 * @param doing what is being done now; empty if nothing
 */
public record View(
    @Doc("What is being done now; empty if nothing.") @Sentence Message doing,
    List<Place> neighbours,
    @Doc("Results of isolated restore tests.") List<Tried> trials,
    @Doc("Stacks that have no backup to upload.") List<String> unsaved) {
  static final Duration LATE = Duration.ofDays(3);
  private static final Duration CATCHING_UP = Duration.ofHours(1);
  private static final Duration LOUD = Duration.ofDays(7);
  private static final Duration OVERDUE = Duration.ofDays(40);

  /** A neighbour. */
  @Doc(name = "CopiesPlace")
  public record Place(
      String node,
      @Doc("The address of its backup store.") String address,
      @Doc("Its owner's response to the request.") Terms.Said said,
      @Doc("This node's quota there, in bytes.") long room,
      long used,
      @Doc("The hours in which it accepts uploads; empty for always.") String hours,
      List<Held> copies,
      @Doc("The time since which all its data have been verified; absent if never.")
          Optional<Instant> proved,
      @Doc("How many of 30 parts were verified.") int partsRead,
      @Doc("The last damage found; empty if none.") @Sentence String damage,
      Optional<Instant> damagedAt,
      @Doc("The error of the last attempt; empty if none.") @Sentence String problem,
      @Doc("Whether it is a disk that was missing at the last attempt.") boolean unplugged) {
    static Place of(Neighbour it) {
      return new Place(
          it.node(),
          it.place().toString(),
          it.terms().said(),
          it.terms().room(),
          it.terms().used(),
          it.terms().hours(),
          it.copies().entrySet().stream()
              .filter(any -> it.terms().said() != Terms.Said.NO)
              .map(
                  copy ->
                      new Held(
                          Snapshot.name(copy.getKey()),
                          copy.getKey().equals(Snapshot.NODE),
                          copy.getValue().made(),
                          copy.getValue().copied(),
                          copy.getValue().bytes(),
                          copy.getValue().sent()))
              .toList(),
          it.proof().since(),
          it.proof().partsRead(),
          it.proof().damage(),
          Optional.of(it.proof().damagedAt()).filter(Instant.EPOCH::isBefore),
          it.last().problem(),
          it.unplugged());
    }
  }

  /** A copy. */
  @Doc(name = "CopiesHeld")
  public record Held(
      String name,
      @Doc("Whether it is of the node itself rather than of a stack.") boolean node,
      @Doc("When the backup was made.") Instant made,
      Instant copied,
      @Doc("Total size in bytes.") long bytes,
      @Doc("Bytes of it that had to cross the network.") long sent) {}

  /** A trial. */
  @Doc(name = "CopiesTrial")
  public record Tried(
      String stack,
      String neighbour,
      @Doc("When the tested backup was made.") Instant made,
      Instant at,
      @Doc("How long the stack took to become healthy.") Duration took,
      @Doc("Why it did not become healthy; empty if it did.") @Sentence String problem,
      @Doc("Whether this node can test it.") boolean possible,
      @Doc("Whether the backup was only read, and the stack not started.") boolean onlyRead,
      @Doc("How the test differed from a whole restore; empty if it did not.") @Sentence
          String limits) {}

  static View of(Ledger ledger, Message doing, List<String> unsaved) {
    return new View(
        doing,
        ledger.neighbours().stream().map(Place::of).toList(),
        ledger.trials().entrySet().stream()
            .map(
                it ->
                    new Tried(
                        it.getKey(),
                        it.getValue().neighbour(),
                        it.getValue().made(),
                        it.getValue().at(),
                        Duration.ofMillis(it.getValue().millis()),
                        it.getValue().problem(),
                        it.getValue().possible(),
                        it.getValue().onlyRead(),
                        it.getValue().limits()))
            .toList(),
        unsaved);
  }

  /**
   * Says how the copies are: what is late, damaged or was never proved is told as that.
   *
   * @param awake since when this node runs: it has an hour to catch up on the time that it was off
   */
  static Health health(Ledger ledger, Instant now, Instant awake) {
    List<Message> wrong = new ArrayList<>();
    List<Message> behind = new ArrayList<>();
    for (Neighbour it : ledger.neighbours()) {
      // If the neighbour has ended it, that is the agreement's own issue.
      if (ledger.isResting(it, now) || it.terms().said() == Terms.Said.ENDED) {
        continue;
      }
      Instant newest =
          it.copies().values().stream()
              .map(Ledger.Copy::copied)
              .max(Instant::compareTo)
              .orElse(it.last().since());
      boolean isLate = it.terms().said() != Terms.Said.WAITS && newest.plus(LATE).isBefore(now);
      if (it.proof().damagedAt().plus(LOUD).isAfter(now)) {
        wrong.add(Message.uncoded(it.proof().damage()));
      } else if (isLate || it.terms().said() == Terms.Said.NO) {
        Message reason = Message.uncoded(it.last().problem());
        boolean gone = it.terms().said() == Terms.Said.NO;
        if (!reason.isEmpty()) {
          wrong.add(
              gone
                  ? Message.of("gives-no-room-because", it.node(), reason)
                  : Message.of("got-no-copies-since-because", it.node(), newest, reason));
        } else if (gone) {
          wrong.add(Message.of("gives-no-room", it.node()));
        } else {
          behind.add(Message.of("got-no-copies-since", it.node(), newest));
        }
      } else if (!it.last().problem().isEmpty() && it.last().since().plus(LATE).isBefore(now)) {
        wrong.add(
            Message.of("gets-not-all-copies", it.node(), Message.uncoded(it.last().problem())));
      }
    }
    ledger
        .trials()
        .forEach(
            (stack, trial) -> {
              if (trial.possible() && !trial.problem().isEmpty()) {
                wrong.add(
                    Message.of("copy-did-not-start", stack, Message.uncoded(trial.problem())));
              }
            });
    if (!wrong.isEmpty()) {
      return new Health(Health.State.FAILING, wrong.get(0));
    } else if (behind.isEmpty()) {
      return new Health(Health.State.OK, evidence(ledger, now));
    }
    boolean catchesUp = now.isBefore(awake.plus(CATCHING_UP));
    return new Health(catchesUp ? Health.State.UNKNOWN : Health.State.FAILING, behind.get(0));
  }

  /** Warns at once of each place whose last visit failed; {@link #health} fails only days later. */
  static List<Issue> issues(Ledger ledger, Instant now) {
    return ledger.neighbours().stream()
        .filter(it -> it.terms().said() == Terms.Said.YES && !ledger.isResting(it, now))
        .filter(it -> !it.last().problem().isEmpty())
        .map(
            it ->
                Issue.warning(
                        "copies " + it.node(),
                        Message.of(
                            "gets-not-all-copies", it.node(), Message.uncoded(it.last().problem())),
                        it.last().since())
                    .withFix(Message.of("copies-retried")))
        .toList();
  }

  private static Message evidence(Ledger ledger, Instant now) {
    List<Neighbour> having =
        ledger.neighbours().stream().filter(it -> !it.copies().isEmpty()).toList();
    if (having.isEmpty()) {
      return ledger.neighbours().isEmpty()
          ? Message.of("no-neighbour-asked")
          : Message.of("no-copy-yet", ledger.neighbours().get(0).node());
    }
    long read =
        having.stream()
            .filter(
                it -> it.proof().since().filter(at -> at.plus(OVERDUE).isAfter(now)).isPresent())
            .count();
    List<String> started =
        ledger.trials().entrySet().stream()
            .filter(it -> it.getValue().problem().isEmpty() && !it.getValue().onlyRead())
            .map(Map.Entry::getKey)
            .toList();
    return Message.of(
        "copies-summary",
        having.size() == 1 ? having.get(0).node() : Message.of("neighbours", having.size()),
        read == having.size()
            ? Message.of("yes")
            : read == 0 ? Message.of("not-yet") : Message.of("part-copies-at", read),
        started.isEmpty() ? Message.of("none-yet") : String.join(", ", started));
  }
}
