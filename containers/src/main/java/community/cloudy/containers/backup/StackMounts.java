package community.cloudy.containers.backup;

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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What Docker says that a stack's containers mount, whether they run or are stopped. */
final class StackMounts {
  private final String stack;
  private final Map<String, Volume> volumes = new HashMap<>();
  private final Map<String, String> ownByKey = new HashMap<>();
  private final Set<MountSource> all = new LinkedHashSet<>();

  StackMounts(Engine engine, String stack) {
    this.stack = stack;
    engine.volumes().list().forEach(it -> volumes.put(it.name(), it));
    for (Container container : engine.containers().list(Map.of(ComposeLabels.PROJECT, stack))) {
      for (Mount mount : engine.containers().inspect(container.id()).mounts()) {
        if (mount.kind() == Mount.Kind.BIND) {
          all.add(MountSource.of(Path.of(mount.source())));
        } else if (mount.kind() == Mount.Kind.VOLUME) {
          add(volumes.computeIfAbsent(mount.source(), engine.volumes()::inspect), container, mount);
        }
      }
    }
  }

  private void add(Volume volume, Container container, Mount mount) {
    if (UnnamedVolumes.isNameless(volume.name())) {
      ownByKey.put(UnnamedVolumes.key(container.instance(), mount.target()), volume.name());
    } else if (stack.equals(volume.labels().get(ComposeLabels.PROJECT))) {
      ownByKey.put(volume.labels().getOrDefault(ComposeLabels.VOLUME, ""), volume.name());
    }
    if (!"tmpfs".equals(volume.options().get("type"))) {
      all.add(MountSource.of(volume));
    }
  }

  /** Returns those that are on a disk. */
  Set<MountSource> all() {
    return all;
  }

  /** Returns the names of the stack's volumes with these keys. */
  Stream<String> ownVolumes(List<String> keys) {
    return keys.stream().filter(ownByKey::containsKey).map(ownByKey::get);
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
      name = ownByKey.getOrDefault(part.volume(), stack + "_" + part.volume());
    }
    Volume volume = volumes.get(name);
    return volume == null ? Path.of(name) : MountSource.of(volume).real();
  }
}
