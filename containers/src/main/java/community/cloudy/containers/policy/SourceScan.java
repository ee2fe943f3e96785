package community.cloudy.containers.policy;

import community.cloudy.base.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds the files that resolving would open, wherever their keys may hide. */
final class SourceScan {
  private static final int MAX_FILES = 16;
  private static final int MAX_VALUES = 30_000;
  private static final int MAX_EXPANDED = 1_000_000;
  private static final int CHARACTERS_A_VARIABLE = 32;
  private static final Pattern PLAIN_PATH =
      Pattern.compile("(\\./)?[A-Za-z0-9_.@+-][A-Za-z0-9_.@+/ -]*");

  private final Function<String, Optional<String>> reader;
  private final BiFunction<String, Yaml.Fields, Yaml.Fields> prepare;
  private final Map<String, Yaml.Fields> trees;
  final List<String> merged = new ArrayList<>();
  final Set<String> included = new LinkedHashSet<>();
  final Set<String> plainFiles = new LinkedHashSet<>();
  final Set<String> folders = new LinkedHashSet<>();
  final List<Refusal> refusals = new ArrayList<>();
  private int values;
  private long copies = 1;
  private long variables;

  SourceScan(
      Function<String, Optional<String>> reader,
      BiFunction<String, Yaml.Fields, Yaml.Fields> prepare,
      Map<String, Yaml.Fields> trees) {
    this.reader = reader;
    this.prepare = prepare;
    this.trees = trees;
  }

  void compose(String file, String from, int line) {
    if (trees.containsKey(file)) {
      return;
    }
    if (trees.size() + plainFiles.size() >= MAX_FILES) {
      refuse(
          from,
          line,
          Message.of("policy-too-many-files", MAX_FILES),
          Message.of("fix-merge-files"));
      return;
    }
    Optional<String> text = reader.apply(file);
    if (text.isEmpty()) {
      String asked = from.isEmpty() ? file : from;
      refuse(asked, line, Message.of("policy-file-missing", file), Message.of("fix-add-it"));
      return;
    }
    Yaml.Fields root = prepare.apply(file, counted(file, YamlReader.read(file, text.get())));
    Map<String, Yaml.Field> own = new LinkedHashMap<>(root.fields());
    Yaml.Field include = own.remove("include");
    trees.put(file, new Yaml.Fields(root.line(), own));
    if (include != null && from.isEmpty() && own.isEmpty() && merges(file, include)) {
      return;
    }
    if (include != null) {
      includes(file, include);
    }
    if (!merged.contains(file) && !(root.get("services").orElse(null) instanceof Yaml.Fields)) {
      refuse(file, root.line(), Message.of("policy-no-services"), Message.of("fix-list-services"));
    }
    walk(file, root);
  }

  /** Takes a main file that is one {@code include} with a list of paths; tells whether it is. */
  private boolean merges(String file, Yaml.Field include) {
    if (!(include.value() instanceof Yaml.Items entries
        && entries.items().size() == 1
        && entries.items().get(0) instanceof Yaml.Fields entry
        && entry.fields().size() == 1
        && entry.get("path").orElse(null) instanceof Yaml.Items paths
        && !paths.items().isEmpty())) {
      return false;
    }
    for (String name :
        paths.items().stream().flatMap(it -> local(file, include, it).stream()).toList()) {
      // Compose resolves the paths of all from one folder, and this scan from each file's own.
      if (name.contains("/") || name.equals(file) || merged.contains(name)) {
        refuse(
            file,
            include.line(),
            Message.of("policy-merge-place", name),
            Message.of("fix-correct-it"));
      } else {
        merged.add(name);
        compose(name, file, include.line());
      }
    }
    return true;
  }

  /** All trees are held together, so the bound of each file is not enough. */
  private Yaml.Fields counted(String file, Yaml.Fields tree) {
    values += size(tree);
    if (values > MAX_VALUES) {
      Message reason = Message.of("yaml-files-too-many-values", MAX_VALUES);
      throw new PolicyException(
          List.of(new Refusal("", file, 0, reason, Message.of("fix-shorten"))));
    }
    return tree;
  }

  private static int size(Yaml value) {
    if (value instanceof Yaml.Items items) {
      return 1 + items.items().stream().mapToInt(SourceScan::size).sum();
    }
    return value instanceof Yaml.Fields fields
        ? 1 + fields.fields().values().stream().mapToInt(it -> 1 + size(it.value())).sum()
        : 1;
  }

