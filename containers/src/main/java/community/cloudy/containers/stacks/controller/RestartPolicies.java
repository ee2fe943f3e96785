package community.cloudy.containers.stacks.controller;

import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.RestartPolicy;
import community.cloudy.containers.lifecycle.Hold;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.store.Journal;
import community.cloudy.containers.stacks.store.StackStore;
import java.util.List;
import java.util.Optional;

/**
 * Docker starts containers before the agent runs, and knows of no hold. So their restart policy is
 * off while a stack is stopped for an operation, and always if it has an external disk or a standby
 * node.
 */
record RestartPolicies(String name, StackStore store, AppliedStacks applied, Engine engine) {
  private boolean hasStandby() {
    return store.journal(name).state().holds().containsKey(Hold.Kind.AWAITS_PEER);
  }

  /** Tells whether the controller restarts the containers instead of Docker. */
  private boolean isSupervised() {
    return hasStandby() || store.tenancy().owner(name).isPresent() || applied.disks().isNoted(name);
  }

  /** Tells whether the controller is to restart a service that ended by itself. */
  boolean restarts(String service, boolean failed) {
    return isSupervised()
        && declared(applied.run(name, store.journal(name)), service)
            .filter(policy -> failed || !policy.startsWith("on-failure"))
            .isPresent();
  }

  /** Many apps exit once or twice until their database is up, and count on Docker meanwhile. */
  void starting() {
    set(!hasStandby());
  }

  void running() {
    set(!isSupervised());
  }

  void stopping() {
    set(false);
  }

  private void set(boolean on) {
    Journal journal = store.journal(name);
    Yaml.Fields run = applied.run(name, journal);
    for (Container container : journal.swarm() ? List.<Container>of() : applied.containers(name)) {
      if (container.state() != ContainerState.DEAD
          && container.state() != ContainerState.REMOVING) {
        declared(run, container.labels().getOrDefault(ComposeLabels.SERVICE, ""))
            .ifPresent(
                policy ->
                    engine
                        .containers()
                        .restartWhen(container.id(), on ? policy : RestartPolicy.NO.text()));
      }
    }
  }

  private static Optional<String> declared(Yaml.Fields run, String service) {
    return run.object("services")
        .object(service)
        .text("restart")
        .filter(policy -> !policy.equals("false") && !policy.equals("no"));
  }
}
