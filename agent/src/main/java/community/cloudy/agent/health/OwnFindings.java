package community.cloudy.agent.health;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.containers.StackState;
import community.cloudy.agent.modules.ModuleState;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Seen;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.health.Report;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.Subject.Kind;
import community.cloudy.services.spi.SubjectStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the doctor finds of what the node offers: modules and services. */
record OwnFindings(Node node, List<ModuleState> modules, List<Stack> stacks) {
  /** After a start, thousands of zones may be unknown for a moment. */
  private static final int MAX_UNKNOWN = 10;

  /**
   * A module's {@code issues()} list only faults. Its silence there counts only while it works, and
   * never for a kind of subject that it probes.
   */
  Check ofModule(ModuleState state, Instant now) {
    String id = state.descriptor().id();
    Map<String, String> seen = Map.of("module", id);
    List<Finding> issues = state.issues().stream().map(it -> Finding.of(it, seen)).toList();
    boolean isReliable =
        (state.idle() || state.status().health().state() == Health.State.OK)
            && issues.stream().noneMatch(it -> it.code().equals("it-failed"));
    Finding own = ofHealth(state, now);
    List<Finding> subjects =
        state.subjects().stream()
            .map(it -> Finding.of(it, seen).about(it.subject(), it.observed()))
            .toList();
    List<Finding> found =
        new ArrayList<>(
            issues.stream()
                .map(it -> it.isStale() ? it.needing(probeNeeds(it.subject(), own.subject())) : it)
                .toList());
    if (issues.isEmpty() || own.isStale()) {
      found.add(own);
    }
    subjects.stream()
        .filter(it -> isReliable && it.state() == Finding.State.UNKNOWN)
        .limit(MAX_UNKNOWN)
        .forEach(found::add);
    Predicate<Subject> isDropped = it -> node.modules().hasStoppedChecking(id, it.toString());
    Check check =
        Check.of(own.name(), now, found)
            .listing(
                List.of(
                    issues.stream()
                        .filter(it -> it.subject().equals(own.subject()))
                        .findFirst()
                        .orElse(own)
                        .about(own.subject(), node.modules().observed(id))))
            .listing(subjects)
            .examining(it -> !isDropped.test(it) && !node.modules().probes(id, it.kind()))
            .notSeeing(it -> !isReliable && !isDropped.test(it))
            .needing(Subject.NETWORK);
    return state.evidence().has("engine-unreachable") ? check.needing(Subject.ENGINE) : check;
  }

  /** A module's site is named after the service that it leads to. */
  private static List<Subject> probeNeeds(Subject subject, Subject module) {
    return subject.kind() == Kind.SITE
        ? List.of(module, Kind.SERVICE.of(subject.name()))
        : List.of(module);
  }

  private static Finding ofHealth(ModuleState state, Instant now) {
    String id = state.descriptor().id();
    Health health = state.status().health();
    Diagnosis unknown = state.idle() ? Diagnosis.MODULE_IDLE : Diagnosis.MODULE_UNSURE;
    Finding found =
        new Finding(
            Kind.MODULE.of(id),
            health.state() == Health.State.OK ? Diagnosis.MODULE_WELL : unknown,
            Map.of("module", id, "evidence", health.message().toString()));
    boolean shouldKnow =
        health.state() == Health.State.UNKNOWN
            && !state.idle()
            && state.phase() != ModuleState.Phase.STOPPED;
    return SubjectStatus.unknown(
            found.subject(),
            health.message(),
            Optional.empty(),
            Duration.between(state.since(), now),
            now)
        .issue()
        .filter(any -> shouldKnow)
        .map(it -> Finding.of(it, Map.of("module", id)))
        .orElse(found);
  }

  static List<Finding> orWell(List<Finding> found, String name, Diagnosis well, int count) {
    return found.isEmpty()
        ? List.of(new Finding(name, well, Map.of("count", Integer.toString(count))))
        : found;
  }

