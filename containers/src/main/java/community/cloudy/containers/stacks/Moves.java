package community.cloudy.containers.stacks;

import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Moved;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.Sizes;
import community.cloudy.containers.data.StackData;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Volume;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the volumes of a stack to another disk. They are copied while it stands still; once the
 * disk has them a note says so, and from then on whoever comes after a crash ends the exchange.
 */
final class Moves {
  private static final Logger log = LoggerFactory.getLogger(Moves.class);
  private static final String FOLDER = "cloudy-data";
  private static final int MAX_NOTE = 64 * 1024;

  private final StackStore store;
  private final Engine engine;

  Moves(StackStore store, Engine engine) {
    this.store = store;
    this.engine = engine;
  }

  /** Returns a folder on {@code disk} that nothing else has, nor an earlier try. */
  static Path folder(Path disk, String name, Instant now) {
    return disk.resolve(FOLDER).resolve(name + "." + now.getEpochSecond());
  }

  /** Returns those of a stack's volumes that can be moved: not what its files place themselves. */
  List<Place> volumes(String name, StackData data, Path disk) {
    List<Place> volumes =
        data.own().stream()
            .filter(place -> place.kind() == Place.Kind.VOLUME)
            .filter(
                place -> {
                  Volume volume = engine.volumes().inspect(place.source());
                  return Moved.folder(volume)
                      .map(at -> !at.startsWith(disk.resolve(FOLDER)))
                      .orElse(volume.options().isEmpty());
                })
            .toList();
    if (volumes.isEmpty()) {
      throw refusal(name, "it has no volume that is not there already");
    }
    try {
      long size =
          Sizes.of(engine, volumes).values().stream().mapToLong(it -> Math.max(0, it)).sum();
      long free = Files.getFileStore(disk).getUsableSpace();
      if (size > free) {
        throw refusal(
            name, "it takes %d MiB, and %d are free there".formatted(size >> 20, free >> 20));
      }
    } catch (IOException e) {
      throw refusal(name, FileTrouble.clause(e));
    }
    return volumes;
  }

  /**
   * Tells an engine that lacks them, as that of a new box does, of a stack's moved volumes.
   *
   * @return a folder of such a volume that is missing
   */
  Optional<Path> reattach(String name) {
    for (Map.Entry<Place, Path> moved : Moved.in(name, store.lastRun(name)).entrySet()) {
      Optional<Volume> known = engine.volumes().find(moved.getKey().source());
      Optional<Path> folder =
          known.isPresent() ? Moved.folder(known.get()) : Optional.of(moved.getValue());
      if (folder.filter(Files::notExists).isPresent()) {
        return folder;
      } else if (known.isEmpty()) {
        Moved.make(engine, name, moved.getKey(), moved.getValue());
      }
    }
    return Optional.empty();
  }

  static String missing(Path folder, String name) {
    return "Its data were in %s, which is not there. Connect that disk, and the app starts by itself. Or restore a backup: cloudy backup ls %s"
        .formatted(folder, name);
  }

  static StackException refusal(String name, String reason) {
    return new StackException(Code.CONFLICT, "Could not move " + name + ": " + reason + ".");
  }

  /**
   * Copies them, and notes that they are to be exchanged. Nothing of the stack may run.
   *
   * @param allow lets the stack have the folder, once all is in it
   */
  void copy(
      String name,
      List<Place> volumes,
      Path disk,
      Path folder,
      Consumer<Path> allow,
      Progress progress) {
    try {
      Moved.copy(engine, volumes, disk, disk.relativize(folder).toString(), progress);
      allow.accept(folder);
      String note =
          volumes.stream()
              .map(it -> it.key() + "\t" + it.source() + "\t" + folder.resolve(it.source()) + "\n")
              .collect(Collectors.joining());
      SafeFile.write(store.moving(name), note.getBytes(StandardCharsets.UTF_8), "rw-------");
    } catch (IOException e) {
      throw refusal(name, FileTrouble.clause(e));
    }
  }

  /**
   * Puts the copies in the place of the volumes, if there are any.
   *
   * @param down removes the stack's containers
   */
  void finish(String name, Runnable down) {
    Path note = store.moving(name);
    if (!Files.exists(note)) {
      return;
    }
    try {
      down.run();
      for (String line :
          new String(SafeFile.read(note, MAX_NOTE), StandardCharsets.UTF_8).lines().toList()) {
        String[] words = line.split("\t", 3);
        exchange(name, Place.volume(words[0], words[1]), Path.of(words[2]));
      }
      Files.delete(note);
      SafeFile.sync(note.resolveSibling(""));
    } catch (IOException e) {
      throw refusal(name, FileTrouble.clause(e));
    }
  }

  private void exchange(String name, Place place, Path folder) throws IOException {
    Optional<Volume> old = engine.volumes().find(place.source());
    Optional<Path> before = old.flatMap(Moved::folder);
    if (before.equals(Optional.of(folder))) {
      return;
    }
    if (Files.notExists(folder)) {
      throw refusal(name, folder + " is not there. Connect its disk");
    }
    old.ifPresent(volume -> Sizes.removeVolume(engine, volume.name()));
    Moved.make(engine, name, place, folder);
    log.info("volume moved name={} to={}", place.source(), folder);
    if (before.isPresent()) {
      Moved.delete(engine, before.get());
    }
  }
}
