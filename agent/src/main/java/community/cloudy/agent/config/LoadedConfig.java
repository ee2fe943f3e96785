package community.cloudy.agent.config;

import community.cloudy.services.spi.ServiceModule;
import community.cloudy.settings.Origin;
import community.cloudy.settings.Problem;
import community.cloudy.settings.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * One reading of the configuration files.
 *
 * @param root the files merged, beginning at the main one
 * @param values every key, in order
 * @param parsed what each key outside {@code services} means; for a secret file, its path and its
 *     content
 * @param notes what does not count although it is written
 */
public record LoadedConfig(
    AgentConfig config,
    Yaml.Fields root,
    List<ConfigValue> values,
    Map<String, Set<Object>> parsed,
    List<Problem> notes) {
  /** Returns where a key or a section is written. */
  public Optional<Origin> written(String key) {
    return field(root, key).map(Yaml.Field::key);
  }

  static Optional<Yaml.Field> field(Yaml.Fields root, String key) {
    Yaml.Field at = new Yaml.Field(root.origin(), root);
    for (String part : key.split("\\.", -1)) {
      Yaml.Field next = at.value() instanceof Yaml.Fields map ? map.fields().get(part) : null;
      if (next == null) {
        return Optional.empty();
      }
      at = next;
    }
    return Optional.of(at);
  }

  /** Tells whether a key means the same in both, however it is spelled. */
  public boolean agreesWith(LoadedConfig other, String key) {
    return Objects.equals(parsed.get(key), other.parsed.get(key));
  }

  /** Returns what a module finds wrong with the files that its settings name. */
  public List<Problem> problemsOf(ServiceModule<?, ?> module, ModulesConfig.ModuleConfig settings) {
    return ModulesBinding.check(root, module, settings);
  }
}
