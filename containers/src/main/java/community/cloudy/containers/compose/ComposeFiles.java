package community.cloudy.containers.compose;

import community.cloudy.base.Message;
import community.cloudy.containers.policy.MergedModel;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Refusal;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads the single Compose files of a project, within bounds and only from the stack's folder. */
final class ComposeFiles {
  /** Leaves a version room for the files that the node makes. */
  static final int MAX_FILES = 48;

  private static final int MAX_VALUES = 30_000;
  private static final Set<String> DROPPED = Set.of("name", "version");
  private static final List<String> SEVERAL =
      List.of(
          "annotations", "depends_on", "environment", "labels", "networks", "sysctls", "ulimits");

  private final Function<String, Optional<String>> reader;
  private final Variables variables;
  private final List<String> names = new ArrayList<>();
  private final Map<List<Object>, Layer> layers = new HashMap<>();
  private int values;

  /**
   * Where a file is read.
   *
   * @param directory what its relative paths refer to
   * @param defaults variables that count where the stack's own set nothing
   */
  record Context(String directory, Map<String, String> defaults) {}

  /**
   * A file with its variables filled in.
   *
   * @param model without tags, and with paths relative to the stack's folder
   * @param tagged as written, for its tags
   */
  record Layer(Yaml.Fields model, Yaml.Fields tagged, Context context) {}

  ComposeFiles(Function<String, Optional<String>> reader, Variables variables) {
    this.reader = reader;
    this.variables = variables;
  }

  /** Returns {@code model} with the names of the files that were read. */
  MergedModel source(Yaml.Fields model) {
    return new MergedModel(model, names);
  }

  /** Reads the main file. */
  Layer main(String file) {
    names.add(file);
    return read(file, new Context("", Map.of()), 0);
  }

  /** Reads a file that is named at the position {@code from}. */
  Layer read(String file, Context context, int from) {
    List<Object> key = List.of(file, context);
    Layer known = layers.get(key);
    if (known != null) {
      return known;
    }
    if (layers.size() >= MAX_FILES) {
      throw refused(
          from, Message.of("policy-too-many-files", MAX_FILES), Message.of("fix-merge-files"));
    }
    Yaml.Fields written = YamlReader.readTagged(file, text(file, from));
    if (!names.contains(file)) {
      names.add(file);
    }
    int index = names.indexOf(file);
    // All trees are held together, so the bound of each file is not enough.
    values += Each.count(written, Integer.MAX_VALUE);
    if (values > MAX_VALUES) {
      Message reason = Message.of("yaml-files-too-many-values", MAX_VALUES);
      throw refused(MergedModel.position(index, 0), reason, Message.of("fix-shorten"));
    }
    Yaml.Fields tagged = (Yaml.Fields) numbered(filled(file, written, context), index);
    Yaml.Fields plain = MergeTags.untagged(tagged).flatMap(Yaml::asFields).orElse(Each.NOTHING);
    refuseSingleTexts(plain.object("services"));
    Layer layer = new Layer(Rebased.of(context.directory(), plain), tagged, context);
    layers.put(key, layer);
    return layer;
  }

  /** Compose refuses them, but merging would take each for a name without a value. */
  private void refuseSingleTexts(Yaml.Fields services) {
    for (String name : services.fields().keySet()) {
      for (String key : SEVERAL) {
        Optional<Yaml> text = services.object(name).get(key).filter(Yaml.Scalar.class::isInstance);
        if (text.isPresent()) {
          throw refused(
              text.get().line(),
              Message.of("policy-single-text", key),
              Message.of("fix-list-or-pairs"));
        }
      }
    }
  }

  /** Returns a file's text. */
  String text(String file, int from) {
    return reader
        .apply(file)
        .orElseThrow(
            () -> refused(from, Message.of("policy-file-missing", file), Message.of("fix-add-it")));
  }

  /** Returns the text of the {@code .env} in a directory below the stack's folder by its path. */
  Map<String, String> dotEnv(String directory) {
    String file = directory + "/.env";
    return directory.isEmpty() ? Map.of() : Map.of(file, reader.apply(file).orElse(""));
  }

