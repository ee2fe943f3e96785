package community.cloudy.agent.state;

import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.plugins.Plugins;
import community.cloudy.base.state.StateEntry;
import community.cloudy.services.spi.ServiceModule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All that a node declares of its state folder, with its modules.
 *
 * @param entries the first that matches a file counts
 */
public record Inventory(Path root, List<StateEntry> entries) {
  /** Without this file nobody can tell which stacks and sites to confine. */
  public static final String TENANTS = "stacks/.state/.tenants.json";

  /** The key of each other node. */
  public static final String PINS = "discovery/pins.txt";

  static final String LOCK = "agent.lock";
  static final String AGREEMENTS = "services/agreements.json";

  /** The folder of the stacks' access rules. */
  public static final String SITE_RULES = "stacks/.state/.access";

  private static final String AUTH = "auth";

  /** Has temporary files, and is in no backup. */
  public static final String WORK = "stacks/.state/.work";

  /** What an interrupted write or a repair leaves, and the file system's own folder. */
  private static final Pattern LEFTOVER = Pattern.compile(".*\\.(new|damaged)|lost\\+found");

  /** Returns that of the node with this configuration. */
  public static Inventory of(AgentConfig config) {
    return of(config.node().data(), config.modules().plugins());
  }

  /** Returns that of a state folder with these modules. */
  public static Inventory of(Path root, Plugins plugins) {
    List<StateEntry> all = new ArrayList<>(CoreState.NODE);
    CoreState.ACCOUNTS.forEach(it -> all.add(it.in(AUTH)));
    all.addAll(CoreState.CONTAINERS);
    CoreState.EACH_STACK.forEach(it -> all.add(it.in("stacks/.state/*")));
    for (ServiceModule<?, ?> module : plugins.modules().values()) {
      List<StateEntry> own = new ArrayList<>(module.state());
      own.addAll(CoreState.EACH_MODULE);
      own.forEach(it -> all.add(it.in("services/" + module.descriptor().id())));
    }
    return new Inventory(root.toAbsolutePath(), List.copyOf(all));
  }

  /** Returns the entry of a path relative to the root. */
  public Optional<StateEntry> entryOf(Path name) {
    return entries.stream().filter(it -> covers(Path.of(it.path()), name)).findFirst();
  }

  private static boolean covers(Path pattern, Path name) {
    return pattern.getNameCount() <= name.getNameCount()
        && IntStream.range(0, pattern.getNameCount())
            .allMatch(i -> matches(pattern.getName(i).toString(), name.getName(i).toString()));
  }

  private static boolean matches(String pattern, String name) {
    int star = pattern.indexOf('*');
    if (star < 0) {
      return pattern.equals(name);
    }
    String end = pattern.substring(star + 1);
    return pattern.startsWith(".") == name.startsWith(".")
        && name.regionMatches(0, pattern, 0, star)
        && name.substring(star).endsWith(end);
  }

  /** Returns the paths that the node backup leaves out. */
  public List<Path> notSaved() {
    return entries.stream().filter(it -> !it.saved()).map(it -> root.resolve(it.path())).toList();
  }

  /** Returns those of them that a restore takes over from the state that it replaces. */
  public List<Path> keptByRestore() {
    List<Path> outdated = Stream.of(LOCK, WORK, GoodCopies.FOLDER).map(root::resolve).toList();
    return notSaved().stream().filter(it -> !outdated.contains(it)).toList();
  }

  /** Tells whether a file, by its path within the state folder, says who may use what. */
  public static boolean grantsAccess(Path name) {
    return Stream.of(AUTH, SITE_RULES, AGREEMENTS).anyMatch(name::startsWith);
  }

  /** Returns the files below {@code folder} whose form can be checked, by relative path. */
  SortedMap<Path, StateEntry> checkedIn(Path folder) {
    SortedMap<Path, StateEntry> found = new TreeMap<>();
    for (StateEntry entry : entries) {
      if (entry.form() != StateEntry.Form.UNCHECKED) {
        Stream<Path> paths = Stream.of(folder);
        for (Path part : Path.of(entry.path())) {
          paths = paths.flatMap(it -> matching(it, part.toString()));
        }
        paths
            .filter(Files::isRegularFile)
            .map(folder::relativize)
            .filter(it -> entryOf(it).equals(Optional.of(entry)))
            .forEach(it -> found.put(it, entry));
      }
    }
    return found;
  }

  private static Stream<Path> matching(Path folder, String pattern) {
    return (pattern.contains("*")
            ? names(folder).filter(it -> matches(pattern, it))
            : Stream.of(pattern))
        .map(folder::resolve);
  }

  /** A folder that the running agent has just removed has none. */
  private static Stream<String> names(Path folder) {
    return Stream.ofNullable(folder.toFile().list())
        .flatMap(Arrays::stream)
        .filter(it -> !LEFTOVER.matcher(it).matches())
        .sorted();
  }

  /** Returns the relative paths of the files that no entry declares. */
  public List<Path> undeclared() {
    return undeclared(root).toList();
  }

  private Stream<Path> undeclared(Path path) {
    Path name = root.relativize(path);
    if (entryOf(name).isPresent()) {
      return Stream.empty();
    } else if (Files.isRegularFile(path)) {
      return Stream.of(name);
    }
    return Files.isSymbolicLink(path) && !path.equals(root)
        ? Stream.empty()
        : names(path).map(path::resolve).flatMap(this::undeclared);
  }
}
