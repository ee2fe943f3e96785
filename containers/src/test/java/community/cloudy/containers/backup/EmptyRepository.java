package community.cloudy.containers.backup;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.backup.repository.Origin;
import community.cloudy.gossip.serf.host.Exec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Copies of one new repository, which takes restic longer to make than a backup. */
final class EmptyRepository {
  private static Path original;

  private EmptyRepository() {}

  /** Puts it into a folder of backups, and its password into the file {@code key}. */
  static synchronized void lay(Path backups, Path key) throws IOException, InterruptedException {
    if (original == null) {
      original = make();
    }
    Path own = SavingNode.repository(original).key();
    Exec.run("cp", "-a", original + "/repository", Files.createDirectories(backups).toString());
    if (Files.notExists(key)) {
      Exec.run("cp", "-a", own.toString(), key.toString());
      Origin.beside(key).keep(backups.resolve("repository/restic"));
    }
  }

  private static Path make() throws IOException {
    Path folder = Files.createTempDirectory("repository");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
    new Repository(folder.resolve("repository"), SavingNode.repository(folder), SavingNode.CLOCK)
        .make();
    return folder;
  }

  private static void delete(Path folder) {
    try {
      SafeFile.deleteTree(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
