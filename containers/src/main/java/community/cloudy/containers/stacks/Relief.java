package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.ContainerHealth;
import community.cloudy.containers.lifecycle.Hold;
import community.cloudy.containers.stacks.StackQueue.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What is done to stacks that another node may run in this one's place, or this one in another's.
 * Two must not both take changes. May be used from any thread; blocks.
 */
public final class Relief {
  private static final Duration CHECKED_AGAIN = Duration.ofMinutes(2);

  /** The failover module may be turned off, and then the stack must not stay down for ever. */
  private static final Duration LAPSE = Duration.ofMinutes(10);

  private final Stacks stacks;
  private final AppliedStacks applied;
  private final Updates updates;
  private final StackControllers controllers;
  private final long begun = System.nanoTime();

  Relief(Stacks stacks, AppliedStacks applied, Updates updates, StackControllers controllers) {
    this.stacks = stacks;
    this.applied = applied;
    this.updates = updates;
    this.controllers = controllers;
  }

  /**
   * Returns what ties a stack to this box.
   *
   * @param addresses by which this box is known, and no other
   */
  public List<Obstacle> obstacles(String name, List<String> addresses) {
    Journal journal = stacks.managed(name);
    if (stacks.tenancy().owner(name).isPresent()) {
      return List.of(new Obstacle(Message.of("tenant-stack", name).toString(), true));
    }
    if (journal.swarm() || journal.applied() == 0) {
      return List.of(
          new Obstacle(
              "%s was not deployed by this node as a Compose stack.".formatted(name), true));
    }
    List<Obstacle> found =
        new ArrayList<>(
            Obstacles.of(
                applied.run(name, journal),
                stacks.dataPlan(name),
                Obstacles.notSupplied(addresses, stacks.appliedFiles(name))));
    applied.layers().check(name);
    applied.layers().problem(name).ifPresent(it -> found.add(new Obstacle(it.toString(), true)));
    return found;
  }

  /**
   * Lets a stack run that is to be up, and has it wait for this again after the box was off. The
   * engine starts none of its containers any more, so this is to be called every few seconds.
   */
  public void keepUp(String name) {
    StackController stack = controllers.of(name);
    boolean isNews = !stack.record().holds().containsKey(Hold.Kind.AWAITS_PEER);
    if (isNews) {
      stack.update(it -> it.withHold(Hold.Kind.AWAITS_PEER, Optional.of("")));
    }
    if (answer(name, Optional.empty()) || isNews) {
      stack.wakeup().now();
    } else if (!applied.containers(name).stream()
        .allMatch(it -> it.state().isUp() || ServiceState.endedWell(it))) {
      stack.wakeup().start();
    }
    if (stack.wakeup().isDue()) {
      controllers.reconcileIfDue(stack);
    }
    if (!stack.obstacle().isEmpty()) {
      throw new StackException(Code.FAILED, Message.uncoded(stack.obstacle()));
    }
  }

  private boolean answer(String name, Optional<String> refusal) {
    boolean isNews = controllers.holds().answer(name, refusal);
    controllers.of(name).update(it -> it.withHold(Hold.Kind.RUNS_ELSEWHERE, refusal));
    return isNews;
  }

  /** Makes stacks like all others of those that have waited ten minutes for that call in vain. */
  public void letLapsedGo() {
    if (System.nanoTime() - begun >= LAPSE.toNanos()) {
      stacks.names().stream()
          .filter(it -> !controllers.holds().isAnswered(it))
          .filter(stacks.queries()::isReadable)
          .forEach(this::letGo);
    }
  }

  /** Takes a stack down, and tells {@code reason} to whoever would start it. */
  public void hold(String name, String reason) {
    boolean unused = answer(name, Optional.of(reason));
    // Two nodes must never both run it.
    takeDown(name);
  }

  /** Takes a stack down without asking about data inside its containers, which are saved. */
  public void takeDown(String name) {
    if (stacks.keeps(name)
        && (controllers.of(name).record().up() || !applied.containers(name).isEmpty())) {
      stacks.down(name, LayerPolicy.DISCARD, Progress.NONE);
    }
  }

  /** Tells whether a stack is held because another node runs it. */
  public boolean runsElsewhere(String name) {
    return controllers.of(name).record().holds().containsKey(Hold.Kind.RUNS_ELSEWHERE);
  }

  /** Returns the time of a restored backup's data, while they wait for the standby's answer. */
  public Optional<Instant> restoredAsOf(String name) {
    return HoldCheck.restoredAsOf(controllers.of(name).record());
  }

  /** Ends that wait. A stack whose backup is not restored goes on waiting for it. */
  public void acceptRestored(String name) {
    if (restoredAsOf(name).isPresent()) {
      controllers.of(name).update(it -> it.withHold(Hold.Kind.AWAITS_DATA, Optional.empty()));
      controllers.of(name).wakeup().now();
    }
  }

  /** Lets it be started again. */
  public void release(String name) {
    boolean unused = answer(name, Optional.empty());
  }

  /** Makes it a stack like all others again. */
  public void letGo(String name) {
    release(name);
    acceptRestored(name);
    StackController stack = controllers.of(name);
    if (stack.record().holds().containsKey(Hold.Kind.AWAITS_PEER)) {
      stack.update(it -> it.withHold(Hold.Kind.AWAITS_PEER, Optional.empty()));
      stack.wakeup().now();
      controllers.reconcileIfDue(stack);
    }
  }

  /** The engine calls what was frozen unhealthy until its next check: that is waited for. */
  public void awaitChecked(String name) throws InterruptedException {
    long last = System.nanoTime() + CHECKED_AGAIN.toNanos();
    while (System.nanoTime() < last
        && applied.containers(name).stream()
            .anyMatch(it -> it.health().state() == ContainerHealth.State.UNHEALTHY)) {
      Thread.sleep(1000);
    }
  }

  /** Throws what the policy has against files that would be a stack like any other. */
  public void judge(String name, String file, StackFiles files) {
    StackNames.check(name);
    controllers.inTurn(name, Turn.EXCLUSIVE, stack -> updates.judge(name, file, files));
  }
}
