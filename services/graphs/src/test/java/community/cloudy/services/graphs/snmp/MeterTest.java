package community.cloudy.services.graphs.snmp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import community.cloudy.services.graphs.snmp.Meter.Width;
import community.cloudy.services.graphs.snmp.Reading.Octets;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each file holds the readings of one interface and the rates that must come of them. */
final class MeterTest {
  private static final Instant BEGIN = Instant.parse("2026-03-01T00:00:00Z");
  private static final Duration GAP = Duration.ofSeconds(610);

  private final Meter meter = new Meter();

  static Stream<String> traces() throws IOException, URISyntaxException {
    try (Stream<Path> files = Files.list(folder())) {
      List<String> names = files.map(file -> file.getFileName().toString()).sorted().toList();
      assertThat(names).hasSizeGreaterThan(20);
      return names.stream();
    }
  }

  private static Path folder() throws URISyntaxException {
    return Path.of(
        Optional.ofNullable(MeterTest.class.getResource("/traces")).orElseThrow().toURI());
  }

  @ParameterizedTest
  @MethodSource("traces")
  void drawsNoSpikeAndLosesNoSample(String trace) throws IOException, URISyntaxException {
    for (String line : Files.readAllLines(folder().resolve(trace))) {
      String[] words = line.split(" ");
      if (!words[0].equals("#")) {
        Optional<Rates> rates = meter.take(reading(words), 0, GAP);
        if (words[6].equals("none")) {
          assertThat(rates).as(line).isEmpty();
        } else {
          assertRate(line, rates.orElseThrow().in(), words[6]);
          assertRate(line, rates.orElseThrow().out(), words[7]);
        }
      }
    }
  }

  @Test
  void anAnswerThatWaitedMakesNoOtherRate() {
    Meter meter = new Meter();
    assertThat(meter.take(late(0, 0, 0), 1e9, GAP)).isEmpty();
    assertThat(meter.take(late(60, 5, 6000), 1e9, GAP).orElseThrow().in()).isEqualTo(1e6);
    // A clock that goes wrong is believed only as far as it can be.
    assertThat(meter.take(late(120, 0, 12_300), 1e9, GAP).orElseThrow().in())
        .isCloseTo(1e6, within(1e-3));
  }

  private static Reading late(long seconds, long wait, long uptime) {
    Octets octets = Octets.of(1 + 1_000_000 * seconds, 1 + 1_000_000 * seconds);
    Instant asked = BEGIN.plusSeconds(seconds);
    return new Reading(asked, asked.plusSeconds(wait), 1000 + uptime, 1, octets, Octets.NONE);
  }

  private static Reading reading(String[] words) {
    Octets octets = Octets.of(Long.parseUnsignedLong(words[4]), Long.parseUnsignedLong(words[5]));
    boolean wide = words[3].equals("64");
    Instant at = BEGIN.plusNanos((long) (Double.parseDouble(words[0]) * 1e9));
    return new Reading(
        at,
        at,
        Long.parseLong(words[1]),
        Integer.parseInt(words[2]),
        wide ? octets : Octets.NONE,
        wide ? Octets.NONE : octets);
  }

  private static void assertRate(String line, double rate, String expected) {
    if (expected.equals("NaN")) {
      assertThat(rate).as(line).isNaN();
    } else {
      double exact = Double.parseDouble(expected);
      assertThat(rate).as(line).isCloseTo(exact, within(1 + exact * 0.001));
    }
  }

  /** Asks an interface as a visit does; returns what is received a second, NaN if not known. */
  private double ask(long seconds, Octets wide, Octets narrow) {
    Instant at = BEGIN.plusSeconds(seconds);
    Reading both = new Reading(at, at, 100 * seconds, 1, wide, narrow);
    Reading asked =
        switch (meter.width()) {
          case WIDE -> new Reading(at, at, 100 * seconds, 1, wide, Octets.NONE);
          case NARROW -> new Reading(at, at, 100 * seconds, 1, Octets.NONE, narrow);
          case BOTH -> both;
        };
    return meter.take(meter.doubts(asked) ? both : asked, 0, GAP).map(Rates::in).orElse(Double.NaN);
  }

  @Test
  void takesTheCountersOf32BitsWhereThoseOf64StandStill() {
    for (int i = 0; i < 5; i++) {
      double rate = ask(300L * i, Octets.of(0, 0), Octets.of(300_000L * i, 600L * i));
      assertRate("reading " + i, rate, i == 0 ? "NaN" : "1000");
    }
    assertThat(meter.width()).isEqualTo(Width.NARROW);
  }

