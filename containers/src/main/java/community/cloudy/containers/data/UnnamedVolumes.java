package community.cloudy.containers.data;

import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.engine.Volume;
import community.cloudy.containers.policy.Yaml;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Volumes to which nobody gave a name: those that an image asks for, and those of which a Compose
 * file says only where they are seen. The engine gives each container new ones, so that data would
 * stay behind whenever a container is made anew. Here they get names, by service and path.
 *
 * <p>A service of several containers keeps them as they are: one volume for all would have them
 * write into each other's files. {@link ScaledVolumes} hands their data on.
 */
public final class UnnamedVolumes {
  private static final String NAMELESS = "[0-9a-f]{64}";

  private UnnamedVolumes() {}

  /** Tells whether the engine made up the name of what is mounted. */
  static boolean isNameless(Mount mount) {
    return mount.kind() == Mount.Kind.VOLUME && isNameless(mount.source());
  }

  public static boolean isNameless(String volume) {
    return volume.matches(NAMELESS);
  }

  /** Returns the name in the Compose file of what a service sees at {@code target}. */
  public static String key(String service, String target) {
    String plain = plain(target);
    // Two paths that read alike stay two volumes.
    String mark =
        plain.matches("[a-zA-Z0-9/-]+") ? "" : "-" + Integer.toHexString(plain.hashCode());
    return service + plain.replaceAll("[^a-zA-Z0-9-]+", ".") + mark;
  }

  /** Returns what a service has mounted, as far as it is written in a form this node knows. */
  public static List<community.cloudy.containers.policy.Mount> mounts(Yaml.Fields service) {
    return entries(service).stream()
        .flatMap(entry -> community.cloudy.containers.policy.Mount.of(entry).stream())
        .toList();
  }

  private static List<Yaml> entries(Yaml.Fields service) {
    return service.get("volumes").orElse(null) instanceof Yaml.Items items
        ? items.items()
        : List.of();
  }

  /** Returns the names that the engine made up of volumes which {@code run} goes on using. */
  static Map<String, String> kept(Yaml.Fields run) {
    Map<String, String> kept = new TreeMap<>();
    Yaml.Fields volumes = run.object("volumes");
    for (String key : volumes.fields().keySet()) {
      volumes
          .object(key)
          .text("name")
          .filter(UnnamedVolumes::isNameless)
          .ifPresent(name -> kept.put(key, name));
    }
    return kept;
  }

  /**
   * Returns the volumes that the engine named and a stack uses, by {@link #key}.
   *
   * @param before what was executed last
   */
  public static Map<String, String> used(Engine engine, String stack, Yaml.Fields before) {
    Map<String, String> used = new TreeMap<>(kept(before));
    if (!used.isEmpty()) {
      Set<String> there =
          engine.volumes().list().stream().map(Volume::name).collect(Collectors.toSet());
      used.values().retainAll(there);
    }
    for (Container container : engine.containers().list(Map.of(ComposeLabels.PROJECT, stack))) {
      String service = container.instance();
      for (Mount mount : engine.containers().inspect(container.id()).mounts()) {
        if (isNameless(mount)) {
          used.putIfAbsent(key(service, mount.target()), mount.source());
        }
      }
    }
    return used;
  }

  /** Returns a model that declares them, so that they outlast the containers; empty if it does. */
  public static Optional<Yaml.Fields> declared(Engine engine, String stack, Yaml.Fields run) {
    Yaml.Fields volumes = run.object("volumes");
    Map<String, String> used = used(engine, stack, run);
    used.entrySet().removeAll(kept(run).entrySet());
    for (Map.Entry<String, String> it : used.entrySet()) {
      volumes = volumes.with(it.getKey(), volume(it.getValue()).value());
    }
    return used.isEmpty() ? Optional.empty() : Optional.of(run.with("volumes", volumes));
  }

