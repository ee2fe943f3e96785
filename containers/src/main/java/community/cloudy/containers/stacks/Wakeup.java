package community.cloudy.containers.stacks;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;

/** When a stack's controller runs next without a request. Thread-safe. */
final class Wakeup {
  private static final Duration FIRST_RETRY = Duration.ofSeconds(5);
  private static final Duration LONGEST = Duration.ofMinutes(10);

  private final LongSupplier nanos;
  private boolean woken;
  private boolean startDue;
  private Duration backoff = Duration.ZERO;
  private long failedAt;

  Wakeup(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Something has changed: the stack is checked and started, whatever failed before. */
  synchronized void now() {
    backoff = Duration.ZERO;
    start();
  }

  /** A container has died: the stack is started, after the back-off if there is one. */
  synchronized void start() {
    startDue = true;
    soon();
  }

  /** The record has something owed, which is seen to if the present turn does not. */
  synchronized void soon() {
    woken = true;
  }

  synchronized boolean isDue() {
    return backoff.isZero() ? woken : nanos.getAsLong() - failedAt >= backoff.toNanos();
  }

  synchronized boolean isStartDue() {
    return startDue;
  }

  /** Begins a run, and returns whether it is to start the stack. */
  synchronized boolean take() {
    boolean start = startDue;
    woken = false;
    startDue = false;
    return start;
  }

  /** Ends a run. Each failure in a row doubles the time until the next. */
  synchronized void ended(boolean failed) {
    Duration doubled = backoff.isZero() ? FIRST_RETRY : backoff.multipliedBy(2);
    backoff = failed ? Collections.min(List.of(doubled, LONGEST)) : Duration.ZERO;
    failedAt = nanos.getAsLong();
    if (failed) {
      start();
    }
  }
}
