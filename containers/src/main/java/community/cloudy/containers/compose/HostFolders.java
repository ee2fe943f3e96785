package community.cloudy.containers.compose;

import community.cloudy.base.Message;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.HostPaths;
import community.cloudy.containers.policy.Mount;
import community.cloudy.containers.policy.Yaml;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Folders of the node that a file mounts. One that is not there was meant to be made for the
 * stack's data on the machine of who wrote the file: here it is made in the stack's own folder,
 * below {@code folders}. What is there stays as it is written, for the policy to judge.
 */
public final class HostFolders {
  /** Where nothing is made for somebody's data, but the system's own things come and go. */
  private static final List<Path> SYSTEM =
      List.of(
          Path.of("/bin"),
          Path.of("/boot"),
          Path.of("/dev"),
          Path.of("/etc"),
          Path.of("/lib"),
          Path.of("/lib64"),
          Path.of("/proc"),
          Path.of("/run"),
          Path.of("/sbin"),
          Path.of("/sys"),
          Path.of("/tmp"),
          Path.of("/usr/bin"),
          Path.of("/usr/lib"),
          Path.of("/usr/sbin"),
          Path.of("/usr/src"),
          Path.of("/var/lib/docker"),
          Path.of("/var/log"),
          Path.of("/var/run"));

  /** What {@code ~} means. */
  static final String HOME = "/root";

  private static final Pattern FILE =
      Pattern.compile(
          "(?i).*(/caddyfile|\\.(cfg|cnf|conf|config|env|htpasswd|ini|json|properties|sh|sql|toml|txt|xml|ya?ml))");

  private final Path folder;
  private final Exceptions exceptions;
  private final Predicate<Path> isThere;
  private final Predicate<String> isFile;
  private final Set<String> notes = new LinkedHashSet<>();
  private final Set<String> emptyFiles = new TreeSet<>();
  private FormerFolders former = FormerFolders.NONE;

  /**
   * Places folders for the stack in {@code folder}.
   *
   * @param isThere tells whether a path exists on this node, or may be hidden from the agent
   * @param isFile tells whether the stack has a file of this name
   */
  HostFolders(
      Path folder, Exceptions exceptions, Predicate<Path> isThere, Predicate<String> isFile) {
    this.folder = folder;
    this.exceptions = exceptions;
    this.isThere = isThere;
    this.isFile = isFile;
  }

  /** Has paths within these folders mean the stack's present one. */
  void follow(FormerFolders folders) {
    former = folders;
  }

  /** Returns what was placed, a sentence each. */
  List<String> notes() {
    return List.copyOf(notes);
  }

  /** Returns files that are mounted and missing: the engine would make folders of them. */
  Set<String> emptyFiles() {
    return emptyFiles;
  }

  /**
   * Returns an entry of a service's volumes as it is on this node; empty if there is nothing to
   * mount.
   *
   * @param base the folder of the file that has it
   */
  Optional<Yaml> place(Yaml entry, Path base) {
    Mount mount = Mount.of(entry).filter(m -> m.kind().equals("bind")).orElse(null);
    if (mount == null || mount.source().isEmpty()) {
      return Optional.of(entry);
    }
    if (mount.source().contains("\\")) {
      notes.add(
          Message.of("mount-backslash", mount.source(), mount.source().replace('\\', '/'))
              .toString());
    }
    Path path = path(mount.source(), base);
    if (HostPaths.isPublic(path)) {
      return isThere.test(path) ? Optional.of(readOnly(entry, mount)) : Optional.empty();
    }
    if (path.startsWith(folder)) {
      demand(path, mount.target());
      return Optional.of(entry);
    }
    boolean inUse = exceptions.reach(path) || isThere.test(own(path));
    String source =
        source(
            mount.source().startsWith(".") && !inUse
                ? former.beside(path, folder).orElse(path)
                : path);
    demand(Path.of(source), mount.target());
    return Optional.of(source.equals(mount.source()) ? entry : with(entry, mount, source));
  }

  /**
   * Returns an entry of a service's devices, if this node has it: many files name those of every
   * box that they may come to, and the engine starts nothing that lacks one.
   */
  Optional<Yaml> device(Yaml entry) {
    String path = Yaml.text(entry).orElse("").split(":", 2)[0];
    if (!path.matches("/dev/[\\w./-]+") || isThere.test(Path.of(path))) {
      return Optional.of(entry);
    }
    notes.add(path + " is not on this node and was skipped. Connect it, and apply the stack.");
    return Optional.empty();
  }

  /** Returns a note for each of {@link #emptyFiles}. */
  List<String> emptyFileNotes() {
    return emptyFiles.stream()
        .map(it -> it + " is missing: an empty file is made. Fill it in, and apply the stack.")
        .toList();
  }

  private void demand(Path path, String target) {
    if (path.startsWith(folder)
        && FILE.matcher(path.toString()).matches()
        && FILE.matcher(target).matches()) {
      String name = folder.relativize(path).toString();
      if (!isFile.test(name) && !isThere.test(path)) {
        emptyFiles.add(name);
      }
    }
  }

  private static Path path(String source, Path base) {
    String home =
        source.equals("~") || source.startsWith("~/") ? HOME + source.substring(1) : source;
    return base.resolve(home.replace("\0", "")).normalize();
  }

  private String source(Path path) {
    Optional<Path> moved = former.moved(path, folder);
    if (moved.isPresent()) {
      notes.add("%s was in the stack's folder, and is now %s.".formatted(path, moved.get()));
      return moved.get().toString();
    }
    boolean system = path.getNameCount() == 0 || SYSTEM.stream().anyMatch(path::startsWith);
    if (system || exceptions.reach(path)) {
      return path.toString();
    }
    Path own = own(path);
    if (isThere.test(path) && !isThere.test(own)) {
      return path.toString();
    }
    String name = path.getFileName().toString();
    if (isFile.test(name)) {
      notes.add(path + " is the stack's file " + name + ".");
      return folder.resolve(name).toString();
    }
    notes.add(
        "%s is not on this node: its files are in the stack's folder, in %s. To use %s, move them there, and allow bind:%s."
            .formatted(path, folder.relativize(own), path, path));
    return own.toString();
  }

  private Path own(Path path) {
    return folder.resolve("folders").resolve(path.toString().substring(1));
  }

  private static Yaml with(Yaml entry, Mount mount, String source) {
    if (entry instanceof Yaml.Fields fields) {
      Map<String, Yaml.Field> changed = new LinkedHashMap<>(fields.fields());
      changed.put("source", new Yaml.Field(fields.line(), Yaml.quoted(source)));
      return new Yaml.Fields(fields.line(), changed);
    }
    String rest = Yaml.text(entry).orElse("").substring(mount.source().length());
    return new Yaml.Scalar(entry.line(), source + rest, false);
  }

  private static Yaml readOnly(Yaml entry, Mount mount) {
    if (entry instanceof Yaml.Fields fields) {
      Map<String, Yaml.Field> changed = new LinkedHashMap<>(fields.fields());
      changed.put("read_only", new Yaml.Field(fields.line(), Yaml.plain("true")));
      return new Yaml.Fields(fields.line(), changed);
    }
    return new Yaml.Scalar(entry.line(), mount.source() + ":" + mount.target() + ":ro", false);
  }
}
