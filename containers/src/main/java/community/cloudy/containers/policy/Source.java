package community.cloudy.containers.policy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The files a person wrote, as they are given to Compose. Compose opens some files while it
 * resolves ({@code env_file}, {@code extends}, {@code include}), before any rule could see their
 * names: so they are found here first, and may only be in the stack's folder.
 */
public final class Source {
  static final Yaml.Fields NOTHING = new Yaml.Fields(0, Map.of());

  /** A model that no person wrote. */
  public static final Source NONE =
      new Source("", Map.of(), List.of(), Set.of(), Set.of(), Set.of());

  private static final int MAX_EXTENDS = 16;

  private final String main;
  private final Map<String, Yaml.Fields> trees;
  private final List<String> merged;
  private final Set<String> included;
  private final Set<String> plainFiles;
  private final Set<String> folders;

  /** A line of a file; an empty name for none. */
  record Place(String file, int line) {}

  private Source(
      String main,
      Map<String, Yaml.Fields> trees,
      List<String> merged,
      Set<String> included,
      Set<String> plainFiles,
      Set<String> folders) {
    this.main = main;
    this.trees = trees;
    this.merged = merged;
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
    SourceScan scan = new SourceScan(reader, prepare, trees);
    scan.compose(main, "", 0);
    if (!scan.refusals.isEmpty()) {
      throw new PolicyException(scan.refusals);
    }
    return new Source(main, trees, scan.merged, scan.included, scan.plainFiles, scan.folders);
  }

  /** Returns the files that Compose is to merge, in order; usually the main one alone. */
  public List<String> layers() {
    return included.isEmpty() && !merged.isEmpty()
        ? merged
        : Stream.concat(Stream.of(main), merged.stream()).toList();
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
        Stream.concat(included.stream(), merged.stream())
            .filter(other -> declares(other, key.parts()))
            .reduce((first, later) -> overrides(later, key.parts()) ? later : first)
            .orElse(main);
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

  private boolean overrides(String file, List<String> parts) {
    Yaml.Fields part = trees.getOrDefault(file, NOTHING).object(parts.get(0));
    return parts.size() > 2 && part.object(parts.get(1)).get(parts.get(2)).isPresent();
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
