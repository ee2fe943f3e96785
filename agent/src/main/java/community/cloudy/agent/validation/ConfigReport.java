package community.cloudy.agent.validation;

import community.cloudy.agent.config.LoadedConfig;
import community.cloudy.settings.Problem;
import java.util.List;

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
}