  private void includes(String file, Yaml.Field include) {
    List<Yaml> entries =
        include.value() instanceof Yaml.Items items ? items.items() : List.of(include.value());
    for (Yaml entry : entries) {
      Optional<Yaml> path = Yaml.asFields(entry).map(f -> f.get("path").orElse(f));
      boolean alone = Yaml.asFields(entry).map(f -> f.fields().size() == 1).orElse(true);
      String name = local(file, include, path.orElse(entry)).orElse("");
      if (!name.isEmpty() && !alone) {
        refuse(
            file,
            include.line(),
            Message.of("policy-include-options"),
            Message.of("fix-path-alone"));
      } else if (!name.isEmpty()) {
        include(file, name, include.line());
      }
    }
  }

  private void include(String file, String name, int line) {
    if (trees.containsKey(name)) {
      return;
    }
    Set<String> others = new LinkedHashSet<>(included);
    others.add(file);
    compose(name, file, line);
    included.add(name);
    Yaml.Fields more = trees.getOrDefault(name, Source.NOTHING);
    for (String part : more.fields().keySet()) {
      for (String one : more.object(part).fields().keySet()) {
        if (others.stream()
            .anyMatch(
                o ->
                    trees.getOrDefault(o, Source.NOTHING).object(part).fields().containsKey(one))) {
          Message reason = Message.of("policy-include-conflict", name, part, one);
          refuse(file, line, reason, Message.of("fix-keep-one-of-them"));
        }
      }
    }
  }

  private void walk(String file, Yaml value) {
    if (value instanceof Yaml.Items items) {
      items.items().forEach(item -> walk(file, item));
    } else if (value instanceof Yaml.Fields fields) {
      for (Map.Entry<String, Yaml.Field> field : fields.fields().entrySet()) {
        key(file, field.getKey(), field.getValue());
        walk(file, field.getValue().value());
      }
    }
  }

  private void key(String file, String name, Yaml.Field field) {
    copies += name.equals("extends") ? 1 : 0;
    checkExpansion(file, field);
    switch (name) {
      case "extends" ->
          Yaml.asFields(field.value())
              .flatMap(reference -> reference.get("file"))
              .flatMap(path -> local(file, field, path))
              .ifPresent(path -> compose(path, file, field.line()));
      case "build", "context" ->
          Yaml.text(field.value())
              .filter(path -> PLAIN_PATH.matcher(path).matches())
              .map(path -> Source.beside(file, path))
              .ifPresent(folders::add);
      case "env_file" -> envFiles(file, field);
      case "label_file" ->
          refuse(
              file, field.line(), Message.of("policy-label-file"), Message.of("fix-list-labels"));
      default -> {}
    }
  }

  private void envFiles(String file, Yaml.Field field) {
    List<Yaml> paths =
        field.value() instanceof Yaml.Items items ? items.items() : List.of(field.value());
    for (Yaml path : paths) {
      Yaml text = path instanceof Yaml.Fields entry ? entry.get("path").orElse(entry) : path;
      local(file, field, text).ifPresent(name -> plain(file, field, name));
    }
    if (trees.size() + plainFiles.size() > MAX_FILES) {
      refuse(
          file,
          field.line(),
          Message.of("policy-too-many-files", MAX_FILES),
          Message.of("fix-merge-files"));
    }
  }

  private void plain(String file, Yaml.Field field, String name) {
    plainFiles.add(name);
    Optional<String> text = plainFiles.size() <= MAX_FILES ? reader.apply(name) : Optional.of("");
    if (text.isEmpty()) {
      refuse(file, field.line(), Message.of("policy-file-missing", name), Message.of("fix-add-it"));
    }
    variables += text.orElse("").length() / CHARACTERS_A_VARIABLE;
    checkExpansion(file, field);
  }

  /**
   * Compose copies values for each {@code extends} and {@code env_file}, and can take gigabytes.
   */
  private void checkExpansion(String file, Yaml.Field field) {
    if (copies * (values + variables) > MAX_EXPANDED) {
      refuse(
          file, field.line(), Message.of("yaml-files-repeat-too-much"), Message.of("fix-shorten"));
      throw new PolicyException(refusals);
    }
  }

  private Optional<String> local(String file, Yaml.Field field, Yaml path) {
    String text = Yaml.text(path).orElse("");
    String name = Source.beside(file, text);
    if (!PLAIN_PATH.matcher(text).matches() || name.isEmpty()) {
      Message remedy = Message.of("fix-move-file-inside");
      refuse(file, field.line(), Message.of("policy-file-outside"), remedy);
      return Optional.empty();
    }
    return Optional.of(name);
  }

  private void refuse(String file, int line, Message reason, Message remedy) {
    refusals.add(new Refusal("", file, line, reason, remedy));
  }
}
