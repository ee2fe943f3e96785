package community.cloudy.containers.data;

import community.cloudy.containers.Links;
import community.cloudy.containers.engine.Volume;
import community.cloudy.containers.policy.Mount;
import community.cloudy.containers.policy.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Folders of the node that a stack's containers see, directly or as volumes. */
public final class HostData {
  private HostData() {}

  /**
   * Returns them.
   *
   * @param run what is executed
   */
  public static Set<Path> folders(Yaml.Fields run) {
    return folders(run, mount -> true);
  }

  /** Returns them without those that are bound read-only. */
  public static Set<Path> writable(Yaml.Fields run) {
    return folders(run, mount -> !mount.readOnly());
  }

  private static Set<Path> folders(Yaml.Fields run, Predicate<Mount> counts) {
    Set<Path> folders = new TreeSet<>();
    Yaml.Fields services = run.object("services");
    for (String service : services.fields().keySet()) {
      for (Mount mount : UnnamedVolumes.mounts(services.object(service))) {
        if (mount.kind().equals("bind") && mount.source().startsWith("/") && counts.test(mount)) {
          folders.add(Path.of(mount.source()).normalize());
        }
      }
    }
    folders.addAll(ofVolumes(run));
    return folders;
  }

  /** Returns only those that volumes are bound to. */
  public static Set<Path> ofVolumes(Yaml.Fields run) {
    Set<Path> folders = new TreeSet<>();
    Yaml.Fields volumes = run.object("volumes");
    for (String volume : volumes.fields().keySet()) {
      Yaml.Fields options = volumes.object(volume).object("driver_opts");
      boolean bound = List.of(options.text("o").orElse("").split(",")).contains("bind");
      options
          .text("device")
          .filter(device -> bound && device.startsWith("/"))
          .ifPresent(device -> folders.add(Path.of(device).normalize()));
    }
    return folders;
  }

  /** Returns the folder that a volume with these driver options is bound to. */
  public static Optional<Path> device(Map<String, String> options) {
    return Optional.ofNullable(options.get("device"))
        .filter(it -> it.startsWith("/") && options.getOrDefault("o", "").contains("bind"))
        .map(Path::of);
  }

  /** Returns the same, unless it is the stack's alone: in its folder, or one that the node made. */
  public static Optional<Path> shared(Volume volume, Path home) {
    return device(volume.options())
        .filter(it -> Moved.folder(volume).isEmpty() && Moved.disk(it).isEmpty())
        .filter(it -> !Links.followIfSeen(it).startsWith(Links.followIfSeen(home)));
  }
}
