package community.cloudy.agent.validation;

import community.cloudy.agent.config.LoadedConfig;
import community.cloudy.base.Message;
import community.cloudy.settings.Problem;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of {@link ConfigCheck}.
 *
 * @param unapplied the keys whose values the running agent does not use yet; none without an agent
 */
public record ConfigReport(LoadedConfig loaded, List<ConfigFault> faults, List<String> unapplied) {
  /** Returns why the agent would not start. */
  public List<Problem> blockers() {
    return faults.stream()
        .filter(it -> it.isAtLeast(ConfigFault.Severity.BLOCKS_START))
        .map(ConfigFault::problem)
        .toList();
  }

  /** Adds that the agent could not apply a key, if that is still written. */
  public ConfigReport withFailure(String key, Message reason) {
    Message message = Message.of("config-unusable", key, reason);
    Stream<ConfigFault> more =
        loaded.written(key).stream()
            .map(at -> new ConfigFault(ConfigFault.Severity.NOT_SERVED, at, message));
    return new ConfigReport(loaded, Stream.concat(faults.stream(), more).toList(), unapplied);
  }
}
