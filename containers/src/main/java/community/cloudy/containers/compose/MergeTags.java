package community.cloudy.containers.compose;

import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The tags {@code !reset} and {@code !override}, as {@link YamlReader#readTagged} gives them. */
final class MergeTags {
  private MergeTags() {}

  /** Returns {@code base} without the values that {@code tagged} resets or overrides. */
  static Yaml.Fields cleared(Yaml.Fields base, Yaml.Fields tagged) {
    Map<String, Yaml.Field> kept = new LinkedHashMap<>(base.fields());
    for (String key : tagged.fields().keySet()) {
      Yaml.Fields over = tagged.object(key);
      Yaml.Field old = kept.get(key);
      if (has(over, YamlReader.RESET) || has(over, YamlReader.OVERRIDE)) {
        kept.remove(key);
      } else if (old != null && old.value() instanceof Yaml.Fields inner) {
        kept.put(key, new Yaml.Field(old.line(), cleared(inner, over)));
      }
    }
    return new Yaml.Fields(base.line(), kept);
  }

  /** Returns a value without tags; empty if it is reset. */
  static Optional<Yaml> untagged(Yaml value) {
    if (value instanceof Yaml.Items) {
      return Optional.of(Each.item(value, MergeTags::untagged));
    }
    if (!(value instanceof Yaml.Fields fields)) {
      return Optional.of(value);
    }
    if (has(fields, YamlReader.RESET) || has(fields, YamlReader.OVERRIDE)) {
      return Optional.ofNullable(fields.fields().get(YamlReader.OVERRIDE))
          .flatMap(it -> untagged(it.value()));
    }
    Map<String, Yaml.Field> kept = new LinkedHashMap<>();
    fields
        .fields()
        .forEach(
            (key, field) ->
                untagged(field.value())
                    .ifPresent(it -> kept.put(key, new Yaml.Field(field.line(), it))));
    return Optional.of(new Yaml.Fields(fields.line(), kept));
  }

  private static boolean has(Yaml.Fields value, String tag) {
    return value.fields().size() == 1 && value.fields().containsKey(tag);
  }
}
