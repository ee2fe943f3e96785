package community.cloudy.containers.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.backup.repository.Folders;
import community.cloudy.containers.backup.repository.Folders.Folder;
import community.cloudy.containers.backup.repository.SkippedFolders;
import community.cloudy.containers.backup.repository.TreeWriter;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.gossip.serf.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Lets the passes of one backup skip large folders in which nothing has changed, since restic would
 * look at every file.
 */
final class Skipping {
  // Restic walks so many files in the time that it takes to skip some.
  private static final int FEWEST_SKIPPED = 5000;

  private final Repository repository;
  private final String stack;
  private final Carrier carrier;
  private final List<String> targets;
  private Optional<Snapshot> held = Optional.empty();

  /** How the folders were before a first pass that has read all of them. */
  private Folders before = Folders.NONE;

  /** How they are while the app stands still. */
  private CompletableFuture<Folders> still = CompletableFuture.completedFuture(Folders.NONE);

  Skipping(Repository repository, String stack, Carrier carrier, List<String> targets) {
    this.repository = repository;
    this.stack = stack;
    this.carrier = carrier;
    this.targets = targets;
  }

  /** The folders that a pass leaves out, and the snapshot that has them. */
  record Skip(String parent, List<Folder> folders) {
    /** What lacks folders must pass neither for a backup nor for the next one's parent. */
    String[] optionsOr(String... usual) {
      if (folders.isEmpty()) {
        return usual;
      }
      return Stream.concat(
              Stream.of(
                  "--parent=" + parent,
                  "--tag=" + Notes.FIRST_PASS,
                  "--time=" + Passes.TIME.format(Instant.EPOCH)),
              folders.stream().map(it -> "--exclude=" + it.text()))
          .toArray(String[]::new);
    }
  }

  /** Compares with the last backup, which cannot be deleted until {@link #release}. */
  Skip forFirstPass() throws IOException {
    boolean maySkip = !targets.isEmpty() && repository.knownFolders().maySkip(stack);
    Folders listed = maySkip ? Folders.in(carrier, targets, Optional.empty()) : Folders.NONE;
    if (targets.stream().mapToLong(listed::entries).sum() >= FEWEST_SKIPPED) {
      before = listed;
    }
    Optional<KnownFolders.Last> last =
        listed.all().isEmpty() ? Optional.empty() : repository.knownFolders().of(stack);
    if (last.isEmpty()
        || !repository.scrub().damage().incomplete().isEmpty()
        || !repository.all().contains(last.get().backup())) {
      return new Skip("", List.of());
    }
    Snapshot parent = last.get().backup();
    repository.hold(parent);
    held = Optional.of(parent);
    return new Skip(parent.name(), listed.unchangedSince(last.get().folders()));
  }

  void release() {
    held.ifPresent(repository::release);
    held = Optional.empty();
  }

  /** Has the second pass skip nothing, after a first one that could not read all. */
  void forgetListing() {
    before = Folders.NONE;
  }

  /** Begins to list the folders in the background; tells whether that is worth it. */
  boolean listAgain(String mark) {
    if (before.all().isEmpty()) {
      return false;
    }
    still =
        CompletableFuture.supplyAsync(
            () -> list(mark), task -> DaemonThreads.start("folders", task));
    return true;
  }

  private Folders list(String mark) {
    try {
      return Folders.in(carrier, targets, Optional.of(mark));
    } catch (IOException | EngineException e) {
      return Folders.NONE; // Restic then walks them, and names the cause.
    }
  }

  Skip forSecondPass(String firstPass) {
    return new Skip(firstPass, still.join().unchangedSince(before));
  }

  /** Keeps the listing for the next backup's first pass. */
  void remember(Snapshot backup) {
    repository.knownFolders().note(backup, still.join());
  }

  /** Returns a pass's snapshot, with the folders that it skipped as its parent has them. */
  String completed(String snapshot, Skip skip, String tag, Instant time) throws IOException {
    if (skip.folders().isEmpty()) {
      return snapshot;
    }
    repository.notes().add(new Snapshot(snapshot, stack, 0, Optional.empty()));
    Path work = repository.room("skipped");
    try {
      return TreeWriter.with(
          repository.restic(),
          work,
          (reader, writer) -> {
            ObjectNode whole = reader.snapshot(snapshot);
            String earlier = reader.snapshot(skip.parent()).path("tree").asText();
            String tree = whole.path("tree").asText();
            whole.put(
                "tree",
                new SkippedFolders(reader, writer).addTo(tree, earlier, "", skip.folders()));
            whole.put("time", time.toString()).put("username", "cloudy").putArray("tags").add(tag);
            whole.remove(List.of("excludes", "summary"));
            return writer.snapshot(whole);
          });
    } catch (IOException e) {
      repository.knownFolders().fail(stack);
      throw e;
    } finally {
      SafeFile.deleteTree(work);
    }
  }
}
