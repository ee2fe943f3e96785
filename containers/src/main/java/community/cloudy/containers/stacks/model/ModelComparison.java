package community.cloudy.containers.stacks.model;

import community.cloudy.base.Message;
import community.cloudy.containers.Links;
import community.cloudy.containers.data.UnnamedVolumes;
import community.cloudy.containers.engine.Configuration;
import community.cloudy.containers.engine.ContainerDetail;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.ImageReference;
import community.cloudy.containers.engine.Mount.Kind;
import community.cloudy.containers.engine.Program;
import community.cloudy.containers.policy.Declared;
import community.cloudy.containers.policy.Mount;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.deploy.ServiceNames;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares the model of a project's files with its containers. No label tells of the shell's
 * variables or of files that were edited since, so only this finds what applying the files would
 * change. Messages name no values of variables or commands: they may be passwords.
 *
 * @param node the node's address
 */
public record ModelComparison(String stack, Yaml.Fields run, Engine engine, String node) {
  /** Returns what differs in what runs and with which data. */
  public List<Message> differences(List<ContainerDetail> containers) {
    return differences(containers, images(containers));
  }

  /**
   * Returns the same with the lesser settings, of which the node may change some after an adoption.
   */
  public List<Message> allDifferences(List<ContainerDetail> containers) {
    Map<String, Configuration> images = images(containers);
    return Stream.concat(
            differences(containers, images).stream(),
            containers.stream().filter(this::isExpected).flatMap(made -> settings(made, images)))
        .distinct()
        .toList();
  }

  private List<Message> differences(
      List<ContainerDetail> containers, Map<String, Configuration> images) {
    Stream<Message> counts =
        ServiceNames.expected(run).stream().flatMap(name -> count(name, containers).stream());
    return Stream.concat(containers.stream().flatMap(made -> differences(made, images)), counts)
        .distinct()
        .toList();
  }

  private Stream<Message> settings(ContainerDetail made, Map<String, Configuration> images) {
    Yaml.Fields service = service(name(made));
    Configuration own = engine.containers().configuration(made.id());
    Configuration image = images.getOrDefault(made.summary().imageId(), own);
    return Stream.of(
            new SettingsComparison(service, made, own, image).differing(),
            new HostComparison(service, made.hostConfig()).differing(),
            new NetworkComparison(service, made, own, joined(service)).differing(),
            Stream.of("runtime").filter(any -> Policy.hasOwnRuntime(made, engine::defaultRuntime)))
        .flatMap(Function.identity())
        .sorted()
        .map(key -> Message.of("adopt-key-differs", name(made), key));
  }

  private boolean isExpected(ContainerDetail made) {
    return ServiceNames.expected(run).contains(name(made));
  }

  /** Returns their images by id, without those that were removed. */
  private Map<String, Configuration> images(List<ContainerDetail> containers) {
    Map<String, Configuration> images = new HashMap<>();
    containers.stream()
        .map(it -> it.summary().imageId())
        .distinct()
        .forEach(id -> engine.images().configuration(id).ifPresent(it -> images.put(id, it)));
    return images;
  }

  /** Returns what else applying does: the policy moves ports, and services that ended run again. */
  public List<Message> notes(List<ContainerDetail> containers) {
    boolean up = containers.stream().anyMatch(it -> it.summary().state().isUp());
    return Stream.concat(
            containers.stream()
                .flatMap(
                    it ->
                        new PortComparison(name(it), service(name(it)), it.wantedPorts(), node)
                            .notes()),
            containers.stream()
                .filter(it -> up && isExpected(it) && !it.summary().state().isUp())
                .map(it -> Message.of("adopt-runs-again", name(it))))
        .distinct()
        .toList();
  }

  private Optional<Message> count(String name, List<ContainerDetail> containers) {
    String has = Long.toString(containers.stream().filter(it -> name(it).equals(name)).count());
    String wanted = service(name).text("scale").orElse("1");
    return Optional.of(Message.of("adopt-count-differs", name, has, wanted))
        .filter(any -> !has.equals(wanted));
  }

  private Stream<Message> differences(ContainerDetail made, Map<String, Configuration> images) {
    String name = name(made);
    if (!isExpected(made)) {
      return Stream.of(Message.of("adopt-service-dropped", name));
    }
    Yaml.Fields service = service(name);
    Program image =
        Optional.ofNullable(images.get(made.summary().imageId()))
            .map(Configuration::program)
            .orElse(made.program());
    return Stream.of(
            image(service, made).map(it -> Message.of("adopt-image-differs", name, it)).stream(),
            variables(service, made.program(), image)
                .map(it -> Message.of("adopt-variable-differs", name, it)),
            mounts(service, made).map(it -> Message.of("adopt-mount-differs", name, it)),
            new PortComparison(name, service, made.wantedPorts(), node).differences(),
            program(service, made.program(), image)
                .map(it -> Message.of("adopt-key-differs", name, it)),
            networks(service, made).map(it -> Message.of("adopt-network-dropped", name, it)))
        .flatMap(Function.identity());
  }