  /** Lists a module's service only if it fails and the module does not say so itself. */
  Check services(Instant now) {
    Map<String, ModuleState> owners = new HashMap<>();
    modules.forEach(it -> it.status().services().forEach(spec -> owners.put(spec.id(), it)));
    List<Finding> found = new ArrayList<>();
    List<Finding> subjects = new ArrayList<>();
    int count = 0;
    for (ServiceSpec spec : node.community().services().own()) {
      ModuleState owner = owners.get(spec.id());
      Optional<Finding> fault =
          owner == null
              ? failingService(spec).or(() -> outOfReach(spec)).map(it -> it.needing(needs(spec)))
              : failingService(spec);
      count += owner == null ? 1 : 0;
      fault
          .filter(any -> owner == null || owner.health() != Health.State.FAILING)
          .ifPresent(found::add);
      Finding checked = lastCheck(spec, now);
      subjects.add(fault.map(it -> it.about(it.subject(), checked.observed())).orElse(checked));
    }
    return Check.of("service", now, orWell(found, "service", Diagnosis.SERVICES_WELL, count))
        .listing(subjects)
        .notSeeing(this::mayReturn);
  }

  private List<Subject> needs(ServiceSpec spec) {
    return spec.offer().attributes().containsKey("container")
        ? Stream.concat(
                Stream.of(Subject.ENGINE),
                stackOf(spec).map(it -> Kind.STACK.of(it.name())).stream())
            .toList()
        : List.of();
  }

  /** The services of a stack are also withdrawn while it has no containers. */
  private boolean mayReturn(Subject service) {
    return stacks.stream()
        .anyMatch(
            it ->
                service.name().startsWith("container-" + it.name() + "-")
                    && it.up()
                    && StackState.of(it) != StackState.OK);
  }

  private Finding lastCheck(ServiceSpec spec, Instant now) {
    Optional<Report> report = node.community().services().report(spec.id());
    Health health = report.map(Report::health).orElseGet(Health::unchecked);
    // Of a service without a health check, only neighbours can tell.
    boolean isReached =
        health.state() == Health.State.UNKNOWN
            && !spec.offer().attributes().containsKey("container")
            && seenByOthers(spec.id()).filter(it -> !it.by().isEmpty()).isPresent();
    return Finding.of(
        new SubjectStatus(
            Kind.SERVICE.of(spec.id()),
            isReached ? Health.State.OK : health.state(),
            isReached ? Message.of("doctor-service-reached") : health.message(),
            report.map(it -> now.minusNanos(it.ageNanos())),
            Optional.empty()),
        Map.of());
  }

  private Optional<Seen> seenByOthers(String id) {
    return node.community()
        .services()
        .one(node.community().localMember().name(), id)
        .flatMap(Service::seen);
  }

  private Optional<Finding> failingService(ServiceSpec spec) {
    return node.community()
        .services()
        .report(spec.id())
        .map(Report::health)
        .filter(health -> health.state() == Health.State.FAILING)
        .map(
            health ->
                Map.of(
                    "evidence",
                    health.evidence(),
                    "service",
                    spec.id(),
                    "title",
                    spec.offer().name(),
                    "stack",
                    stackOf(spec).map(Stack::name).orElse("")))
        .map(seen -> new Finding(Kind.SERVICE.of(spec.id()), Diagnosis.SERVICE_ILL, seen));
  }

  /** Nobody reaches a stack that is stopped for its backup, and that is no failure. */
  private Optional<Finding> outOfReach(ServiceSpec spec) {
    return seenByOthers(spec.id())
        .filter(Seen::isOutOfReach)
        .filter(seen -> stackOf(spec).filter(Stack::saving).isEmpty())
        .map(seen -> Printable.of(String.join(", ", seen.notBy())))
        .map(nodes -> Map.of("nodes", nodes, "service", spec.id()))
        .map(seen -> new Finding(Kind.SERVICE.of(spec.id()), Diagnosis.SERVICE_OUT_OF_REACH, seen));
  }

  private Optional<Stack> stackOf(ServiceSpec spec) {
    String container = spec.offer().attributes().getOrDefault("container", "");
    return stacks.stream()
        .filter(
            stack ->
                stack.services().orElse(List.of()).stream()
                    .anyMatch(service -> container.equals(stack.name() + "-" + service.name())))
        .findFirst();
  }
}
