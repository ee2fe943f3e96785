package community.cloudy.containers.data;

import community.cloudy.base.Message;
import community.cloudy.containers.HostFiles;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Volume;
import community.cloudy.containers.policy.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Volumes whose data were moved to a folder on another disk. They keep their names, so that the
 * stack's files know nothing of it. The engine says where they are; on a new box, what Compose was
 * given last does.
 */
public final class Moved {
  /** What tells such a volume, which the policy lets nobody else set. */
  private static final String LABEL = "cloudy.moved";

  private static final Pattern FOLDER =
      Pattern.compile("(/.+)/cloudy-data/([a-z0-9_-]+)\\.[0-9]+/[^/]+");

  private Moved() {}

  /** Returns the disk that a move was asked for, if {@code folder} is one that a move makes. */
  public static Optional<Path> disk(Path folder) {
    Matcher parts = FOLDER.matcher(folder.toString());
    return parts.matches() ? Optional.of(Path.of(parts.group(1))) : Optional.empty();
  }

  /** Tells whether {@code folder} is one in which a move puts the volumes of {@code stack}. */
  public static boolean isOf(String stack, String folder) {
    Matcher parts = FOLDER.matcher(folder + "/volume");
    return parts.matches() && parts.group(2).equals(stack);
  }

  /** Returns the folders that {@link #placed} wrote into {@code run}, by volume. */
  public static Map<Place, Path> in(String stack, Yaml.Fields run) {
    Map<Place, Path> moved = new LinkedHashMap<>();
    for (DeclaredMounts.DeclaredVolume volume : new DeclaredMounts(run).volumes(stack)) {
      DeclaredMounts.device(volume.options())
          .filter(folder -> folder.endsWith(volume.name()) && disk(folder).isPresent())
          .ifPresent(folder -> moved.put(Place.volume(volume.key(), volume.name()), folder));
    }
    return moved;
  }

  /** Returns the folder of a volume, if it was moved there. */
  public static Optional<Path> folder(Volume volume) {
    return volume.labels().containsKey(LABEL)
        ? Optional.ofNullable(volume.options().get("device")).map(Path::of)
        : Optional.empty();
  }

  /** Makes a stack's volume whose data are in {@code folder}. */
  public static void make(Engine engine, String stack, Place volume, Path folder) {
    engine
        .volumes()
        .create(
            volume.source(),
            Map.of(LABEL, "true", ComposeLabels.PROJECT, stack, ComposeLabels.VOLUME, volume.key()),
            options(folder));
  }

  private static Map<String, String> options(Path folder) {
    return new TreeMap<>(Map.of("type", "none", "o", "bind", "device", folder.toString()));
  }

  /** Returns what is to be executed with the folders of such volumes: Compose wants to be told. */
  public static Yaml.Fields placed(Engine engine, String stack, Yaml.Fields run) {
    DeclaredMounts model = new DeclaredMounts(run);
    List<String> own =
        model.volumes(stack).stream()
            .filter(it -> !it.external())
            .map(DeclaredMounts.DeclaredVolume::key)
            .toList();
    if (own.isEmpty()) {
      return run;
    }
    for (Volume volume : engine.volumes().list()) {
      String key = volume.labels().getOrDefault(ComposeLabels.VOLUME, "");
      Optional<Path> folder = folder(volume);
      if (folder.isPresent()
          && own.contains(key)
          && stack.equals(volume.labels().get(ComposeLabels.PROJECT))) {
        model = model.withOptions(key, options(folder.get()));
      }
    }
    return model.run();
  }

  /** Deletes a folder that held a volume's data; nothing happens where its disk is missing. */
  public static void delete(Engine engine, Path folder) throws IOException {
    Path around = folder.resolveSibling("");
    if (HostFiles.mayExist(around)) {
      try (Carrier carrier = Carrier.at(engine, List.of(Place.folder("", around.toString())))) {
        carrier.run(
            "rm",
            "--recursive",
            "--force",
            "--one-file-system",
            carrier.within(0, String.valueOf(folder.getFileName())));
      }
    }
  }

  /**
   * Copies volumes to {@code DISK/within/NAME} each, with all that files have, and has the disk
   * keep them. {@code within} must be new; if copying fails, nothing of it is left.
   */
  public static void copy(
      Engine engine, List<Place> volumes, Path disk, String within, Progress progress)
      throws IOException {
    List<Place> places = new ArrayList<>(volumes);
    places.add(Place.folder("", disk.toString()));
    try (Carrier carrier = Carrier.at(engine, places)) {
      String folder = carrier.within(volumes.size(), within);

      carrier.run("mkdir", "--parents", folder.substring(0, folder.lastIndexOf('/')));
      carrier.run("mkdir", "--mode=711", folder);

      try {
        for (int i = 0; i < volumes.size(); i++) {
          progress.report(Message.of("step-copy", volumes.get(i).key()), i, volumes.size());
          carrier.run(
              "cp",
              "--archive",
              "--preserve=ownership,mode,links",
              carrier.within(i, "."),
              folder + "/" + volumes.get(i).source());
        }
        carrier.run("sync", "--file-system", folder);
      } catch (IOException e) {
        carrier.run("rm", "--recursive", "--force", folder);
        throw e;
      }
    }
  }
}
