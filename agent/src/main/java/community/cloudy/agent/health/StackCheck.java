package community.cloudy.agent.health;

import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.agent.containers.StackState;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.containers.Mounted;
import community.cloudy.containers.engine.EngineStatus;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.stacks.ServiceState;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.Subject.Kind;
import community.cloudy.services.spi.SubjectStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One run of the check of Docker, the stacks and the disks that they wait for. */
final class StackCheck {
  private static final Duration DROP_TOLD = Duration.ofDays(1);

  private static final Subject REVERSE_PROXY = Kind.MODULE.of("web");

  private final ContainerHost host;
  private final Instant now;
  private final Map<String, String> missingDisks = new TreeMap<>();
  private List<Stack> stacks = List.of();
  private final List<Finding> subjects = new ArrayList<>();

  StackCheck(ContainerHost host, Instant now) {
    this.host = host;
    this.now = now;
  }

  Check run() {
    Check check = Check.run("stack", now, this::findings);
    // Without Docker, the stacks that others made are not even listed.
    boolean hasEngine = host.engine().status() instanceof EngineStatus.Ok;
    return check
        .listing(subjects)
        .examining(StackCheck::isMounted)
        .notSeeing(
            it -> it.kind() == Kind.STACK && (!hasEngine || missingDisks.containsKey(it.name())));
  }

  private static boolean isMounted(Subject disk) {
    return Mounted.all().stream()
        .anyMatch(it -> disk.equals(Kind.DISK.of(Printable.of(it.place().toString()))));
  }

  /** Returns the stacks that {@link #run} saw. */
  List<Stack> stacks() {
    return stacks;
  }

  private List<Finding> findings() {
    stacks = host.stacks().list();

    stacks.stream()
        .filter(Stack::managed)
        .map(Stack::name)
        .forEach(
            name ->
                host.stacks()
                    .queries()
                    .awaitedDisk(name)
                    .ifPresent(disk -> missingDisks.put(name, Printable.of(disk.toString()))));
    List<Finding> found = new ArrayList<>();
    missingDisks.values().stream().distinct().map(this::ofDisk).forEach(found::add);
    host.stacks()
        .queries()
        .droppedDisks()
        .forEach((disk, at) -> ofDrop(disk, at).ifPresent(found::add));
    List<Stack> wanted = stacks.stream().filter(it -> !isSuspended(it)).toList();
    if (wanted.stream().anyMatch(it -> it.services().isEmpty())) {
      found.add(new Finding(Subject.ENGINE, Diagnosis.STACKS_UNKNOWN, Map.of()));
      wanted.forEach(it -> withoutFault(it).ifPresent(subjects::add));
      return found;
    }
    for (Stack stack : stacks) {
      volumeLoss(stack)
          .or(() -> ofStack(stack).filter(any -> !isSuspended(stack)))
          .or(() -> ignoredFiles(stack))
          .map(it -> it.about(it.subject(), Optional.of(now)))
          .or(() -> withoutFault(stack).filter(any -> !isSuspended(stack)))
          .ifPresent(it -> subjects.add(it.needing(needs(stack.name()))));
    }
    subjects.stream().filter(it -> it.state() != Finding.State.OK).forEach(found::add);
    for (Stack stack : wanted) {
      for (SubjectStatus site : host.probes().sites(stack)) {
        Finding finding =
            Finding.of(site, Map.of("stack", stack.name())).needing(List.of(REVERSE_PROXY));
        subjects.add(finding);
        // Otherwise its stack already shows how it is.
        if (finding.isStale() && StackState.of(stack) == StackState.OK) {
          found.add(finding);
        }
      }
    }
    return OwnFindings.orWell(found, "stack", Diagnosis.STACKS_WELL, wanted.size());
  }

  /** Returns what Docker shows of a stack without a fault; empty if it should not run. */
  private Optional<Finding> withoutFault(Stack stack) {
    Subject subject = Kind.STACK.of(Printable.of(stack.name()));
    return switch (StackState.of(stack)) {
      case OK ->
          Optional.of(
              host.probes()
                  .doubt(stack)
                  .map(why -> Finding.of(subject, Health.State.UNKNOWN, why, now))
                  .orElseGet(
                      () ->
                          Finding.of(
                              subject, Health.State.OK, Message.of("doctor-stack-runs"), now)));
      case STARTING ->
          Optional.of(Finding.of(host.probes().starting(stack), Map.of("stack", stack.name())));
      case SAVING ->
          Optional.of(
              Finding.of(subject, Health.State.UNKNOWN, Message.of("doctor-stack-saving"), now));
      case UNKNOWN, FAILING ->
          Optional.of(
              Finding.of(subject, Health.State.UNKNOWN, Message.of("doctor-stacks-unknown"), now));
      case STOPPED, DOWN -> Optional.empty();
    };
  }

