package community.cloudy.agent.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.config.ModulesConfig.ModuleConfig;
import community.cloudy.agent.plugins.Plugins;
import community.cloudy.base.Message;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.settings.SettingsException;
import community.cloudy.settings.Network;
import community.cloudy.settings.Origin;
import community.cloudy.settings.Problem;
import community.cloudy.settings.Problems;
import community.cloudy.settings.Section;
import community.cloudy.settings.Spelling;
import community.cloudy.settings.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Binds the section {@code services}: a key a module, whose own keys the module's record names. */
final class ModulesBinding {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private ModulesBinding() {}

  static ModulesConfig modules(
      Section top, List<Network> networks, Problems problems, Map<String, ConfigValue> values) {
    Plugins plugins = plugins(top);
    Section services = top.section("services");
    SortedMap<String, ModuleConfig> settings = new TreeMap<>();
    plugins
        .modules()
        .forEach(
            (id, module) -> {
              if (isOneWord(services.all().fields().get(id))) {
                services.problem(id, "must be a map: write {enabled: true} or {enabled: false}");
              } else if (services.has(id)) {
                Yaml.Fields written = services.section(id).all();
                module(written, module, problems)
                    .ifPresent(
                        config -> {
                          settings.put(id, config);
                          config
                              .values(id)
                              .forEach(value -> values.put(value.key(), placed(value, written)));
                        });
              }
            });
    services
        .all()
        .fields()
        .forEach(
            (name, field) -> {
              if (!plugins.modules().containsKey(name)) {
                problems.add(field.key(), unknown(name, plugins));
              }
            });
    return new ModulesConfig(plugins, settings, networks);
  }

  /** A longer text is left to the reader of sections, which names its syntax error. */
  private static boolean isOneWord(Yaml.@Nullable Field module) {
    return module != null
        && module.value() instanceof Yaml.Scalar value
        && !value.isNull()
        && value.text().matches("\\p{L}+");
  }

  private static Plugins plugins(Section top) {
    return top.made("plugins", () -> Plugins.load(top.optional("plugins", Binding::path)))
        .orElseGet(() -> Plugins.load(Optional.empty()));
  }

  private static String unknown(String name, Plugins plugins) {
    String hint = Spelling.unknownKey(plugins.nearest(name), plugins.names()).toString();
    StringBuilder text = new StringBuilder(Problem.sentence("services." + name, hint));
    plugins
        .refused()
        .forEach(
            (jar, why) ->
                text.append(' ')
                    .append(Message.of("config-plugin-refused", jar, Message.uncoded(why))));
    return text.toString();
  }

  /** Names each module by its id, so that files which use its two names can be merged. */
  static List<Yaml.Fields> withIds(List<Yaml.Fields> sources, Problems problems) {
    Yaml.Fields deciding =
        sources.stream()
            .filter(it -> it.fields().containsKey("plugins"))
            .reduce(Yaml.Fields.empty(Origin.whole("")), (earlier, later) -> later);
    Plugins plugins = plugins(new Section("", deciding, new Problems(), Section.Reading.UNHEARD));
    Map<String, String> ids = new HashMap<>();
    plugins.modules().keySet().forEach(id -> ids.put(plugins.name(id), id));
    return sources.stream().map(it -> withIds(it, ids, problems)).toList();
  }

  private static Yaml.Fields withIds(
      Yaml.Fields source, Map<String, String> ids, Problems problems) {
    Yaml.Field services = source.fields().get("services");
    if (services == null || !(services.value() instanceof Yaml.Fields written)) {
      return source;
    }
    Map<String, Yaml.Field> modules = new LinkedHashMap<>();
    written
        .fields()
        .forEach(
            (name, field) -> {
              Yaml.Field first = modules.putIfAbsent(ids.getOrDefault(name, name), field);
              if (first != null) {
                problems.add(
                    field.key(),
                    "services.%s is the same module as the one at %s. Keep one."
                        .formatted(name, first.key()));
              }
            });
    Map<String, Yaml.Field> top = new LinkedHashMap<>(source.fields());
    top.put("services", new Yaml.Field(services.key(), new Yaml.Fields(written.origin(), modules)));
    return new Yaml.Fields(source.origin(), top);
  }

