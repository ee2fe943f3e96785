package community.cloudy.containers.activation;

import community.cloudy.base.state.StateFile;
import community.cloudy.containers.lifecycle.Action;
import community.cloudy.containers.lifecycle.Operation;
import community.cloudy.containers.lifecycle.StackRecord;
import community.cloudy.containers.stacks.StackListener;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.serf.DaemonThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The stacks that visitors must not reach: from when one is stopped for an update or a restore
 * until a version is accepted or the rollback has ended. Their services are remembered, also on
 * disk, because their containers come and go meanwhile. Thread-safe.
 */
public final class Maintenance implements StackListener {
  private static final Saved NONE = new Saved(false, List.of());

  private final Stacks stacks;
  private final Activation activation;
  private final Map<String, List<ContainerService>> closed = new ConcurrentHashMap<>();

  /** A stack's {@code maintenance.json}. */
  record Saved(boolean closed, List<SavedService> services) {}

  /** A {@link ContainerService} in that file. */
  record SavedService(
      String id,
      String type,
      String name,
      String description,
      List<ServiceEndpoint> endpoints,
      SortedMap<String, String> attributes,
      boolean open,
      String host,
      SortedMap<String, String> headers,
      String openid) {
    static SavedService of(ContainerService it) {
      Offer offer = it.spec().offer();
      return new SavedService(
          it.spec().id(),
          offer.type(),
          offer.name(),
          offer.description(),
          offer.endpoints(),
          offer.attributes(),
          it.isOpen(),
          it.host().orElse(""),
          it.headers(),
          it.openid().orElse(""));
    }

    ContainerService in(String stack) {
      Offer offer = new Offer(type, name, description, endpoints, attributes, Health.unchecked());
      return new ContainerService(
          stack,
          new ServiceSpec(id, offer, Optional.of(Labels.PLAN)),
          open,
          Optional.of(host).filter(it -> !it.isEmpty()),
          headers,
          Optional.of(openid).filter(it -> !it.isEmpty()));
    }
  }

  private Maintenance(Stacks stacks, Activation activation) {
    this.stacks = stacks;
    this.activation = activation;
  }

  /** Goes on where the last agent ended. To be called before any stack is reconciled. */
  public static Maintenance start(Stacks stacks, Activation activation) {
    Maintenance maintenance = new Maintenance(stacks, activation);
    for (String stack : stacks.names()) {
      Saved saved = maintenance.file(stack).get();
      if (saved.closed()) {
        maintenance.closed.put(stack, saved.services().stream().map(it -> it.in(stack)).toList());
      }
    }
    activation.retainBy(maintenance::absent);
    stacks.hooks().listen(maintenance);
    return maintenance;
  }

  /** Returns their names. */
  public Set<String> stacks() {
    return Set.copyOf(closed.keySet());
  }

  /**
   * Returns the remembered services that {@code live} lacks. Once a stack has a new service, the
   * missing ones were renamed, and their names and access rules must pass on to it.
   */
  private List<ContainerService> absent(Map<String, ContainerService> live) {
    List<ContainerService> absent = new ArrayList<>();
    closed.forEach(
        (stack, services) -> {
          List<String> ids = services.stream().map(it -> it.spec().id()).toList();
          if (live.values().stream()
              .filter(it -> it.stack().equals(stack))
              .allMatch(it -> ids.contains(it.spec().id()))) {
            services.stream().filter(it -> !live.containsKey(it.spec().id())).forEach(absent::add);
          }
        });
    return absent;
  }

  @Override
  public void changing(String stack, StackRecord before, StackRecord after) {
    if (closes(after) && !closed.containsKey(stack)) {
      enforce(
          () -> {
            List<ContainerService> services =
                activation.services().stream().filter(it -> it.stack().equals(stack)).toList();
            closed.put(stack, services);
            file(stack)
                .change(any -> new Saved(true, services.stream().map(SavedService::of).toList()));
          });
    }
  }

  /** A first installation has nothing to go back to, so nothing that visitors write is undone. */
  private static boolean closes(StackRecord record) {
    Operation operation = record.operation();
    boolean replaces =
        operation.kind() == Operation.Kind.RESTORE
            || (operation.kind() == Operation.Kind.UPDATE && record.applied() != 0);
    return replaces && (operation.has(Operation.Flag.APPLYING) || record.owes(Action.RESUME));
  }

  @Override
  public void turnEnded(String stack, StackRecord record) {
    // Until they are created again, the containers may be those of the rejected version.
    boolean isOver =
        record.operation().step() == Operation.Step.IDLE
            && !(record.up() && record.owes(Action.RECREATE));
    if (isOver && closed.containsKey(stack)) {
      enforce(
          () -> {
            closed.remove(stack);
            file(stack).change(any -> NONE);
          });
    }
  }

  /** Returns when the reverse proxy has followed. A cancelled job must not interrupt that. */
  private void enforce(Runnable change) {
    CompletableFuture.runAsync(
            () -> {
              activation.refresh();
              change.run();
              stacks.access().enforce();
            },
            work -> DaemonThreads.start("maintenance", work))
        .join();
  }

  private StateFile<Saved> file(String stack) {
    return StateFile.of(stacks.storage().stateFile(stack, "maintenance.json"), Saved.class, NONE);
  }
}
