package community.cloudy.services.graphs.link;

import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.graphs.settings.LimitsSettings;
import community.cloudy.services.graphs.store.FileName;
import community.cloudy.services.graphs.store.FileName.Kind;
import community.cloudy.services.graphs.store.Series;
import community.cloudy.services.graphs.store.Store;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads from the files of a link when a trouble began, and how often it was there before. */
public final class Spells {
  private static final Logger log = LoggerFactory.getLogger(Spells.class);
  private static final int HOUR = 3600;
  private static final int DAY = 24 * HOUR;
  private static final int WEEK = 7;
  private static final int HALF_HOUR = 1800;

  /** The archives of a file, by the seconds of a value; each has some 800. */
  private static final int[] STEPS = {300, HALF_HOUR, 2 * HOUR, DAY};

  private static final int ROWS = 790;

  /** On another day, a trouble is the same if it is so near to the hour at which it began today. */
  private static final int NEAR = 3 * HOUR;

  /** A mean of losses that are all 100 % need not be 100 to the last digit. */
  private static final double ALL_LOST = 99.5;

  private final Store store;
  private final LimitsSettings limits;
  private final long now;

  /** Tells of the first two values of a file at one time whether they show a trouble. */
  private interface Test {
    boolean holds(double first, double second);
  }

  /**
   * How a trouble shows in a file.
   *
   * @param high whether its values are high, so that the peaks of a time tell whether it was there
   */
  private record Symptom(FileName file, boolean high, Test test) {
    boolean isAt(Series series, int place) {
      return test.holds(series.value(0, place), series.value(1, place));
    }
  }

  /** Makes one for a moment. */
  public Spells(Store store, LimitsSettings limits, Instant now) {
    this.store = store;
    this.limits = limits;
    this.now = now.getEpochSecond();
  }

  /** Returns the spell of a trouble that a link has now; empty if its files cannot tell. */
  public Optional<Spell> of(Link link, Trouble trouble) {
    try {
      if (trouble == Trouble.SILENT || trouble == Trouble.UNMEASURED) {
        return unmeasured(link);
      }
      Optional<Symptom> symptom = symptom(link, trouble).filter(it -> store.has(it.file()));
      if (symptom.isEmpty()) {
        return Optional.empty();
      }
      long since = since(symptom.get());
      boolean counts = now - since < DAY / 2 && trouble != Trouble.UNUSUAL;
      return Optional.of(
          new Spell(Instant.ofEpochSecond(since), counts ? 1 + before(symptom.get(), since) : 1));
    } catch (IOException e) {
      log.info("event=spell_unknown device={} reason={}", link.device().id(), e.getMessage());
      return Optional.empty();
    }
  }

  /** Tells whether a device has answered a ping in the last two weeks. */
  public boolean hasAnswered(String device) {
    try {
      return store
          .averages(FileName.ping(device), now - 2L * WEEK * DAY, now, HALF_HOUR)
          .filter(series -> Arrays.stream(series.values(0)).anyMatch(loss -> loss < ALL_LOST))
          .isPresent();
    } catch (IOException e) {
      return false;
    }
  }

  private Optional<Symptom> symptom(Link link, Trouble trouble) {
    String device = link.device().id();
    int port = link.port().map(Port::number).orElse(0);
    FileName ping = FileName.ping(device);
    FileName traffic = FileName.traffic(device, port);
    double full = link.speed() / Byte.SIZE * limits.load() / 100;
    boolean isWeakHere =
        link.now().wireless().filter(it -> it.signal() <= limits.signal()).isPresent();
    FileName signal = new FileName(device, isWeakHere ? Kind.WIFI : Kind.LINK, port);
    FileName faults = new FileName(device, Kind.ERRS, port);
    return switch (trouble) {
      case DOWN -> symptom(ping, true, (loss, latency) -> loss >= ALL_LOST);
      case LOSS -> symptom(ping, true, (loss, latency) -> loss >= limits.loss());
      case CUT -> symptom(traffic, false, (in, out) -> in == 0);
      case BUSY -> symptom(traffic, true, (in, out) -> in >= full || out >= full);
      case UNUSUAL -> symptom(traffic, false, link.habit()::isUnusual);
      case ERRORS -> symptom(faults, true, (errors, discards) -> errors >= Links.MANY_ERRORS);
      case WEAK -> symptom(signal, false, (strength, other) -> strength <= limits.signal());
      case SILENT, UNMEASURED, FADING -> Optional.empty();
    };
  }

  private static Optional<Symptom> symptom(FileName file, boolean high, Test test) {
    return Optional.of(new Symptom(file, high, test));
  }

  /** Goes back until it was not there, or nothing is known for more than an hour. */
  private long since(Symptom symptom) throws IOException {
    long since = now;
    long until = now;
    for (int step : STEPS) {
      Optional<Series> read = store.averages(symptom.file(), now - (long) ROWS * step, until, step);
      if (read.isEmpty()) {
        break;
      }
      Series series = read.get();
      for (int i = series.size() - 1; i >= 0; i--) {
        long end = series.time(i);
        if (end > until) {
          continue; // The finer archive has told of it, or it is not over yet.
        }
        if (symptom.isAt(series, i)) {
          since = end - series.step();
        } else if (since - end > Math.max(HOUR, series.step())) {
          return since;
        } else if (Double.isFinite(series.value(0, i))) {
          return since == now ? end : since;
        }
      }
      until = series.from();
    }
    return since;
  }

  /** Counts the six days before on which it was there at about that hour. */
  private int before(Symptom symptom, long since) throws IOException {
    int days = 0;
    for (int day = 1; day < WEEK; day++) {
      long from = since - (long) day * DAY - NEAR;
      long to = from + 2 * NEAR;
      Optional<Series> series =
          symptom.high()
              ? store.maxima(symptom.file(), from, to, HALF_HOUR)
              : store.averages(symptom.file(), from, to, HALF_HOUR);
      if (series
          .filter(it -> IntStream.range(0, it.size()).anyMatch(i -> symptom.isAt(it, i)))
          .isPresent()) {
        days++;
      }
    }
    return days;
  }

  /** These leave no value, so they began with the last one. */
  private Optional<Spell> unmeasured(Link link) throws IOException {
    Optional<Port> port = link.port().or(() -> link.device().ports().stream().findFirst());
    if (port.isEmpty()) {
      return Optional.empty();
    }
    FileName file = FileName.traffic(link.device().id(), port.get().number());
    for (int step : STEPS) {
      Optional<Series> series = store.averages(file, now - (long) ROWS * step, now, step);
      for (int i = series.map(Series::size).orElse(0) - 1; i >= 0; i--) {
        if (Double.isFinite(series.orElseThrow().value(0, i))) {
          long end = Math.min(now, series.orElseThrow().time(i));
          return Optional.of(new Spell(Instant.ofEpochSecond(end), 1));
        }
      }
    }
    return Optional.empty();
  }
}
