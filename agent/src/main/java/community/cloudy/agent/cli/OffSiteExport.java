package community.cloudy.agent.cli;

import community.cloudy.base.RefusedException;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.backup.DiskFloor;
import community.cloudy.containers.backup.FetchedBackups;
import community.cloudy.containers.backup.PlainBackups;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineConfig;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.Questions;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.restore.Copies;
import community.cloudy.services.spi.restore.Copy;
import community.cloudy.services.spi.restore.Recovery;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** Gets one stack out of another node's off-site backup, without becoming that node. */
final class OffSiteExport {
  @Option(
      names = "--from",
      required = true,
      paramLabel = "NODE",
      description = "The neighbour that stores the backups. Asks for the recovery key.")
  private String from = "";

  @Option(
      names = "--at",
      paramLabel = "ADDRESS",
      description = "The neighbour's address, as on the recovery sheet.")
  private Optional<String> at = Optional.empty();

  @Option(
      names = "--sheet",
      paramLabel = "FILE",
      description = "The text of the recovery sheet, instead of typing its key and address.")
  private Optional<Path> sheet = Optional.empty();

  @Option(
      names = "--engine",
      paramLabel = "SOCKET",
      description = "Docker's socket (default: ${DEFAULT-VALUE}).",
      defaultValue = "/run/docker.sock")
  private Path socket = Path.of("");

  /** Saves the stack's newest backup as an export; it is unpacked beside {@code file} meanwhile. */
  void save(Cloudy cloudy, String stack, Path file) {
    Recovery.Found found =
        NeighbourRestore.recovery().ask(from, sheet, at, new Questions(cloudy, false));
    try {
      Path work =
          Files.createTempDirectory(file.toAbsolutePath().resolveSibling(""), "cloudy-recover")
              .toRealPath();
      try (Copies copies = found.open(work)) {
        Copy copy = newest(List.copyOf(copies.snapshots()), stack);
        new SavedTo(cloudy, file).write(out -> export(copies, copy, work, out));
        cloudy.print(
            Json.object().put("file", file.toString()).put("made", copy.made().toString()),
            "Saved %s as of %s in %s.".formatted(stack, copy.made(), file));
      } finally {
        SafeFile.deleteTree(work);
      }
    } catch (IOException | RefusedException e) {
      throw new CliException(
          Cloudy.FAILED, "Could not get %s from %s: %s".formatted(stack, from, e.getMessage()));
    }
  }

  private static Copy newest(List<Copy> all, String stack) throws IOException {
    Map<String, Copy> newest = new TreeMap<>();
    all.stream().filter(it -> !it.isNode()).forEach(it -> newest.put(it.name(), it));
    return Optional.ofNullable(newest.get(stack))
        .orElseThrow(() -> new IOException("it has only these stacks: " + newest.keySet()));
  }

  private void export(Copies copies, Copy copy, Path work, OutputStream out) throws IOException {
    Path folder = work.resolve("backups");
    SafeFile.createFolder(folder);
    if (copy.backup().isEmpty()) {
      SavedStack saved = copies.read(copy, new PlainBackups(folder, DiskFloor.USUAL)::read);
      Files.copy(folder.resolve(saved.id() + ".zip"), out);
      return;
    }
    EngineConfig config =
        new EngineConfig(socket.toAbsolutePath(), Optional.empty(), Duration.ofMinutes(1), 8);
    try (Engine engine = Engine.at(config, InstantSource.system(), new SecureRandom())) {
      // Without Docker, this fails before the download.
      var unused = engine.info();
      FetchedBackups backups =
          new FetchedBackups(folder, work.resolve("backups.key"), true, DiskFloor.USUAL);
      backups.export(
          backups.take(copy.backup().get(), work, copies.coming(copy)).id(), engine, out);
    }
  }
}