  private static Optional<ModuleConfig> module(
      Yaml.Fields written, ServiceModule<?, ?> module, Problems problems) {
    try {
      ObjectNode section = (ObjectNode) json(written);
      return Optional.of(ModulesConfig.read(module, section.remove(module.retiredKeys())));
    } catch (SettingsException e) {
      for (SettingsException.Problem problem : e.problems()) {
        problems.add(origin(written, problem.pointer()), message(module, problem));
      }
      return Optional.empty();
    }
  }

  private static String message(ServiceModule<?, ?> module, SettingsException.Problem problem) {
    String key = "services." + module.descriptor().id() + "." + problem.key();
    return Problem.sentence(key.replaceFirst("\\.$", ""), problem.message());
  }

  /** Has a module look at its settings; returns what it finds, and where that is written. */
  static <C extends Record> List<Problem> check(
      Yaml.Fields root, ServiceModule<C, ?> module, ModuleConfig config) {
    // One that somebody else runs may have programs and addresses elsewhere.
    if (!config.enabled() || config.run() == RunMode.EXTERNAL) {
      return List.of();
    }
    String section = "/services/" + module.descriptor().id();
    return module.check(module.settings().cast(config.settings()), config.run()).stream()
        .map(
            problem ->
                new Problem(origin(root, section + problem.pointer()), message(module, problem)))
        .toList();
  }

  /** Returns a note for each retired key that is written. */
  static List<Problem> retired(Yaml.Fields root, Plugins plugins) {
    List<Problem> notes = new ArrayList<>();
    for (ServiceModule<?, ?> module : plugins.modules().values()) {
      for (String name : module.retiredKeys()) {
        String key = "services." + module.descriptor().id() + "." + name;
        LoadedConfig.field(root, key)
            .map(it -> new Problem(it.key(), key + " has no effect any more. Remove it."))
            .ifPresent(notes::add);
      }
    }
    return notes;
  }

  private static JsonNode json(Yaml value) {
    if (value instanceof Yaml.Fields fields) {
      ObjectNode object = JSON.objectNode();
      fields.fields().forEach((key, field) -> object.set(key, json(field.value())));
      return object;
    } else if (value instanceof Yaml.Items items) {
      ArrayNode array = JSON.arrayNode();
      items.items().forEach(item -> array.add(json(item)));
      return array;
    }
    Yaml.Scalar scalar = (Yaml.Scalar) value;
    return scalar.isNull() ? JSON.nullNode() : JSON.textNode(scalar.text());
  }

  /** Adds to a value of a module where it is written, if it is. */
  private static ConfigValue placed(ConfigValue value, Yaml.Fields written) {
    String within = value.key().split("\\.", 3)[2];
    Optional<Origin> origin = LoadedConfig.field(written, within).map(Yaml.Field::key);
    return new ConfigValue(value.key(), value.value(), origin);
  }

  /** Returns where what the pointer names is written, or else what it would be in. */
  private static Origin origin(Yaml root, String pointer) {
    Yaml at = root;
    for (String part : pointer.isEmpty() ? new String[0] : pointer.substring(1).split("/", -1)) {
      String name = part.replace("~1", "/").replace("~0", "~");
      if (at instanceof Yaml.Fields fields && fields.fields().containsKey(name)) {
        at = fields.fields().get(name).value();
      } else if (at instanceof Yaml.Items items && name.matches("[0-9]{1,6}")) {
        at = items.items().get(Integer.parseInt(name));
      } else {
        return at.origin();
      }
    }
    return at.origin();
  }
}
