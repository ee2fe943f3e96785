package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.FollowedJob;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Carries a stack between nodes as an exported backup, so that neither node needs to trust the
 * other.
 */
record StackTransfer(Cloudy cloudy) {
  /** In base64 it must fit a JSON text of 1 MiB. */
  private static final int PIECE = 720 << 10;

  /**
   * Returns the name with the caller's prefix there; refuses if that node has no place for them.
   */
  static String nameAt(ApiClient target, String name) {
    String prefix =
        target
            .post("/v1/hosting/enrol", Json.object())
            .path("tenants")
            .path(0)
            .path("prefix")
            .asText();
    return name.startsWith(prefix) ? name : prefix + name;
  }

  void download(String stack, Path file) {
    String id =
        job(cloudy.client(), "/v1/backups", Json.object().put("stack", stack))
            .path("result")
            .path("id")
            .asText();
    new SavedTo(cloudy, file).download(new RequestPath("/v1/backups").at(id) + "/archive");
  }

  JsonNode upload(
      ApiClient target, Path file, String stack, boolean takeOver, Map<String, String> values) {
    try (InputStream in = Files.newInputStream(file)) {
      LongConsumer moved = TransferLines.of(cloudy, "Uploading", Files.size(file));
      long offset = 0;
      for (byte[] piece = in.readNBytes(PIECE); piece.length > 0; piece = in.readNBytes(PIECE)) {
        target.upload(path(stack) + "/import/upload", offset, piece);
        moved.accept(piece.length);
        offset += piece.length;
      }
    } catch (IOException e) {
      throw new CliException(Cloudy.FAILED, Message.of("not-read", file, e).toString());
    }
    ObjectNode body = Json.object().put("take_over", takeOver);
    values.forEach((field, value) -> body.withObject("/values").put(field, value));
    JsonNode job = job(target, path(stack) + "/import", body);
    StackCommand.printNotes(cloudy, job);
    return job;
  }

  /** Throws what the target would refuse the stack for, as far as it can tell without the data. */
  private void ask(String stack, JsonNode app, ApiClient target, String name, boolean takeOver) {
    ObjectNode body = Json.object().put("take_over", takeOver);
    if (app instanceof ObjectNode known) {
      body.set("app", known.retain("catalogue", "id", "version"));
    }
    body.put(
        "size",
        cloudy
            .client()
            .get(path(stack) + "/data")
            .path("data")
            .valueStream()
            .filter(it -> it.path("saved").asBoolean())
            .mapToLong(it -> Math.max(0, it.path("size").asLong()))
            .sum());
    for (JsonNode tenant : cloudy.client().get("/v1/hosting").path("tenants")) {
      if (tenant.path("stacks").valueStream().anyMatch(it -> it.asText().equals(stack))) {
        body.set("tenant", tenant.path("login"));
      }
    }
    target.post(path(name) + "/import/check", body);
  }

  /** The stack is down first, so that no write is lost; after a failure it runs here again. */
  JsonNode move(
      String stack, ApiClient target, String name, boolean takeOver, Map<String, String> values)
      throws IOException {
    ApiClient source = cloudy.client();
    JsonNode shown = source.get(path(stack));
    ask(stack, shown.path("app"), target, name, takeOver);
    boolean wasUp = shown.path("desired").asText().equals("up");
    Path folder = Files.createTempDirectory("cloudy-move");
    try {
      job(source, path(stack) + "/down", Json.object());
      download(stack, folder.resolve("app.zip"));
      return upload(target, folder.resolve("app.zip"), name, takeOver, values);
    } catch (CliException e) {
      if (wasUp) {
        startAgain(stack);
      }
      throw e;
    } finally {
      SafeFile.deleteTree(folder);
    }
  }

  private void startAgain(String stack) {
    try {
      job(cloudy.client(), path(stack) + "/up", Json.object());
    } catch (CliException e) {
      cloudy.err().println(stack + " stays down here: " + e.getMessage());
    }
  }

  private JsonNode job(ApiClient agent, String path, JsonNode body) {
    return new FollowedJob(cloudy, () -> agent).await(agent.post(path, body));
  }

  private static String path(String stack) {
    return new RequestPath(StackCommand.PATH).at(stack).toString();
  }
}
