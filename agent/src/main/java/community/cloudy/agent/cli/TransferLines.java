package community.cloudy.agent.cli;

import community.cloudy.base.Printable;
import community.cloudy.containers.Progress;
import community.cloudy.containers.TransferMeter;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;

/** Prints now and then how far a command's own transfer is; nothing for a quick one. */
final class TransferLines {
  private TransferLines() {}

  /** Returns what takes the size of each piece; {@code total} may be {@link Progress#UNKNOWN}. */
  static LongConsumer of(Cloudy cloudy, String what, long total) {
    AtomicReference<String> last = new AtomicReference<>(what);
    AtomicLong moved = new AtomicLong();
    Progress meter =
        new TransferMeter(
            (step, done, all) -> {
              if (!last.getAndSet(step).equals(step) && !step.equals(what) && !cloudy.wantsJson()) {
                cloudy.err().println(Printable.of(step));
              }
            });
    return bytes -> {
      synchronized (meter) {
        meter.report(what, moved.addAndGet(bytes), total);
      }
    };
  }
}
