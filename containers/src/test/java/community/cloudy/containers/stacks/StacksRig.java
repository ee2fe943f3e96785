package community.cloudy.containers.stacks;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineConfig;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Stacks on a real engine, as an agent would have them. */
public final class StacksRig implements AutoCloseable {
  private static final Times TIMES = new Times(Duration.ofSeconds(90), Duration.ofSeconds(1));

  final Engine engine;
  final Stacks stacks;

  StacksRig(Path socket, Path root) {
    engine =
        Engine.at(
            EngineConfig.of("unix://" + socket),
            InstantSource.system(),
            RandomGenerator.getDefault());
    Policy policy = new Policy(Settings.of(Settings.LIMITS, "127.0.0.1", socket));
    Compose compose = RealCompose.of(socket);
    stacks =
        new Stacks(root, engine, policy, () -> Optional.of(compose), InstantSource.system(), TIMES);
  }

  /** A stack of one service that sleeps, and has {@code mark} among its arguments. */
  static StackFiles sleeper(String mark, String more) {
    return StackFiles.of(
        """
        services:
          main:
            image: %s
            entrypoint: [sh, -c, "sleep 1000; true", "%s"]
            init: true
            %s
        """
            .formatted(Dockerd.BUSYBOX, mark, more));
  }

  /** Stops a stack as an operation does, and leaves it as a crash then would. */
  public static void halt(Stacks stacks, String name) {
    stacks.change(name, Progress.NONE, stack -> stack.halt(Progress.NONE));
  }

  /** Pauses a stack as a replica does, and leaves it as a crash then would. */
  public static void pause(Stacks stacks, String name) {
    stacks
        .controllers()
        .inTurn(
            name,
            StackQueue.Turn.EXCLUSIVE,
            stack -> stack.quiesce(new Quiesce.Pause(), Progress.NONE));
  }

  /** Removes the stacks of this node, with their data. */
  void removeAll() {
    for (Stack stack : stacks.list()) {
      if (stack.managed()) {
        stacks.remove(stack.name(), false, Progress.NONE);
      }
    }
  }

  @Override
  public void close() {
    engine.close();
  }
}
