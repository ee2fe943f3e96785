package community.cloudy.agent.api.node;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.community.Services;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.agent.containers.StackState;
import community.cloudy.base.Printable;
import community.cloudy.containers.activation.Activation;
import community.cloudy.containers.stacks.ServiceState;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Seen;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.health.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What the doctor finds of what the node offers: services, stacks and their backups. */
final class OwnFindings {
  private final Node node;

  OwnFindings(Node node) {
    this.node = node;
  }

  List<Finding> look() {
    List<Finding> found = new ArrayList<>(services());
    node.containers().ifPresent(host -> found.addAll(stacks(host)));
    found.addAll(BackupFindings.of(node));
    return found;
  }

  private static List<Finding> orWell(List<Finding> found, String name, Diagnosis well, int count) {
    return found.isEmpty()
        ? List.of(new Finding(name, well, Map.of("count", Integer.toString(count))))
        : found;
  }

  /** Leaves out the services of modules, which have findings of their own. */
  private List<Finding> services() {
    Set<String> ofModules =
        node.modules().states().stream()
            .flatMap(state -> state.status().services().stream())
            .map(service -> service.id())
            .collect(Collectors.toSet());
    List<ServiceSpec> own =
        node.community().services().own().stream()
            .filter(spec -> !ofModules.contains(spec.id()))
            .toList();
    List<Finding> found = new ArrayList<>();
    own.forEach(spec -> service(spec.id()).ifPresent(found::add));
    return orWell(found, "service", Diagnosis.SERVICES_WELL, own.size());
  }

  private Optional<Finding> service(String id) {
    Services services = node.community().services();
    String name = "service " + id;
    Optional<Finding> ill =
        services
            .report(id)
            .map(Report::health)
            .filter(health -> health.state() == Health.State.FAILING)
            .map(health -> Map.of("evidence", health.evidence(), "service", id))
            .map(seen -> new Finding(name, Diagnosis.SERVICE_ILL, seen));
    boolean isSaved =
        services
            .report(id)
            .filter(it -> it.health().evidence().equals(Activation.SAVING))
            .isPresent();
    if (isSaved) {
      // Others cannot reach it either, and it is no failure.
      return Optional.empty();
    }
    return ill.or(
        () ->
            services
                .one(node.community().localMember().name(), id)
                .flatMap(Service::seen)
                .filter(Seen::isOutOfReach)
                .map(seen -> Printable.of(String.join(", ", seen.notBy())))
                .map(nodes -> Map.of("nodes", nodes, "service", id))
                .map(seen -> new Finding(name, Diagnosis.SERVICE_OUT_OF_REACH, seen)));
  }

  private static List<Finding> stacks(ContainerHost host) {
    List<Stack> all = host.stacks().list();
    if (all.stream().anyMatch(stack -> stack.services().isEmpty())) {
      return List.of(new Finding("stack", Diagnosis.STACKS_UNKNOWN, Map.of()));
    }
    return orWell(
        all.stream()
            .filter(stack -> StackState.of(stack) == StackState.FAILING)
            .map(OwnFindings::ill)
            .toList(),
        "stack",
        Diagnosis.STACKS_WELL,
        all.size());
  }

  /** Of a stack that does not run at all, the reason says more than its log. */
  private static Finding ill(Stack stack) {
    String name = Printable.of(stack.name());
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
