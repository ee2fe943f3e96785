package community.cloudy.containers.data;

import community.cloudy.containers.policy.Mount;
import community.cloudy.containers.policy.Yaml;
import java.nio.file.Path;
import java.util.List;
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
}
