package community.cloudy.containers.stacks.deploy;

import community.cloudy.base.state.StateFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The containers that had to be killed when their stack was last stopped.
 *
 * @param containers by id, so that a new container starts without a history
 */
public record Kills(Map<String, Kill> containers) {
  public static final Kills NONE = new Kills(Map.of());
  private static final Duration SHORT_PATIENCE = Duration.ofSeconds(30);

  /** A container that was killed at so many stops in a row. */
  public record Kill(String service, int times) {}

  public Kills {
    containers = Map.copyOf(containers);
  }

  /** Returns their file in a stack's state folder. */
  public static StateFile<Kills> file(Path state) {
    return StateFile.of(state.resolve("kills.json"), Kills.class, NONE);
  }

  public List<String> services() {
    return containers.values().stream().map(Kill::service).distinct().sorted().toList();
  }

  /** Returns those after another stop, which killed these services by their containers' ids. */
  public Kills after(Map<String, String> killed) {
    Map<String, Kill> next = new TreeMap<>();
    killed.forEach((id, service) -> next.put(id, new Kill(service, times(id) + 1)));
    return new Kills(next);
  }

  /**
   * A process that catches the signal and goes on looks like one that is shutting down. It must not
   * cost minutes each night, but one slow stop proves nothing.
   */
  public Duration patience(String container, Duration usual) {
    return times(container) < 2 ? usual : SHORT_PATIENCE;
  }

  private int times(String container) {
    Kill kill = containers.get(container);
    return kill == null ? 0 : kill.times();
  }
}
