package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.repository.Packs;
import community.cloudy.containers.backup.repository.TreeNode;
import community.cloudy.containers.backup.repository.TreeWriter;
import community.cloudy.containers.data.Carrier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Snapshots that one restore needs for a while, and that are no backups. They are deleted when this
 * is closed, or by the sweep after a crash. The repository must be held meanwhile.
 */
final class ScratchSnapshots implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ScratchSnapshots.class);

  private final Repository repository;
  private final Path folder;
  private final List<String> made = new ArrayList<>();

  ScratchSnapshots(Repository repository) throws IOException {
    this.repository = repository;
    repository.mark();
    folder = repository.room("scratch");
    repository.notes().begin(tag());
  }

  /** Returns a folder that is deleted with them. */
  Path folder() {
    return folder;
  }

  /** Returns where a helper container sees that folder. */
  String mounted() {
    return Repository.WORK + "/" + tag();
  }

  private String tag() {
    return String.valueOf(folder.getFileName());
  }

  /**
   * Takes a snapshot of what a helper container sees at a stack's paths. Data that a backup has are
   * not stored again.
   *
   * @param reread whether also those files are read whose times and inode are unchanged
   */
  String take(Carrier carrier, String stack, boolean reread, Progress progress) throws IOException {
    Packs packs = new Packs(repository.restic().repository());
    repository.shareLeftovers(packs, carrier);
    String name =
        Passes.pass(
                repository,
                carrier,
                stack,
                progress,
                Message.of("step-compare-files"),
                false,
                Passes::told,
                "--tag",
                tag(),
                "--force=" + reread)
            .snapshot();
    // Later backups rely on whatever it has stored.
    repository.verify(noted(name), packs, progress);
    return name;
  }

  <T> T trees(TreeWriter.Work<T> work) throws IOException {
    return TreeWriter.with(repository.restic(), folder, work);
  }

  /** Writes one as {@link TreeWriter#snapshot} does. */
  String write(TreeWriter writer, List<TreeNode> way, List<TreeNode> entries) throws IOException {
    return noted(writer.snapshot(way, entries, tag())).name();
  }

  private Snapshot noted(String name) {
    Snapshot snapshot = new Snapshot(name, tag(), 0, Optional.empty());
    made.add(name);
    repository.notes().add(snapshot);
    return snapshot;
  }

  @Override
  public void close() {
    try {
      for (String name : made) {
        repository.notes().remove(name);
      }
      // A restic that fails may leave a snapshot too, which the next sweep finds by the tag.
      if (!made.isEmpty()) {
        repository.notes().ended(tag());
      }
      SafeFile.deleteTree(folder);
    } catch (IOException e) {
      LOG.warn("temporary snapshots not deleted tag={} reason={}", tag(), e.getMessage());
    }
  }
}
