package community.cloudy.containers.policy;

import community.cloudy.base.Message;
import community.cloudy.containers.policy.MergedModel.Place;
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

/**
 * The files a person wrote, for callers of the released API. The node itself merges them into a
 * {@link MergedModel}.
 */
public final class Source {
  private static final Yaml.Fields NOTHING = new Yaml.Fields(0, Map.of());

  /** A model that no person wrote. */
  public static final Source NONE = new Source("", Map.of(), Set.of(), Set.of(), Set.of());

  private static final int MAX_FILES = 16;
  private static final int MAX_EXTENDS = 16;
  private static final Pattern PLAIN_PATH =
      Pattern.compile("(\\./)?[A-Za-z0-9_.@+-][A-Za-z0-9_.@+/ -]*");

  private final String main;
  private final Map<String, Yaml.Fields> trees;
  private final Set<String> included;
  private final Set<String> plainFiles;
  private final Set<String> folders;

  private Source(
      String main,
      Map<String, Yaml.Fields> trees,
      Set<String> included,
      Set<String> plainFiles,
      Set<String> folders) {
    this.main = main;
    this.trees = trees;
    this.included = included;
    this.plainFiles = plainFiles;
    this.folders = folders;
  }

  /** Reads the files as they are written. */
  public static Source read(String main, Function<String, Optional<String>> reader) {
    return read(main, reader, (name, tree) -> tree);
  }

  /**
   * Reads {@code main} with what it extends and includes.
   *
   * @param reader gives a file of the stack's folder by its relative path; empty if there is none
   * @param prepare makes of what a file says, by its name, what Compose is given of it
   * @throws PolicyException if one of them is no bounded YAML, or names a file elsewhere
   */
  public static Source read(
      String main,
      Function<String, Optional<String>> reader,
      BiFunction<String, Yaml.Fields, Yaml.Fields> prepare) {
    Map<String, Yaml.Fields> trees = new LinkedHashMap<>();
    Scan scan = new Scan(reader, prepare, trees);
    scan.compose(main, "", 0);
    if (!scan.refusals.isEmpty()) {
      throw new PolicyException(scan.refusals);
    }
    return new Source(main, trees, scan.included, scan.plainFiles, scan.folders);
  }

  /**
   * Returns what Compose is given, by the names of the files; the main one has what it includes.
   */
  public Map<String, Yaml.Fields> given() {
    Map<String, Yaml.Fields> given = new LinkedHashMap<>(trees);
    given.put(main, whole());
    return given;
  }

  /** Returns the main file with what it includes. */
  Yaml.Fields whole() {
    Map<String, Yaml.Field> whole = new LinkedHashMap<>(trees.getOrDefault(main, NOTHING).fields());
    for (String file : included) {
      Yaml.Fields root = Rebased.of(file, trees.getOrDefault(file, NOTHING));
      root.fields()
          .forEach((part, field) -> whole.merge(part, field, (ours, more) -> both(ours, more)));
    }
    return new Yaml.Fields(1, whole);
  }

  private static Yaml.Field both(Yaml.Field ours, Yaml.Field more) {
    Map<String, Yaml.Field> all = new LinkedHashMap<>();
    Yaml.asFields(more.value()).ifPresent(fields -> all.putAll(fields.fields()));
    Yaml.asFields(ours.value()).ifPresent(fields -> all.putAll(fields.fields()));
    return new Yaml.Field(ours.line(), new Yaml.Fields(ours.line(), all));
  }

  /**
   * Returns the files Compose opens to resolve this, relative to the folder, the main one first.
   */
  public Set<String> files() {
    Set<String> files = new LinkedHashSet<>(trees.keySet());
    files.addAll(plainFiles);
    return files;
  }

  /** Returns folders an image is built from, relative: Compose looks whether they are there. */
  public Set<String> folders() {
    return folders;
  }

  /** Returns where {@code key} of the resolved model was written, or the nearest key above it. */
  Place find(Key key) {
    if (trees.isEmpty()) {
      return new Place("", 0);
    }
    String file =
        included.stream().filter(other -> declares(other, key.parts())).findFirst().orElse(main);
    return new Search().find(file, trees.getOrDefault(file, NOTHING), key.parts(), 0);
  }

  private boolean declares(String file, List<String> parts) {
    return parts.size() > 1
        && trees
            .getOrDefault(file, NOTHING)
            .object(parts.get(0))
            .fields()
            .containsKey(parts.get(1));
  }

  /** Follows a key through merges and extends. */
  private final class Search {
    private int hops;

