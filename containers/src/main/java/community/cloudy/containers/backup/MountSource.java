package community.cloudy.containers.backup;

import community.cloudy.containers.Links;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.Volume;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What Docker mounts.
 *
 * @param real the host path without links; relative for a volume that is bound to none: its name
 * @param spellings that, and all that Docker calls it
 */
record MountSource(Place place, Path real, List<Path> spellings) {
  static MountSource of(Path path) {
    Path real = Links.followIfSeen(path);
    return new MountSource(Place.folder("", path.toString()), real, List.of(real, path));
  }

  static MountSource of(Volume volume) {
    Place place = Place.volume("", volume.name());
    Path name = Path.of(volume.name());
    Path device = Path.of(volume.options().getOrDefault("device", ""));
    if (device.isAbsolute() && volume.options().getOrDefault("o", "").contains("bind")) {
      Path real = Links.followIfSeen(device);
      return new MountSource(place, real, List.of(real, device, name));
    }
    return new MountSource(place, name, List.of(name));
  }

  /** Returns something within it. */
  MountSource resolve(Path below) {
    return new MountSource(
        place, real.resolve(below), spellings.stream().map(it -> it.resolve(below)).toList());
  }

  /** Tells whether it is one of these host paths or volumes, or lies in one. */
  boolean isIn(Stream<Path> places) {
    return places.anyMatch(place -> spellings.stream().anyMatch(it -> it.startsWith(place)));
  }
}
