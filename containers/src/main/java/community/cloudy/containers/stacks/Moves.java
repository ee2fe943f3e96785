package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.HostFiles;
import community.cloudy.containers.Mounted;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.DataEntry;
import community.cloudy.containers.data.DataPlan;
import community.cloudy.containers.data.Moved;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.Sizes;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Volume;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.policy.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the volumes of a stack to another disk. They are copied while it stands still; once the
 * disk has them the stack's record says so, and they are switched even after a crash.
 */
final class Moves {
  private static final Logger log = LoggerFactory.getLogger(Moves.class);
  private static final String FOLDER = "cloudy-data";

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

  /** Returns the volumes to move, or refuses if there are none or the disk is unfit. */
  List<Place> volumes(String name, DataPlan plan, Path disk) {
    Path there = Disks.real(disk).resolve(FOLDER);
    List<Place> volumes =
        plan.movable().stream()
            .filter(it -> !it.location().startsWith(there))
            .map(DataEntry::place)
            .toList();
    if (volumes.isEmpty()) {
      throw refusal(name, Message.of("move-nothing-left"));
    }
    // Docker gives mounts from there a propagation that the policy refuses.
    if (Disks.real(disk).startsWith(engine.info().root())) {
      throw refusal(name, Message.of("move-into-engine", disk));
    }
    try {
      if (!Mounted.keepsOwners(Files.getFileStore(disk).type())) {
        throw refusal(name, Message.of("move-no-owners", disk));
      }
      long size =
          Sizes.of(engine, volumes).values().stream().mapToLong(it -> Math.max(0, it)).sum();
      long free = Files.getFileStore(disk).getUsableSpace();
      if (size > free) {
        throw refusal(name, Message.of("move-no-room", size >> 20, free >> 20));
      }
    } catch (IOException e) {
      throw refusal(name, FileTrouble.clauseMessage(e));
    }
    return volumes;
  }

  /** Returns the folder of a moved volume that is missing. */
  Optional<Path> lost(String name, Yaml.Fields run) {
    return Moved.in(name, run).entrySet().stream()
        .flatMap(
            moved ->
                engine
                    .volumes()
                    .find(moved.getKey().source())
                    .map(Moved::folder)
                    .orElse(Optional.of(moved.getValue()))
                    .stream())
        .filter(HostFiles::isAbsent)
        .findFirst();
  }

  /** Tells an engine that lacks them, as that of a new box does, of a stack's moved volumes. */
  void reattach(String name) {
    Moved.in(name, store.lastRun(name))
        .forEach(
            (place, folder) -> {
              if (engine.volumes().find(place.source()).isEmpty()) {
                Moved.make(engine, name, place, folder);
              }
            });
  }

  static StackException refusal(String name, Message reason) {
    return new StackException(Code.CONFLICT, Message.of("stack-not-moved", name, reason));
  }

  /** Copies them into {@code folder}. Nothing of the stack may run. */
  void copy(String name, List<Place> volumes, Path disk, Path folder, Progress progress) {
    try {
      Moved.copy(engine, volumes, disk, disk.relativize(folder).toString(), progress);
    } catch (IOException e) {
      throw refusal(name, FileTrouble.clauseMessage(e));
    }
  }

  /** Puts the copies in the place of the volumes. The stack must have no containers. */
  void finish(String name, List<Place> volumes, Path folder) {
    try {
      for (Place volume : volumes) {
        exchange(name, volume, folder.resolve(volume.source()));
      }
    } catch (IOException e) {
      throw refusal(name, FileTrouble.clauseMessage(e));
    }
  }

  /** Withdraws the grants for folders that a stack's volumes have left. */
  void dropOldGrants(String name) {
    Collection<Path> used = Moved.in(name, store.lastRun(name)).values();
    Exceptions kept = store.exceptions(name);
    for (Exceptions.Granted granted : kept.granted()) {
      Grant grant = granted.grant();
      if (grant.kind() == Grant.Kind.BIND
          && Moved.isOf(name, grant.value())
          && used.stream().noneMatch(it -> it.startsWith(grant.value()))) {
        kept = kept.without(grant);
      }
    }
    store.write(name, kept);
  }

  private void exchange(String name, Place place, Path folder) throws IOException {
    Optional<Volume> old = engine.volumes().find(place.source());
    Optional<Path> before = old.flatMap(Moved::folder);
    if (before.equals(Optional.of(folder))) {
      return;
    }
    if (HostFiles.isAbsent(folder)) {
      throw refusal(name, Message.of("move-disk-missing", folder));
    }
    old.ifPresent(volume -> Sizes.removeVolume(engine, volume.name()));
    Moved.make(engine, name, place, folder);
    log.info("volume moved name={} to={}", place.source(), folder);
    if (before.isPresent()) {
      Moved.delete(engine, before.get());
    }
  }
}
