package community.cloudy.containers.compose;

import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Source;
import community.cloudy.containers.policy.Yaml;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A Compose file of today such that every Compose since 1.29 reads the same in it. */
public final class CommonForm {
  private static final Set<String> DROPPED = Set.of("name", "version");

  private final Path folder;
  private final Variables variables;
  private final HostFolders folders;
  private final Predicate<String> isFile;
  private final Predicate<Path> isThere;
  private final boolean classic;
  private final Map<String, byte[]> made = new TreeMap<>();

  /**
   * Creates it for a stack.
   *
   * @param folder the stack's
   * @param isThere tells whether a path exists on this node
   * @param isFile tells whether the stack has a file of this name
   * @param classic whether Compose 1 will read it, which does not know all of what 2 does
   */
  public CommonForm(
      Path folder,
      Exceptions exceptions,
      Variables variables,
      Predicate<Path> isThere,
      Predicate<String> isFile,
      boolean classic) {
    this.folder = folder;
    this.classic = classic;
    this.variables = variables;
    this.isFile = isFile;
    this.isThere = isThere;
    folders = new HostFolders(folder, exceptions, isThere, isFile);
  }

  /** Returns what the person should know of it, a sentence each. */
  public List<String> notes() {
    return folders.notes();
  }

  /** Returns files that others have within the Compose file, by their path in the folder. */
  public Map<String, byte[]> made() {
    folders.emptyFiles().forEach(file -> made.putIfAbsent(file, new byte[0]));
    return made;
  }

  /** Returns what Compose is given of {@code file}. */
  public Yaml.Fields of(String file, Yaml.Fields root) {
    Map<String, Yaml.Field> whole = new LinkedHashMap<>();
    Merges.unfolded(root)
        .fields()
        .forEach(
            (part, field) -> {
              boolean silent = DROPPED.contains(part) || part.startsWith("x-");
              if (!silent && !Yaml.isNull(field.value())) {
                whole.put(part, new Yaml.Field(field.line(), variables.fill(file, field.value())));
              }
            });
    Yaml.Fields filled = new Yaml.Fields(root.line(), whole);
    Path base = folder.resolve(file).normalize().resolveSibling("").normalize();
    ServiceForm form =
        new ServiceForm(
            file, filled.object("services"), folders, base, isFile, profiles(), classic);
    replace(whole, "services", services -> Each.field(services, form::of));
    replace(whole, "configs", configs -> files(file, "configs", configs));
    replace(whole, "secrets", secrets -> files(file, "secrets", secrets));
    replace(whole, "networks", networks -> Each.field(networks, CommonForm::network));
    return new Yaml.Fields(root.line(), whole);
  }

  /** What a variable says is a text, of which Compose 1 does not make each flag. */
  private static Yaml network(Yaml value) {
    if (!(Each.without(value, Set.of("enable_ipv4")) instanceof Yaml.Fields network)) {
      return value;
    }
    Map<String, Yaml.Field> fields = new LinkedHashMap<>(network.fields());
    for (String flag : List.of("attachable", "enable_ipv6", "external", "internal")) {
      replace(fields, flag, ServiceForm::flag);
    }
    return new Yaml.Fields(network.line(), fields);
  }

  private static void replace(
      Map<String, Yaml.Field> whole, String part, java.util.function.UnaryOperator<Yaml> change) {
    whole.computeIfPresent(
        part, (name, field) -> new Yaml.Field(field.line(), change.apply(field.value())));
  }

  private Set<String> profiles() {
    return Set.copyOf(List.of(variables.get("COMPOSE_PROFILES").orElse("").split("\\s*,\\s*", -1)));
  }

  /** Writes the file of a secret that is not there, if that is a password. */
  private void makePassword(String file, String name, String path) {
    String local = path.startsWith("/") ? "" : Source.beside(file, path);
    if (!local.isEmpty() && !isFile.test(local) && !isThere.test(folder.resolve(local))) {
      variables
          .password(name)
          .ifPresent(text -> made.putIfAbsent(local, text.getBytes(StandardCharsets.UTF_8)));
    }
  }

  private Optional<String> variable(String file, int line, String name) {
    return Yaml.text(variables.fill(file, new Yaml.Scalar(line, "${" + name + "}", false)));
  }

  /** Writes what stands in the Compose file itself, or in a variable, to a file. */
  private Yaml files(String file, String part, Yaml declared) {
    if (!(declared instanceof Yaml.Fields all)) {
      return declared;
    }
    Map<String, Yaml.Field> changed = new LinkedHashMap<>(all.fields());
    for (String key : all.fields().keySet()) {
      Yaml.Fields one = all.object(key);
      Optional<String> text =
          one.text("content")
              .or(() -> one.text("environment").flatMap(name -> variable(file, one.line(), name)));
      one.text("file").ifPresent(path -> makePassword(file, key, path));
      if (text.isPresent() && key.matches("[A-Za-z0-9][A-Za-z0-9_.-]*")) {
        String path = "./" + part + "/" + key;
        made.put(Source.beside(file, path), text.get().getBytes(StandardCharsets.UTF_8));
        Yaml there = new Yaml.Scalar(one.line(), path, false);
        Map<String, Yaml.Field> fields = Map.of("file", new Yaml.Field(one.line(), there));
        changed.put(key, new Yaml.Field(one.line(), new Yaml.Fields(one.line(), fields)));
      }
    }
    return new Yaml.Fields(all.line(), changed);
  }
}
