package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.DataEntry;
import community.cloudy.containers.data.DataPlan;
import community.cloudy.containers.data.Exclusions;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.Engine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds what people mean by the name of a place, or of a folder in one, in a plan without
 * exclusions.
 */
record PlaceNames(Engine engine, String stack, Path home, DataPlan plan) {
  /** See https://bford.info/cachedir/. */
  private static final String CACHE_MARKER = "CACHEDIR.TAG";

  /**
   * Returns the one spelling of a host path, a path in the stack's folder, or a volume's name or
   * key with a path in it.
   */
  Path canonical(String text) {
    if (text.isEmpty() || text.chars().anyMatch(Character::isISOControl)) {
      throw unknown(text);
    }
    Path typed = Path.of(Place.sourceIn(text));
    Path path =
        (typed.isAbsolute() ? typed : inVolume(typed).orElse(home.resolve(typed))).normalize();
    return whole(path)
        .map(DataEntry::name)
        .or(() -> around(path).map(it -> it.name().resolve(it.subfolder(path).orElseThrow())))
        .orElse(path);
  }

  private Optional<Path> inVolume(Path path) {
    Path first = path.getName(0);
    return plan.shown().stream()
        .map(DataEntry::place)
        .filter(
            it ->
                it.kind() == Place.Kind.VOLUME
                    && List.of(it.key(), it.source()).contains(first.toString()))
        .findFirst()
        .map(it -> Path.of(it.source()).resolve(first.relativize(path)));
  }

  /** Returns the place that a path names as a whole. The stack's folder cannot be left out. */
  Optional<DataEntry> whole(Path path) {
    return plan.shown().stream()
        .filter(it -> !it.isHome() && it.spellings().contains(path))
        .findFirst();
  }

  private Optional<DataEntry> around(Path path) {
    return plan.shown().stream()
        .filter(it -> it.status() == DataEntry.Status.SAVED && it.subfolder(path).isPresent())
        .min(Comparator.comparingInt(it -> it.subfolder(path).orElseThrow().getNameCount()));
  }

  /**
   * Refuses a path that is neither a place nor a folder in one, since excluding it would do
   * nothing.
   */
  void requireKnown(Path path) throws IOException {
    if (whole(path).isPresent()) {
      return;
    }
    DataEntry entry = around(path).orElseThrow(() -> unknown(path));
    String folder = entry.subfolder(path).orElseThrow().toString();
    try (Carrier carrier = Carrier.at(engine, List.of(entry.place()))) {
      if (!Exclusions.isLiteral(folder) || !carrier.hasFolder(0, folder)) {
        throw new BackupException(
            RefusedException.Code.UNFIT, Message.of("backup-exclude-no-folder", path));
      }
    }
  }

  /** Returns the folders that are marked as caches now. */
  List<String> caches() throws IOException {
    List<String> found = new ArrayList<>();
    try (Carrier carrier = Carrier.at(engine, plan.saved())) {
      for (int i = 0; i < plan.saved().size(); i++) {
        Path name = plan.entry(plan.saved().get(i)).orElseThrow().name();
        carrier.foldersWith(i, CACHE_MARKER).forEach(it -> found.add(name.resolve(it).toString()));
      }
    }
    return found;
  }

  private BackupException unknown(Object name) {
    return new BackupException(
        RefusedException.Code.NOT_FOUND, Message.of("backup-place-unknown", name, stack));
  }
}