  private static String name(ContainerDetail made) {
    return made.summary().service();
  }

  private Yaml.Fields service(String name) {
    return run.object("services").object(name);
  }

  private static Optional<String> image(Yaml.Fields service, ContainerDetail made) {
    // The engine gives an id instead once the name belongs to a newer image.
    return Optional.of(made.summary().image())
        .filter(it -> !ImageReference.isId(it))
        .filter(it -> !service.text("image").orElse(it).equals(it));
  }

  private static Stream<String> variables(Yaml.Fields service, Program made, Program image) {
    Yaml.Fields written = service.object("environment");
    Set<String> names = new TreeSet<>(written.fields().keySet());
    names.addAll(made.environment().keySet());
    // Compose 1 adds it to a container that takes over anonymous volumes.
    names.remove("affinity:container");
    return names.stream()
        .filter(
            name ->
                !written
                    .text(name)
                    .orElse(image.environment().getOrDefault(name, ""))
                    .equals(made.environment().getOrDefault(name, "")));
  }

  private static Stream<String> program(Yaml.Fields service, Program made, Program image) {
    // An entrypoint of the service's own also ends the image's command.
    List<String> command = service.get("entrypoint").isPresent() ? List.of() : image.command();
    return Stream.of(
            differing(service, "entrypoint", image.entrypoint(), made.entrypoint()),
            differing(service, "command", command, made.command()),
            differing(
                service, "user", image.user().stream().toList(), made.user().stream().toList()))
        .flatMap(Optional::stream);
  }

  /** Compose 1 leaves a command as one text, so quotes and the ends of words are not compared. */
  private static Optional<String> differing(
      Yaml.Fields service, String key, List<String> fallback, List<String> made) {
    Function<List<String>, String> letters =
        words -> String.join("", words).replaceAll("[\\s\"'\\\\]", "");
    List<String> written = service.texts(key);
    boolean same =
        letters.apply(made).equals(letters.apply(written.isEmpty() ? fallback : written))
            || (written.isEmpty() && service.get(key).isPresent() && letters.apply(made).isEmpty());
    return same ? Optional.empty() : Optional.of(key);
  }

  /** Returns the paths in the container at which there would be other data. */
  private Stream<String> mounts(Yaml.Fields service, ContainerDetail made) {
    List<Mount> written =
        Stream.concat(
                service.items("volumes").stream().flatMap(it -> Mount.of(it).stream()),
                MountedFiles.secrets(run, service))
            .filter(it -> !it.source().isEmpty())
            .toList();
    Stream<String> missing =
        written.stream()
            .filter(wanted -> made.mounts().stream().noneMatch(it -> isSame(wanted, it)))
            .map(Mount::target);
    Stream<String> extra =
        made.mounts().stream()
            .filter(it -> it.kind() == Kind.BIND || it.kind() == Kind.VOLUME)
            .filter(it -> !UnnamedVolumes.isNameless(it.source()))
            .filter(it -> written.stream().noneMatch(wanted -> isSame(wanted, it)))
            .map(it -> it.target());
    return Stream.concat(missing, extra).map(it -> Path.of(it).normalize().toString());
  }

  private boolean isSame(Mount wanted, community.cloudy.containers.engine.Mount made) {
    String source =
        wanted.kind().equals("volume") ? realName("volumes", wanted.source()) : wanted.source();
    return Path.of(made.target()).normalize().equals(Path.of(wanted.target()).normalize())
        && real(made.source()).equals(real(source))
        && (wanted.readOnly() || !made.readOnly());
  }

  /** Returns the networks that the container would leave, as after {@code network connect}. */
  private Stream<String> networks(Yaml.Fields service, ContainerDetail made) {
    Set<String> joined = joined(service).keySet();
    return made.summary().networks().stream()
        .filter(it -> service.get("network_mode").isEmpty() && !joined.contains(it));
  }

  /** Returns the keys of the service's networks by the engine's names for them. */
  private Map<String, String> joined(Yaml.Fields service) {
    List<String> keys =
        Stream.concat(
                service.object("networks").fields().keySet().stream(),
                service.texts("networks").stream())
            .toList();
    Map<String, String> joined = new HashMap<>();
    (keys.isEmpty() ? List.of("default") : keys)
        .forEach(key -> joined.put(realName("networks", key), key));
    return joined;
  }

  private String realName(String part, String key) {
    Yaml.Fields fields = run.object(part).object(key);
    Declared declared = new Declared(key, fields);
    return declared.isExternal() || fields.text("name").isPresent()
        ? declared.name()
        : stack + "_" + key;
  }

  private static String real(String source) {
    return source.startsWith("/") ? Links.follow(Path.of(source)).toString() : source;
  }
}
