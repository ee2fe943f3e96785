package community.cloudy.containers.data;

import community.cloudy.containers.policy.Declared;
import community.cloudy.containers.policy.Mount;
import community.cloudy.containers.policy.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a resolved Compose model mounts, in whichever syntax. */
public record DeclaredMounts(Yaml.Fields run) {
  /**
   * A volume of the model.
   *
   * @param name the engine's
   * @param options its {@code driver_opts}
   */
  public record DeclaredVolume(
      String key, String name, boolean external, Map<String, String> options) {}

  /** Returns the mounts of one service. A volume's source is its key. */
  public List<Mount> of(String service) {
    return UnnamedVolumes.mounts(run.object("services").object(service));
  }

  /** Returns those of all services. */
  public List<Mount> all() {
    return run.object("services").fields().keySet().stream()
        .flatMap(it -> of(it).stream())
        .toList();
  }

  public List<DeclaredVolume> volumes(String stack) {
    return keys().stream().map(key -> volume(stack, key)).toList();
  }

  /** Returns one by its key; if it is not declared, as Compose would make it. */
  public DeclaredVolume volume(String stack, String key) {
    Declared declared = new Declared(key, run.object("volumes").object(key));
    String name =
        declared.isExternal()
            ? declared.name()
            : declared.fields().text("name").orElse(stack + "_" + key);
    return new DeclaredVolume(key, name, declared.isExternal(), options(key));
  }

  DeclaredMounts withOptions(String key, Map<String, String> options) {
    Yaml.Fields written = new Yaml.Fields(0, Map.of());
    for (Map.Entry<String, String> option : options.entrySet()) {
      written = written.with(option.getKey(), Yaml.quoted(option.getValue()));
    }
    Yaml.Fields volumes = run.object("volumes");
    return new DeclaredMounts(
        run.with("volumes", volumes.with(key, volumes.object(key).with("driver_opts", written))));
  }

  private Set<String> keys() {
    return run.object("volumes").fields().keySet();
  }

  private Map<String, String> options(String key) {
    Yaml.Fields declared = run.object("volumes").object(key).object("driver_opts");
    Map<String, String> options = new TreeMap<>();
    declared.fields().keySet().forEach(it -> options.put(it, declared.text(it).orElse("")));
    return options;
  }

  /** Returns the host paths that containers see, directly or as volumes. */
  public Set<Path> folders() {
    Set<Path> folders = folders(all().stream());
    keys().forEach(key -> device(options(key)).ifPresent(folders::add));
    return folders;
  }

  private Set<Path> folders(Stream<Mount> mounts) {
    return mounts.flatMap(it -> folder(it).stream()).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the files of its secrets, which Compose mounts. */
  public List<Path> secretFiles() {
    Yaml.Fields secrets = run.object("secrets");
    return secrets.fields().keySet().stream()
        .flatMap(it -> secrets.object(it).text("file").flatMap(DeclaredMounts::absolute).stream())
        .toList();
  }

  /** Returns the folders that a container may write. */
  public Set<Path> writable() {
    return folders(all().stream().filter(it -> !it.readOnly()));
  }

  /**
   * Returns which files of a stack's folder are the app's data. Mounting the whole folder makes
   * none so: the Compose file is among them.
   */
  public Predicate<String> appFiles(Path home) {
    List<Path> parts = writable().stream().filter(it -> !home.startsWith(it)).toList();
    return file -> parts.stream().anyMatch(home.resolve(file)::startsWith);
  }

  /** Returns the host path of a mount, unless it is in the engine's own folder or in memory. */
  public Optional<Path> folder(Mount mount) {
    return mount.kind().equals("volume")
        ? device(options(mount.source()))
        : absolute(mount.source());
  }

  /** Returns the folder that a volume with these driver options is bound to. */
  public static Optional<Path> device(Map<String, String> options) {
    return absolute(options.getOrDefault("device", ""))
        .filter(any -> options.getOrDefault("o", "").contains("bind"));
  }

  private static Optional<Path> absolute(String path) {
    return path.startsWith("/") ? Optional.of(Path.of(path).normalize()) : Optional.empty();
  }
}
