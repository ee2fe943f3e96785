package community.cloudy.containers.compose;

import community.cloudy.base.Message;
import community.cloudy.containers.policy.MergedModel;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Refusal;
import community.cloudy.containers.policy.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The files that Compose opens for a service, before any rule could see their names: they must be
 * in the stack's folder. What the installed Compose would misread in them is set in {@code
 * environment} instead.
 */
final class ServiceEnvFiles {
  private final MergedModel source;
  private final Function<String, Optional<String>> reader;
  private final Variables variables;
  private final boolean classic;
  private final Set<Refusal> refusals = new LinkedHashSet<>();
  private final Map<String, Optional<String>> texts = new HashMap<>();
  private int copied;

  private ServiceEnvFiles(
      MergedModel source,
      Function<String, Optional<String>> reader,
      Variables variables,
      boolean classic) {
    this.source = source;
    this.reader = reader;
    this.variables = variables;
    this.classic = classic;
  }

  /**
   * Returns the model in which each {@code env_file} is a list of paths that exist.
   *
   * @param classic whether Compose 1 reads them, which knows no variables of the project there
   * @throws PolicyException if one is missing or elsewhere
   */
  static Yaml.Fields checked(
      MergedModel source,
      Function<String, Optional<String>> reader,
      Variables variables,
      boolean classic) {
    ServiceEnvFiles files = new ServiceEnvFiles(source, reader, variables, classic);
    Yaml model = Each.at(source.model(), "services", all -> Each.field(all, files::service));
    if (!files.refusals.isEmpty()) {
      throw new PolicyException(List.copyOf(files.refusals));
    }
    return (Yaml.Fields) model;
  }

  private Yaml service(Yaml value) {
    if (!(value instanceof Yaml.Fields service)) {
      return value;
    }
    service
        .get("label_file")
        .ifPresent(
            it -> refuse(it, Message.of("policy-label-file"), Message.of("fix-list-labels")));
    List<Yaml> paths = new ArrayList<>();
    Map<String, String> earlier = new HashMap<>();
    Map<String, Yaml.Field> set = new LinkedHashMap<>();
    for (Yaml entry : service.items("env_file")) {
      path(entry)
          .ifPresent(
              path -> {
                boolean raw = option(entry, "format").equals("raw");
                if (!raw) {
                  paths.add(new Yaml.Scalar(entry.line(), path, false));
                }
                read(entry, path, raw, earlier, set);
              });
    }
    Yaml.Fields listed =
        (Yaml.Fields) Each.at(service, "env_file", it -> new Yaml.Items(it.line(), paths));
    if (set.isEmpty()) {
      return listed;
    }
    service.get("environment").map(MergeRules::pairs).ifPresent(own -> set.putAll(own.fields()));
    return Each.with(listed, "environment", new Yaml.Fields(service.line(), set));
  }

  /** Notes a file's values in {@code earlier}, and in {@code set} those that Compose would miss. */
  private void read(
      Yaml entry,
      String path,
      boolean raw,
      Map<String, String> earlier,
      Map<String, Yaml.Field> set) {
    String text = text(path).orElse("");
    // Compose copies the file for each use, and could take gigabytes.
    copied += text.length() / ComposeLoader.CHARACTERS_A_VALUE;
    if (copied > ComposeLoader.MAX_COPIED) {
      refuse(entry, Message.of("yaml-files-repeat-too-much"), Message.of("fix-shorten"));
      throw new PolicyException(List.copyOf(refusals));
    }
    Function<String, Optional<String>> known =
        name -> Optional.ofNullable(earlier.get(name)).or(() -> variables.get(name));
    Map<String, String> values =
        raw ? EnvFile.raw(text) : variables.envFiles().ofService(path, text, known, classic);
    Map<String, String> alone =
        raw ? Map.of() : classic ? FormerSyntax.COMPOSE_1.read(text) : values;
    values.forEach(
        (name, value) -> {
          set.remove(name);
          if (!value.equals(alone.get(name))) {
            copied += value.length() / ComposeLoader.CHARACTERS_A_VALUE;
            set.put(
                name, new Yaml.Field(entry.line(), new Yaml.Scalar(entry.line(), value, false)));
          }
        });
    earlier.putAll(values);
  }

  private Optional<String> path(Yaml entry) {
    Optional<String> path =
        MergeRules.textOr(entry, "path")
            .flatMap(it -> RelativePaths.inside("", it))
            .filter(it -> !it.isEmpty());
    if (path.isPresent()
        && !texts.containsKey(path.get())
        && texts.size() + source.files().size() >= ComposeFiles.MAX_FILES) {
      Message reason = Message.of("policy-too-many-files", ComposeFiles.MAX_FILES);
      refuse(entry, reason, Message.of("fix-merge-files"));
      return Optional.empty();
    }
    Optional<String> found = path.filter(it -> text(it).isPresent());
    if (found.isEmpty() && !option(entry, "required").equalsIgnoreCase("false")) {
      path.ifPresentOrElse(
          it -> refuse(entry, Message.of("policy-file-missing", it), Message.of("fix-add-it")),
          () ->
              refuse(entry, Message.of("policy-file-outside"), Message.of("fix-move-file-inside")));
    }
    return found;
  }

  /** Remembers only files that exist: projects name many optional ones. */
  private Optional<String> text(String path) {
    Optional<String> text = texts.getOrDefault(path, Optional.empty()).or(() -> reader.apply(path));
    text.ifPresent(any -> texts.put(path, text));
    return text;
  }

  private static String option(Yaml entry, String key) {
    return Yaml.asFields(entry).flatMap(it -> it.text(key)).orElse("");
  }

  private void refuse(Yaml at, Message reason, Message remedy) {
    refusals.add(source.refusal(at.line(), reason, remedy));
  }
}
