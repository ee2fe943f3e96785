package community.cloudy.containers.compose;

import community.cloudy.base.Message;
import community.cloudy.containers.compose.ComposeFiles.Context;
import community.cloudy.containers.compose.ComposeFiles.Layer;
import community.cloudy.containers.policy.MergedModel;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Merges the files of a project into one model: {@code include} with its overrides, and {@code
 * extends}. Compose is not left to do it: version 1 knows neither {@code include} nor the tags, and
 * any version would open files before the policy has seen their names.
 */
final class ComposeLoader {
  /** How many values may be copied in all, which bounds time and memory. */
  static final int MAX_COPIED = 200_000;

  /** How many characters count as one value. */
  static final int CHARACTERS_A_VALUE = 32;

  private static final int MAX_DEPTH = 16;
  private static final Set<String> INCLUDE_KEYS = Set.of("path", "project_directory", "env_file");

  private final ComposeFiles files;
  private int copied;

  private ComposeLoader(ComposeFiles files) {
    this.files = files;
  }

  /**
   * Returns the model of {@code main}, with the services of all profiles.
   *
   * @param reader gives a file of the stack's folder by its relative path; empty if there is none
   * @throws PolicyException if a file is missing, no bounded YAML, or outside the folder
   */
  static MergedModel load(
      String main, Function<String, Optional<String>> reader, Variables variables) {
    ComposeFiles files = new ComposeFiles(reader, variables);
    Yaml.Fields model = new ComposeLoader(files).resolved(files.main(main), 0);
    if (!(model.get("services").orElse(null) instanceof Yaml.Fields)) {
      throw files.refused(
          model.line(), Message.of("policy-no-services"), Message.of("fix-list-services"));
    }
    return files.source(model);
  }

  /** Returns one file with what it includes and extends. */
  private Yaml.Fields resolved(Layer layer, int depth) {
    Yaml.Fields model = (Yaml.Fields) Each.without(layer.model(), Set.of("include"));
    for (Yaml entry : layer.model().items("include")) {
      model = beside(model, included(entry, layer.context(), depth), entry.line());
    }
    Layer whole = new Layer(model, layer.tagged(), layer.context());
    Map<String, Yaml.Field> services = new LinkedHashMap<>(model.object("services").fields());
    services.replaceAll((name, it) -> new Yaml.Field(it.line(), extended(whole, name, 0)));
    return counted(
        (Yaml.Fields) Each.at(model, "services", old -> withFields(old, services)), model.line());
  }

  private static Yaml withFields(Yaml old, Map<String, Yaml.Field> fields) {
    return old instanceof Yaml.Fields ? new Yaml.Fields(old.line(), fields) : old;
  }

  /** Returns the project of one entry of {@code include}. */
  private Yaml.Fields included(Yaml written, Context outer, int depth) {
    Yaml.Fields entry = Yaml.asFields(written).orElseGet(() -> Each.single("path", written));
    List<Yaml> paths = entry.items("path");
    if (paths.isEmpty() || !INCLUDE_KEYS.containsAll(entry.fields().keySet())) {
      throw refused(entry.line(), Message.of("policy-include-form"));
    }
    if (depth == MAX_DEPTH) {
      throw refused(entry.line(), Message.of("policy-include-cycle"));
    }
    String directory =
        entry
            .get("project_directory")
            .map(it -> files.inside(outer.directory(), it))
            .orElseGet(() -> RelativePaths.parent(files.inside(outer.directory(), paths.get(0))));
    Map<String, String> env =
        entry.get("env_file").map(it -> texts(it, outer)).orElseGet(() -> files.dotEnv(directory));
    Context context = below(outer, directory, env);
    Yaml.Fields model = Each.NOTHING;
    for (Yaml path : paths) {
      Layer layer = files.read(files.inside(outer.directory(), path), context, path.line());
      model =
          MergeRules.files(MergeTags.cleared(model, layer.tagged()), resolved(layer, depth + 1));
    }
    return Rebased.withContexts(directory, model);
  }

