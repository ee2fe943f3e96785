package community.cloudy.services.standin;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.standin.Standing.State;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Whatever happens in whatever order, nothing is lost that people were told is stored. {@code
 * -Dorders=100000} for more; a failure names its seed.
 */
final class AnyOrderTest {
  private static final int ORDERS = Integer.getInteger("orders", 400);
  private static final int EVENTS = 60;

  @BeforeAll
  static void beQuiet() {
    LOG.setLevel(java.util.logging.Level.SEVERE);
  }

  private static final java.util.logging.Logger LOG =
      java.util.logging.Logger.getLogger(Attempts.class.getName());

  @Test
  void nothingAcknowledgedIsLostAndOneNodeRunsItInTheEnd() {
    Set<Pact.Phase> seen = EnumSet.noneOf(Pact.Phase.class);
    for (int seed = 1; seed <= ORDERS; seed++) {
      Random random = new Random(seed);
      Pair pair = new Pair();
      pair.busy = () -> random.nextInt(4) == 0;
      pair.minutes(2);
      for (int i = 0; i < EVENTS; i++) {
        happen(pair, random, seen);
        assertThat(missing(pair, Pair.within(pair.attic, pair.cellar)))
            .as("seed " + seed)
            .isEmpty();
      }
      heal(pair, random);
      Box runs = pair.attic.seat.claim().isHome() ? pair.attic : pair.cellar;
      assertThat(runs.takesChanges()).as("seed " + seed).isTrue();
      assertThat(pair.other(runs).takesChanges()).as("seed " + seed).isFalse();
      assertThat(Standing.of(pair.attic.seat).state())
          .as("seed " + seed)
          .isIn(State.READY, State.MOVED);
      assertThat(missing(pair, Pair.within(pair.attic, pair.cellar))).as("seed " + seed).isEmpty();
    }
    assertThat(seen).containsExactlyInAnyOrder(Pact.Phase.values());
  }

  @Test
  void movesThatPowerCutsInterruptLoseNothingFromTheRunningApp() {
    for (int seed = 1; seed <= ORDERS; seed++) {
      Random random = new Random(seed);
      Pair pair = new Pair();
      pair.minutes(2);
      for (int move = 0; move < 4; move++) {
        Box from = pair.attic.takesChanges() ? pair.attic : pair.cellar;
        from.seat.move(true);
        (random.nextBoolean() ? pair.attic : pair.cellar).fuse = random.nextInt(30);
        for (int look = 0; look < 30; look++) {
          pair.pass(Seat.LOOK);
          // Names lead to who has the number, also while it hands over.
          Stream.of(pair.attic, pair.cellar)
              .filter(box -> box.seat != null && box.seat.claim().isHome() == box.isHome)
              .forEach(pair::write);
          pair.attic.on();
          pair.cellar.on();
        }
        pair.attic.fuse = -1;
        pair.cellar.fuse = -1;
        pair.minutes(2);
        assertThat(pair.attic.takesChanges())
            .as("seed " + seed)
            .isNotEqualTo(pair.cellar.takesChanges());
        Box runs = pair.attic.takesChanges() ? pair.attic : pair.cellar;
        assertThat(missing(pair, runs.data)).as("seed " + seed).isEmpty();
      }
    }
  }

  private static Set<Integer> missing(Pair pair, Set<Integer> there) {
    Set<Integer> missing = new TreeSet<>(pair.acknowledged);
    missing.removeAll(there);
    return missing;
  }

  private static void happen(Pair pair, Random random, Set<Pact.Phase> seen) {
    Box box = random.nextBoolean() ? pair.attic : pair.cellar;
    Optional<Seat> seat = Optional.ofNullable(box.seat);
    switch (random.nextInt(12)) {
      case 0 -> box.off();
      case 1, 2, 3 -> box.on();
      case 4 -> box.fuse = random.nextInt(12);
      case 5 -> pair.isCut = random.nextInt(3) == 0;
      case 6 -> box.isFull = random.nextInt(4) == 0;
      case 7 -> box.clockOff = Duration.ofDays(random.nextInt(-400, 400));
      case 8 ->
          seat.filter(it -> it.pact().held().isThere())
              .ifPresent(it -> it.wish(new Seat.Open("", false)));
      case 9 -> seat.ifPresent(it -> it.wish(new Seat.Choose(random.nextBoolean())));
      case 10 -> seat.filter(it -> it.phase() == Pact.Phase.WRITES).ifPresent(it -> it.move(true));
      default -> pair.minutes(random.nextInt(40));
    }
    for (int looks = random.nextInt(6); looks > 0; looks--) {
      Box next = random.nextBoolean() ? pair.attic : pair.cellar;
      pair.look(next, random.nextInt(4) > 0);
      pair.write(next);
      Optional.ofNullable(next.seat).ifPresent(it -> seen.add(it.phase()));
    }
  }

  /** All works again, and a person answers what is asked. */
  private static void heal(Pair pair, Random random) {
    pair.isCut = false;
    for (Box box : List.of(pair.attic, pair.cellar)) {
      box.isFull = false;
      box.fuse = -1;
      box.on();
    }
    for (int round = 0; round < 3; round++) {
      pair.minutes(65);
      pair.attic.seat.wish(new Seat.Choose(random.nextBoolean()));
    }
    pair.minutes(20);
  }
}