  /** Reads variables of an included project, which may refer to those of the including one. */
  Map<String, String> variables(Map<String, String> texts, Context outer) {
    Map<String, String> all = new HashMap<>(outer.defaults());
    Function<String, Optional<String>> known =
        name -> variables.get(name).or(() -> Optional.ofNullable(all.get(name)));
    texts.forEach(
        (file, text) -> {
          all.putAll(variables.envFiles().ofProject(file, text, known));
          all.putAll(outer.defaults());
        });
    return all;
  }

  /** Returns a path that is written in {@code directory}, relative to the stack's folder. */
  String inside(String directory, Yaml path) {
    return RelativePaths.inside(directory, Yaml.text(path).orElse(""))
        .orElseThrow(
            () ->
                refused(
                    path.line(),
                    Message.of("policy-file-outside"),
                    Message.of("fix-move-file-inside")));
  }

  /** Refuses what is at a position; a variable without a value there is the better explanation. */
  PolicyException refused(int position, Message reason, Message remedy) {
    Refusal refusal = source(Each.NOTHING).refusal(position, reason, remedy);
    List<Refusal> causes =
        variables.refusals().stream()
            .filter(it -> it.file().equals(refusal.file()) && it.line() == refusal.line())
            .toList();
    return new PolicyException(causes.isEmpty() ? List.of(refusal) : causes);
  }

  private Yaml.Fields filled(String file, Yaml.Fields written, Context context) {
    Map<String, Yaml.Field> parts = new LinkedHashMap<>(Merges.unfolded(written).fields());
    parts
        .entrySet()
        .removeIf(
            it ->
                DROPPED.contains(it.getKey())
                    || it.getKey().startsWith("x-")
                    || Yaml.isNull(it.getValue().value()));
    Yaml all = new Yaml.Fields(written.line(), parts);
    for (String part : List.of("configs", "secrets")) {
      all = Each.at(all, part, declared -> Each.field(declared, ComposeFiles::asContent));
    }
    all = Each.field(all, part -> variables.fill(file, part, context.defaults()));
    return (Yaml.Fields)
        Each.at(all, "services", it -> Each.field(it, one -> passedOn(one, context.defaults())));
  }

  /** A secret of a variable is the same as one whose content refers to it. */
  private static Yaml asContent(Yaml declared) {
    return Yaml.asFields(declared)
        .filter(it -> it.get("content").isEmpty())
        .flatMap(it -> it.text("environment"))
        .<Yaml>map(
            name ->
                Each.single("content", new Yaml.Scalar(declared.line(), "${" + name + "}", false)))
        .orElse(declared);
  }

  /** Compose fills a variable without a value, but only from the stack's own, in its own syntax. */
  private Yaml passedOn(Yaml service, Map<String, String> defaults) {
    return Each.at(
        service,
        "environment",
        environment -> {
          Yaml.Fields written = MergeRules.pairs(environment);
          Yaml.Fields all = written;
          for (String name : written.fields().keySet()) {
            Optional<String> value =
                variables.get(name).isPresent()
                    ? variables.get(name).filter(any -> variables.envFiles().isConverted(name))
                    : Optional.ofNullable(defaults.get(name));
            if (value.isPresent() && written.get(name).isEmpty()) {
              all = Each.with(all, name, new Yaml.Scalar(all.line(), value.get(), false));
            }
          }
          return all.equals(written) ? environment : all;
        });
  }

  private static Yaml numbered(Yaml value, int file) {
    int line = MergedModel.position(file, value.line());
    if (value instanceof Yaml.Scalar scalar) {
      return new Yaml.Scalar(line, scalar.text(), scalar.plain());
    }
    if (value instanceof Yaml.Items items) {
      return new Yaml.Items(line, items.items().stream().map(it -> numbered(it, file)).toList());
    }
    Map<String, Yaml.Field> all = new LinkedHashMap<>(((Yaml.Fields) value).fields());
    all.replaceAll(
        (key, it) ->
            new Yaml.Field(MergedModel.position(file, it.line()), numbered(it.value(), file)));
    return new Yaml.Fields(line, all);
  }
}