  /** Returns the subjects without which a stack can neither run nor be backed up. */
  List<Subject> needs(String stack) {
    return Stream.concat(
            Stream.of(Subject.ENGINE, Kind.STATE.of("stacks/.state/" + stack + "/stack.json")),
            Stream.ofNullable(missingDisks.get(stack)).map(Kind.DISK::of))
        .toList();
  }

  /** A suspended tenant's stacks are stopped on purpose. */
  private boolean isSuspended(Stack stack) {
    return host.stacks().tenancy().hold(stack.name()).isPresent();
  }

  private Finding ofDisk(String disk) {
    List<String> names =
        missingDisks.keySet().stream().filter(it -> disk.equals(missingDisks.get(it))).toList();
    return new Finding(
        Kind.DISK.of(disk),
        Diagnosis.DATA_DISK_MISSING,
        Map.of("disk", disk, "stack", names.get(0), "stacks", String.join(", ", names)));
  }

  private Optional<Finding> ofDrop(Path disk, Instant at) {
    String place = Printable.of(disk.toString());
    if (at.plus(DROP_TOLD).isBefore(now) || missingDisks.containsValue(place)) {
      return Optional.empty();
    }
    Issue issue =
        Issue.warning(
            Kind.DISK.of(place).toString(), Message.of("data-disk-dropped", place, at), now);
    return Optional.of(
        Finding.of(issue.withFix(Message.of("data-disk-dropped-fix")), Map.of("disk", place)));
  }

  /** A volume that is gone also concerns a stack that is down, and says more than that it fails. */
  private Optional<Finding> volumeLoss(Stack stack) {
    Optional<Message> loss;
    try {
      loss =
          Optional.of(stack.name())
              .filter(any -> stack.managed() && stack.services().isPresent())
              .flatMap(host.stacks().storage()::missingData);
    } catch (StackException | PolicyException e) {
      // Its own files are damaged, which must not end the check of the others.
      loss = Optional.of(Message.from(e));
    }
    return loss.map(
        it ->
            Finding.of(
                Issue.failing(Kind.STACK.of(stack.name()).toString(), it, now),
                Map.of("stack", stack.name())));
  }

  private Optional<Finding> ignoredFiles(Stack stack) {
    String name = stack.name();
    try {
      List<String> ignored =
          stack.managed() ? host.stacks().queries().ignoredFiles(name) : List.of();
      if (ignored.isEmpty()) {
        return Optional.empty();
      }
      String alone =
          "cloudy stack apply " + name + " -f " + host.stacks().queries().composeFile(name);
      Message message =
          Message.of(
              "stack-ignores-files",
              name,
              String.join(", ", ignored),
              alone + " -f " + String.join(" -f ", ignored),
              alone);
      return Optional.of(
          Finding.of(
              Issue.warning(Kind.STACK.of(name).toString(), message, now), Map.of("stack", name)));
    } catch (StackException | PolicyException e) {
      // Its files were edited by hand, and applying them says what is wrong.
      return Optional.empty();
    }
  }

  private Optional<Finding> ofStack(Stack stack) {
    if (StackState.of(stack) == StackState.FAILING) {
      return host.probes()
          .crashLoop(stack)
          .map(
              it ->
                  Issue.failing(Kind.STACK.of(stack.name()).toString(), it, now)
                      .withFix(Message.of("doctor-stack-ill-fix", stack.name())))
          .map(it -> Finding.of(it, Map.of("stack", stack.name())))
          .or(() -> Optional.of(ill(stack)));
    }
    String name = Printable.of(stack.name());
    return Optional.of(Printable.plain(stack.problem()))
        .filter(problem -> stack.up() && !problem.isEmpty())
        .map(
            problem ->
                new Finding(
                    Kind.STACK.of(name),
                    Diagnosis.STACK_PROBLEM,
                    Map.of("reason", problem, "stack", name)));
  }

  /** Of a stack that does not run at all, the reason says more than its log. */
  private static Finding ill(Stack stack) {
    String name = Printable.of(stack.name());
    if (!stack.siteProblem().isEmpty()) {
      return new Finding(
          Kind.STACK.of(name),
          Diagnosis.STACK_UNREACHABLE,
          Map.of("reason", Printable.plain(stack.siteProblem()), "stack", name));
    }
    boolean isDown =
        stack.services().orElse(List.of()).stream()
            .flatMap(service -> service.containers().stream())
            .noneMatch(container -> container.state().isUp());
    return isDown && !stack.problem().isEmpty()
        ? new Finding(
            Kind.STACK.of(name),
            Diagnosis.STACK_DOWN,
            Map.of("reason", Printable.plain(stack.problem())))
        : new Finding(
            Kind.STACK.of(name),
            Diagnosis.STACK_ILL,
            Map.of("services", failing(stack), "stack", name));
  }

  private static String failing(Stack stack) {
    return stack.services().orElse(List.of()).stream()
        .filter(
            service ->
                service.state() == ServiceState.State.FAILING
                    || service.state() == ServiceState.State.ABSENT)
        .map(service -> Printable.of(service.name()))
        .collect(Collectors.joining(", "));
  }
}
