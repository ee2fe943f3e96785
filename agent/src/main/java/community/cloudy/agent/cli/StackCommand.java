package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Printable;
import community.cloudy.containers.Progress;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.FollowedJob;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.settings.Size;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Keeps Compose projects. */
@Command(
    name = "stack",
    description = "Manages stacks: Compose projects on this node.",
    synopsisSubcommandLabel = "COMMAND")
final class StackCommand extends StackActions implements Runnable {
  static final String PATH = "/v1/stacks";
  private static final String NO_BACKUP = "Skips the backup before the change.";
  private static final String FORCE =
      "Overwrites files that were also changed on the node, and lets a new image start without its old data.";
  private static final String SWARM = "Runs it on all nodes of the Swarm that this one manages.";
  private static final String NOT_ALLOWED = "This stack is not allowed on this node.";

  @Spec private CommandSpec spec = CommandSpec.create();

  StackCommand(Cloudy cloudy) {
    super(cloudy);
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "Missing subcommand, such as: cloudy stack ls");
  }

  @Command(
      name = "ls",
      aliases = "list",
      description = "Lists stacks, including those created outside Cloudy.")
  void list() {
    JsonNode answer = cloudy.client().get(PATH);
    Table table =
        cloudy.table(answer, "NAME", "STATE", "DESIRED", "VERSION", "APP", "FOLDER", "NOTE");
    for (JsonNode stack : answer.path("stacks")) {
      table.add(
          stack.path("name").asText(),
          stack.path("state").asText(),
          stack.path("desired").asText(),
          stack.path("version").asText(),
          app(stack.path("app")),
          stack.path("folder").asText(),
          note(stack));
    }
    table.print();
  }

  private static String app(JsonNode app) {
    String newest = app.has("newest") ? ", " + app.path("newest").asText() + " available" : "";
    return (app.path("id").asText() + " " + app.path("version").asText()).strip() + newest;
  }

  private static String note(JsonNode stack) {
    if (!stack.path("managed").asBoolean()) {
      return "created outside Cloudy; adopt it to manage it here";
    }
    String problem = stack.path("problem").asText();
    String changed = stack.path("changed").asBoolean() ? "changed by hand; apply it" : "";
    return problem.isEmpty() ? changed : problem.lines().findFirst().orElse("");
  }

  @Command(name = "show", description = "Shows the services of a stack.")
  void show(@Parameters(paramLabel = "NAME", description = STACK_NAME) String name) {
    JsonNode stack = cloudy.client().get(path(name));
    boolean swarm = stack.path("swarm").asBoolean();
    Table table =
        cloudy.table(stack, "SERVICE", "STATE", "CONTAINER", swarm ? "NODE" : "IMAGE", "STATUS");
    for (JsonNode service : stack.path("services")) {
      int shown = swarm ? Math.max(1, service.path("containers").size()) : 1;
      for (int i = 0; i < shown; i++) {
        JsonNode container = service.path("containers").path(i);
        table.add(
            service.path("name").asText(),
            service.path("state").asText(),
            container.path("name").asText(),
            container.path(swarm ? "node" : "image").asText(),
            container.path("status").asText());
      }
    }
    table.print();
    if (!note(stack).isEmpty()) {
      cloudy.err().println(Printable.of(note(stack)));
    }
  }

  @Command(name = "create", description = "Creates and starts a stack from a Compose file.")
  void create(
      @Mixin StackFileOptions files,
      @Option(names = "--swarm", description = SWARM) boolean swarm,
      @Option(
              names = "--for",
              paramLabel = "WHO",
              description =
                  "Who may open its web port: me, household or everybody (the default, as with Compose).")
          Optional<String> audience,
      @Mixin ReuseOption reuse) {
    String name = files.name();
    ObjectNode body = read(files, swarm, true);
    Optional<String> upload =
        files.source().filter(it -> it.toUpload() > 0).map(it -> upload(name, body, it));
    ObjectNode more = Json.object().put("name", name);
    audience.ifPresent(text -> more.put("audience", text));
    upload.ifPresent(hash -> more.put("upload", hash));
    decided(
        name,
        body,
        () ->
            follow(
                reuse.post(cloudy, PATH, body.deepCopy().setAll(more)),
                "The stack " + name + " is up."));
  }

  /** Has all decided first: nobody wants to send it twice. */
  private String upload(String name, ObjectNode body, StackSource source) {
    JsonNode plan = plan(name, body);
    while (!plan.path("allowed").asBoolean()) {
      decide(plan, body);
      plan = plan(name, body);
    }
    cloudy.err().println("Files to send: " + source.toUpload() + ".");
    LongConsumer moved = TransferLines.of(cloudy, "Uploading", Progress.UNKNOWN);
    return source.upload(
        (piece, offset) -> {
          cloudy.client().upload(path(name) + "/upload", offset, piece);
          moved.accept(piece.length);
        });
  }

  private ObjectNode read(StackFileOptions files, boolean swarm, boolean isNew) {
    ObjectNode body =
        files.read(cloudy.in(), isNew, note -> cloudy.err().println(Printable.of(note)));
    int unneeded = files.source().map(StackSource::unneeded).orElse(0);
    if (unneeded > 0) {
      cloudy.err().println("Files left out, since nothing mounts or reads them: " + unneeded + ".");
    }
    return swarm ? body.put("swarm", true) : body;
  }

  /** Does {@code work}; what the policy asks before it agrees is put to the person. */
  private void decided(String name, ObjectNode body, Runnable work) {
    while (true) {
      try {
        work.run();
        return;
      } catch (CliException e) {
        if (!e.is("policy")) {
          throw e;
        }
        decide(plan(name, body), body);
      }
    }
  }

  private JsonNode plan(String name, ObjectNode body) {
    return cloudy.client().post(path(name) + "/validate", body.deepCopy().without("backup"));
  }

  private void decide(JsonNode plan, ObjectNode body) {
    StackDecision decision = new StackDecision(cloudy, plan);
    decision.print();
    if (!decision.agreed(body)) {
      throw new CliException(Cloudy.FAILED, NOT_ALLOWED);
    }
  }

  @Command(
      name = "update",
      description = "Updates a stack's files. Rolls back if it does not become healthy.")
  void update(
      @Mixin StackFileOptions files,
      @Option(names = "--no-backup", description = NO_BACKUP) boolean noBackup,
      @Option(names = "--force", description = FORCE) boolean force,
      @Option(names = "--dry-run", description = "Only shows what would be overwritten or refused.")
          boolean dryRun) {
    String name = files.name();
    ObjectNode body = forced(read(files, false, false).put("backup", !noBackup), force);
    if (files.source().filter(it -> it.toUpload() > 0).isPresent()) {
      throw new CliException(
          Cloudy.FAILED,
          "The files are too many or too large for an update, which does not overwrite a"
              + " stack's data. Copy them into its folder (cloudy stack ls), then: cloudy stack"
              + " apply "
              + name);
    }
    if (dryRun) {
      JsonNode plan = printed(plan(name, body));
      if (!force && !plan.path("conflicts").isEmpty()) {
        throw new CliException(Cloudy.FAILED, "The update would be refused.");
      }
      cloudy.say("Nothing was changed.");
      return;
    }
    decided(
        name,
        body,
        () ->
            follow(
                cloudy.client().put(path(name), body), "The stack " + name + " is changed" + DOWN));
  }

  private static ObjectNode forced(ObjectNode body, boolean force) {
    return force ? body.put("force", true) : body;
  }

  @Command(name = "validate", description = "Checks a stack against this node's policy.")
  void validate(
      @Mixin StackFileOptions files,
      @Option(names = "--swarm", description = SWARM) boolean swarm) {
    JsonNode unused = printed(plan(files.name(), read(files, swarm, true)));
  }

  /** Prints a plan, and fails unless the policy allows it. */
  private JsonNode printed(JsonNode answer) {
    if (cloudy.wantsJson()) {
      cloudy.printJson(answer);
    } else {
      new StackDecision(cloudy, answer).print();
    }
    if (!answer.path("allowed").asBoolean()) {
      throw new CliException(Cloudy.FAILED, NOT_ALLOWED);
    }
    return answer;
  }

  @Command(name = "up", description = "Starts a stack and keeps it running.")
  void up(
      @Parameters(paramLabel = "NAME", description = STACK_NAME) String name,
      @Option(
              names = "--without-disk",
              description =
                  "Starts despite a missing disk, if you moved its data into the mount folder.")
          boolean withoutDisk) {
    ObjectNode body = Json.object();
    if (withoutDisk) {
      body.put("without_disk", true);
    }
    JsonNode answer = cloudy.client().post(path(name) + "/up", body);
    JsonNode job = new FollowedJob(cloudy).awaitReady(answer);
    printNotes(cloudy, job);
    cloudy.print(job, "The stack " + name + " is up.");
  }

  @Command(
      name = "down",
      description = "Stops a stack until you start it again, and keeps its data.")
  void down(@Parameters(paramLabel = "NAME", description = STACK_NAME) String name) {
    act(name, "down", "The stack %s is down.");
  }

  @Command(
      name = "start-empty",
      description = "Starts a stack whose data are gone or not restored, without them.")
  void startEmpty(@Parameters(paramLabel = "NAME", description = STACK_NAME) String name) {
    act(name, "start-empty", "The stack %s is up.");
  }

  @Command(
      name = "disposable",
      description =
          "Confirms that what a stack's containers write outside their volumes may be lost.")
  void disposable(
      @Parameters(paramLabel = "NAME", description = STACK_NAME) String name,
      @Option(names = "--undo", description = "Protects such data again.") boolean undo) {
    JsonNode answer =
        cloudy.client().post(path(name) + "/disposable", Json.object().put("undo", undo));
    List<String> services = answer.path("services").valueStream().map(JsonNode::asText).toList();
    cloudy.print(
        answer,
        services.isEmpty()
            ? "No service of " + name + " is marked as disposable."
            : "Data outside the volumes of " + String.join(", ", services) + " may be lost.");
  }

  @Command(
      name = "move",
      description = "Moves a stack to another node, or its volumes to another disk.")
  void move(
      @Parameters(paramLabel = "NAME", description = STACK_NAME) String name,
      @Option(
              names = "--to",
              required = true,
              paramLabel = "NODE|FOLDER",
              description = "The target node, or a folder on the target disk if it contains a /.")
          String to,
      @Option(
              names = "--anyway",
              description = "Proceeds even if the stack would behave differently on that node.")
          boolean anyway) {
    if (!to.contains("/")) {
      ObjectNode body = Json.object().put("node", to).put("anyway", anyway);
      follow(
          cloudy.client().post(path(name) + "/hand-over", body), name + " runs at " + to + " now.");
      return;
    }
    ObjectNode body = Json.object().put("to", Path.of(to).toAbsolutePath().toString());
    follow(
        cloudy.client().post(path(name) + "/move", body),
        "The volumes of " + name + " are in " + to + " now.");
  }

  @Command(name = "pull", description = "Pulls a stack's images again.")
  void pull(@Parameters(paramLabel = "NAME", description = STACK_NAME) String name) {
    act(name, "pull", "Pulled the images of %s. Run cloudy stack up to use them.");
  }

  @Command(name = "apply", description = "Applies manual edits in a stack's folder.")
  void apply(
      @Parameters(paramLabel = "NAME", description = STACK_NAME) String name,
      @Option(
              names = {"-f", "--file"},
              paramLabel = "FILE",
              description = "From now on, merges these files of its folder. May be repeated.")
          @Nullable List<String> files,
      @Option(names = "--no-backup", description = NO_BACKUP) boolean noBackup,
      @Option(names = "--force", description = FORCE) boolean force) {
    ObjectNode body = forced(Json.object().put("backup", !noBackup), force);
    if (files != null) {
      files.forEach(
          file -> body.withArray("/compose_files").add(Path.of(file).normalize().toString()));
    }
    follow(
        files == null
            ? cloudy.client().post(path(name) + "/apply", body)
            : cloudy.client().put(path(name), body),
        "Applied the files of the stack " + name + DOWN);
  }

  @Command(name = "rollback", description = "Rolls a stack back to an earlier version.")
  void rollback(
      @Parameters(paramLabel = "NAME", description = STACK_NAME) String name,
      @Parameters(
              paramLabel = "VERSION",
              description = "The version, as shown by cloudy stack versions.")
          int version,
      @Option(names = "--no-backup", description = NO_BACKUP) boolean noBackup) {
    ObjectNode body = Json.object().put("version", version).put("backup", !noBackup);
    JsonNode answer = cloudy.client().post(path(name) + "/rollback", body);
    follow(answer, "The stack %s is at version %d again.".formatted(name, version));
  }

  static void printNotes(Cloudy cloudy, JsonNode job) {
    if (!cloudy.wantsJson()) {
      job.path("result")
          .path("notes")
          .forEach(note -> cloudy.err().println(Printable.of(note.asText())));
    }
  }

  @Command(
      name = "data",
      description = "Shows where a stack's data are stored, and which are backed up.")
  void data(@Parameters(paramLabel = "NAME", description = STACK_NAME) String name) {
    JsonNode answer = cloudy.client().get(path(name) + "/data");
    Table table = cloudy.table(answer, "PLACE", "SIZE", "BACKUPS");
    for (JsonNode place : answer.path("data")) {
      table.add(
          place.path("place").asText(),
          Size.counted(place.path("size").asLong()),
          place.path("saved").asBoolean() ? "hold it" : "leave it out");
    }
    table.print();
  }

  @Command(name = "versions", description = "Lists the versions of a stack.")
  void versions(@Parameters(paramLabel = "NAME", description = STACK_NAME) String name) {
    JsonNode answer = cloudy.client().get(path(name) + "/versions");
    cloudy
        .table(answer, "VERSION", "AT", "BY", "OUTCOME")
        .addEach("versions", "version", "at", "by", "outcome")
        .print();
  }

  @Command(name = "adopt", description = "Adopts a stack created outside Cloudy.")
  void adopt(
      @Parameters(paramLabel = "NAME", description = STACK_NAME) String name,
      @Option(
              names = "--anyway",
              description = "Adopts it even if applying its files would change what runs.")
          boolean anyway) {
    ObjectNode body = anyway ? Json.object().put("anyway", true) : Json.object();
    JsonNode answer = cloudy.client().post(path(name) + "/adopt", body);
    if (!cloudy.wantsJson()) {
      answer.path("notes").forEach(note -> cloudy.err().println(Printable.of(note.asText())));
    }
    cloudy.print(answer, "Adopted the stack %s; apply its files to add limits.".formatted(name));
  }

  @Command(name = "exceptions", description = "Lists a stack's policy exceptions.")
  void exceptions(@Parameters(paramLabel = "NAME", description = STACK_NAME) String name) {
    printExceptions(cloudy.client().get(path(name) + "/exceptions"));
  }

  @Command(
      name = "grant",
      description = "Grants a stack a policy exception, such as device:/dev/ttyUSB0.")
  void grant(
      @Parameters(paramLabel = "NAME", description = STACK_NAME) String name,
      @Parameters(
              paramLabel = "EXCEPTION",
              description = "The policy exception, such as device:/dev/ttyUSB0.")
          String exception) {
    ObjectNode body = Json.object().put("exception", exception);
    printExceptions(cloudy.client().post(path(name) + "/exceptions", body));
  }

  @Command(name = "revoke", description = "Revokes an exception.")
  void revoke(
      @Parameters(paramLabel = "NAME", description = STACK_NAME) String name,
      @Parameters(
              paramLabel = "EXCEPTION",
              description = "The policy exception, such as device:/dev/ttyUSB0.")
          String exception) {
    RequestPath path =
        new RequestPath(path(name) + "/exceptions").with("exception", List.of(exception));
    printExceptions(cloudy.client().delete(path.toString()));
  }

  private void printExceptions(JsonNode answer) {
    cloudy
        .table(answer, "EXCEPTION", "BY", "AT")
        .addEach("exceptions", "exception", "by", "at")
        .print();
  }
}
