package community.cloudy.containers.backup;

import community.cloudy.containers.backup.repository.Folders;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** How each stack's large folders were at its last backup, since the agent started. Thread-safe. */
final class KnownFolders {
  private static final int MOST = 2000;

  private final Map<String, Last> last = new ConcurrentHashMap<>();
  private final Set<String> failed = ConcurrentHashMap.newKeySet();

  record Last(Snapshot backup, Folders folders) {}

  void note(Snapshot backup, Folders folders) {
    last.put(backup.stack(), new Last(backup, folders.largest(MOST)));
  }

  Optional<Last> of(String stack) {
    return Optional.ofNullable(last.get(stack));
  }

  /** Has restic look at every file again, by which it stores what the repository has lost. */
  void forget() {
    last.clear();
  }

  /** Notes that skipping folders has failed for a stack; it is not tried again. */
  void fail(String stack) {
    failed.add(stack);
  }

  boolean maySkip(String stack) {
    return !failed.contains(stack);
  }
}
