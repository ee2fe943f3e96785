package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.state.StateFile;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.HostFiles;
import community.cloudy.containers.Links;
import community.cloudy.containers.Mounted;
import community.cloudy.containers.data.DeclaredMounts;
import community.cloudy.containers.data.SystemFolders;
import community.cloudy.containers.policy.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The disks on which the folders of the node lay that a stack had mounted when it last ran. Where
 * such a disk is missing its mount point is an empty folder: a stack that started on that would
 * begin anew, and fill it.
 */
final class Disks {
  private static final Logger log = LoggerFactory.getLogger(Disks.class);
  private static final Path MACHINE = Path.of("/etc/machine-id");
  private static final int MAX_BYTES = 64 * 1024;

  private final StackStore store;
  private final Supplier<List<Mounted>> mounted;

  /** By stack, the devices that were mounted at each of its disks when its containers started. */
  private final Map<String, Map<Path, Set<String>>> devices = new ConcurrentHashMap<>();

  /** By stack, the disks that were read-only when they were last seen. */
  private final Map<String, Set<Path>> readOnly = new ConcurrentHashMap<>();

  /** By stack, when each disk went missing while the stack was running, until it is back. */
  private final Map<String, Map<Path, Instant>> losses = new ConcurrentHashMap<>();

  private final Map<Path, Instant> drops = new ConcurrentHashMap<>();

  /**
   * Keeps its notes in {@code store}.
   *
   * @param mounted returns where anything is mounted now
   */
  Disks(StackStore store, Supplier<List<Mounted>> mounted) {
    this.store = store;
    this.mounted = mounted;
  }

  /** Notes on which disks the folders are that {@code run} mounts, since it runs well. */
  void note(String name, Yaml.Fields run) {
    List<Mounted> now = mounted.get();
    Map<Path, Path> disks = new TreeMap<>();
    for (Path folder : new DeclaredMounts(run).folders()) {
      disk(real(folder), now).ifPresent(disk -> disks.put(folder, disk));
    }
    String text =
        machine()
            + "\n"
            + disks.entrySet().stream()
                .map(it -> it.getKey() + "\t" + it.getValue() + "\n")
                .collect(Collectors.joining());
    try {
      if (!disks.isEmpty() || Files.exists(store.disks(name))) {
        StateFile.text(store.disks(name), MAX_BYTES).write(text);
      }
    } catch (IOException e) {
      // The stack runs, and a full disk must not have it taken back.
      log.warn("Could not write {}: {}", store.disks(name), FileTrouble.of(e));
    }
    for (Path disk : disks.values()) {
      Optional.of(devicesAt(disk, now))
          .filter(at -> !at.isEmpty())
          .ifPresent(at -> known(name).putIfAbsent(disk, at));
    }
  }

  /**
   * Returns the mount point of the disk that a folder lies on; empty for the system's own disk.
   * What is mounted once more below it, as systemd does for what a service may write, is no other.
   */
  static Optional<Path> disk(Path folder, List<Mounted> mounted) {
    List<Mounted> above =
        mounted.stream()
            .filter(it -> folder.startsWith(it.place()))
            .sorted(Comparator.comparing(it -> it.place().getNameCount()))
            .toList();
    String device = above.isEmpty() ? "" : above.get(above.size() - 1).device();
    return above.stream()
        .filter(it -> it.device().equals(device))
        .map(Mounted::place)
        .findFirst()
        .filter(disk -> disk.getNameCount() > 0)
        .filter(disk -> !SystemFolders.isVirtual(disk));
  }

  /** Returns where a folder lies when its links are followed; it need not exist. */
  static Path real(Path folder) {
    return Links.followIfSeen(folder);
  }

  /** Tells whether a stack had a disk when it last ran: most have none, and need no look. */
  boolean isNoted(String name) {
    return !noted(name).isEmpty();
  }

  /** Returns a disk that {@code run} needs, was there when it last ran, and is missing now. */
  Optional<Path> missing(String name, Yaml.Fields run) {
    Map<Path, Path> noted = noted(name);
    if (noted.isEmpty()) {
      return Optional.empty();
    }
    List<Mounted> now = mounted.get();
    return new DeclaredMounts(run)
        .folders().stream()
            .filter(folder -> !HostFiles.isInHiddenHome(folder))
            .flatMap(folder -> Optional.ofNullable(noted.get(folder)).stream())
            .filter(disk -> !isMounted(disk, now))
            .findFirst();
  }

  /** Tells whether a stack had a folder on one of these disks when it last ran. */
  boolean isOn(String name, Set<Path> disks) {
    return noted(name).values().stream().anyMatch(disks::contains);
  }

