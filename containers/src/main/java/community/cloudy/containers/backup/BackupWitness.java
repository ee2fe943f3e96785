package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.containers.HostFiles;
import community.cloudy.containers.Links;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.Script;
import community.cloudy.containers.data.SystemFolders;
import community.cloudy.containers.data.Tools;
import community.cloudy.containers.engine.Engine;
import community.cloudy.gossip.serf.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds what a stack's containers mount and its new backup lacks. It must not ask the plan, whose
 * mistakes it is there to find.
 *
 * <p>It takes one sample of each mount and of each file system in one, and looks it up in the
 * backup. The sample is an entry that has not changed since the backup began, so the app may write
 * and delete meanwhile; without one, it is the folder itself. Names are compared because archives
 * have no inodes, and those of FAT and FUSE do not last.
 */
final class BackupWitness {
  private static final Logger LOG = LoggerFactory.getLogger(BackupWitness.class);

  private final long began = System.nanoTime();
  private final Engine engine;
  private final Path home;
  private final Path pipes;
  private final List<String> skippedByAuthor;
  private final Set<String> declined;
  private final Set<String> included;

  /** A mount or a file system in one, and the real path that stands for it. */
  private record Sample(MountSource of, Path path) {}

  /**
   * To be made before the backup begins.
   *
   * @param home the stack's folder
   * @param skippedByAuthor the keys of volumes
   * @param declined the excluded host paths, volumes and {@code VOLUME/sub/folder}s
   * @param included the names of those that the owner wants saved although the author skips them
   */
  BackupWitness(
      Engine engine,
      Path home,
      Path pipes,
      List<String> skippedByAuthor,
      Set<String> declined,
      Set<String> included) {
    this.engine = engine;
    this.home = Links.followIfSeen(home);
    this.pipes = pipes;
    this.skippedByAuthor = skippedByAuthor;
    this.declined = declined;
    this.included = included;
  }

  /**
   * Returns the places that are neither saved nor knowingly left out: all spellings of each, by its
   * real host path or volume name. If it cannot tell, the only key says so.
   */
  Map<String, List<String>> unsaved(Supplier<Opened> backup) {
    try (Opened opened = backup.get()) {
      Map<String, List<String>> unsaved = new HashMap<>();
      for (MountSource source : lacking(opened)) {
        unsaved
            .computeIfAbsent(source.real().toString(), any -> new ArrayList<>())
            .addAll(source.spellings().stream().map(Path::toString).toList());
      }
      return unsaved;
    } catch (IOException | RuntimeException e) {
      LOG.warn("backup not compared with the mounts folder={} reason={}", home, e.toString());
      return Map.of(Message.of("part-backup-mounts-unchecked").toString(), List.of());
    }
  }

  private List<MountSource> lacking(Opened backup) throws IOException {
    Manifest manifest = backup.manifest();
    StackMounts mounts = new StackMounts(engine, manifest.stack());
    Map<Manifest.Data, Path> origins = new HashMap<>();
    manifest.data().forEach(part -> origins.put(part, mounts.origin(part, home)));
    Function<Path, List<Opened.Entry>> expected =
        path ->
            origins.entrySet().stream()
                .filter(it -> path.startsWith(it.getValue()))
                .map(it -> new Opened.Entry(it.getKey(), it.getValue().relativize(path).toString()))
                .toList();
    // An excluded host folder covers other mounts only as a part of a saved place.
    List<Path> skipped =
        Stream.concat(
                declined.stream(),
                mounts.ownVolumes(skippedByAuthor).filter(it -> !included.contains(it)))
            .map(Path::of)
            .filter(it -> !it.isAbsolute() || !expected.apply(Links.followIfSeen(it)).isEmpty())
            .toList();
    Predicate<MountSource> wanted = it -> needsSaving(it) && !it.isIn(skipped.stream());
    List<MountSource> lacking = new ArrayList<>();
    List<MountSource> claimed = new ArrayList<>();
    // What the backup does not claim is not mounted: a container may have made a link to it.
    for (MountSource source : mounts.all().stream().filter(wanted).toList()) {
      if (!expected.apply(source.real()).isEmpty()) {
        claimed.add(source);
      } else if (!hasOnlyStackFiles(source.real(), manifest)) {
        lacking.add(source);
      }
    }
    if (!claimed.isEmpty()) {
      notFound(claimed, backup, expected).stream().filter(wanted).forEach(lacking::add);
    }
    return lacking;
  }

  private List<MountSource> notFound(
      List<MountSource> sources, Opened backup, Function<Path, List<Opened.Entry>> expected)
      throws IOException {
    List<Place> places = sources.stream().map(MountSource::place).toList();
    List<String> targets =
        IntStream.range(0, places.size()).mapToObj(i -> Carrier.READ_ONLY + "/" + i).toList();
    Carrier carrier = Carrier.at(engine, places, targets, pipes, Tools.NONE);
    Runnable close = carrier::close;
    try {
      List<Sample> samples = samples(carrier, sources);
      // Removing a container takes about as long as the lookup.
      close = CompletableFuture.runAsync(close, task -> DaemonThreads.start("witness", task))::join;
      Set<Opened.Entry> found =
          backup.existing(
              samples.stream()
                  .flatMap(it -> expected.apply(it.path()).stream())
                  .collect(Collectors.toSet()));
      return samples.stream()
          .filter(it -> Collections.disjoint(found, expected.apply(it.path())))
          .map(Sample::of)
          .toList();
    } finally {
      close.run();
    }
  }

  private boolean needsSaving(MountSource source) {
    Path real = source.real();
    return source.spellings().stream().map(Path::toString).noneMatch(declined::contains)
        && source.spellings().stream().noneMatch(SystemFolders::holdsNoData)
        && !(real.isAbsolute() && (HostFiles.isAbsent(real) || isSocketOrDevice(real)));
  }

  private static boolean isSocketOrDevice(Path path) {
    return Files.exists(path) && !Files.isDirectory(path) && !Files.isRegularFile(path);
  }

  /** The agent can read the stack's own files, so what it cannot read is more than those. */
  private boolean hasOnlyStackFiles(Path path, Manifest manifest) {
    if (!path.startsWith(home)) {
      return false;
    }
    Set<String> saved =
        manifest.files().stream().map(Manifest.Part::name).collect(Collectors.toSet());
    try (Stream<Path> files =
        Files.find(path, Integer.MAX_VALUE, (any, it) -> !it.isDirectory() && !it.isOther())) {
      return files.allMatch(it -> saved.contains(Manifest.FILES + home.relativize(it)));
    } catch (IOException | UncheckedIOException e) {
      return false;
    }
  }

  private List<Sample> samples(Carrier carrier, List<MountSource> sources) throws IOException {
    String[] paths;
    try (InputStream in = carrier.output(sampling(), result -> result)) {
      paths = new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\0", -1);
    }
    List<Sample> samples = new ArrayList<>();
    for (int i = 0; i + 1 < paths.length; i += 2) {
      Path mount = Path.of(paths[i]);
      int index = Integer.parseInt(mount.getName(1).toString());
      MountSource of =
          sources.get(index).resolve(Path.of(Carrier.READ_ONLY + "/" + index).relativize(mount));
      samples.add(new Sample(of, of.real().resolve(mount.relativize(Path.of(paths[i + 1])))));
    }
    return samples;
  }

  private List<String> sampling() {
    // Rounded up, and a second more for the script to start.
    long age = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began) + 2;
    return List.of(
        Script.SAMPLE_MOUNTS.argv(Carrier.READ_ONLY, Long.toString(age), Carrier.UNFINISHED));
  }
}