  @Test
  void takesEachDirectionFromTheCounterThatMoves() {
    for (int i = 0; i < 5; i++) {
      double rate = ask(300L * i, Octets.of(0, 9_000L * i), Octets.of(300_000L * i, 9_000L * i));
      assertRate("reading " + i, rate, i == 0 ? "NaN" : "1000");
    }
  }

  @Test
  void countsFromTheFirstOctetOfAnInterfaceThatWasIdle() {
    for (int i = 0; i < 5; i++) {
      ask(300L * i, Octets.of(70, 70), Octets.of(70, 70));
    }
    assertThat(meter.width()).as("asked for no more than another").isEqualTo(Width.NARROW);
    long much = 90_000_000_070L;
    assertThat(ask(1500, Octets.of(much, 70), Octets.of(much & 0xffffffffL, 70))).isEqualTo(3e8);
    assertThat(ask(1800, Octets.of(2 * much, 90), Octets.of(2 * much & 0xffffffffL, 90)))
        .isCloseTo(3e8, within(1.0));
    assertThat(meter.width()).isEqualTo(Width.WIDE);
  }

  @Test
  void isReadOftenEnoughThatNothingWrapsTwice() {
    ask(0, Octets.NONE, Octets.of(5, 5));
    ask(30, Octets.NONE, Octets.of(6, 6));
    assertThat(meter.patience(1e9)).isBetween(30.0, 35.0);
    assertThat(meter.patience(100e6)).isGreaterThan(300);
    assertThat(new Meter().patience(1e9)).isInfinite();
  }

  private static final double GIGABIT = 1e9;

  /** Reads an interface that has sent as much as it received. */
  private double read(long seconds, long uptime, long octets, boolean hasWide, double speed) {
    Instant at = BEGIN.plusSeconds(seconds);
    Octets wide = hasWide ? Octets.of(octets, octets) : Octets.NONE;
    Octets narrow = Octets.of(octets & 0xffffffffL, octets & 0xffffffffL);
    Reading both = new Reading(at, at, 100 * uptime, 1, wide, narrow);
    Reading asked =
        switch (meter.width()) {
          case WIDE -> new Reading(at, at, both.uptime(), 1, wide, Octets.NONE);
          case NARROW -> both.withWide(Octets.NONE);
          case BOTH -> both;
        };
    return meter
        .take(meter.doubts(asked) ? both : asked, speed, GAP)
        .map(Rates::in)
        .orElse(Double.NaN);
  }

  @Test
  void aFastPortThatCarriesNothingIsZero() {
    read(0, 0, 777, true, GIGABIT);
    for (long second = 300; second < 3000; second += 300) {
      assertThat(read(second, second, 777, true, GIGABIT)).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {40_000, 9_000_000})
  void anUptimeThatJumpsIsAnotherDevice(long uptime) {
    read(0, 500_000, 1_000_000, true, GIGABIT);

    assertThat(read(300, uptime, 9_000_000_000L, true, GIGABIT)).isNaN();
    assertThat(read(600, uptime + 300, 9_000_300_000L, true, GIGABIT)).isEqualTo(1000);
  }

  @Test
  void aRateAboveTheLineIsBelievedOnlyIfItLasts() {
    long much = 150_000_000_000L;
    read(0, 0, 1, true, GIGABIT);

    assertThat(read(300, 300, much, true, GIGABIT)).isNaN();
    assertThat(read(600, 600, much + 300, true, GIGABIT)).isEqualTo(1);
    assertThat(read(900, 900, 2 * much, true, GIGABIT)).isNaN();
    assertThat(read(1200, 1200, 3 * much, true, GIGABIT)).isEqualTo(5e8);
  }

  @Test
  void showsNothingThatWrappedSeveralTimesAndFindsThe64BitsAgain() {
    double rate = 0;
    for (long second = 0; second < 600; second += 30) {
      rate = read(second, second, 500_000_000 * second, second >= 300, 10 * GIGABIT);
      assertThat(Double.valueOf(rate)).isIn(Double.NaN, 5e8);
    }
    assertThat(rate).isEqualTo(5e8);
  }

  @Test
  void aQuietPortOfTenGigabitIsMeasuredWith32Bits() {
    read(0, 0, 0, false, 10 * GIGABIT);
    read(30, 30, 30_000, false, 10 * GIGABIT);

    assertThat(read(60, 60, 60_000, false, 10 * GIGABIT)).isEqualTo(1000);
  }
}