  /**
   * Gives them names.
   *
   * @param model what is to be executed
   * @param paths returns where the image of a service asks for volumes
   * @param used volumes that the engine named and the stack's containers have, by {@link #key}:
   *     they are used on, with their data, and stay declared where no service mounts them
   */
  public static Yaml.Fields named(
      Yaml.Fields model, Function<String, Set<String>> paths, Map<String, String> used) {
    Yaml.Fields services = model.object("services");
    Map<String, Yaml.Field> changed = new LinkedHashMap<>(services.fields());
    Map<String, Yaml.Field> volumes = new LinkedHashMap<>(model.object("volumes").fields());
    Map<String, String> left = new TreeMap<>(used);
    for (String name : services.fields().keySet()) {
      Yaml.Fields service = services.object(name);
      Set<String> targets = unnamed(service, paths.apply(name));
      if (!isScaled(service)) {
        for (String target : targets) {
          left.remove(key(name, target));
          volumes.putIfAbsent(key(name, target), volume(used.get(key(name, target))));
        }
        changed.put(name, new Yaml.Field(0, with(name, service, targets)));
      }
    }
    // Nothing else says whose they are, and a rollback needs them.
    left.forEach((key, name) -> volumes.putIfAbsent(key, volume(name)));
    Map<String, Yaml.Field> whole = new LinkedHashMap<>(model.fields());
    whole.put("services", new Yaml.Field(0, new Yaml.Fields(0, changed)));
    if (!volumes.isEmpty()) {
      whole.put("volumes", new Yaml.Field(0, new Yaml.Fields(0, volumes)));
    }
    return new Yaml.Fields(0, whole);
  }

  static boolean isScaled(Yaml.Fields service) {
    return !service.text("scale").orElse("1").equals("1");
  }

  private static Set<String> unnamed(Yaml.Fields service, Set<String> ofImage) {
    Set<String> taken = new HashSet<>();
    Set<String> targets = new java.util.TreeSet<>();
    ofImage.forEach(path -> targets.add(plain(path)));
    for (community.cloudy.containers.policy.Mount mount : mounts(service)) {
      boolean nameless = mount.kind().equals("volume") && mount.source().isEmpty();
      (nameless ? targets : taken).add(plain(mount.target()));
    }
    tmpfs(service).forEach(path -> taken.add(plain(path)));
    targets.removeAll(taken);
    return targets;
  }

  private static List<String> tmpfs(Yaml.Fields service) {
    Optional<Yaml> value = service.get("tmpfs");
    List<Yaml> all =
        value.orElse(null) instanceof Yaml.Items items
            ? items.items()
            : value.map(List::of).orElse(List.of());
    return all.stream()
        .flatMap(item -> Yaml.text(item).stream())
        .map(text -> text.replaceFirst(":.*", ""))
        .toList();
  }

  private static String plain(String path) {
    return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  private static Yaml.Field volume(@org.jspecify.annotations.Nullable String used) {
    Map<String, Yaml.Field> fields = new LinkedHashMap<>();
    if (used != null) {
      fields.put("name", new Yaml.Field(0, Yaml.quoted(used)));
      fields.put("external", new Yaml.Field(0, Yaml.plain("true")));
    }
    return new Yaml.Field(0, new Yaml.Fields(0, fields));
  }

  private static Yaml.Fields with(String name, Yaml.Fields service, Set<String> targets) {
    if (targets.isEmpty()) {
      return service;
    }
    List<Yaml> entries = new ArrayList<>();
    for (Yaml entry : entries(service)) {
      boolean nameless =
          community.cloudy.containers.policy.Mount.of(entry)
              .filter(mount -> mount.kind().equals("volume") && mount.source().isEmpty())
              .isPresent();
      if (!nameless) {
        entries.add(entry);
      }
    }
    targets.forEach(target -> entries.add(Yaml.quoted(key(name, target) + ":" + target)));
    Map<String, Yaml.Field> fields = new LinkedHashMap<>(service.fields());
    fields.put("volumes", new Yaml.Field(0, new Yaml.Items(0, entries)));
    return new Yaml.Fields(0, fields);
  }
}
