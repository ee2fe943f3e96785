package community.cloudy.agent.community;

import community.cloudy.base.Printable;
import community.cloudy.base.TaskQueue;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.SerfEvent;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** Logs joins, leaves and failures: a line for each, or their counts when many come at once. */
final class MembershipLog {
  static final int LINES = 20;
  static final int PERIOD_SECONDS = 10;
  private final Consumer<String> log;
  private final Executor afterPeriod;
  private final SortedMap<String, Integer> omitted = new TreeMap<>();
  private int lines;

  MembershipLog() {
    this(
        LoggerFactory.getLogger(MembershipLog.class)::info,
        task -> {
          var unused =
              TaskQueue.serial("membership-log").schedule(task, PERIOD_SECONDS, TimeUnit.SECONDS);
        });
  }

  MembershipLog(Consumer<String> log, Executor afterPeriod) {
    this.log = log;
    this.afterPeriod = afterPeriod;
  }

  void add(SerfEvent.MemberEvent event) {
    if (event instanceof SerfEvent.MemberJoined) {
      add("joined", event.member());
    } else if (event instanceof SerfEvent.MemberLeft) {
      add("left", event.member());
    } else if (event instanceof SerfEvent.MemberFailed) {
      add("failed", event.member());
    }
  }

  private synchronized void add(String change, Member member) {
    if (lines == LINES) {
      omitted.merge(change, 1, Integer::sum);
      return;
    }
    if (lines++ == 0) {
      afterPeriod.execute(this::endPeriod);
    }
    log.accept(
        "Member "
            + change
            + " node="
            + Printable.of(member.name())
            + " address="
            + member.endpoint());
  }

  private synchronized void endPeriod() {
    if (!omitted.isEmpty()) {
      StringBuilder line = new StringBuilder("More members changed in " + PERIOD_SECONDS + " s");
      omitted.forEach((change, count) -> line.append(' ').append(change).append('=').append(count));
      log.accept(line.toString());
    }
    omitted.clear();
    lines = 0;
  }
}
