package community.cloudy.containers.compose;

import community.cloudy.containers.policy.Yaml;
import java.util.List;

/**
 * Rewrites the relative paths of a Compose file in another directory, so that they lead to the same
 * files from the stack's folder.
 */
final class Rebased {
  private final String directory;

  private Rebased(String directory) {
    this.directory = directory;
  }

  /** Returns {@code root}, whose paths are relative to {@code directory}. */
  static Yaml.Fields of(String directory, Yaml.Fields root) {
    if (directory.isEmpty()) {
      return root;
    }
    Rebased rebased = new Rebased(directory);
    Yaml whole = Each.at(root, "services", all -> Each.field(all, rebased::service));
    whole = Each.at(whole, "volumes", all -> Each.field(all, rebased::boundVolume));
    for (String part : List.of("secrets", "configs")) {
      whole =
          Each.at(whole, part, all -> Each.field(all, it -> Each.at(it, "file", rebased::path)));
    }
    return (Yaml.Fields) whole;
  }

  /** Gives each build without a context that of its project, once no override can name one. */
  static Yaml.Fields withContexts(String directory, Yaml.Fields root) {
    Rebased rebased = new Rebased(directory);
    return directory.isEmpty()
        ? root
        : (Yaml.Fields)
            Each.at(
                root,
                "services",
                all -> Each.field(all, it -> Each.at(it, "build", rebased::withContext)));
  }

  private Yaml withContext(Yaml value) {
    return value instanceof Yaml.Fields build && build.get("context").isEmpty()
        ? Each.with(build, "context", new Yaml.Scalar(build.line(), "./" + directory, false))
        : value;
  }

  private Yaml service(Yaml service) {
    Yaml moved = Each.at(service, "volumes", all -> Each.map(all, this::mount));
    moved = Each.at(moved, "build", build -> Each.at(path(build), "context", this::path));
    return Each.at(
        moved, "env_file", all -> Each.map(all, it -> Each.at(path(it), "path", this::path)));
  }

  /** In the short syntax, a source without a dot at its beginning is a volume or absolute. */
  private Yaml mount(Yaml entry) {
    if (entry instanceof Yaml.Fields fields) {
      return fields.text("type").orElse("").equals("bind")
          ? Each.at(fields, "source", this::path)
          : entry;
    }
    return Yaml.text(entry).orElse("").startsWith(".") ? path(entry) : entry;
  }

  private Yaml boundVolume(Yaml value) {
    return value instanceof Yaml.Fields volume
            && volume.object("driver_opts").text("o").orElse("").startsWith("bind")
        ? Each.at(volume, "driver_opts", options -> Each.at(options, "device", this::path))
        : value;
  }

  /** Moves a path, with what may follow it after a colon; an address or a full path stays. */
  private Yaml path(Yaml value) {
    String text = Yaml.text(value).orElse("/");
    if (text.startsWith("/") || text.startsWith("~") || text.contains("://")) {
      return value;
    }
    int end = text.indexOf(':') < 0 ? text.length() : text.indexOf(':');
    String moved = RelativePaths.resolve(directory, text.substring(0, end));
    String dotted = (moved + "/").startsWith("../") ? moved : "./" + moved;
    return new Yaml.Scalar(value.line(), dotted + text.substring(end), false);
  }
}
