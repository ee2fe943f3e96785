package community.cloudy.agent.health;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.hosting.Hosting;
import community.cloudy.agent.box.BoxIssues;
import community.cloudy.agent.box.RootService;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.agent.containers.DataDisks;
import community.cloudy.agent.modules.ModuleState;
import community.cloudy.agent.state.Inventory;
import community.cloudy.agent.state.StateCheck;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The one list of what is wrong with the node. The doctor, alerts, Home and the metrics all read a
 * {@link HealthReport}; a module's health is derived from its own part of that list. Thread-safe;
 * blocks on the disk and the container engine.
 */
public final class Issues {
  private static final Duration SLOW_CHECKS_LAST = Duration.ofMinutes(1);

  private final Node node;
  private final Doctor doctor;
  private final PathCheck paths;
  private final Probes probes;
  private final Function<Instant, List<Issue>> state;
  private final AtomicReference<@Nullable Slow> last = new AtomicReference<>();

  /** The checks that read every backup's manifest and every configuration file. */
  private record Slow(
      Instant begun,
      int reloads,
      List<String> stacks,
      List<Verdict> verdicts,
      List<Check> checks) {}

  /** Checks nothing until it is asked. */
  public Issues(Node node) {
    this(node, now -> new StateCheck(Inventory.of(node.config())).issues(now));
  }

  /** Takes the issues of the state folder from {@code state}. */
  public Issues(Node node, Function<Instant, List<Issue>> state) {
    this.state = state;
    this.node = node;
    doctor = new Doctor(node);
    paths = new PathCheck(node);
    probes = new Probes(node);
  }

  /** Returns what runs the probes whose results the checks read. */
  public Probes probes() {
    return probes;
  }

  /** Runs every check. */
  public HealthReport fresh() {
    return report(Duration.ZERO);
  }

  /** Reuses the slow checks for a minute, but is never older than what another reader has seen. */
  public HealthReport recent() {
    return report(SLOW_CHECKS_LAST);
  }

  private HealthReport report(Duration maxAge) {
    return node.containers()
        .map(host -> host.engine().withoutWaitingIfFrozen(() -> runChecks(maxAge)))
        .orElseGet(() -> runChecks(maxAge));
  }

  private HealthReport runChecks(Duration maxAge) {
    Instant now = node.clock().instant();
    List<ModuleState> modules =
        node.modules().states().stream()
            .filter(it -> it.phase() != ModuleState.Phase.DISABLED)
            .toList();
    Optional<StackCheck> stackCheck = node.containers().map(host -> new StackCheck(host, now));
    Optional<Check> ofStacks = stackCheck.map(StackCheck::run);
    List<Stack> stacks = stackCheck.map(StackCheck::stacks).orElse(List.of());
    Slow slow =
        slow(
            modules,
            stacks,
            stack -> stackCheck.map(it -> it.needs(stack)).orElse(List.of()),
            maxAge);
    List<Check> checks = new ArrayList<>(doctor.running(now, stacks));
    probes.directory().ifPresent(it -> checks.add(it.check()));
    checks.add(Check.ofFaults("box", now, this::box));
    node.containers()
        .map(
            host ->
                Check.ofFaults(
                    "hosting", now, () -> Finding.ofAll(new Hosting(node, host).issues())))
        .ifPresent(it -> checks.add(it.needing(Subject.ENGINE)));

    node.containers()
        .map(host -> Check.ofFaults("firewall", now, () -> ofStacks(host.firewall().issues(now))))
        .ifPresent(checks::add);
    OwnFindings own = new OwnFindings(node, modules, stacks);
    modules.forEach(it -> checks.add(own.ofModule(it, now)));
    checks.add(Check.guarded("service", now, () -> own.services(now)).needing(Subject.NETWORK));
    ofStacks.ifPresent(checks::add);
    checks.addAll(slow.checks());
    return new HealthReport(checks, modules, stacks, slow.verdicts());
  }

  private Check dataDisks(ContainerHost host, Instant now) {
    DataDisks disks =
        new DataDisks(
            host.stacks(),
            node.config().node().data(),
            node.config().containers().apps().keepFree());
    Check check = Check.ofFaults("disk", now, () -> Finding.ofAll(disks.issues(now)));
    // Whether a missing engine is an issue is for the check of the stacks to say.
    return check.needs().contains(Subject.ENGINE)
        ? Check.of("disk", now, List.of()).notSeeing(check.unseen())
        : check;
  }

  private List<Finding> box() {
    return Finding.ofAll(
        new BoxIssues(RootService.here(), node.config().node().data())
            .at(node.community().listenAddress(), node.clock().instant()));
  }

  /** Takes no lock, so that a disk that hangs holds up only those who asked for it. */
  private Slow slow(
      List<ModuleState> modules,
      List<Stack> all,
      Function<String, List<Subject>> needs,
      Duration maxAge) {
    List<String> stacks = all.stream().map(Stack::name).toList();
    Instant begun = node.clock().running().instant();
    int reloads = node.running().reloads();
    Slow known = last.get();
    if (known != null
        && known.reloads() == reloads
        && known.stacks().equals(stacks)
        && Duration.between(known.begun(), begun).abs().compareTo(maxAge) < 0) {
      return known;
    }
    Instant now = node.clock().instant();
    List<Verdict> verdicts = new ArrayList<>();
    List<Check> checks = new ArrayList<>();
    checks.add(BackupFindings.check(node, verdicts, needs));
    node.containers().ifPresent(host -> checks.add(dataDisks(host, now)));
    checks.add(Check.ofFaults("path", now, () -> paths.run(modules, all, now)));
    checks.add(Check.ofFaults("config", now, doctor::setup));
    checks.add(Check.ofFaults("state", now, () -> Finding.ofAll(state.apply(now))));
    Slow made = new Slow(begun, reloads, stacks, verdicts, checks);
    last.updateAndGet(other -> other != null && other.begun().isAfter(begun) ? other : made);
    return made;
  }

  /** Each subject is a kind and a stack's name, to whose page the dashboard then leads. */
  private static List<Finding> ofStacks(List<Issue> issues) {
    return issues.stream()
        .map(it -> Finding.of(it, Map.of("stack", Subject.parse(it.subject()).name())))
        .toList();
  }
}
