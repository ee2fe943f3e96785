package community.cloudy.containers.data;

import community.cloudy.containers.HostFiles;
import community.cloudy.containers.engine.Engine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/** Creates folders and files of the node as root, where the agent's own user may not. */
public final class HostWrites {
  private HostWrites() {}

  /** Returns {@code path}, or the nearest folder above it that exists. */
  public static Path existing(Path path) {
    Path parent = path.getParent();
    return parent == null || HostFiles.mayExist(path) ? path : existing(parent);
  }

  /** Creates a folder with its parents, if it is missing. */
  public static void createFolder(Engine engine, Path folder) throws IOException {
    Path above = existing(folder);
    if (!above.equals(folder)) {
      try (Carrier carrier = Carrier.at(engine, List.of(Place.folder("", above.toString())))) {
        carrier.run("mkdir", "--parents", carrier.within(0, above.relativize(folder).toString()));
      }
    }
  }

  /** Makes or replaces a symbolic link in a folder. */
  public static void link(Engine engine, Path folder, Path name, Path target) throws IOException {
    try (Carrier carrier = Carrier.at(engine, List.of(Place.folder("", folder.toString())))) {
      carrier.run(
          "ln",
          "--symbolic",
          "--force",
          "--no-target-directory",
          target.toString(),
          carrier.within(0, name.toString()));
    }
  }

  /** Deletes an entry of a folder, with all that is in it. */
  public static void delete(Engine engine, Path folder, String name) throws IOException {
    try (Carrier carrier = Carrier.at(engine, List.of(Place.folder("", folder.toString())))) {
      carrier.run("rm", "--recursive", "--force", "--one-file-system", carrier.within(0, name));
    }
  }

  /** Puts the only file of a folder in that folder's place. */
  public static void replaceByItsFile(Engine engine, Path folder) throws IOException {
    Place around = Place.folder("", folder.resolve("..").normalize().toString());
    try (Carrier carrier = Carrier.at(engine, List.of(around))) {
      String path = carrier.within(0, "" + folder.getFileName());
      carrier.run("mv", path, path + ".folder");
      carrier.run("find", path + ".folder", "-type", "f", "-exec", "mv", "{}", path, ";");
    }
  }

  /** Copies files from one folder into another, with their owners and modes. */
  public static void copy(Engine engine, Path from, Collection<String> files, Path to)
      throws IOException {
    List<Place> places =
        List.of(Place.folder("", from.toString()), Place.folder("", to.toString()));
    try (Carrier carrier = Carrier.at(engine, places)) {
      carrier.runOn(
          List.copyOf(files),
          "env",
          "--chdir=" + carrier.within(0, ""),
          "cp",
          "--archive",
          "--parents",
          "--remove-destination",
          "--target-directory=" + carrier.within(1, ""),
          "--");
    }
  }

  /** Tells whether anything in a place that exists has changed since then. */
  public static boolean hasChangedSince(Engine engine, Place place, Instant time)
      throws IOException {
    String since = "@%d.%09d".formatted(time.getEpochSecond(), time.getNano());
    try (Carrier carrier = Carrier.at(engine, List.of(place))) {
      String root = carrier.within(0, "");
      return !carrier
          .run("find", root, "-ignore_readdir_race", "-newermt", since, "-print", "-quit")
          .isEmpty();
    }
  }

  /** Tells whether a place that exists holds anything but empty folders. */
  public static boolean hasFiles(Engine engine, Place place) throws IOException {
    try (Carrier carrier = Carrier.at(engine, List.of(place))) {
      return !carrier
          .run("find", carrier.within(0, ""), "!", "-type", "d", "-print", "-quit")
          .isEmpty();
    }
  }
}
