package community.cloudy.containers.stacks.model;

import community.cloudy.containers.data.DeclaredMounts;
import community.cloudy.containers.policy.Mount;
import community.cloudy.containers.policy.Yaml;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Files of a stack that its containers mount, one by one. A container keeps the file that it was
 * made with, whatever takes its name since: so each service has a label that changes with them, and
 * whoever makes containers makes it anew.
 */
public final class MountedFiles {
  /** The label; what it says means nothing. */
  static final String LABEL = "cloudy.files";

  private final Path folder;
  private final Function<String, Optional<byte[]>> reader;

  /** Looks at those in {@code folder}, of which {@code reader} gives files and nothing else. */
  public MountedFiles(Path folder, Function<String, Optional<byte[]>> reader) {
    this.folder = folder;
    this.reader = reader;
  }

  /** Returns {@code run} with the labels, each the {@code hash} of a service's files. */
  public Yaml.Fields labelled(Yaml.Fields run, Function<Map<String, byte[]>, String> hash) {
    Yaml.Fields services = run.object("services");
    Map<String, Yaml.Field> changed = new LinkedHashMap<>(services.fields());
    for (String name : services.fields().keySet()) {
      TreeMap<String, byte[]> mounted = new TreeMap<>();
      sources(run, name)
          .map(Path::of)
          .filter(path -> path.startsWith(folder) && !path.equals(folder))
          .map(path -> folder.relativize(path).toString())
          .forEach(file -> reader.apply(file).ifPresent(bytes -> mounted.put(file, bytes)));
      if (!mounted.isEmpty()) {

        changed.put(name, new Yaml.Field(0, labelled(services.object(name), hash.apply(mounted))));
      }
    }
    Map<String, Yaml.Field> whole = new LinkedHashMap<>(run.fields());
    whole.put("services", new Yaml.Field(0, new Yaml.Fields(0, changed)));
    return new Yaml.Fields(0, whole);
  }

  private static Stream<String> sources(Yaml.Fields run, String service) {
    Stream<String> volumes =
        new DeclaredMounts(run)
            .of(service).stream().filter(mount -> mount.kind().equals("bind")).map(Mount::source);
    return Stream.concat(
        volumes, secrets(run, run.object("services").object(service)).map(Mount::source));
  }

  /** Returns the mounts that Compose makes of a service's secrets. */
  static Stream<Mount> secrets(Yaml.Fields run, Yaml.Fields service) {
    return service.items("secrets").stream().flatMap(use -> secret(run, use).stream());
  }

  /** Compose binds a secret's file, by default under the secret's name. */
  private static Optional<Mount> secret(Yaml.Fields run, Yaml use) {
    String place = Mount.fileTarget("secrets", use);
    return run.object("secrets")
        .object(Mount.fileSource(use))
        .text("file")
        .map(file -> new Mount("bind", file, place, List.of("ro"), Optional.empty()));
  }

  private static Yaml labelled(Yaml.Fields service, String hash) {
    Map<String, Yaml.Field> fields = new LinkedHashMap<>(service.fields());
    Yaml labels;
    if (service.get("labels").orElse(null) instanceof Yaml.Items items) {
      List<Yaml> all = new java.util.ArrayList<>(items.items());
      all.add(Yaml.quoted(LABEL + "=" + hash));
      labels = new Yaml.Items(0, all);
    } else {
      Map<String, Yaml.Field> all = new LinkedHashMap<>(service.object("labels").fields());
      all.put(LABEL, new Yaml.Field(0, Yaml.quoted(hash)));
      labels = new Yaml.Fields(0, all);
    }
    fields.put("labels", new Yaml.Field(0, labels));
    return new Yaml.Fields(0, fields);
  }
}
