package community.cloudy.agent.config;

import community.cloudy.containers.FileTrouble;
import community.cloudy.settings.Origin;
import community.cloudy.settings.Problem;
import community.cloudy.settings.Problems;
import community.cloudy.settings.Section;
import community.cloudy.settings.TextFile;
import community.cloudy.settings.Yaml;
import community.cloudy.settings.YamlReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sources of a configuration, weakest first: the file, {@code conf.d/*.yaml} beside it in order
 * of name, and {@code key=value} overrides.
 *
 * @param file empty for the default file, which need not exist
 * @param overrides such as {@code gossip.bind=127.0.0.1:7946}; values are YAML
 */
public record ConfigFiles(Optional<Path> file, List<String> overrides) {
  /** The longest file, in bytes. */
  public static final int MOST = 256 * 1024;

  private static final Logger LOG = LoggerFactory.getLogger(ConfigFiles.class);
  private static final Path DEFAULT = Path.of("/etc/cloudy/cloudy.yaml");
  private static final int MAX_DROP_INS = 256;

  /** Copies the list. */
  public ConfigFiles {
    overrides = List.copyOf(overrides);
  }

  /**
   * Reads, merges and checks everything.
   *
   * @throws ConfigException with all that is wrong
   */
  public AgentConfig load() {
    return read(path -> true).config();
  }

  /**
   * Reads it as far as it can be used, for a look at one that is not yet in its place: files that
   * it names, such as those of keys, may only come there with it.
   */
  public AgentConfig glance() {
    return read(path -> true, new Problems()).config();
  }

  /**
   * Checks keys and values on a machine that may lack the secret files; returns what does not
   * count.
   *
   * @throws ConfigException with all that is wrong
   */
  public List<Problem> checkSyntax() {
    Problems problems = new Problems();
    LoadedConfig loaded = read(path -> true, problems);
    List<Origin> absent =
        loaded.values().stream()
            .filter(it -> it.key().endsWith("_file") && !new File(it.value()).canRead())
            .flatMap(it -> LoadedConfig.field(loaded.root(), it.key()).stream())
            .map(Yaml.Field::value)
            .filter(Yaml.Scalar.class::isInstance)
            .map(Yaml::origin)
            .toList();
    List<Problem> errors =
        problems.found().stream().filter(it -> !absent.contains(it.origin())).toList();
    if (!errors.isEmpty()) {
      throw new ConfigException(errors);
    }
    return loaded.notes();
  }

  /** Reads all files but one. */
  AgentConfig loadWithout(Path file) {
    return read(path -> !path.equals(file)).config();
  }

  /**
   * Returns every key, in order, also those that are not written.
   *
   * @throws ConfigException with all that is wrong
   */
  public List<ConfigValue> values() {
    return next().values();
  }

  /**
   * Reads everything as the next start would.
   *
   * @throws ConfigException with all that is wrong
   */
  public LoadedConfig next() {
    return read(path -> true);
  }

  private LoadedConfig read(Predicate<Path> wanted) {
    Problems problems = new Problems();
    LoadedConfig loaded = read(wanted, problems);
    if (!problems.found().isEmpty()) {
      throw new ConfigException(problems.found());
    }
    return loaded;
  }

  private LoadedConfig read(Predicate<Path> wanted, Problems problems) {
    List<Path> ignored = new ArrayList<>();
    List<Yaml.Fields> sources = new ArrayList<>();
    paths(problems, ignored).stream()
        .filter(wanted)
        .forEach(path -> sources.add(read(path, problems)));
    overrides.forEach(override -> sources.add(override(override, problems)));
    Layers layers = new Layers();
    Yaml.Fields root = Yaml.Fields.empty(Origin.whole(main().toString()));
    for (Yaml.Fields source : ModulesBinding.withIds(sources, problems)) {
      root = layers.lay(root, source);
    }
    Map<String, ConfigValue> values = new LinkedHashMap<>();
    Map<String, Set<Object>> parsed = new HashMap<>();
    Section top = new Section("", root, problems, ConfigValue.into(values, parsed));
    AgentConfig config = Binding.agent(top, problems, values);
    List<Problem> notes = new ArrayList<>(layers.outranked());
    notes.addAll(ModulesBinding.retired(root, config.modules().plugins()));
    ignored.forEach(
        path ->
            notes.add(
                new Problem(
                    Origin.whole(path.toString()), "is not read: its name must end in .yaml.")));
    return new LoadedConfig(
        config,
        new Yaml.Fields(Origin.whole(main().toString()), root.fields()),
        List.copyOf(values.values()),
        parsed,
        notes);
  }

  /** Returns the main file. */
  public Path main() {
    return file.orElse(DEFAULT);
  }

  /**
   * Has the disk keep these files and what lies beside them, such as keys. Editors and scripts do
   * not see to that: a power cut soon after would leave them empty, and the node would come back as
   * another. Does not wait for it.
   */
  public void sync() {
    try {
      Process unused =
          new ProcessBuilder("sync", "-f", main().toString())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
    } catch (IOException e) {
      LOG.debug("not synced file={} reason={}", main(), e.getMessage());
    }
  }

  /** Returns the folder of files that are laid over the first. */
  Path folder() {
    return main().resolveSibling("conf.d");
  }

  private List<Path> paths(Problems problems, List<Path> ignored) {
    List<Path> paths = new ArrayList<>();
    if (file.isPresent() || Files.exists(DEFAULT)) {
      paths.add(main());
    }
    Path folder = folder();
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path entry : entries.sorted().toList()) {
        if (!isYaml(entry)) {
          Optional.of(entry).filter(ConfigFiles::seemsMeant).ifPresent(ignored::add);
        } else if (paths.size() <= MAX_DROP_INS) {
          paths.add(entry);
        } else {
          problems.add(
              Origin.whole(entry.toString()),
              "is one file too many: at most " + MAX_DROP_INS + " are read.");
          break;
        }
      }
    } catch (NotDirectoryException | NoSuchFileException e) {
      return paths;
    } catch (IOException | UncheckedIOException e) {
      problems.add(
          Origin.whole(folder.toString()), "could not list the folder: " + FileTrouble.of(e));
    }
    return paths;
  }

  private static boolean isYaml(Path file) {
    // Emacs's locks and Ansible's unfinished copies keep the extension.
    return String.valueOf(file.getFileName())
        .toLowerCase(Locale.ROOT)
        .matches("(?!\\.#|\\.ansible_tmp).*\\.ya?ml");
  }

  /** Tells a person's file of another name from what editors and packages leave behind. */
  private static boolean seemsMeant(Path file) {
    String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
    return name.matches("[^.].*\\.(conf|json|txt|yaml\\.txt|yml\\.txt)")
        && Files.isRegularFile(file);
  }

  /** Returns what one file says. */
  Yaml.Fields read(Path path) {
    Problems problems = new Problems();
    Yaml.Fields fields = read(path, problems);
    if (!problems.found().isEmpty()) {
      throw new ConfigException(problems.found());
    }
    return fields;
  }

  private static Yaml.Fields read(Path path, Problems problems) {
    Origin origin = Origin.whole(path.toString());
    try {
      String text = TextFile.read(new DropInCopy(path).readable(), MOST);
      Yaml.Fields all =
          asFields(origin, YamlReader.readWithAnchors(path.toString(), text, problems), problems);
      // As in a Compose file, these only hold anchors.
      Map<String, Yaml.Field> settings = new LinkedHashMap<>(all.fields());
      settings.keySet().removeIf(key -> key.startsWith("x-"));
      return new Yaml.Fields(all.origin(), settings);
    } catch (IllegalArgumentException e) {
      problems.add(origin, "could not be read: " + e.getMessage() + ".");
      return Yaml.Fields.empty(origin);
    }
  }

  private static Yaml.Fields asFields(Origin origin, Optional<Yaml> root, Problems problems) {
    if (root.isEmpty() || root.get().isNull()) {
      return Yaml.Fields.empty(origin);
    }
    if (root.get() instanceof Yaml.Fields fields) {
      return fields;
    }
    problems.add(
        root.get().origin(), "a configuration must be a map, not " + root.get().kind() + ".");
    return Yaml.Fields.empty(origin);
  }

  private static Yaml.Fields override(String override, Problems problems) {
    int equals = override.indexOf('=');
    Origin origin =
        Origin.whole("--set " + (equals < 0 ? override : override.substring(0, equals)));
    if (equals < 1) {
      problems.add(origin, "must be key=value, such as gossip.bind=127.0.0.1:7946.");
      return Yaml.Fields.empty(origin);
    }
    Yaml value =
        YamlReader.read(origin.source(), override.substring(equals + 1), problems)
            .orElse(new Yaml.Scalar(origin, "", true));
    List<String> keys = List.of(override.substring(0, equals).split("\\.", -1));
    for (int i = keys.size() - 1; i >= 0; i--) {
      value = new Yaml.Fields(origin, Map.of(keys.get(i), new Yaml.Field(origin, value)));
    }
    return (Yaml.Fields) value;
  }
}
