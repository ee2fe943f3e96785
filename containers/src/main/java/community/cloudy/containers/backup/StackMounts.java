package community.cloudy.containers.backup;

import community.cloudy.containers.apps.App;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.UnnamedVolumes;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.engine.Volume;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What Docker says that a stack's containers may write, whether they run or are stopped. */
final class StackMounts {
  private final String stack;
  private final Map<String, Volume> volumes = new HashMap<>();
  private final Map<String, String> anonymousByKey = new HashMap<>();
  private final Set<MountSource> writable = new LinkedHashSet<>();

  StackMounts(Engine engine, String stack, Optional<App> app) {
    this.stack = stack;
    engine.volumes().list().forEach(it -> volumes.put(it.name(), it));
    for (Container container : engine.containers().list(Map.of(ComposeLabels.PROJECT, stack))) {
      for (Mount mount : engine.containers().inspect(container.id()).mounts()) {
        if (mount.kind() == Mount.Kind.BIND && !mount.readOnly()) {
          writable.add(MountSource.of(Path.of(mount.source())));
        } else if (mount.kind() == Mount.Kind.VOLUME) {
          add(
              volumes.computeIfAbsent(mount.source(), engine.volumes()::inspect),
              container,
              mount,
              app);
        }
      }
    }
  }

  private void add(Volume volume, Container container, Mount mount, Optional<App> app) {
    boolean anonymous = UnnamedVolumes.isNameless(volume.name());
    String key =
        anonymous
            ? UnnamedVolumes.key(container.service(), mount.target())
            : volume.labels().getOrDefault(ComposeLabels.VOLUME, volume.name());
    if (anonymous) {
      anonymousByKey.put(key, volume.name());
    }
    boolean own = anonymous || stack.equals(volume.labels().get(ComposeLabels.PROJECT));
    boolean unlisted = own && app.isPresent() && !app.get().backup().volumes().contains(key);
    if (!mount.readOnly() && !unlisted && !"tmpfs".equals(volume.options().get("type"))) {
      writable.add(MountSource.of(volume));
    }
  }

  /** Returns them without memory, and without the volumes that the app does not count as data. */
  Set<MountSource> writable() {
    return writable;
  }

  /** Returns where a part of a backup says that it is from, as {@link MountSource#real} does. */
  Path origin(Manifest.Data part, Path home) {
    if (part.volume().equals(Place.STACK_FOLDER)) {
      return home;
    }
    if (part.shared().startsWith("/")) {
      return MountSource.of(Path.of(part.shared())).real();
    }
    String name = part.shared().isEmpty() ? part.name() : Place.sourceIn(part.shared());
    if (name.isEmpty()) {
      name = anonymousByKey.getOrDefault(part.volume(), stack + "_" + part.volume());
    }
    Volume volume = volumes.get(name);
    return volume == null ? Path.of(name) : MountSource.of(volume).real();
  }
}
