package community.cloudy.containers.backup;

import community.cloudy.base.SafeFile;
import community.cloudy.base.state.StateFile;
import community.cloudy.containers.backup.repository.Origin;
import community.cloudy.containers.backup.repository.Restic;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * The password of a node's repository of backups.
 *
 * @param file where it is
 * @param backups the folder of the backups
 */
public record BackupKey(Path file, Path backups) {
  private static final int MAX_BYTES = 1024;

  /** Creates it unless the node has or had one, so that each backup of the node holds it. */
  public void create() throws IOException {
    if (!StateFile.text(file, MAX_BYTES).exists() && !Origin.beside(file).isKept()) {
      NewRepository.makeKey(file);
    }
  }

  /** Returns it. A secret. */
  public String password() throws IOException {
    return StateFile.text(file, MAX_BYTES).readExisting().strip();
  }

  /** Returns the repository's folder, as restic is given it. */
  public Path repository() {
    return backups.toAbsolutePath().resolve("repository/restic");
  }

  /** Takes another password if it opens the repository. The old one is kept beside it. */
  static void replace(Restic restic, String password, Instant now) throws IOException {
    Path key = restic.key();
    Path offered = key.resolveSibling(key.getFileName() + ".offered");
    try {
      SafeFile.write(
          offered, (password.strip() + "\n").getBytes(StandardCharsets.UTF_8), "rw-------");
      String unused =
          new Restic(restic.program(), restic.repository(), offered, restic.work())
              .run("cat", "config", "--no-lock");
      for (Path old : List.of(Origin.beside(key).folder(), key)) {
        if (Files.exists(old)) {
          Files.move(old, old.resolveSibling(old.getFileName() + ".until-" + now.toEpochMilli()));
        }
      }
      Files.move(offered, key);
      SafeFile.sync(key.resolveSibling("."));
    } finally {
      Files.deleteIfExists(offered);
    }
  }
}
