package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlWriter;
import community.cloudy.containers.stacks.deploy.ServiceNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Namespaces that a service has from another of its stack, such as the network of a tunnel.
 *
 * <p>Compose 1 looks for the other's container only among those that run, and gives the service a
 * network of its own where there is none: what is to go through the tunnel would go past it. So it
 * is told the container itself, once that is made.
 */
final class SharedSpaces {
  /** The kinds, as Compose and as the engine call them. */
  private static final Map<String, String> KEYS =
      Map.of("network_mode", "NetworkMode", "ipc", "IpcMode", "pid", "PidMode");

  private static final String SERVICE = "service:";
  private static final String CONTAINER = "container:";

  private final Engine engine;
  private final Compose compose;
  private final Projects projects;

  SharedSpaces(Engine engine, Compose compose, Projects projects) {
    this.engine = engine;
    this.compose = compose;
    this.projects = projects;
  }

  /** Returns the services whose namespaces {@code service} has, by the kind. */
  private static Map<String, String> of(Yaml.Fields service) {
    Map<String, String> spaces = new LinkedHashMap<>();
    for (String kind : KEYS.keySet()) {
      service
          .text(kind)
          .filter(mode -> mode.startsWith(SERVICE))
          .ifPresent(mode -> spaces.put(kind, mode.substring(SERVICE.length())));
    }
    return spaces;
  }

  /** Tells whether containers have the namespaces of others that they should have. */
  boolean areShared(List<Container> made, Yaml.Fields run) {
    Yaml.Fields services = run.object("services");
    return made.stream()
        .allMatch(container -> isSharing(container, of(services.object(container.service()))));
  }

  private boolean isSharing(Container container, Map<String, String> spaces) {
    if (spaces.isEmpty()) {
      return true;
    }
    Map<String, Object> made = engine.containers().inspect(container.id()).hostConfig();
    return spaces.keySet().stream()
        .allMatch(kind -> String.valueOf(made.get(KEYS.get(kind))).startsWith(CONTAINER));
  }

  /**
   * Returns the project of which Compose makes all containers as they are meant. Those whose
   * namespaces others have are made for that.
   *
   * @param model what {@code project} has as its file
   */
  Compose.Project named(Compose.Project project, Yaml.Fields model) {
    Set<String> alone = alone(model);
    if (!compose.isClassic() || alone.equals(ServiceNames.all(model))) {
      return project;
    }
    Path file = project.file().resolveSibling("share.yaml");
    Compose.Project named =
        new Compose.Project(project.name(), file, project.folder(), project.variables());
    Yaml.Fields now = model;
    while (!alone.equals(ServiceNames.all(model))) {
      write(file, now);
      compose.create(named, List.copyOf(alone));
      // What else is there by the name of a service is yet to be replaced.
      now = named(now, containers(project.name(), alone));
      Set<String> more = alone(now);
      if (more.equals(alone)) {
        throw new StackException(Code.INVALID, Message.of("namespace-cycle", project.name()));
      }
      alone = more;
    }
    write(file, now);
    return named;
  }

  /** Returns the services that have no namespace of another. */
  private static Set<String> alone(Yaml.Fields model) {
    Yaml.Fields services = model.object("services");
    return Set.copyOf(
        services.fields().keySet().stream()
            .filter(name -> of(services.object(name)).isEmpty())
            .toList());
  }

  private Map<String, String> containers(String project, Set<String> services) {
    Map<String, String> ids = new LinkedHashMap<>();
    for (Container container : projects.containers(project)) {
      if (services.contains(container.service())) {
        ids.putIfAbsent(container.service(), container.id());
      }
    }
    return ids;
  }

  /** Returns the model with containers in place of the services that have one. */
  private static Yaml.Fields named(Yaml.Fields model, Map<String, String> containers) {
    Map<String, Yaml.Field> services = new LinkedHashMap<>();
    model
        .object("services")
        .fields()
        .forEach((name, it) -> services.put(name, field(it.line(), service(it, containers))));
    Map<String, Yaml.Field> whole = new LinkedHashMap<>(model.fields());
    whole.put("services", field(model.line(), new Yaml.Fields(model.line(), services)));
    return new Yaml.Fields(model.line(), whole);
  }

  private static Yaml.Fields service(Yaml.Field service, Map<String, String> containers) {
    Yaml.Fields before = (Yaml.Fields) service.value();
    Map<String, Yaml.Field> fields = new LinkedHashMap<>(before.fields());
    of(before)
        .forEach(
            (kind, other) ->
                Optional.ofNullable(containers.get(other))
                    .map(id -> new Yaml.Scalar(service.line(), CONTAINER + id, false))
                    .ifPresent(mode -> fields.put(kind, field(service.line(), mode))));
    return new Yaml.Fields(service.line(), fields);
  }

  private static Yaml.Field field(int line, Yaml value) {
    return new Yaml.Field(line, value);
  }

  private static void write(Path file, Yaml.Fields model) {
    try {
      byte[] text = YamlWriter.write(model).getBytes(StandardCharsets.UTF_8);
      StackFolder.write(file, text, "rw-------");
    } catch (IOException e) {
      throw new StackException(
          Code.STORAGE, Message.of("not-written", file, FileTrouble.message(e)), e);
    }
  }
}
