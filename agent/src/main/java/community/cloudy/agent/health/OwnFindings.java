package community.cloudy.agent.health;

import community.cloudy.agent.alerts.Outcome;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.containers.StackState;
import community.cloudy.agent.modules.ModuleState;
import community.cloudy.base.Printable;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Seen;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.health.Report;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the doctor finds of what the node offers: modules and services. */
record OwnFindings(Node node, List<ModuleState> modules, List<Stack> stacks) {
  /** A module's silence about a subject counts only while it works and can list its issues. */
  Check ofModule(ModuleState state, Instant now) {
    boolean isReliable =
        (state.idle() || state.status().health().state() == Health.State.OK)
            && state.issues().stream().noneMatch(it -> it.code().equals("it-failed"));
    Outcome unlisted = isReliable ? Outcome.PASSES : Outcome.UNRESOLVED;
    Check check =
        Check.run(
                "module " + state.descriptor().id(),
                now,
                () -> findings(state),
                subject ->
                    node.modules().hasStoppedChecking(state.descriptor().id(), subject)
                        ? Outcome.REMOVED
                        : unlisted)
            .needing(Check.NETWORK);
    return state.evidence().has("engine-unreachable") ? check.needing(Check.ENGINE) : check;
  }

  private static List<Finding> findings(ModuleState state) {
    String id = state.descriptor().id();
    if (!state.issues().isEmpty()) {
      return state.issues().stream().map(it -> Finding.of(it, Map.of("module", id))).toList();
    }
    Diagnosis unknown = state.idle() ? Diagnosis.MODULE_IDLE : Diagnosis.MODULE_UNSURE;
    return List.of(
        new Finding(
            "module " + id,
            state.health() == Health.State.OK ? Diagnosis.MODULE_WELL : unknown,
            Map.of("module", id, "evidence", state.evidence().toString())));
  }

  static List<Finding> orWell(List<Finding> found, String name, Diagnosis well, int count) {
    return found.isEmpty()
        ? List.of(new Finding(name, well, Map.of("count", Integer.toString(count))))
        : found;
  }

  /** Lists a module's service only if it fails and the module does not say so itself. */
  List<Finding> services() {
    Map<String, ModuleState> owners = new HashMap<>();
    modules.forEach(it -> it.status().services().forEach(spec -> owners.put(spec.id(), it)));
    List<Finding> found = new ArrayList<>();
    int count = 0;
    for (ServiceSpec spec : node.community().services().own()) {
      ModuleState owner = owners.get(spec.id());
      if (owner == null) {
        count++;
        failingService(spec)
            .or(() -> outOfReach(spec))
            .ifPresent(it -> found.add(it.needing(needs(spec))));
      } else if (owner.health() != Health.State.FAILING) {
        failingService(spec).ifPresent(found::add);
      }
    }
    return orWell(found, "service", Diagnosis.SERVICES_WELL, count);
  }

  private List<String> needs(ServiceSpec spec) {
    return spec.offer().attributes().containsKey("container")
        ? Stream.concat(
                Stream.of(Check.ENGINE), stackOf(spec).map(it -> "stack " + it.name()).stream())
            .toList()
        : List.of();
  }

  /** Returns the outcome for a service that {@link #services} does not list. */
  Outcome unlisted(String subject) {
    return Check.nameIn(subject, "service").map(this::outcome).orElse(Outcome.PASSES);
  }

  private Outcome outcome(String id) {
    Optional<Health.State> state =
        node.community().services().report(id).map(it -> it.health().state());
    if (state.isEmpty()) {
      // The services of a stack are also withdrawn while it has no containers.
      boolean mayReturn =
          stacks.stream()
              .anyMatch(
                  it ->
                      id.startsWith("container-" + it.name() + "-")
                          && it.up()
                          && StackState.of(it) != StackState.OK);
      return mayReturn ? Outcome.UNRESOLVED : Outcome.REMOVED;
    }
    // Of a service without a health check, only neighbours can tell.
    boolean isReached =
        state.get() == Health.State.UNKNOWN
            && !id.startsWith("container-")
            && seenByOthers(id).filter(it -> !it.by().isEmpty()).isPresent();
    return state.get() == Health.State.OK || isReached ? Outcome.PASSES : Outcome.UNRESOLVED;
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
        .map(seen -> new Finding("service " + spec.id(), Diagnosis.SERVICE_ILL, seen));
  }

  /** Nobody reaches a stack that is stopped for its backup, and that is no failure. */
  private Optional<Finding> outOfReach(ServiceSpec spec) {
    return seenByOthers(spec.id())
        .filter(Seen::isOutOfReach)
        .filter(seen -> stackOf(spec).filter(Stack::saving).isEmpty())
        .map(seen -> Printable.of(String.join(", ", seen.notBy())))
        .map(nodes -> Map.of("nodes", nodes, "service", spec.id()))
        .map(seen -> new Finding("service " + spec.id(), Diagnosis.SERVICE_OUT_OF_REACH, seen));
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
