package community.cloudy.containers.stacks;

import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerHealth;
import community.cloudy.containers.engine.ContainerState;
import java.time.Duration;
import java.util.List;

/**
 * What is done to stacks that another node may run in this one's place, or this one in another's.
 * Two must not both take changes. May be used from any thread; blocks.
 */
public final class Relief {
  private static final Duration CHECKED_AGAIN = Duration.ofMinutes(2);

  private final Stacks stacks;
  private final StackStore store;
  private final AppliedStacks applied;
  private final Updates updates;
  private final Locks locks;
  private final Recovery recovery;
  private final Holds holds;

  Relief(
      Stacks stacks,
      StackStore store,
      AppliedStacks applied,
      Updates updates,
      Locks locks,
      Recovery recovery) {
    this.stacks = stacks;
    this.store = store;
    this.applied = applied;
    this.updates = updates;
    this.locks = locks;
    this.recovery = recovery;
    holds = applied.holds();
  }

  /**
   * Returns what ties a stack to this box.
   *
   * @param addresses by which this box is known, and no other
   */
  public List<Obstacle> obstacles(String name, List<String> addresses) {
    Journal journal = stacks.managed(name);
    if (journal.swarm() || journal.applied() == 0) {
      return List.of(
          new Obstacle("This node has not brought %s up by itself.".formatted(name), true));
    }
    return Obstacles.of(
        applied.run(name, journal), stacks.data(name), stacks.home(name), addresses);
  }

  /**
   * Lets a stack run that is to be up, and has it wait for this again after the box was off. The
   * engine starts none of its containers any more, so this is to be called every few seconds.
   */
  public void keepUp(String name) {
    List<Container> containers = holds.containers(name);
    holds.askFirst(name, containers);
    boolean isNews = holds.release(name);
    if (!isNews
        && containers.stream()
            .allMatch(it -> it.state() == ContainerState.RUNNING || ServiceState.endedWell(it))) {
      return;
    }
    try {
      locks.runBesides(name, true, () -> recovery.restoreUnlessHeld(name));
    } catch (StackException e) {
      holds.holdAgain(name);
      if (e.reason() != RefusedException.Code.STACK_BUSY) {
        throw e;
      }
    }
    holds.askFirst(name, holds.containers(name));
  }

  /** Makes stacks like all others of those that have waited ten minutes for that call in vain. */
  public void letLapsedGo() {
    holds.lapsed().forEach(this::letGo);
  }

  /** Takes a stack down, and tells {@code reason} to whoever would start it. */
  public void hold(String name, String reason) {
    holds.refuse(name, reason);
    if (stacks.keeps(name) && (store.journal(name).up() || !holds.containers(name).isEmpty())) {
      holds.thawLeft(name);
      stacks.down(name, Progress.NONE);
    }
  }

  /** Lets it be started again. */
  public void release(String name) {
    boolean unused = holds.release(name);
  }

  /** Makes it a stack like all others again. */
  public void letGo(String name) {
    release(name);
    if (stacks.keeps(name) && holds.asks(name)) {
      holds.thaw(name);
      holds.askNoMore(name, applied.run(name, store.journal(name)));
      locks.runAfterOthers(name, () -> recovery.restoreUnlessHeld(name));
    }
  }

  /**
   * Holds the programs of a stack that is being backed up where they are: its data are then as
   * after a power cut, and nobody's connection ends.
   */
  public void freeze(String name) {
    locks.saves(name);
    holds.freeze(name);
  }

  /** Lets them go on. */
  public void thaw(String name) {
    holds.thaw(name);
  }

  /** The engine calls what was frozen unhealthy until its next check: that is waited for. */
  public void awaitChecked(String name) throws InterruptedException {
    long last = System.nanoTime() + CHECKED_AGAIN.toNanos();
    while (System.nanoTime() < last
        && holds.containers(name).stream()
            .anyMatch(it -> it.health().state() == ContainerHealth.State.UNHEALTHY)) {
      Thread.sleep(1000);
    }
  }

  /** Throws what the policy has against files that would be a stack like any other. */
  public void judge(String name, String file, StackFiles files) {
    StackNames.check(name);
    locks.run(name, () -> updates.judge(name, file, files));
  }
}
