package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.snmp.Reading.Octets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Makes rates of the counters of one interface. What they count outranks what the device claims: a
 * rate above the stated speed is believed once it lasts, and of the counters of 64 and of 32 bits
 * those are used that move.
 *
 * <p>A counter that went back has begun anew, or has wrapped at 32 bits, which those of 64 bits do
 * on some devices too. It has wrapped if the counter of the other direction went on, for both begin
 * anew together, or if that makes a rate like the one before.
 */
final class Meter {
  /** Which counters are to be asked for. */
  enum Width {
    WIDE,
    NARROW,
    BOTH
  }

  private enum State {
    /** Those of 64 bits count. */
    WIDE,
    /** It is not known which do. */
    UNSURE,
    /** None moves. Those of 32 bits are looked at: they move if anything does. */
    IDLE,
    /** Only those of 32 bits count. */
    NARROW,
    /** Those of 64 bits did not come. They are asked for now and then: version 1 hides them. */
    NO_WIDE
  }

  /** In how many readings those are asked for once. */
  private static final int ASK_AGAIN = 4;

  /** So little, twice in a row, is hardly what several wraps leave over. */
  private static final double LITTLE = 0x1p26;

  /** How many times faster than ours a device's clock may go: some count milliseconds. */
  private static final double FAST_CLOCK = 12;

  private static final double RANGE = 0x1p32;
  private static final double FASTER = 2;
  private static final double ABOUT = 1.05;

  /** The most, in octets a second, that interfaces do that have but counters of 32 bits. */
  private static final double GIGABIT = 125e6;

  private static final double UPTIME_RANGE = 0x1p32 / 100;
  private static final double CLOCKS_APART = 10;
  private static final double CLOCKS_DRIFT = 0.05;

  private State state = State.WIDE;
  private boolean wrapsEarly;
  private int readings;
  private boolean wasAboveLine;
  private boolean understatesSpeed;
  private Optional<Reading> last = Optional.empty();

  /** What went last, also where that was not sure. */
  private Rates pace = Rates.UNKNOWN;

  Width width() {
    return switch (state) {
      case WIDE -> Width.WIDE;
      case UNSURE -> Width.BOTH;
      case IDLE, NARROW -> Width.NARROW;
      case NO_WIDE -> readings % ASK_AGAIN == 0 ? Width.BOTH : Width.NARROW;
    };
  }

  /** Tells whether a reading says nothing before both kinds of counters are read together. */
  boolean doubts(Reading now) {
    boolean doubts =
        switch (state) {
          case WIDE ->
              !now.wide().known()
                  || (last.isEmpty() && (now.wide().in() == 0 || now.wide().out() == 0));
          case IDLE -> last.map(before -> !before.narrow().equals(now.narrow())).orElse(true);
          case UNSURE, NARROW, NO_WIDE -> false;
        };
    state = doubts ? State.UNSURE : state;
    return doubts;
  }

  /**
   * Takes in a reading.
   *
   * @param speed of the interface in bits a second, as the device states it; 0 if it does not
   * @param gap the longest time that a mean may stand for
   * @return what went since the one before; empty if there is none
   */
  Optional<Rates> take(Reading read, double speed, Duration gap) {
    Optional<Reading> before = last;
    Reading now =
        state == State.IDLE ? read.withWide(before.map(Reading::wide).orElse(Octets.NONE)) : read;
    last = Optional.of(now);
    readings++;
    if (state == State.UNSURE || state == State.NO_WIDE) {
      state = now.wide().known() ? State.UNSURE : State.NO_WIDE;
    }
    return before.map(reading -> since(reading, now, speed, gap));
  }

  private Rates since(Reading before, Reading now, double speed, Duration gap) {
    if (before.index() != now.index() || isRestart(before, now)) {
      state = State.UNSURE; // It may be another software now.
      return Rates.UNKNOWN;
    }
    state = next(before, now);
    double seconds = between(before, now);
    if (seconds <= 0 || seconds > gap.toMillis() / 1000.0) {
      return Rates.UNKNOWN;
    }
    Growth in = Growth.of(before, now, Octets::in, seconds);
    Growth out = Growth.of(before, now, Octets::out, seconds);
    double received =
        mayHideWraps(in, pace.in(), speed, seconds)
            ? Double.NaN
            : in.believed(pace.in(), out, pace.out(), seconds);
    double sent =
        mayHideWraps(out, pace.out(), speed, seconds)
            ? Double.NaN
            : out.believed(pace.out(), in, pace.in(), seconds);
    wrapsEarly |= in.wide() && ((in.back() && received > 0) || (out.back() && sent > 0));
    pace =
        new Rates(
            known(in.octets() / seconds, pace.in()), known(out.octets() / seconds, pace.out()));
    return isSpike(Math.max(known(received, 0), known(sent, 0)), speed, seconds)
        ? Rates.UNKNOWN
        : new Rates(received / seconds, sent / seconds);
  }

