package community.cloudy.containers;

import static org.awaitility.Awaitility.await;

import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Engine;
import java.time.Duration;
import java.util.Map;

/** A busy Docker reports an exit later than the half second for which tests watch a start. */
public final class StackExits {
  private StackExits() {}

  /** Tells whether any container of a stack runs. */
  public static boolean isUp(Engine engine, String stack) {
    return engine.containers().list(Map.of(ComposeLabels.PROJECT, stack)).stream()
        .anyMatch(it -> it.state().isUp());
  }

  /** Waits until none does. */
  public static void awaitExit(Engine engine, String stack) {
    await().atMost(Duration.ofMinutes(2)).until(() -> !isUp(engine, stack));
  }
}
