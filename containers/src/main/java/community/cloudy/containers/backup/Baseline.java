package community.cloudy.containers.backup;

import community.cloudy.base.state.StateFile;
import community.cloudy.containers.data.Census;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.stacks.Stacks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A stack's files at its last good backup. When most files of a place vanish or change from one
 * backup to the next, the baseline stays, which pins that backup until the files are back or the
 * owner makes a backup by hand. It is in the node's own backup, so a new box knows it too.
 *
 * @param made when that backup was made, in epoch seconds
 * @param places by key
 * @param tolerated by key, for how many more backups most files may change: the owner has accepted
 *     that they do, as those of some databases do each day
 * @param lost the places that have lost their files since, for people
 * @param empty whether next to nothing is left of the whole stack
 */
record Baseline(
    long made,
    Map<String, Census> places,
    Map<String, Integer> tolerated,
    List<String> lost,
    boolean empty) {
  static final Baseline NONE = new Baseline(0, Map.of(), Map.of(), List.of(), false);

  private static final int FEWEST_FILES = 10;
  private static final int TOLERATED_BACKUPS = 7;

  static StateFile<Baseline> file(Stacks stacks, String stack) {
    return StateFile.of(
        stacks.storage().stateFile(stack, "backup-baseline.json"), Baseline.class, NONE);
  }

  /** Returns when the backup was made that is pinned, if one is. */
  Optional<Instant> pinned() {
    return lost.isEmpty() ? Optional.empty() : Optional.of(Instant.ofEpochSecond(made));
  }

  /** Returns what holds after a backup that was made for {@code reason} and saw {@code now}. */
  Baseline after(Instant time, String reason, Map<Place, Census> now) {
    Map<String, Census> next = new TreeMap<>();
    Map<String, Integer> tolerate = new TreeMap<>();
    List<String> gone = new ArrayList<>();
    now.forEach(
        (place, census) -> {
          Census before = places.getOrDefault(place.key(), census);
          int left = tolerated.getOrDefault(place.key(), 0);
          boolean vanished = hasVanished(before, census);
          boolean changed = !vanished && census.differsMostlyFrom(before);
          if (vanished || (changed && left == 0)) {
            gone.add(place.source());
          }
          next.put(place.key(), census);
          // An update may rewrite an app's own files.
          int least = BackupKind.of(reason).undoesUpdate() ? 1 : 0;
          tolerate.put(place.key(), changed ? TOLERATED_BACKUPS : Math.max(least, left - 1));
        });
    return gone.isEmpty() || BackupKind.of(reason) == BackupKind.MANUAL
        ? new Baseline(time.getEpochSecond(), next, tolerate, List.of(), false)
        : new Baseline(
            made, places, tolerated, gone, bytes(next.values()) <= bytes(places.values()) / 10);
  }

  private static boolean hasVanished(Census before, Census now) {
    return (before.files() >= FEWEST_FILES && 2 * now.files() < before.files())
        || History.isNextToNothing(before.bytes(), now.bytes());
  }

  static long bytes(Collection<Census> places) {
    return places.stream().mapToLong(Census::bytes).sum();
  }
}
