package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Printable;
import community.cloudy.services.spi.cli.FollowedJob;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Finds, installs, updates and removes apps. */
@Command(
    name = "app",
    description = "Finds, installs, updates and removes apps.",
    synopsisSubcommandLabel = "COMMAND")
final class AppCommand extends StackActions implements Runnable {
  private static final String APP_ID = "The app's id, as shown by cloudy app ls.";
  private static final String FROM_CATALOGUE = "Takes the app from this catalogue.";
  private static final String PATH = "/v1/apps";
  static final String ALLOW =
      "Grants an exception from the policy in the same step. May be repeated.";

  @Spec private CommandSpec spec = CommandSpec.create();

  AppCommand(Cloudy cloudy) {
    super(cloudy);
  }

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "Missing subcommand, such as: cloudy app ls");
  }

  private static String language() {
    String language = Locale.getDefault().getLanguage();
    return List.of("ca", "es").contains(language) ? language : "en";
  }

  @Command(name = "ls", aliases = "list", description = "Lists the apps that can be installed.")
  void list(
      @Parameters(
              paramLabel = "WORD",
              arity = "0..*",
              description = "Words to search for in names and descriptions.")
          @Nullable List<String> words,
      @Option(
              names = "--category",
              paramLabel = "CATEGORY",
              description = "Lists only the apps of this category.")
          Optional<String> category,
      @Option(
              names = "--catalogue",
              paramLabel = "NAME",
              description = "Lists only the apps of this catalogue.")
          Optional<String> catalogue) {
    RequestPath path = new RequestPath(PATH).with("lang", List.of(language()));
    if (words != null) {
      path.with("q", List.of(String.join(" ", words)));
    }
    category.ifPresent(name -> path.with("category", List.of(name)));
    catalogue.ifPresent(name -> path.with("catalogue", List.of(name)));
    JsonNode answer = cloudy.client().get(path.toString());
    Table table =
        cloudy.table(answer, "ID", "CATALOGUE", "VERSION", "MEMORY", "DISK", "TITLE", "WHAT");
    for (JsonNode app : answer.path("apps")) {
      table.add(
          app.path("id").asText(),
          app.path("catalogue").asText(),
          app.path("version").asText(),
          size(app.path("memory").asLong()),
          size(app.path("disk").asLong()),
          app.path("title").asText(),
          app.path("fits").asBoolean()
              ? app.path("tagline").asText()
              : "not for this machine's architecture");
    }
    table.print();
  }

  private static ObjectNode allowing(ObjectNode body, @Nullable List<String> exceptions) {
    if (exceptions != null) {
      exceptions.forEach(body.putArray("allow")::add);
    }
    return body;
  }

  private static String size(long bytes) {
    return bytes >= 1L << 30 ? (bytes >> 30) + " GiB" : (bytes >> 20) + " MiB";
  }

  @Command(
      name = "carry",
      description = "Copies an app and its images to a USB disk for offline installation.")
  void carry(
      @Parameters(paramLabel = "APP", description = APP_ID) String id,
      @Option(
              names = "--to",
              required = true,
              paramLabel = "FOLDER",
              description = "Where the disk is mounted.")
          Path to,
      @Option(names = "--catalogue", paramLabel = "NAME", description = FROM_CATALOGUE)
          Optional<String> catalogue) {
    ObjectNode body = Json.object().put("to", to.toAbsolutePath().toString());
    catalogue.ifPresent(name -> body.put("catalogue", name));
    JsonNode job =
        new FollowedJob(cloudy)
            .await(cloudy.client().post(new RequestPath(PATH).at(id) + "/carry", body));
    cloudy.print(
        job,
        "%s is on the disk. On another box: cloudy app install %s --catalogue usb"
            .formatted(id, id));
  }

  @Command(name = "show", description = "Shows an app, its settings and the privileges it needs.")
  void show(
      @Parameters(paramLabel = "APP", description = APP_ID) String id,
      @Option(names = "--catalogue", paramLabel = "NAME", description = FROM_CATALOGUE)
          Optional<String> catalogue) {
    RequestPath path = new RequestPath(PATH).at(id).with("lang", List.of(language()));
    catalogue.ifPresent(name -> path.with("catalogue", List.of(name)));
    JsonNode app = cloudy.client().get(path.toString());
    cloudy.say(app.path("title").asText() + ": " + app.path("description").asText());
    Table table = cloudy.table(app, "FIELD", "TYPE", "DEFAULT", "WHAT");
    for (JsonNode field : app.path("fields")) {
      String given = field.path("default").asText();
      String made = field.path("type").asText().equals("secret") ? "(generated)" : given;
      table.add(
          field.path("name").asText(),
          field.path("type").asText(),
          field.path("required").asBoolean() && !made.startsWith("(") ? "(needed)" : made,
          field.path("label").asText());
    }
    table.print();
    if (!app.path("asks").isEmpty()) {
      cloudy.say("An admin must grant these exceptions, which let the stack");
      app.path("asks")
          .forEach(
              ask ->
                  cloudy.say(
                      "  %s (--allow %s)"
                          .formatted(ask.path("allows").asText(), ask.path("exception").asText())));
    }
    if (app.has("node_login")) {
      cloudy.say(
          app.path("node_login").asBoolean()
              ? "People log in with their account on this node (single sign-on)."
              : "People need separate accounts in this app: this node's reverse proxy has"
                  + " no certificate.");
    }
    app.path("warnings").forEach(it -> cloudy.say("Warning: " + it.path("text").asText()));
    app.path("notes").forEach(note -> cloudy.say("Note: " + note.asText()));
  }

  @Command(
      name = "install",
      description = "Installs an app as a stack; fields that are not set get their defaults.")
  void install(
      @Parameters(paramLabel = "APP", description = APP_ID) String id,
      @Option(names = "--catalogue", paramLabel = "NAME", description = FROM_CATALOGUE)
          Optional<String> catalogue,
      @Option(names = "--name", paramLabel = "STACK", description = "The stack's name.")
          Optional<String> name,
      @Option(
              names = "--by-door",
              description = "Allows access only through the reverse proxy, not on the app's port.")
          boolean byDoor,
      @Option(
              names = "--for",
              paramLabel = "WHO",
              description = "Who may open it: me, household or everybody (default: household).")
          Optional<String> audience,
      @Option(names = "--allow", paramLabel = "EXCEPTION", description = ALLOW)
          @Nullable List<String> exceptions,
      @Mixin ReuseOption reuse,
      @Mixin FieldOptions values) {
    ObjectNode body = allowing(Json.object().put("by_door", byDoor), exceptions);
    audience.ifPresent(text -> body.put("audience", text));
    catalogue.ifPresent(text -> body.put("catalogue", text));
    name.ifPresent(text -> body.put("name", text));
    values.put(body, cloudy.in());
    JsonNode answer = reuse.post(cloudy, new RequestPath(PATH).at(id) + "/install", body);
    JsonNode job = new FollowedJob(cloudy).await(answer);
    JsonNode result = job.path("result");
    String stack = result.path("name").asText();
    cloudy.print(job, "The app runs as the stack " + stack + ".");
    result.path("notes").forEach(note -> cloudy.err().println(Printable.of(note.asText())));
    if (result.path("login").asBoolean()) {
      cloudy.say("To see its name and password: cloudy app login " + stack);
    }
    if (result.has("backed_up_at") && !cloudy.wantsJson()) {
      cloudy
          .out()
          .println(
              "It is backed up each night at about %s; to turn that off: cloudy backup unschedule %s"
                  .formatted(result.path("backed_up_at").asText(), stack));
    }
  }

  @Command(
      name = "open-port",
      description = "Reopens an app's port after by-door. The port of a private site stays closed.")
  void openPort(@Parameters(paramLabel = "STACK", description = STACK_NAME) String stack) {
    JsonNode begun =
        cloudy.client().delete(new RequestPath(StackCommand.PATH).at(stack) + "/by-door");
    cloudy.print(
        new FollowedJob(cloudy).await(begun),
        "The port of " + stack + " is open, unless its site is private.");
  }

  @Command(
      name = "by-door",
      description = "Closes an app's port, allowing access only through the reverse proxy.")
  void byDoor(@Parameters(paramLabel = "STACK", description = STACK_NAME) String stack) {
    JsonNode begun =
        cloudy
            .client()
            .post(new RequestPath(StackCommand.PATH).at(stack) + "/by-door", Json.object());
    cloudy.print(
        new FollowedJob(cloudy).await(begun),
        stack + " is reached only through the reverse proxy.");
  }

  @Command(
      name = "update",
      description =
          "Updates an installed app and keeps its settings. Rolls back if it does not become healthy.")
  void update(
      @Parameters(paramLabel = "STACK", description = STACK_NAME) String stack,
      @Mixin FieldOptions values,
      @Option(names = "--no-backup", description = "Skips the backup before the change.")
          boolean noBackup,
      @Option(
              names = "--force",
              description =
                  "Also overwrites files that you edited, and lets a new image start without its old data.")
          boolean force,
      @Option(names = "--allow", paramLabel = "EXCEPTION", description = ALLOW)
          @Nullable List<String> exceptions) {
    ObjectNode body =
        allowing(Json.object().put("backup", !noBackup).put("force", force), exceptions);
    values.put(body, cloudy.in());
    new UpdatesCommand(cloudy).tellOf(stack);
    RequestPath path = new RequestPath(StackCommand.PATH).at(stack);
    JsonNode job = new FollowedJob(cloudy).await(cloudy.client().post(path + "/update", body));
    String version = job.path("result").path("version").asText();
    cloudy.print(job, "The app of the stack %s is at version %s.".formatted(stack, version));
    if (job.path("result").has("reported")) {
      cloudy.say("The app itself reports version " + job.at("/result/reported").asText() + ".");
    }
  }

  private static RequestPath installed(String stack, String part) {
    return new RequestPath("/v1/installed").at(stack).at(part);
  }

  private JsonNode settingsOf(String stack) {
    return cloudy
        .client()
        .get(installed(stack, "settings").with("lang", List.of(language())).toString());
  }

  @Command(name = "settings", description = "Shows an installed app's settings, or changes them.")
  void settings(
      @Parameters(paramLabel = "STACK", description = STACK_NAME) String stack,
      @Mixin FieldOptions values,
      @Option(names = "--no-backup", description = "Skips the backup before the change.")
          boolean noBackup,
      @Option(names = "--allow", paramLabel = "EXCEPTION", description = ALLOW)
          @Nullable List<String> exceptions) {
    ObjectNode body = allowing(Json.object().put("backup", !noBackup), exceptions);
    values.put(body, cloudy.in());
    if (!body.path("values").isEmpty()) {
      JsonNode begun = cloudy.client().post(installed(stack, "settings").toString(), body);
      cloudy.print(
          new FollowedJob(cloudy).await(begun), "The settings of " + stack + " are applied.");
      return;
    }
    JsonNode settings = settingsOf(stack);
    Table table = cloudy.table(settings, "FIELD", "VALUE", "WHAT");
    for (JsonNode field : settings.path("fields")) {
      table.add(
          field.path("name").asText(),
          field.path("value").asText("(secret)"),
          field.path("label").asText() + (field.path("fixed").asBoolean() ? " (fixed)" : ""));
    }
    table.print();
  }

  @Command(name = "login", description = "Shows an installed app's user name and password.")
  void login(
      @Parameters(paramLabel = "STACK", description = STACK_NAME) String stack,
      @Option(names = "--all", description = "Shows all of its secrets; for admins.") boolean all) {
    JsonNode answer =
        cloudy
            .client()
            .post(
                installed(stack, "login").toString(),
                Json.object().put("lang", language()).put("all", all));
    Table table = cloudy.table(answer, "FIELD", "VALUE", "WHAT");
    for (JsonNode field : answer.path("login")) {
      table.add(
          field.path("name").asText(), field.path("value").asText(), field.path("label").asText());
    }
    table.print();
  }

  @Command(name = "action", description = "Lists an installed app's actions, or runs one.")
  void action(
      @Parameters(index = "0", paramLabel = "STACK", description = STACK_NAME) String stack,
      @Parameters(
              index = "1",
              paramLabel = "ACTION",
              arity = "0..1",
              description = "The action to run.")
          Optional<String> action,
      @Mixin FieldOptions values) {
    if (action.isPresent()) {
      ObjectNode body = Json.object();
      values.put(body, cloudy.in());
      JsonNode answer =
          cloudy.client().post(installed(stack, "actions").at(action.get()).toString(), body);
      answer.path("output").asText().lines().forEach(cloudy::say);
      cloudy.print(answer, "Done.");
      return;
    }
    JsonNode settings = settingsOf(stack);
    Table table = cloudy.table(settings, "ACTION", "FIELDS", "WHAT");
    for (JsonNode one : settings.path("actions")) {
      table.add(
          one.path("id").asText(),
          String.join(", ", one.path("fields").findValuesAsText("name")),
          one.path("label").asText());
    }
    table.print();
  }

  @Command(name = "open", description = "Opens an app to visitors once you have created its admin.")
  void open(@Parameters(paramLabel = "STACK", description = STACK_NAME) String stack) {
    JsonNode begun = cloudy.client().post(installed(stack, "open").toString(), Json.object());
    cloudy.print(new FollowedJob(cloudy).await(begun), stack + " is now open to visitors.");
  }
}
