package community.cloudy.containers.backup;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Chooses which of a tenant's backups go when they exceed the limit.
 *
 * @param size tells how many bytes some backups take together; they may share data
 */
record BackupLimit(long bytes, int count, ToLongFunction<List<SavedStack>> size) {
  boolean isExceeded(List<SavedStack> backups) {
    return backups.size() > count || size.applyAsLong(backups) > bytes;
  }

  /**
   * Returns as few as must go, the oldest first. The newest of each stack and the {@code pinned}
   * ids go only beyond twice the limit.
   *
   * @param all the newest first
   */
  List<SavedStack> excess(List<SavedStack> all, Predicate<SavedStack> mayGo, Set<String> pinned) {
    Map<String, String> newest = new HashMap<>();
    all.forEach(it -> newest.putIfAbsent(it.stack(), it.id()));
    List<SavedStack> kept = new ArrayList<>(all);
    List<SavedStack> going =
        takeFrom(
            kept, mayGo.and(it -> !newest.containsValue(it.id()) && !pinned.contains(it.id())));
    going.addAll(new BackupLimit(2 * bytes, 2 * count, size).takeFrom(kept, mayGo));
    return going;
  }

  private List<SavedStack> takeFrom(List<SavedStack> kept, Predicate<SavedStack> mayGo) {
    List<SavedStack> going = new ArrayList<>();
    for (int i = kept.size() - 1; i >= 0 && isExceeded(kept); i--) {
      if (mayGo.test(kept.get(i))) {
        going.add(kept.remove(i));
      }
    }
    return going;
  }
}
