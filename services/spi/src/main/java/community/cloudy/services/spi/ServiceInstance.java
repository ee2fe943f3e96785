package community.cloudy.services.spi;

import community.cloudy.services.spi.restore.OffSite;
import java.util.List;
import java.util.Optional;

/**
 * A module at work.
 *
 * @param <C> its settings
 */
public interface ServiceInstance<C extends Record> extends AutoCloseable {
  /**
   * Goes over to other settings; may block until they are seen to work.
   *
   * @throws ServiceException if they cannot be used, with the reason; the service then runs on as
   *     before
   */
  void reload(C settings);

  /** Returns how the service is. Cheap, from any thread: what is known, not what could be asked. */
  Status status();

  /**
   * Returns what is wrong besides the service's own health. Cheap, from any thread; call {@link
   * ModuleContext#changed} when the list changes.
   */
  default List<Issue> issues() {
    return List.of();
  }

  /**
   * Returns the results for its subjects, such as zones. The node lists their issues, so {@link
   * #issues} need not. Cheap, from any thread.
   */
  default List<ProbeResults> subjects() {
    return List.of();
  }

  /**
   * Probes its {@link #subjects} once, because somebody asks; blocks, on any thread. The node has
   * just probed its workloads.
   */
  default void probe() {}

  /**
   * Tells whether a subject left {@link #issues} because it is no longer checked, and not because
   * it works again.
   */
  default boolean hasStoppedChecking(String subject) {
    return false;
  }

  /**
   * Tells whether its health is unknown only because it has nothing to do yet, such as a streamer
   * without a channel. That is no trouble.
   */
  default boolean isIdle() {
    return false;
  }

  /** Returns what it knows of off-site backups, if it keeps any. */
  default Optional<OffSite> offSite() {
    return Optional.empty();
  }

  /** Returns the last lines, at most {@code lines}, that the service has logged. */
  List<String> log(int lines);

  /** Ends the service and frees everything. */
  void stop();

  /**
   * Frees everything of this process but lets the service run on: the agent is about to end, and
   * the next one goes on with {@link ServiceModule#start}.
   */
  @Override
  void close();
}
