package community.cloudy.services.standin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.FollowedJob;
import community.cloudy.services.spi.cli.PasswordSource;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.settings.Size;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The failover commands of the CLI. An app is {@code pad} on its primary, and {@code attic/pad} on
 * any node.
 */
@Command(
    name = "failover",
    aliases = "standin",
    description = "Lists apps with failover to or from this node.",
    synopsisSubcommandLabel = "[COMMAND]")
final class StandInCommand implements Runnable {
  private static final String PATH = "/v1/modules/standin/apps";
  private static final String APP = "The app, as listed by cloudy failover.";
  private static final Map<String, String> STATE_TEXTS =
      Map.ofEntries(
          Map.entry("asked", "waits for approval by %2$s's owner"),
          Map.entry("refused", "refused by %2$s"),
          Map.entry("preparing", "%2$s has not rehearsed it yet"),
          Map.entry("ready", "ready at %2$s"),
          Map.entry("not-ready", "not ready at %2$s"),
          Map.entry("movable", "can be moved to %2$s; no failover"),
          Map.entry("stale", "the replica at %2$s is too old to be served"),
          Map.entry("unheard", "%2$s does not answer"),
          Map.entry("asking", "waits for the other node's status before it starts"),
          Map.entry("shown", "%1$s is unreachable: served read-only by %2$s"),
          Map.entry("carried", "writable at %2$s"),
          Map.entry("moved", "moved to %2$s"),
          Map.entry("changing", "stopped during the handover between the nodes"),
          Map.entry("torn", "diverged (split brain); runs at %2$s until you choose"),
          Map.entry("kept", "taken over permanently by %2$s"),
          Map.entry("nowhere", "runs on neither node: open it on one"));

  private final Terminal cloudy;

  StandInCommand(Terminal cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    JsonNode answer = cloudy.client().get(PATH);
    Table table = cloudy.table(answer, "APP", "SIZE", "STATE", "COPY AS OF", "UP IN");
    for (JsonNode one : answer.path("apps")) {
      table.add(
          id(one),
          Size.text(one.path("bytes").asLong()),
          STATE_TEXTS
              .getOrDefault(one.path("state").asText(), "unknown")
              .formatted(one.path("home").asText(), one.path("neighbour").asText()),
          one.path("as_of").asText("-"),
          one.has("restore_seconds") ? one.path("restore_seconds").asText() + " s" : "-");
    }
    table.print();
    answer.path("apps").forEach(this::more);
    if (answer
        .path("apps")
        .valueStream()
        .anyMatch(it -> it.path("own").asBoolean() && it.has("link"))) {
      cloudy.say(
          "Not tested: whether your router falls back to a second DNS server. Unplug this"
              + " box once, and open a link above on a phone.");
    }
  }

  private static String id(JsonNode one) {
    return one.path("home").asText() + "/" + one.path("app").asText();
  }

  private void more(JsonNode one) {
    if (one.has("transfer")) {
      cloudy.say(id(one) + ": " + one.path("transfer").asText());
    }
    if (one.has("problem")) {
      cloudy.say(id(one) + ": " + one.path("problem").asText());
    }
    if (!one.path("versions").isEmpty()) {
      cloudy.say(
          ("%s: its usual name serves the data of %s. To run the data of %s alongside:"
                  + " cloudy backup restore %s --as NAME")
              .formatted(
                  id(one),
                  one.path("neighbour").asText(),
                  one.path("home").asText(),
                  one.path("kept").path(one.path("kept").size() - 1).asText()));
    } else if (one.has("link")) {
      cloudy.say(id(one) + " can be taken over at " + one.path("link").asText());
    }
    for (JsonNode version : one.path("versions")) {
      String node = version.path("node").asText();
      cloudy.say(
          "%s at %s, last changed %s: %s. To keep this version: cloudy failover choose %1$s %2$s"
              .formatted(
                  id(one),
                  node,
                  version.path("changed").asText("-"),
                  Json.joined(version.path("files"))));
    }
    if (!one.path("kept").isEmpty()) {
      cloudy.say(
          "%s: the data that it lacks are in the backups %s."
              .formatted(id(one), Json.joined(one.path("kept"))));
    }
  }

  private JsonNode find(String app) {
    List<JsonNode> found =
        cloudy
            .client()
            .get(PATH)
            .path("apps")
            .valueStream()
            .filter(one -> id(one).equals(app) || one.path("app").asText().equals(app))
            .toList();
    if (found.size() != 1) {
      throw new CliException(
          Terminal.FAILED,
          (found.isEmpty()
                      ? "There is no failover agreement for %s."
                      : "Several nodes have an app %s.")
                  .formatted(app)
              + " To list the apps: cloudy failover");
    }
    return found.get(0);
  }

  private String path(String app) {
    JsonNode one = find(app);
    return new RequestPath(PATH)
        .at(one.path("home").asText())
        .at(one.path("app").asText())
        .toString();
  }

