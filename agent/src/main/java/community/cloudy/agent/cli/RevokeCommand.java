package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.revocation.OwnerSignature;
import community.cloudy.base.Printable;
import community.cloudy.containers.FileTrouble;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.Questions;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.restore.Copies;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Puts a node out of the community. */
@Command(
    name = "revoke",
    description = {
      "Permanently revokes a node's key, and rotates the gossip key on all other nodes.",
      "Requires the owner's recovery sheet (--from) or backup (--backup), or running this"
          + " command on most nodes of discovery.revokers. Without NODE, lists the revoked keys."
    })
final class RevokeCommand implements Runnable {
  private static final String PATH = "/v1/revocations";

  private final Cloudy cloudy;

  @Parameters(paramLabel = "NODE", arity = "0..1", description = "The node to revoke.")
  private Optional<String> node = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "NEIGHBOUR",
      description =
          "A neighbour that stores the node's off-site backups. Prompts for the recovery key.")
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--at",
      paramLabel = "ADDRESS",
      description = "The neighbour's address from the recovery sheet.")
  private Optional<String> at = Optional.empty();

  @Option(
      names = "--sheet",
      paramLabel = "FILE",
      description = "The text of the recovery sheet, instead of typing its key and address.")
  private Optional<Path> sheet = Optional.empty();

  @Option(
      names = "--backup",
      paramLabel = "FILE",
      description = "A file that cloudy backup node wrote on that node.")
  private Optional<Path> backup = Optional.empty();

  @Option(
      names = "--without",
      paramLabel = "NODE",
      description = "Another node that does not get the new gossip key. May be repeated.")
  private List<String> without = new ArrayList<>();

  @Option(names = "--dry-run", description = "Only shows which nodes would get the new gossip key.")
  private boolean dryRun;

  @Option(
      names = {"-y", "--yes"},
      description = "Does not ask for confirmation.")
  private boolean yes;

  RevokeCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    if (from.isPresent() ? backup.isPresent() : sheet.isPresent() || at.isPresent()) {
      throw new CliException(
          Cloudy.WRONG_USE, "Use either --backup, or --from NEIGHBOUR with --sheet and --at.");
    } else if (node.isEmpty() && (from.isPresent() || backup.isPresent())) {
      throw new CliException(Cloudy.WRONG_USE, "Name the node to revoke.");
    }
    node.ifPresentOrElse(this::revoke, () -> print(cloudy.client().get(PATH)));
  }

  private void revoke(String name) {
    JsonNode plan = cloudy.client().get(new RequestPath(PATH).at(name) + "/plan");
    String fingerprint = plan.path("key_fingerprint").asText();
    ObjectNode body = Json.object().put("node", name).put("key_fingerprint", fingerprint);
    recipients(plan).forEach(body.putArray("recipients")::add);
    Table table = cloudy.table(plan, "NODE", "KNOWN SINCE", "GETS THE NEW GOSSIP KEY");
    plan.path("others")
        .forEach(it -> table.add(it.path("node").asText(), it.path("since").asText(), outlook(it)));
    if (dryRun) {
      table.print();
      return;
    }
    table.print(cloudy.err());
    Questions questions = new Questions(cloudy, false);
    if (isByOwner()) {
      body.put("owner_signature", signature(name, fingerprint, questions));
    }
    if (!yes
        && !questions.agree(
            "--yes",
            "Do you recognise all these nodes, and want to revoke %s permanently?".formatted(name),
            false)) {
      throw new CliException(Cloudy.FAILED, "Nothing was changed.");
    }
    print(cloudy.client().post(PATH, body));
  }

  private List<String> recipients(JsonNode plan) {
    List<String> all = plan.path("others").findValuesAsText("node");
    for (String name : without) {
      if (!all.contains(name)) {
        throw new CliException(
            Cloudy.WRONG_USE,
            "--without: no other node is called %s. See them with --dry-run.".formatted(name));
      }
    }
    return all.stream().filter(it -> !without.contains(it)).toList();
  }

  private boolean isByOwner() {
    return from.isPresent() || backup.isPresent();
  }

  private String outlook(JsonNode other) {
    String follows = other.path("follows").asText();
    if (without.contains(other.path("node").asText())) {
      return "NO: left out";
    } else if (follows.equals("never")) {
      return "NO: stock Serf, or cut off already";
    } else if (!isByOwner() && !other.path("same_revokers").asBoolean()) {
      return "NOT SURE: its discovery.revokers differs";
    }
    return follows.equals("now") ? "at once" : "when it returns";
  }

  private String signature(String name, String fingerprint, Questions questions) {
    Copies.Reader<Optional<String>> signer = tar -> OwnerSignature.from(tar, name, fingerprint);
    try {
      Optional<String> signed =
          backup.isPresent()
              ? fromFile(backup.get(), signer)
              : fromCopies(name, fingerprint, questions);
      return signed.orElseThrow(
          () -> new IOException("no backup there contains the node's current key"));
    } catch (IOException e) {
      throw new CliException(
          Cloudy.FAILED,
          "Could not sign as the owner of %s: %s. Nothing was changed."
              .formatted(name, FileTrouble.clause(e)));
    }
  }

  private static Optional<String> fromFile(Path file, Copies.Reader<Optional<String>> signer)
      throws IOException {
    try (InputStream packed = Files.newInputStream(file);
        InputStream tar = new GZIPInputStream(packed)) {
      return signer.read(tar);
    }
  }

  private Optional<String> fromCopies(String name, String fingerprint, Questions questions)
      throws IOException {
    return OwnerSignature.from(
        NeighbourRestore.recovery().ask(from.orElseThrow(), sheet, at, questions),
        name,
        fingerprint,
        note -> cloudy.err().println(Printable.of(note)));
  }

  private void print(JsonNode status) {
    Table table = cloudy.table(status, "NODE", "STATE", "KEY");
    status
        .path("revoked")
        .forEach(
            it ->
                table.add(
                    it.path("node").asText(), "revoked", it.path("key_fingerprint").asText()));
    for (JsonNode it : status.path("pending")) {
      boolean isSuccessor = it.has("successor_fingerprint");
      table.add(
          it.path("node").asText(),
          "%d of %d votes to %s"
              .formatted(
                  it.path("votes").asInt(),
                  status.path("quorum").asInt(),
                  isSuccessor ? "accept" : "revoke"),
          it.path(isSuccessor ? "successor_fingerprint" : "key_fingerprint").asText());
    }
    table.print();
    warn("Not yet seen using the new gossip key: ", status.path("waiting_for"));
    warn("These may still have the gossip key; revoke them again: ", status.path("exposed_to"));
  }

  private void warn(String words, JsonNode names) {
    if (!names.isEmpty()) {
      cloudy.err().println(Printable.of(words + Json.joined(names)));
    }
  }
}