  /** Tells whether a counter may have gone round more often than it shows. */
  private boolean mayHideWraps(Growth growth, double before, double speed, double seconds) {
    if (growth.octets() == 0 || (growth.wide() && !wrapsEarly)) {
      return false;
    }
    boolean quiet = growth.octets() < LITTLE && before * seconds < LITTLE;
    return seconds > RANGE / fastest(speed, ABOUT) || (seconds * speed / 8 > RANGE && !quiet);
  }

  /** Once above the line is a counter that jumped; twice in a row is a line that is faster. */
  private boolean isSpike(double octets, double speed, double seconds) {
    // Devices answer with counters that are some seconds old.
    boolean above = speed > 0 && octets > ABOUT * speed / 8 * (seconds + CLOCKS_APART);
    understatesSpeed |= above && wasAboveLine;
    wasAboveLine = above;
    return above && !understatesSpeed;
  }

  private static double known(double value, double otherwise) {
    return Double.isNaN(value) ? otherwise : value;
  }

  private State next(Reading before, Reading now) {
    boolean still = now.wide().equals(before.wide());
    if (state == State.WIDE) {
      return still ? State.UNSURE : State.WIDE;
    } else if (state != State.UNSURE) {
      return state;
    } else if (!before.narrow().known() || !before.wide().known()) {
      return before.wide().known() && !still ? State.WIDE : State.UNSURE;
    }
    boolean dead = isDead(before, now, Octets::in) || isDead(before, now, Octets::out);
    return dead ? State.NARROW : still ? State.IDLE : State.WIDE;
  }

  private static boolean isDead(Reading before, Reading now, ToLongFunction<Octets> way) {
    return way.applyAsLong(before.wide()) == way.applyAsLong(now.wide())
        && way.applyAsLong(before.narrow()) != way.applyAsLong(now.narrow());
  }

  private static double seconds(Reading before, Reading now) {
    return seconds(before.at(), now.at());
  }

  private static double seconds(Instant from, Instant to) {
    return Duration.between(from, to).toNanos() / 1e9;
  }

  /**
   * The time between, as the device's clock says: it counted along with its octets, and answers may
   * wait long before we see them. It is believed as far as the counters can have been read then.
   */
  private static double between(Reading before, Reading now) {
    double ours = seconds(before, now);
    if (before.uptime() < 0 || now.uptime() < 0) {
      return ours;
    }
    double theirs = uptime(before, now);
    if (Math.abs(ours - theirs) > Math.max(CLOCKS_APART, ours * CLOCKS_DRIFT)) {
      return ours;
    }
    double least = seconds(before.at(), now.asked());
    double most = seconds(before.asked(), now.at());
    return Math.max(least, Math.min(theirs, most));
  }

  private static double uptime(Reading before, Reading now) {
    double grown = (now.uptime() - before.uptime()) / 100.0;
    return grown < 0 ? grown + UPTIME_RANGE : grown;
  }

  /** Tells whether the device began anew since the last reading, or is another one. */
  boolean isRestart(Reading now) {
    return last.map(before -> isRestart(before, now)).orElse(false);
  }

  /** A clock that stands still, or goes at its own pace, is no reason to throw counters away. */
  private static boolean isRestart(Reading before, Reading now) {
    if (before.uptime() < 0 || now.uptime() < 0 || before.uptime() == now.uptime()) {
      return false;
    }
    double ours = seconds(before, now);
    double theirs = uptime(before, now);
    boolean agree = Math.abs(ours - theirs) <= Math.max(CLOCKS_APART, ours * CLOCKS_DRIFT);
    // One that went back counts as far ahead: another device answers at this address.
    boolean jumped = theirs > FAST_CLOCK * (ours + CLOCKS_APART);
    return !agree && (jumped || now.uptime() / 100.0 <= ours + CLOCKS_APART);
  }

  /**
   * Returns within how many seconds it must be read again so that no counter can wrap twice;
   * infinite if it has 64 bits.
   *
   * @param speed as the device states it, in bits a second; 0 if it does not
   */
  double patience(double speed) {
    return state == State.NARROW || state == State.NO_WIDE || wrapsEarly
        ? RANGE / fastest(speed, FASTER)
        : Double.POSITIVE_INFINITY;
  }

  /** Returns what it may do, in octets a second: as it says, or some times of what it did. */
  private double fastest(double speed, double times) {
    double now = Math.max(known(pace.in(), 0), known(pace.out(), 0));
    return Math.max(Math.min(GIGABIT, speed > 0 ? speed / 8 : times * now), ABOUT * now);
  }
}