  @Command(name = "ask", description = "Asks a neighbour to be the standby node for an app.")
  void ask(
      @Parameters(paramLabel = "STACK", description = "The stack's name, as shown by cloudy apps.")
          String app,
      @Parameters(paramLabel = "NODE", description = "The node's name, as shown by cloudy members.")
          String neighbour,
      @Option(
              names = "--silence",
              paramLabel = "TIME",
              defaultValue = "30m",
              description = "The outage length that triggers failover (default: 30m).")
          String silence,
      @Option(
              names = "--max-age",
              paramLabel = "TIME",
              defaultValue = "1d",
              description =
                  "The maximum age of a replica that is served automatically (default: 1d).")
          String maxAge,
      @Option(
              names = "--deputy",
              paramLabel = "NAME",
              description = "Another person who may enable writes.")
          @Nullable List<String> deputies,
      @Option(
              names = "--throw-away",
              description = "Allows temporary writes to the replica, which are discarded.")
          boolean throwAway,
      @Option(
              names = "--writable",
              description =
                  "Enables writes after the outage without a password; the data may then diverge.")
          boolean writable,
      @Option(
              names = "--anyway",
              description = "Proceeds even if the app would behave differently on the standby.")
          boolean anyway) {
    ObjectNode body = Json.object().put("app", app).put("neighbour", neighbour);
    body.put("silence", silence).put("max_age", maxAge);
    body.put("throw_away", throwAway).put("anyway", anyway).put("writable", writable);
    Optional.ofNullable(deputies).orElse(List.of()).forEach(body.putArray("deputies")::add);
    JsonNode answer = cloudy.client().post(PATH, body);
    cloudy.print(answer, "Asked %s to be the standby node for %s.".formatted(neighbour, app));
    answer.path("notes").forEach(note -> cloudy.say(note.asText()));
    cloudy.say(
        "These passwords enable writes on the standby node. They are shown once; keep"
            + " them off this box.");
    cloudy.say("  you: " + answer.path("password").asText());
    answer
        .path("deputies")
        .properties()
        .forEach(it -> cloudy.say("  " + it.getKey() + ": " + it.getValue().asText()));
  }

  @Command(name = "allow", description = "Approves a neighbour's failover or move request.")
  void allow(@Parameters(paramLabel = "APP", description = APP) String app) {
    JsonNode answer = cloudy.client().post(path(app) + "/allow", Json.object());
    cloudy.print(
        answer, "Agreed. Its stack here is called %s.".formatted(answer.path("stack").asText()));
  }

  @Command(
      name = "open",
      description = "Enables writes to an app on this node, regardless of the other node.")
  void open(
      @Parameters(paramLabel = "APP", description = APP) String app,
      @Mixin PasswordSource password) {
    boolean isOwn = find(app).path("own").asBoolean();
    ObjectNode body = Json.object().put("password", isOwn ? "" : password.read(cloudy));
    JsonNode job = new FollowedJob(cloudy).await(cloudy.client().post(path(app) + "/open", body));
    cloudy.print(job, app + " is now writable on this node.");
  }

  @Command(
      name = "choose",
      description = "Chooses which node's data to use after they diverged (split brain).")
  void choose(
      @Parameters(paramLabel = "APP", description = APP) String app,
      @Parameters(paramLabel = "NODE", description = "The node's name, as shown by cloudy members.")
          String node) {
    cloudy.print(
        cloudy.client().post(path(app) + "/choose", Json.object().put("node", node)),
        "%s will resume with the data of %s. The other version is kept here as a backup."
            .formatted(app, node));
  }

  @Command(
      name = "keep",
      description = "Takes ownership of a neighbour's app whose node is lost or stolen.")
  void keep(@Parameters(paramLabel = "APP", description = APP) String app) {
    JsonNode job =
        new FollowedJob(cloudy).await(cloudy.client().post(path(app) + "/keep", Json.object()));
    cloudy.print(job, app + " now belongs to this node. Its data will not be sent back.");
  }

  @Command(
      name = "end",
      aliases = "refuse",
      description = "Ends failover for an app, or rejects a request.")
  void end(@Parameters(paramLabel = "APP", description = APP) String app) {
    JsonNode answer = cloudy.client().delete(path(app));
    boolean isAway = answer.path("number").asInt() % 2 == 1;
    cloudy.print(
        answer,
        isAway
            ? ("The app stays on %s. Once failover ends there too, only that node's"
                    + " settings control who may open it.")
                .formatted(answer.path("neighbour").asText())
            : "Ended: %s deletes the replica of %s."
                .formatted(answer.path("neighbour").asText(), app));
    if (!isAway && answer.path("number").asInt() > 0) {
      cloudy.say(
          "Backups that %s made while the app ran there stay until its owner deletes them: cloudy backup ls"
              .formatted(answer.path("neighbour").asText()));
    }
  }
}
