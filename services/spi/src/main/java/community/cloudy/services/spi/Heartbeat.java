package community.cloudy.services.spi;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Health;
import java.time.Duration;
import java.util.List;

/**
 * Lets the status of a module without a workload expire when its periodic work stops. Thread-safe.
 */
public final class Heartbeat {
  private final ProbeResults beats;

  /** Makes one that has just had a beat; {@code period} is the longest pause between two. */
  public Heartbeat(ModuleContext context, Duration period) {
    beats = context.probeResults(Subject.Kind.MODULE, period, 1);
    beats.expect(List.of(""));
    beat();
  }

  /** Records that the work has completed a round. */
  public void beat() {
    beats.ok("", Message.EMPTY);
  }

  /** Returns the status, as unknown if it is ok without a recent beat. */
  public Status expire(Status last) {
    if (last.health().state() != Health.State.OK
        || beats.status("").orElseThrow().state() == Health.State.OK) {
      return last;
    }
    return new Status(
        new Health(Health.State.UNKNOWN, Message.of("probe-expired", last.health().message())),
        last.endpoints(),
        last.services(),
        last.facts(),
        last.metrics());
  }
}
