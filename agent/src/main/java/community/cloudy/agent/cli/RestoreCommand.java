package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.backup.NodeRestore;
import community.cloudy.agent.backup.Saved;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.containers.FileTrouble;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.Questions;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes this box the node of a backup. */
@Command(
    name = "restore",
    description = {
      "Restores a node from a `cloudy backup node` file, with the agent stopped, or from an off-site backup, with its stacks and their data.",
      "The whole file is verified first; existing files are moved aside, not deleted."
    })
final class RestoreCommand implements Runnable {
  private final Cloudy cloudy;

  @Parameters(paramLabel = "FILE", arity = "0..1", description = "The backup.")
  private Optional<Path> file = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "NODE",
      description = "The neighbour that stores the backups. Asks for the recovery key.")
  private Optional<String> from = Optional.empty();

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
      names = "--as-of",
      paramLabel = "DATE",
      description =
          "With --from: the date to restore, such as 2026-12-01 (default: the newest backup).")
  private Optional<String> asOf = Optional.empty();

  @Option(names = "--yes", description = "Confirms that the old box is off and will stay off.")
  private boolean yes;

  @Option(
      names = "--stolen",
      paramLabel = "INVITATION",
      description =
          "If the old box was stolen and is revoked: generates new keys, and joins with"
              + " this code from cloudy invite.")
  private Optional<String> stolen = Optional.empty();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The node's main configuration file (default: ${DEFAULT-VALUE}).",
      defaultValue = "/etc/cloudy/cloudy.yaml")
  private Path config = Path.of("");

  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      description = "The node's state folder (default: ${DEFAULT-VALUE}).",
      defaultValue = "/var/lib/cloudy")
  private Path data = Path.of("");

  RestoreCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    if (file.isPresent() == from.isPresent()) {
      throw new CliException(
          Cloudy.WRONG_USE,
          "Specify either a backup file, or --from and the neighbour that stores the backups.");
    }
    if (file.isPresent() && asOf.isPresent()) {
      throw new CliException(
          Cloudy.WRONG_USE, "--as-of requires --from: a file holds only one backup.");
    }
    from.ifPresent(
        node ->
            new NeighbourRestore(cloudy, node, config, data, renewal())
                .run(sheet, at, asOf, new Questions(cloudy, false), yes));
    file.ifPresent(this::restore);
  }

  private Optional<KeyRenewal> renewal() {
    return stolen.map(code -> new KeyRenewal(cloudy, code, config, data));
  }

  private static String places(List<Path> aside) {
    return aside.stream().map(Path::toString).collect(Collectors.joining(" and "));
  }

  /** Says what this box lacks for what was read. */
  private List<String> lacks(NodeRestore restore) {
    Path main = restore.newConfig().resolve(String.valueOf(config.getFileName()));
    NewBox box = new NewBox(new ConfigFiles(Optional.of(main), List.of()).glance());
    return (Files.exists(restore.newState().resolve("stacks/.state")) ? box.engine() : box)
        .ports()
        .lacks();
  }

  private void settle(NodeRestore restore) {
    try {
      AgentConfig placed = new ConfigFiles(Optional.of(config), List.of()).glance();
      NeighbourFetch.settle(placed, data, restore, data)
          .ifPresent(said -> cloudy.err().println(Printable.of(said)));
    } catch (IOException e) {
      throw new CliException(
          Cloudy.FAILED,
          "This box is the node of the backup, but backups that it had made before are in the way: %s. Move them elsewhere."
              .formatted(FileTrouble.clause(e)));
    }
  }

  private void tell(Message note) {
    cloudy.err().println(Printable.of(note.toString()));
  }

  private void restore(Path file) {
    try {
      NodeRestore restore = new NodeRestore(file, config, data);
      Saved saved = restore.read();
      try {
        lacks(restore).forEach(lack -> cloudy.err().println(Printable.of(lack)));
        if (stolen.isPresent()) {
          renewal().orElseThrow().place(restore, saved);
        } else {
          restore.place(saved);
        }
      } finally {
        restore.discard();
      }
      restore.notes().forEach(this::tell);
      restore.awaiting().forEach(it -> tell(Message.of("node-backup-data-awaited", it, it)));
      settle(restore);
      ObjectNode answer = Json.object().put("node", saved.node());
      answer.put("made", saved.made().toString());
      restore.aside().forEach(path -> answer.withArray("aside").add(path.toString()));
      cloudy.print(
          answer,
          "Restored the node %s as of %s. The previous files are in %s."
                  .formatted(
                      saved.node(),
                      saved.made().truncatedTo(ChronoUnit.SECONDS),
                      places(restore.aside()))
              + " Start it: systemctl start cloudy."
              + (stolen.isPresent() ? "" : " Never start it while the old box runs."));
    } catch (IOException e) {
      throw new CliException(
          Cloudy.FAILED,
          "Could not restore %s: %s. Nothing was changed."
              .formatted(file, String.valueOf(e.getMessage()).replaceFirst("\\.$", "")));
    }
  }
}
