package community.cloudy.containers.compose;

import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.MergedModel;
import community.cloudy.containers.policy.Yaml;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A project of today as one file, such that every Compose since 1.29 reads the same in it. */
public final class CommonForm {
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
    return Stream.concat(folders.notes().stream(), variables.envFiles().notes().stream()).toList();
  }

  /** Returns the notes on missing files that are made empty, which are not among {@link #notes}. */
  public List<String> emptyFileNotes() {
    return folders.emptyFileNotes();
  }

  /** Returns files that others have within the Compose file, by their path in the folder. */
  public Map<String, byte[]> made() {
    folders.emptyFiles().forEach(file -> made.putIfAbsent(file, new byte[0]));
    return made;
  }

  /**
   * Returns what Compose is given of the project of {@code main}. It names no other file than those
   * of {@code env_file}, which were read.
   *
   * @param reader gives a file of the stack's folder by its relative path; empty if there is none
   * @throws community.cloudy.containers.policy.PolicyException if its files cannot be merged
   */
  public MergedModel read(String main, Function<String, Optional<String>> reader) {
    MergedModel started = Profiles.selected(ComposeLoader.load(main, reader, variables), variables);
    variables.forgetUnused(started);
    reader.apply(FormerFolders.NAME).map(FormerFolders::read).ifPresent(folders::follow);
    MergedModel checked =
        started.with(ServiceEnvFiles.checked(started, reader, variables, classic));
    return checked.with(common(checked));
  }

  /** Returns a kept model as Compose 1 reads it, whichever Compose has printed it. */
  public static Yaml.Fields forClassic(Yaml.Fields model) {
    return (Yaml.Fields)
        Each.at(model, "services", services -> Each.field(services, ServiceForm::forClassic));
  }

  /** Returns the build contexts in the stack's folder: Compose checks that they exist. */
  public static List<String> contexts(MergedModel source) {
    Yaml.Fields services = source.model().object("services");
    return services.fields().keySet().stream()
        .flatMap(name -> services.object(name).get("build").stream())
        .flatMap(build -> MergeRules.textOr(build, "context").stream())
        .flatMap(path -> RelativePaths.inside("", path).stream())
        .toList();
  }

  Yaml.Fields common(MergedModel source) {
    ServiceForm form =
        new ServiceForm(source.model().object("services"), folders, folder, isFile, classic);
    Yaml whole = Each.at(source.model(), "services", services -> Each.field(services, form::of));
    whole = Each.at(whole, "configs", configs -> files(source, "configs", configs));
    whole = Each.at(whole, "secrets", secrets -> files(source, "secrets", secrets));
    return (Yaml.Fields) Each.at(whole, "networks", all -> Each.field(all, CommonForm::network));
  }

  /** What a variable says is a text, of which Compose 1 does not make each flag. */
  private static Yaml network(Yaml value) {
    Yaml network = Each.without(value, Set.of("enable_ipv4"));
    for (String flag : List.of("attachable", "enable_ipv6", "external", "internal")) {
      network = Each.at(network, flag, ServiceForm::flag);
    }
    return network;
  }

  /** Writes the file of a secret that is not there, if that is a password. */
  private void makePassword(String name, String path) {
    String local = RelativePaths.inside("", path).orElse("");
    if (!local.isEmpty() && !isFile.test(local) && !isThere.test(folder.resolve(local))) {
      variables
          .password(name)
          .ifPresent(text -> made.putIfAbsent(local, text.getBytes(StandardCharsets.UTF_8)));
    }
  }

  /** Writes what stands in the Compose file itself, or in a variable, to a file. */
  private Yaml files(MergedModel source, String part, Yaml declared) {
    if (!(declared instanceof Yaml.Fields all)) {
      return declared;
    }
    Map<String, Yaml.Field> changed = new LinkedHashMap<>(all.fields());
    for (String key : all.fields().keySet()) {
      Yaml.Fields one = all.object(key);
      Optional<String> text = one.text("content");
      one.text("file").ifPresent(path -> makePassword(key, path));
      if (text.isPresent() && key.matches("[A-Za-z0-9][A-Za-z0-9_.-]*")) {
        String directory = RelativePaths.parent(source.place(one.line()).file());
        String path = RelativePaths.resolve(directory, part + "/" + key);
        made.put(path, text.get().getBytes(StandardCharsets.UTF_8));
        Yaml there = new Yaml.Scalar(one.line(), "./" + path, false);
        Map<String, Yaml.Field> fields = Map.of("file", new Yaml.Field(one.line(), there));
        changed.put(key, new Yaml.Field(one.line(), new Yaml.Fields(one.line(), fields)));
      }
    }
    return new Yaml.Fields(all.line(), changed);
  }
}
