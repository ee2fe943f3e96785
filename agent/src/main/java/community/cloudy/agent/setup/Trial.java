package community.cloudy.agent.setup;

import community.cloudy.agent.config.ConfigException;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.base.Printable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/** Settings that are in no file yet, read as the agent would read them there. */
public final class Trial {
  /** Always there and always empty; and there is no conf.d beside it. */
  private static final Path NOTHING = Path.of("/dev/null");

  private static final DumpSettings INLINE =
      DumpSettings.builder().setDefaultFlowStyle(FlowStyle.FLOW).build();

  private Trial() {}

  /**
   * Returns what the agent would say against a configuration of {@code settings} and nothing else,
   * as sentences that begin with a key.
   *
   * @param settings texts, numbers and lists by keys such as {@code gossip.bind}
   */
  public static List<String> problems(Map<String, Object> settings) {
    List<String> written =
        settings.entrySet().stream()
            .map(one -> one.getKey() + "=" + new Dump(INLINE).dumpToString(one.getValue()))
            .toList();
    try {
      new ConfigFiles(Optional.of(NOTHING), written).load();
      return List.of();
    } catch (ConfigException e) {
      return e.problems().stream().map(problem -> Printable.of(problem.message())).toList();
    }
  }
}
