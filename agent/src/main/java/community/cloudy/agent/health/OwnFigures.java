package community.cloudy.agent.health;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.community.Services;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.containers.backup.Schedules;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.Subject.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The figures of what a node offers, each by the value of one label: what rules for alerts are
 * written with. Looks at the disk.
 */
public record OwnFigures(Node node, HealthReport report) {
  /** Returns 1 for each enabled module that works or is idle, and 0 for the other enabled ones. */
  public Map<String, Long> modules() {
    Map<String, Long> all = new TreeMap<>();
    report.modules().forEach(it -> all.put(it.descriptor().id(), flag(it.isOk())));
    return all;
  }

  /** Returns 1 for each service of this node that fails. One that is being backed up does not. */
  public Map<String, Long> failingServices() {
    Services services = node.community().services();
    Map<String, Long> all = new TreeMap<>();
    for (ServiceSpec spec : services.own()) {
      Optional<Health.State> state = services.report(spec.id()).map(it -> it.health().state());
      all.put(spec.id(), flag(state.equals(Optional.of(Health.State.FAILING))));
    }
    return all;
  }

  /** Returns 1 for each stack that fails, or should run and has no engine that answers. */
  public Map<String, Long> failingStacks() {
    Map<String, Long> all = new TreeMap<>();
    for (Stack stack : report.stacks()) {
      boolean isLost = stack.up() && report.fails(Subject.ENGINE);
      all.put(stack.name(), flag(report.fails(Kind.STACK.of(stack.name())) || isLost));
    }
    return all;
  }

  /** Returns for how many seconds each stack with a schedule has had no backup. */
  public Map<String, Long> backupAges() {
    Map<String, Long> all = new TreeMap<>();
    node.containers()
        .map(ContainerHost::apps)
        .ifPresent(
            apps -> {
              Instant now = node.clock().instant();
              Map<String, Instant> newest = BackupFindings.newest(apps);
              for (Schedules.Entry entry : apps.schedules().list()) {
                String stack = entry.schedule().stack();
                Instant made = newest.getOrDefault(stack, entry.schedule().since());
                all.put(stack, Math.max(0, Duration.between(made, now).toSeconds()));
              }
            });
    return all;
  }

  /** Returns how many seconds lie between two backups of each stack with a schedule. */
  public Map<String, Long> backupPeriods() {
    Map<String, Long> all = new TreeMap<>();
    for (Schedules.Entry entry :
        node.containers().map(host -> host.apps().schedules().list()).orElse(List.of())) {
      Duration period = Duration.ofDays(entry.schedule().day().isEmpty() ? 1 : 7);
      all.put(entry.schedule().stack(), period.toSeconds());
    }
    return all;
  }

  /** Returns 1 for each stack with data that would come back on a new box. */
  public static Map<String, Long> comeBack(List<Verdict> verdicts) {
    Map<String, Long> all = new TreeMap<>();
    verdicts.forEach(it -> all.put(it.stack(), flag(it.comesBack())));
    return all;
  }

  /** Returns how many seconds old the data are that a new box would get. */
  public static Map<String, Long> recoveryPoints(List<Verdict> verdicts) {
    Map<String, Long> all = new TreeMap<>();
    for (Verdict it : verdicts) {
      it.asOf()
          .ifPresent(
              time ->
                  all.put(it.stack(), Math.max(0, Duration.between(time, it.now()).toSeconds())));
    }
    return all;
  }

  /** Returns the free bytes of the disk with the node's state; nothing if it does not tell. */
  public Map<String, Long> freeBytes() {
    try {
      return Map.of("state", Files.getFileStore(node.config().node().data()).getUsableSpace());
    } catch (IOException e) {
      return Map.of();
    }
  }

  private static long flag(boolean holds) {
    return holds ? 1 : 0;
  }
}
