package community.cloudy.agent.health;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.containers.StackState;
import community.cloudy.agent.modules.ModuleState;
import community.cloudy.base.Printable;
import community.cloudy.containers.stacks.ServiceState;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Seen;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.health.Report;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What the doctor finds of what the node offers: modules, services and stacks. */
record OwnFindings(Node node, List<ModuleState> modules, List<Stack> stacks) {
  static List<Finding> ofModule(ModuleState state) {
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

  private static List<Finding> orWell(List<Finding> found, String name, Diagnosis well, int count) {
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
        failingService(spec).or(() -> outOfReach(spec)).ifPresent(found::add);
      } else if (owner.health() != Health.State.FAILING) {
        failingService(spec).ifPresent(found::add);
      }
    }
    return orWell(found, "service", Diagnosis.SERVICES_WELL, count);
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
    return node.community()
        .services()
        .one(node.community().localMember().name(), spec.id())
        .flatMap(Service::seen)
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

  static List<Finding> ofStacks(List<Stack> all) {
    if (all.stream().anyMatch(stack -> stack.services().isEmpty())) {
      return List.of(new Finding("stack", Diagnosis.STACKS_UNKNOWN, Map.of()));
    }
    return orWell(
        all.stream().flatMap(stack -> ofStack(stack).stream()).toList(),
        "stack",
        Diagnosis.STACKS_WELL,
        all.size());
  }

  private static Optional<Finding> ofStack(Stack stack) {
    if (StackState.of(stack) == StackState.FAILING) {
      return Optional.of(ill(stack));
    }
    String name = Printable.of(stack.name());
    return Optional.of(Printable.plain(stack.problem()))
        .filter(problem -> stack.up() && !problem.isEmpty())
        .map(
            problem ->
                new Finding(
                    "stack " + name,
                    Diagnosis.STACK_PROBLEM,
                    Map.of("reason", problem, "stack", name)));
  }

  /** Of a stack that does not run at all, the reason says more than its log. */
  private static Finding ill(Stack stack) {
    String name = Printable.of(stack.name());
    if (!stack.siteProblem().isEmpty()) {
      return new Finding(
          "stack " + name,
          Diagnosis.STACK_UNREACHABLE,
          Map.of("reason", Printable.of(stack.siteProblem()), "stack", name));
    }
    boolean isDown =
        stack.services().orElse(List.of()).stream()
            .flatMap(service -> service.containers().stream())
            .noneMatch(container -> container.state().isUp());
    return isDown && !stack.problem().isEmpty()
        ? new Finding(
            "stack " + name, Diagnosis.STACK_DOWN, Map.of("reason", Printable.of(stack.problem())))
        : new Finding(
            "stack " + name,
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