  private Map<String, String> texts(Yaml paths, Context context) {
    Map<String, String> all = new LinkedHashMap<>();
    for (Yaml path : Each.of(paths)) {
      String file = files.inside(context.directory(), path);
      String text = files.text(file, path.line());
      count(text.length() / CHARACTERS_A_VALUE, path.line());
      all.put(file, text);
    }
    return all;
  }

  /** The variables of the including project count before those of the included one. */
  private Context below(Context outer, String directory, Map<String, String> env) {
    env.values().forEach(text -> count(text.length() / CHARACTERS_A_VALUE, 0));
    count(outer.defaults().size() * Math.max(1, env.size()), 0);
    return new Context(directory, files.variables(env, outer));
  }

  /** Adds an included project; a name that both have must mean the same. */
  private Yaml.Fields beside(Yaml.Fields model, Yaml.Fields more, int line) {
    Map<String, Yaml.Field> parts = new LinkedHashMap<>(model.fields());
    for (Map.Entry<String, Yaml.Field> part : more.fields().entrySet()) {
      Map<String, Yaml.Field> all = new LinkedHashMap<>(model.object(part.getKey()).fields());
      for (Map.Entry<String, Yaml.Field> one : more.object(part.getKey()).fields().entrySet()) {
        Yaml.Field ours = all.putIfAbsent(one.getKey(), one.getValue());
        if (ours != null && !text(ours.value()).equals(text(one.getValue().value()))) {
          String file = files.source(model).place(one.getValue().line()).file();
          throw files.refused(
              line,
              Message.of("policy-include-conflict", file, part.getKey(), one.getKey()),
              Message.of("fix-keep-one-of-them"));
        }
      }
      int at = parts.getOrDefault(part.getKey(), part.getValue()).line();
      parts.put(part.getKey(), new Yaml.Field(at, new Yaml.Fields(at, all)));
    }
    return new Yaml.Fields(model.line(), parts);
  }

  private static String text(Yaml declared) {
    return YamlWriter.write(Yaml.asFields(declared).orElse(Each.NOTHING));
  }

  /** Returns a service of {@code layer} with all that it inherits. */
  private Yaml extended(Layer layer, String name, int depth) {
    Yaml.Fields services = layer.model().object("services");
    Yaml.Fields service = services.object(name);
    Yaml.Fields own = (Yaml.Fields) Each.without(service, Set.of("extends"));
    Yaml parent = service.get("extends").orElse(null);
    if (parent == null) {
      return services.get(name).filter(it -> !(it instanceof Yaml.Fields)).orElse(own);
    }
    String base = MergeRules.textOr(parent, "service").orElse("");
    Layer from = service.object("extends").get("file").map(it -> other(it, layer)).orElse(layer);
    if (!from.model().object("services").fields().containsKey(base)) {
      throw refused(parent.line(), Message.of("policy-extends-missing", base));
    }
    if (depth == MAX_DEPTH) {
      throw refused(parent.line(), Message.of("policy-extends-cycle"));
    }
    Yaml.Fields inherited = Yaml.asFields(extended(from, base, depth + 1)).orElse(Each.NOTHING);
    Yaml.Fields tags = layer.tagged().object("services").object(name);
    return counted(MergeRules.services(MergeTags.cleared(inherited, tags), own), parent.line());
  }

  /** Reads a file that is extended. Released versions gave it the variables beside it, too. */
  private Layer other(Yaml path, Layer from) {
    String file = files.inside(from.context().directory(), path);
    String directory = RelativePaths.parent(file);
    return files.read(file, below(from.context(), directory, files.dotEnv(directory)), path.line());
  }

  private Yaml.Fields counted(Yaml.Fields value, int line) {
    count(Each.count(value, CHARACTERS_A_VALUE), line);
    return value;
  }

  private void count(int values, int line) {
    copied += values;
    if (copied > MAX_COPIED) {
      throw files.refused(
          line, Message.of("yaml-files-repeat-too-much"), Message.of("fix-shorten"));
    }
  }

  private PolicyException refused(int line, Message reason) {
    return files.refused(line, reason, Message.of("fix-correct-it"));
  }
}
