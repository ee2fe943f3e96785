package community.cloudy.services.spi;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Health.State;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The last probe results of the subjects of one kind. Their owner says which should exist, and
 * records what each probe saw. A subject without a recent result is unknown. Thread-safe.
 */
public final class ProbeResults {
  /** For time-outs, and for a box that is busy. */
  private static final Duration SLACK = Duration.ofMinutes(1);

  private final Subject.Kind kind;
  private final long validNanos;
  private final int confirmations;
  private final InstantSource clock;
  private final LongSupplier nanos;
  private final Map<String, Entry> entries = new TreeMap<>();

  private static final class Entry {
    State state = State.UNKNOWN;
    Message evidence = Message.of("not-checked-yet");
    Optional<Issue> issue = Optional.empty();
    Optional<Instant> observed = Optional.empty();
    int failures;
    long probedAt;
    long unknownSince;

    Entry(long now) {
      unknownSince = now;
    }
  }

  /**
   * Makes one without subjects.
   *
   * @param period the longest pause between two probes of a subject
   * @param confirmations failures in a row that make an issue; until then the subject is unknown
   * @param nanos as {@link System#nanoTime}, so that setting the clock changes no status
   */
  public ProbeResults(
      Subject.Kind kind,
      Duration period,
      int confirmations,
      InstantSource clock,
      LongSupplier nanos) {
    this.kind = kind;
    this.validNanos = validity(period).toNanos();
    this.confirmations = confirmations;
    this.clock = clock;
    this.nanos = nanos;
  }

  /** Returns how long the result of a probe with that period counts. */
  public static Duration validity(Duration period) {
    return period.multipliedBy(2).plus(SLACK);
  }

  /** Returns the kind of its subjects. */
  public Subject.Kind kind() {
    return kind;
  }

  /** Sets the subjects that should exist. Results for any other name are dropped. */
  public synchronized void expect(Collection<String> names) {
    entries.keySet().retainAll(Set.copyOf(names));
    names.forEach(name -> entries.computeIfAbsent(name, any -> new Entry(nanos.getAsLong())));
  }

  /** Records that a subject works, and tells whether that changes its state. */
  public boolean ok(String name, Message evidence) {
    return record(name, State.OK, evidence, Optional.empty());
  }

  /** Records a failure or a warning, and tells whether that changes the subject's state. */
  public boolean failed(String name, Issue issue) {
    return record(name, State.FAILING, issue.evidence(), Optional.of(issue));
  }

  /** Records that a probe could not tell, and tells whether that changes the subject's state. */
  public boolean unknown(String name, Message why) {
    return record(name, State.UNKNOWN, why, Optional.empty());
  }

  private synchronized boolean record(
      String name, State seen, Message evidence, Optional<Issue> issue) {
    Entry entry = entries.get(name);
    if (entry == null) {
      return false;
    }
    expire(entry);
    State before = entry.state;
    entry.failures = seen == State.FAILING ? Math.min(entry.failures + 1, confirmations) : 0;
    entry.state = isConfirming(entry) ? State.UNKNOWN : seen;
    entry.issue = issue;
    entry.evidence = evidence;
    entry.observed = Optional.of(clock.instant());
    entry.probedAt = nanos.getAsLong();
    if (before != State.UNKNOWN) {
      entry.unknownSince = entry.probedAt;
    }
    return entry.state != before;
  }

  private void expire(Entry entry) {
    if (entry.state != State.UNKNOWN && nanos.getAsLong() - entry.probedAt > validNanos) {
      entry.state = State.UNKNOWN;
      entry.evidence = Message.of("probe-expired", entry.evidence);
      entry.unknownSince = entry.probedAt + validNanos;
    }
  }

  /** Tells whether a subject has failed, but not yet often enough to be an issue. */
  public synchronized boolean isConfirming() {
    return entries.values().stream().anyMatch(this::isConfirming);
  }

  private boolean isConfirming(Entry entry) {
    return entry.failures > 0 && entry.failures < confirmations;
  }

  /** Returns the status of each subject that should exist, ordered by name. */
  public synchronized List<SubjectStatus> statuses() {
    return entries.keySet().stream().flatMap(name -> status(name).stream()).toList();
  }

  /** Returns the status of one; empty if it should not exist. */
  public synchronized Optional<SubjectStatus> status(String name) {
    Entry entry = entries.get(name);
    if (entry == null) {
      return Optional.empty();
    }
    expire(entry);
    Duration lasting = Duration.ofNanos(nanos.getAsLong() - entry.unknownSince);
    return Optional.of(
        entry.state == State.UNKNOWN
            ? SubjectStatus.unknown(
                kind.of(name), entry.evidence, entry.observed, lasting, clock.instant())
            : new SubjectStatus(
                kind.of(name), entry.state, entry.evidence, entry.observed, entry.issue));
  }
}