    Place find(String file, Yaml from, List<String> parts, int line) {
      Yaml at = from;
      int seen = line;
      for (int i = 0; i < parts.size(); i++) {
        String part = parts.get(i);
        Optional<Yaml.Field> next = step(at, part);
        if (next.isEmpty()) {
          return at instanceof Yaml.Fields service
              ? inherited(file, service, parts.subList(i, parts.size()), seen)
              : new Place(file, seen);
        }
        seen = next.get().line();
        at = next.get().value();
      }
      return new Place(file, seen);
    }

    private Place inherited(String file, Yaml.Fields service, List<String> rest, int line) {
      Place here = new Place(file, line);
      Optional<Yaml> parent = service.get("extends");
      if (parent.isEmpty() || ++hops > MAX_EXTENDS) {
        return here;
      }
      Yaml.Fields reference = Yaml.asFields(parent.get()).orElse(new Yaml.Fields(0, Map.of()));
      String name = Yaml.text(parent.get()).or(() -> reference.text("service")).orElse("");
      String other = reference.text("file").map(f -> beside(file, f)).orElse(file);
      Yaml.Fields root = trees.get(other);
      if (root == null || root.object("services").get(name).isEmpty()) {
        return here;
      }
      Yaml.Fields base = root.object("services").object(name);
      Place found = find(other, base, rest, base.line());
      return found.line() == base.line() ? here : found;
    }

    private Optional<Yaml.Field> step(Yaml at, String part) {
      if (at instanceof Yaml.Items list && part.matches("[0-9]{1,5}")) {
        int index = Integer.parseInt(part);
        return index < list.items().size()
            ? Optional.of(new Yaml.Field(list.items().get(index).line(), list.items().get(index)))
            : Optional.empty();
      }
      if (!(at instanceof Yaml.Fields fields)) {
        return Optional.empty();
      }
      Yaml.Field own = fields.fields().get(part);
      return own != null ? Optional.of(own) : fields.get("<<").flatMap(m -> merged(m, part));
    }

    private Optional<Yaml.Field> merged(Yaml merge, String part) {
      if (merge instanceof Yaml.Items several) {
        return several.items().stream().flatMap(one -> step(one, part).stream()).findFirst();
      }
      return step(merge, part);
    }
  }

  /** Finds the files that resolving would open, wherever their keys may hide. */
  private static final class Scan {
    private final Function<String, Optional<String>> reader;
    private final BiFunction<String, Yaml.Fields, Yaml.Fields> prepare;
    private final Map<String, Yaml.Fields> trees;
    private final Set<String> included = new LinkedHashSet<>();
    private final Set<String> plainFiles = new LinkedHashSet<>();
    private final Set<String> folders = new LinkedHashSet<>();
    private final List<Refusal> refusals = new ArrayList<>();

    Scan(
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
      Yaml.Fields root = prepare.apply(file, YamlReader.read(file, text.get()));
      Map<String, Yaml.Field> own = new LinkedHashMap<>(root.fields());
      Yaml.Field include = own.remove("include");
      trees.put(file, new Yaml.Fields(root.line(), own));
      if (include != null) {
        includes(file, include);
      }
      if (!(root.get("services").orElse(null) instanceof Yaml.Fields)) {
        refuse(
            file, root.line(), Message.of("policy-no-services"), Message.of("fix-list-services"));
      }
      walk(file, root);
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
      Yaml.Fields more = trees.getOrDefault(name, NOTHING);
      for (String part : more.fields().keySet()) {
        for (String one : more.object(part).fields().keySet()) {
          if (others.stream()
              .anyMatch(
                  o -> trees.getOrDefault(o, NOTHING).object(part).fields().containsKey(one))) {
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
      switch (name) {
        case "extends" ->
            Yaml.asFields(field.value())
                .flatMap(reference -> reference.get("file"))
                .flatMap(path -> local(file, field, path))
                .ifPresent(path -> compose(path, file, field.line()));
        case "build", "context" ->
            Yaml.text(field.value())
                .filter(path -> PLAIN_PATH.matcher(path).matches())
                .map(path -> beside(file, path))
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
      if (plainFiles.size() <= MAX_FILES && reader.apply(name).isEmpty()) {
        refuse(
            file, field.line(), Message.of("policy-file-missing", name), Message.of("fix-add-it"));
      }
    }

    private Optional<String> local(String file, Yaml.Field field, Yaml path) {
      String text = Yaml.text(path).orElse("");
      String name = beside(file, text);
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

  /** Returns {@code path}, which {@code file} names, relative to the folder; empty if outside. */
  public static String beside(String file, String path) {
    List<String> parts = new ArrayList<>(List.of(file.split("/")));
    parts.remove(parts.size() - 1);
    for (String part : path.split("/", -1)) {
      if (part.equals("..")) {
        if (parts.isEmpty()) {
          return "";
        }
        parts.remove(parts.size() - 1);
      } else if (!part.isEmpty() && !part.equals(".")) {
        parts.add(part);
      }
    }
    return String.join("/", parts);
  }
}
