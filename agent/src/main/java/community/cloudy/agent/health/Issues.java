package community.cloudy.agent.health;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.hosting.Hosting;
import community.cloudy.agent.box.BoxIssues;
import community.cloudy.agent.box.RootService;
import community.cloudy.agent.containers.DataDisks;
import community.cloudy.agent.modules.ModuleState;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.services.spi.Issue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one list of what is wrong with the node. The doctor, alerts, Home and the metrics all read a
 * {@link Report}; a module's health is derived from its own part of that list. Thread-safe; blocks
 * on the disk and the container engine.
 */
public final class Issues {
  private static final Logger log = LoggerFactory.getLogger(Issues.class);
  private static final Duration SLOW_CHECKS_LAST = Duration.ofMinutes(1);

  /** The owner wrote these settings, and they do not change by themselves. */
  private static final Set<Diagnosis> NOT_ALERTED =
      Set.of(
          Diagnosis.CONFIG_NOT_OPENED,
          Diagnosis.CONFIG_INSECURE,
          Diagnosis.CONFIG_PLAIN_LDAP,
          Diagnosis.CONFIG_OPEN_GOSSIP,
          Diagnosis.CONFIG_FIRST_PASSWORD);

  private final Node node;
  private final Doctor doctor;
  private final AtomicReference<@Nullable Slow> last = new AtomicReference<>();

  /** The results of all checks, with the states that they were derived from. */
  public record Report(
      List<Finding> findings,
      List<ModuleState> modules,
      List<Stack> stacks,
      List<Verdict> verdicts) {
    public List<Issue> issues() {
      return findings.stream().flatMap(it -> it.issue().stream()).toList();
    }

    public boolean fails(String subject) {
      return issues().stream()
          .anyMatch(it -> it.subject().equals(subject) && it.severity() == Issue.Severity.FAILING);
    }
  }

  /** The checks that read every backup's manifest and every configuration file. */
  private record Slow(
      Instant begun, List<String> stacks, List<Verdict> verdicts, List<Finding> findings) {}

  /** Checks nothing until it is asked. */
  public Issues(Node node) {
    this.node = node;
    doctor = new Doctor(node);
  }

  /** Runs every check. */
  public Report fresh() {
    return report(Duration.ZERO);
  }

  /** Reuses the slow checks for a minute, but is never older than what another reader has seen. */
  public Report recent() {
    return report(SLOW_CHECKS_LAST);
  }

  /** Returns what the owner is alerted of: sentences by subject. */
  public SortedMap<String, String> alerts() {
    SortedMap<String, String> all = new TreeMap<>();
    fresh().findings().stream()
        .filter(it -> !NOT_ALERTED.contains(it.diagnosis()))
        .flatMap(it -> it.issue().stream())
        .filter(it -> it.severity() == Issue.Severity.FAILING)
        .forEach(it -> all.merge(it.subject(), text(it), Issues::sentences));
    return all;
  }

  static String text(Issue issue) {
    String evidence = issue.evidence().toString();
    return issue.fix().map(fix -> sentences(evidence, fix.toString())).orElse(evidence);
  }

  private static String sentences(String first, String second) {
    return first + (first.endsWith(".") ? " " : ". ") + second;
  }

  private Report report(Duration maxAge) {
    List<ModuleState> modules =
        node.modules().states().stream()
            .filter(it -> it.phase() != ModuleState.Phase.DISABLED)
            .toList();
    List<Stack> stacks = new ArrayList<>();
    List<Finding> ofStacks =
        node.containers()
            .map(
                host ->
                    check(
                        "stack",
                        () -> {
                          stacks.addAll(host.stacks().list());
                          return ofStacks(host.stacks(), stacks);
                        }))
            .orElse(List.of());
    Slow slow = slow(stacks.stream().map(Stack::name).toList(), maxAge);
    List<Finding> found = new ArrayList<>(check("node", doctor::running));
    found.addAll(check("box", this::box));
    node.containers()
        .ifPresent(
            host ->
                found.addAll(
                    check(
                        "hosting",
                        () ->
                            new Hosting(node, host).issues().stream().map(Finding::of).toList())));
    modules.forEach(it -> found.addAll(OwnFindings.ofModule(it)));
    found.addAll(check("service", new OwnFindings(node, modules, stacks)::services));
    found.addAll(ofStacks);
    found.addAll(slow.findings());
    return new Report(found, modules, stacks, slow.verdicts());
  }

  /** A volume that is gone also concerns a stack that is down, and says more than that it fails. */
  private List<Finding> ofStacks(Stacks all, List<Stack> stacks) {
    List<Finding> found = new ArrayList<>();
    List<Stack> others = new ArrayList<>();
    for (Stack stack : stacks) {
      String name = stack.name();
      Optional<Message> loss =
          stack.managed() && stack.services().isPresent()
              ? all.storage().volumeLoss(name)
              : Optional.empty();
      if (loss.isPresent()) {
        found.add(
            Finding.of(
                Issue.failing("stack " + name, loss.get(), node.clock().instant()),
                Map.of("stack", name)));
      } else if (all.tenancy().hold(name).isEmpty()) {
        // A suspended tenant's stacks are stopped on purpose.
        others.add(stack);
      }
    }
    boolean isWhole = found.isEmpty();
    OwnFindings.ofStacks(others).stream()
        .filter(it -> isWhole || it.diagnosis() != Diagnosis.STACKS_WELL)
        .forEach(found::add);
    return found;
  }

  private List<Finding> dataDisks() {
    long keepFree = node.config().containers().apps().keepFree();
    try {
      return node.containers().stream()
          .map(host -> new DataDisks(host.stacks(), node.config().node().data(), keepFree))
          .flatMap(it -> it.issues(node.clock().instant()).stream())
          .map(Finding::of)
          .toList();
    } catch (EngineException e) {
      // The check of the stacks reports the engine.
      return List.of();
    }
  }

  private List<Finding> box() {
    return new BoxIssues(RootService.here(), node.config().node().data())
        .at(node.community().listenAddress(), node.clock().instant()).stream()
            .map(Finding::of)
            .toList();
  }

  /** Takes no lock, so that a disk that hangs holds up only those who asked for it. */
  private Slow slow(List<String> stacks, Duration maxAge) {
    Instant now = node.clock().running().instant();
    Slow known = last.get();
    if (known != null
        && known.stacks().equals(stacks)
        && Duration.between(known.begun(), now).abs().compareTo(maxAge) < 0) {
      return known;
    }
    List<Verdict> verdicts = new ArrayList<>();
    List<Finding> found =
        new ArrayList<>(check("backup", () -> BackupFindings.of(node, verdicts::addAll)));
    found.addAll(check("disk", this::dataDisks));
    found.addAll(check("config", doctor::setup));
    Slow made = new Slow(now, stacks, verdicts, found);
    last.updateAndGet(other -> other != null && other.begun().isAfter(now) ? other : made);
    return made;
  }

  /** A check that throws is an issue itself, and hides no other. */
  private List<Finding> check(String name, Supplier<List<Finding>> check) {
    Instant now = node.clock().instant();
    try {
      return check.get().stream().map(it -> it.at(now)).toList();
    } catch (RuntimeException e) {
      log.debug("Check failed check={}", name, e);
      String reason = e instanceof RefusedException ? String.valueOf(e.getMessage()) : e.toString();
      return List.of(
          new Finding(name, Diagnosis.CHECK_FAILED, Map.of("reason", Printable.plain(reason)))
              .at(now));
    }
  }
}