  /**
   * Returns why a stack that runs must be restarted: its containers keep the mounts with which they
   * started, also of a disk that has dropped off and is back, or is no longer read-only.
   */
  Optional<Message> staleMount(String name, BooleanSupplier isRunning) {
    Set<Path> disks = Set.copyOf(noted(name).values());
    List<Mounted> mounts = disks.isEmpty() ? List.of() : mounted.get();
    for (Path disk : disks) {
      if (hasDropped(name, disk, mounts, isRunning)) {
        return Optional.of(Message.of("app-disk-dropped", disk));
      } else if (isWritableAgain(name, disk, mounts, isRunning)) {
        return Optional.of(Message.of("app-disk-writable", disk));
      }
    }
    return Optional.empty();
  }

  /** The old mount keeps the old device's number, so the new one has another. */
  private boolean hasDropped(
      String name, Path disk, List<Mounted> mounts, BooleanSupplier isRunning) {
    Set<String> now = devicesAt(disk, mounts);
    if (now.isEmpty()) {
      noteLoss(name, disk, isRunning);
      return false;
    }
    Optional.ofNullable(lost(name).remove(disk)).ifPresent(at -> drops.put(disk, at));
    if (!Collections.disjoint(known(name).computeIfAbsent(disk, any -> now), now)) {
      return false;
    } else if (isRunning.getAsBoolean()) {
      drops.put(disk, Instant.now().truncatedTo(ChronoUnit.SECONDS));
      return true;
    }
    known(name).put(disk, now);
    return false;
  }

  /** The stack is about to be stopped, so only now can one see whether it was running. */
  private void noteLoss(String name, Path disk, BooleanSupplier isRunning) {
    if (known(name).getOrDefault(disk, Set.of()).isEmpty()) {
      return;
    }
    if (isRunning.getAsBoolean()) {
      lost(name).putIfAbsent(disk, Instant.now().truncatedTo(ChronoUnit.SECONDS));
    }
    known(name).put(disk, Set.of());
  }

  private boolean isWritableAgain(
      String name, Path disk, List<Mounted> mounts, BooleanSupplier isRunning) {
    Set<Path> before = readOnly.computeIfAbsent(name, any -> ConcurrentHashMap.newKeySet());
    if (Mounted.isReadOnly(disk, mounts)) {
      before.add(disk);
    } else if (before.contains(disk) && isRunning.getAsBoolean()) {
      return true;
    } else {
      before.remove(disk);
    }
    return false;
  }

  private Map<Path, Set<String>> known(String name) {
    return devices.computeIfAbsent(name, any -> new ConcurrentHashMap<>());
  }

  private Map<Path, Instant> lost(String name) {
    return losses.computeIfAbsent(name, any -> new ConcurrentHashMap<>());
  }

  /** An automount point has two, of which one stays. */
  private static Set<String> devicesAt(Path disk, List<Mounted> mounts) {
    List<Mounted> above = mounts.stream().filter(it -> disk.startsWith(it.place())).toList();
    Set<String> own =
        above.stream().map(Mounted::device).collect(Collectors.toCollection(HashSet::new));
    above.stream().filter(it -> !it.place().equals(disk)).forEach(it -> own.remove(it.device()));
    return own;
  }

  /** Returns when each disk last dropped off, since the agent started. */
  Map<Path, Instant> drops() {
    return new TreeMap<>(drops);
  }

  /**
   * systemd mounts an empty mount point on itself if the agent may write there: that is no disk.
   */
  static boolean isMounted(Path disk, List<Mounted> mounted) {
    return disk(disk, mounted).filter(disk::equals).isPresent();
  }

  /** Takes it that what a stack mounts is right as it is now. */
  void forget(String name) {
    try {
      devices.remove(name);
      readOnly.remove(name);
      losses.remove(name);
      Files.deleteIfExists(store.disks(name));
    } catch (IOException e) {
      throw new StackException(
          Code.STORAGE, Message.of("not-deleted", store.disks(name), FileTrouble.message(e)), e);
    }
  }

  /** Returns the disks that are noted, by folder; none of another machine, which had others. */
  private Map<Path, Path> noted(String name) {
    Path file = store.disks(name);
    if (!Files.exists(file)) {
      return Map.of();
    }
    try {
      List<String> lines = StateFile.text(file, MAX_BYTES).read().lines().toList();
      return lines.isEmpty() || !lines.get(0).equals(machine())
          ? Map.of()
          : lines.stream()
              .skip(1)
              .map(line -> line.split("\t", 2))
              .filter(words -> words.length == 2)
              .collect(Collectors.toMap(words -> Path.of(words[0]), words -> Path.of(words[1])));
    } catch (IOException e) {
      throw new StackException(
          Code.STORAGE, Message.of("not-read", file, FileTrouble.message(e)), e);
    }
  }

  /** Returns which machine this is: another one has other disks. */
  static String machine() {
    try {
      return Files.readString(MACHINE).strip();
    } catch (IOException e) {
      return "";
    }
  }
}
