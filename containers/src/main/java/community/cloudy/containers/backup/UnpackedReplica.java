package community.cloudy.containers.backup;

import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.Exchanges;
import community.cloudy.containers.data.Exclusions;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.Script;
import community.cloudy.containers.data.Sizes;
import community.cloudy.containers.data.Tools;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica's data, unpacked ahead of a failover in a volume that no app mounts. It is a cache:
 * whatever is missing comes from the repository. Its one folder has the snapshot's name only while
 * it is whole.
 */
final class UnpackedReplica {
  private static final Logger log = LoggerFactory.getLogger(UnpackedReplica.class);

  /** Less is unpacked in a second or two. */
  private static final long LEAST_BYTES = 64L << 20;

  private final Engine engine;
  private final Path pipes;
  private final DiskFloor floor;
  private final String volume;
  private Optional<Path> engineFolder = Optional.empty();

  /** The snapshot that was last seen whole there; empty for none. */
  private String known = "";

  private boolean mayExist = true;

  UnpackedReplica(Engine engine, Path pipes, DiskFloor floor, String volume) {
    this.engine = engine;
    this.pipes = pipes;
    this.floor = floor;
    this.volume = volume;
  }

  /** Opens a snapshot. */
  interface Opener {
    Night open() throws IOException;
  }

  /** Has it hold that snapshot, as long as the disk could still take it once more. */
  void keep(Snapshot snapshot, Opener opener) throws IOException {
    Manifest manifest = snapshot.manifest().orElseThrow();
    long size = manifest.data().stream().mapToLong(it -> it.part().size()).sum();
    if (size < LEAST_BYTES || room() < size) {
      drop();
    } else if (!holds(snapshot)) {
      drop();
      if (room() >= 2 * size) {
        unpack(snapshot, opener);
      }
    }
  }

  private void unpack(Snapshot snapshot, Opener opener) throws IOException {
    mayExist = true;
    engine.volumes().create(volume, Map.of());
    try (Night night = opener.open()) {
      write(night, "", snapshot, night::data, key -> Optional.empty());
    } catch (IOException | RuntimeException e) {
      drop();
      throw e;
    }
  }

  /** Brings it from one snapshot to the next by their difference, if it holds the first. */
  void follow(Snapshot from, Snapshot to, Opener opener) {
    Manifest before = from.manifest().orElseThrow();
    try {
      if (keys(before).equals(keys(to.manifest().orElseThrow())) && isIntact(from)) {
        try (Night night = opener.open();
            Difference difference = new Difference(night)) {
          List<Place> places = keys(before).stream().map(it -> Place.folder(it, "")).toList();
          Optional<String> id = Optional.of(from.saved().orElseThrow().id());
          difference.compare(engine, pipes, places, Exclusions.NONE, id, false, Progress.NONE);
          write(
              night,
              from.name(),
              to,
              it -> difference.data(it, Optional.empty()),
              difference::mountedLists);
        }
      }
    } catch (IOException | RuntimeException e) {
      log.warn("unpacked replica not updated volume={} reason={}", volume, e.getMessage());
    }
  }

  private static List<String> keys(Manifest manifest) {
    return manifest.data().stream().map(Manifest.Data::volume).toList();
  }

  private void write(
      Night night,
      String from,
      Snapshot to,
      Function<Manifest.Data, Opened.Data> source,
      Function<String, Optional<String>> lists)
      throws IOException {
    List<Manifest.Data> data = night.manifest().data();
    String folder = engine.volumes().inspect(volume).path() + "/partial/";
    List<Place> places =
        IntStream.range(0, data.size()).mapToObj(i -> Place.folder("" + i, folder + i)).toList();
    known = "";
    try (Carrier whole = carrier()) {
      String unused = step(whole, "begin", from, "" + data.size());
      Exchanges exchanges =
          Exchanges.begin(pipes, engine, volume, places, night.tools(), note -> {});
      try {
        for (int i = 0; i < data.size(); i++) {
          Opened.Data one = source.apply(data.get(i));
          exchanges.prepare(i, one.filling());
          exchanges.change(i, one.root(), lists.apply(data.get(i).volume()));
        }
        exchanges.confirm();
      } finally {
        exchanges.close();
      }
      unused = step(whole, "end", to.name());
    }
    known = to.name();
  }

  /** Lists all its files again: what somebody has changed there must never reach an app. */
  private boolean isIntact(Snapshot snapshot) {
    known = "";
    try {
      return holds(snapshot);
    } catch (IOException | EngineException e) {
      log.warn("unpacked replica not checked volume={} reason={}", volume, e.getMessage());
      return false;
    }
  }

  private boolean holds(Snapshot snapshot) throws IOException {
    if (!known.equals(snapshot.name()) && exists()) {
      try (Carrier whole = carrier()) {
        known = step(whole, "find", snapshot.name()).strip();
      }
    }
    return known.equals(snapshot.name());
  }

  private boolean exists() {
    mayExist = mayExist && engine.volumes().find(volume).isPresent();
    return mayExist;
  }

  private Carrier carrier() {
    return Carrier.at(
        engine, List.of(Place.volume("", volume)), List.of("/unpacked"), pipes, Tools.NONE);
  }

  private static String step(Carrier whole, String step, String... arguments) throws IOException {
    Stream<String> all = Stream.concat(Stream.of(step, "/unpacked"), Stream.of(arguments));
    return whole.run(Script.UNPACKED_REPLICA.argv(all.toArray(String[]::new)));
  }

  /** Has a restore of that snapshot take what is here, in place of unpacking it. */
  void offer(Snapshot snapshot, Night night) {
    // A restore asks for the space in any case.
    if (exists() && room() < night.manifest().size()) {
      drop();
    }
    Optional<Volume> there = isIntact(snapshot) ? engine.volumes().find(volume) : Optional.empty();
    there.ifPresent(
        it ->
            night.tryFirst(
                (data, carrier, target) -> {
                  known = "";
                  String index = "" + night.manifest().data().indexOf(data);
                  return data.shared().isEmpty()
                      && carrier.moveIn(Path.of(it.path(), snapshot.name(), index), target);
                }));
  }

  /** A disk that the agent cannot see has none. */
  private long room() {
    engineFolder = engineFolder.or(() -> Optional.of(Path.of(engine.info().root())));
    return engineFolder.flatMap(DiskFloor::free).orElse(0L) - floor.bytes();
  }

  void drop() {
    known = "";
    if (exists()) {
      Sizes.removeVolume(engine, volume);
      mayExist = false;
    }
  }
}
