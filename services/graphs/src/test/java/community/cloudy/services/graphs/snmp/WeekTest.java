package community.cloudy.services.graphs.snmp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import community.cloudy.services.graphs.store.FileName;
import community.cloudy.services.graphs.store.Series;
import community.cloudy.services.graphs.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Weeks in which devices restart, are replaced, number their ports anew, lose packets and are off.
 * {@code -Dweeks=200} lives more of them.
 */
final class WeekTest {
  private static final int DAYS = 7;
  private static final int ROUNDS = 288;
  private static final int HOUR = 12;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("weeks", 3));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void whatIsKeptIsWhatFlowedOrAGapAndNoPortIsInTrouble(long seed, @TempDir Path folder)
      throws IOException {
    Random random = new Random(seed);
    try (TimeLapse lapse = new TimeLapse(folder)) {
      TimeLapse.Box box = lapse.add("mast");
      DoubleSupplier evening =
          () -> 1 + 0.5 * Math.sin(lapse.now.getEpochSecond() * 2 * Math.PI / 86_400);
      box.wire("spare").megabits = 1000;
      TimeLapse.Wire trunk = box.wire("trunk");
      double much = 1e6 + 5e7 * random.nextDouble();
      trunk.megabits = 1000;
      trunk.rate = () -> much * evening.getAsDouble();
      TimeLapse.Wire old = box.wire("old");
      double little = 1e4 + 5e6 * random.nextDouble();
      old.wide = false;
      old.rate = () -> little * evening.getAsDouble();
      lapse.rounds(2);

      for (int day = 0; day < DAYS; day++) {
        long begin = lapse.now.getEpochSecond();
        double[][] flowed = new double[box.wires.size()][ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
          if (round % HOUR == 0) {
            befall(box, lapse, random);
          }
          double[] before = box.wires.stream().mapToDouble(wire -> wire.octets).toArray();
          lapse.rounds(1);
          for (int port = 0; port < before.length; port++) {
            flowed[port][round] = box.wires.get(port).octets - before[port];
          }
          assertThat(lapse.links())
              .filteredOn(link -> link.port().isPresent())
              .allSatisfy(
                  link -> assertThat(link.troubles()).as(link.name() + " " + lapse.now).isEmpty());
        }
        for (int port = 0; port < flowed.length; port++) {
          holds(lapse.store, port, begin, flowed[port]);
        }
      }
    }
  }

  /** What happens in an hour; mostly nothing. */
  private static void befall(TimeLapse.Box box, TimeLapse lapse, Random random) {
    box.off = false;
    box.loses = () -> false;
    switch (random.nextInt(24)) {
      case 0 -> {
        box.started = lapse.now.minusSeconds(30);
        box.firstIndex += random.nextInt(2) * 10;
        box.wires.forEach(wire -> wire.octets = 0);
      }
      case 1 -> {
        // A spare that has run for long takes the address.
        box.started = box.started.minus(Duration.ofDays(1 + random.nextInt(9)));
        box.wires.stream().skip(1).forEach(wire -> wire.octets += 1e12 * random.nextDouble());
      }
      case 2 -> box.off = true;
      case 3, 4, 5 -> box.loses = () -> random.nextInt(5) == 0;
      default -> {}
    }
  }

  private static void holds(Store store, int port, long begin, double[] flowed) throws IOException {
    Series kept =
        store.averages(FileName.traffic("mast", port), begin, begin + 86_399, 300).orElseThrow();
    double sum = 0;
    double truth = 0;
    int known = 0;
    for (int round = 0; round < ROUNDS; round++) {
      if (Double.isFinite(kept.value(0, round))) {
        sum += kept.value(0, round) * kept.step();
        truth += flowed[round];
        known++;
      }
    }
    assertThat(sum).as("port %d from %d", port, begin).isCloseTo(truth, within(truth / 1000 + 1));
    assertThat(known).as("known of port %d from %d", port, begin).isGreaterThan(ROUNDS * 2 / 3);
  }
}
