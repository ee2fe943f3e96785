package community.cloudy.agent.api.containers;

import community.cloudy.agent.api.call.Redaction;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.containers.Adopted;
import community.cloudy.containers.Containers;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerDetail;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Tells which containers are this node's, and why others cannot be. */
final class Owners {
  private final ContainerHost host;
  private final Map<String, Boolean> stacks = new HashMap<>();

  Owners(ContainerHost host) {
    this.host = host;
  }

  ContainerJson.Ownership of(Container container) {
    Optional<Adopted.Entry> adopted = host.adopted().get(container.id());
    return new ContainerJson.Ownership(
        adopted.isPresent() || isMade(container),
        adopted.map(entry -> ContainerJson.Desired.of(entry.up())));
  }

  /** Tells all of one, and what the policy refuses of a single container of others. */
  ContainerDetailJson tell(ContainerDetail detail, Redaction redaction) {
    ContainerJson.Ownership ownership = of(detail.summary());
    boolean single = !detail.summary().labels().containsKey(ComposeLabels.PROJECT);
    return ContainerDetailJson.of(
        detail,
        ownership,
        single && !ownership.managed()
            ? Optional.of(host.adopted().refusals(detail).stream().map(RefusalJson::of).toList())
            : Optional.empty(),
        redaction);
  }

  private boolean isMade(Container container) {
    String project = container.labels().getOrDefault(ComposeLabels.PROJECT, "");
    return container.labels().containsKey(Containers.LABEL)
        || (!project.isEmpty()
            && stacks.computeIfAbsent(project, name -> host.stacks().keeps(name)));
  }
}
