package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Message;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.FollowedJob;
import community.cloudy.services.spi.cli.PasswordSource;
import community.cloudy.services.spi.cli.Questions;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.settings.Size;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Hosting for members without a box: the owner's commands, and the tenant's. */
@Command(name = "hosting", description = "Hosts apps for members without a box, or finds a host.")
final class HostingCommand implements Runnable {
  private static final String TENANT = "The tenant's user name.";
  private static final String PATH = "/v1/hosting";
  static final String TAKE_OVER =
      "Runs a tenant's app as the node's own, without a tenant's limits. Only for admins.";
  private static final String NOTE = "A message for the tenant.";
  private static final String NAME = "The new stack's name; a tenant's prefix is added.";

  private final Cloudy cloudy;

  /** What one tenant gets. */
  static final class Share {
    @Option(
        names = "--memory",
        paramLabel = "SIZE",
        description = "Memory for one tenant, such as 512m.")
    private Optional<String> memory = Optional.empty();

    @Option(
        names = "--cpus",
        paramLabel = "NUMBER",
        description = "Processors for one tenant, such as 0.5.")
    private Optional<Double> cpus = Optional.empty();

    @Option(
        names = "--disk",
        paramLabel = "SIZE",
        description = "Disk space for one tenant, such as 2g.")
    private Optional<String> disk = Optional.empty();

    ObjectNode json() {
      return quotaJson(memory, cpus, disk);
    }
  }

  /** Answers for an import. */
  static final class Answers {
    @Option(
        names = "--set",
        paramLabel = "FIELD=VALUE",
        description = "Answers a question that only the host's newer version of the app asks.")
    private Map<String, String> values = new LinkedHashMap<>();
  }

  HostingCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    show(cloudy.client().get(PATH));
  }

  private void show(JsonNode status) {
    cloudy.say(
        status.path("open").asBoolean()
            ? "Free places: %s, each with %s."
                .formatted(status.path("places").asText(), text(status.path("each")))
            : Message.of("hosting-off").toString());
    if (status.has("problem")) {
      cloudy.say(status.path("problem").asText());
    }
    cloudy.say("The box's owner can read tenants' data, and all containers share one kernel.");
    Table table =
        cloudy.table(
            status, "TENANT", "STATE", "MEMORY", "DISK", "IMAGES", "UNTIL", "STACKS", "NOTE");
    for (JsonNode one : status.path("tenants")) {
      table.add(
          one.path("login").asText(),
          (one.path("suspended").asBoolean() ? "suspended" : "active")
              + (one.path("orphaned").asBoolean() ? ", no account" : ""),
          used(one, "memory"),
          used(one, "disk"),
          Size.text(one.path("images_used").asLong())
              + " of "
              + Size.text(one.path("image_limit").asLong()),
          one.path("until").asText("-"),
          Json.joined(one.path("stacks")),
          one.path("note").asText());
    }
    table.print();
  }

  private static String used(JsonNode tenant, String what) {
    return Size.text(tenant.path(what + "_used").asLong())
        + " of "
        + Size.text(tenant.path("quota").path(what).asLong());
  }

  private static String text(JsonNode quota) {
    return "%s memory, %s processors, %s disk"
        .formatted(
            Size.text(quota.path("memory").asLong()),
            quota.path("millicpus").asLong() / 1000.0,
            Size.text(quota.path("disk").asLong()));
  }

  private static ObjectNode quotaJson(
      Optional<String> memory, Optional<Double> cpus, Optional<String> disk) {
    ObjectNode json = Json.object();
    try {
      memory.ifPresent(it -> json.put("memory", new Size(it).bytes()));
      disk.ifPresent(it -> json.put("disk", new Size(it).bytes()));
    } catch (IllegalArgumentException e) {
      throw new CliException(Cloudy.WRONG_USE, "Memory and disk " + e.getMessage() + ".");
    }
    cpus.ifPresent(it -> json.put("millicpus", Math.round(it * 1000)));
    return json;
  }

  @Command(
      name = "offer",
      description = "Offers part of this box to tenants; omitted options keep their values.")
  void offer(
      @Mixin Share each,
      @Option(
              names = "--total-memory",
              paramLabel = "SIZE",
              description = "Memory for all tenants.")
          Optional<String> memory,
      @Option(
              names = "--total-cpus",
              paramLabel = "NUMBER",
              description = "Processors for all tenants.")
          Optional<Double> cpus,
      @Option(
              names = "--total-disk",
              paramLabel = "SIZE",
              description = "Disk space for all tenants.")
          Optional<String> disk,
      @Option(
              names = "--compose",
              arity = "0..1",
              fallbackValue = "true",
              paramLabel = "true|false",
              description = "Also allows tenants' own Compose files.")
          Optional<Boolean> compose) {
    ObjectNode body = Json.object().put("open", true);
    body.set("each", each.json());
    body.set("total", quotaJson(memory, cpus, disk));
    compose.ifPresent(it -> body.put("compose", it));
    show(cloudy.client().post(PATH + "/offer", body));
    cloudy.say("To see which apps fit: cloudy hosting apps");
  }

  @Command(
      name = "apps",
      description = "Lists the apps that tenants can run, and which fit the offer.")
  void apps() {
    JsonNode answer = cloudy.client().get(PATH + "/apps");
    Table table = cloudy.table(answer, "APP", "CATALOGUE", "MEMORY", "DISK", "FITS");
    for (JsonNode one : answer.path("apps")) {
      table.add(
          one.path("id").asText(),
          one.path("catalogue").asText(),
          Size.text(one.path("memory").asLong()),
          Size.text(one.path("disk").asLong()),
          one.path("fits").asBoolean() ? "yes" : "no");
    }
    table.print();
  }

  @Command(name = "close", description = "Stops accepting new tenants; existing tenants stay.")
  void close() {
    show(cloudy.client().post(PATH + "/offer", Json.object().put("open", false)));
  }

  @Command(name = "hosts", description = "Lists the nodes that host apps, the nearest first.")
  void hosts() {
    JsonNode answer = cloudy.client().get(PATH + "/hosts");
    Table table = cloudy.table(answer, "NODE", "PLACES", "EACH", "UPTIME", "RUNS", "LOG IN AT");
    for (JsonNode one : answer.path("hosts")) {
      table.add(
          one.path("node").asText(),
          one.path("places").asText(),
          text(one.path("each")),
          one.has("uptime_percent") ? one.path("uptime_percent").asText() + " %" : "-",
          one.path("compose").asBoolean() ? "Compose files" : "catalogue apps",
          one.path("url").asText());
    }
    table.print();
  }

  @Command(name = "suspend", description = "Stops a tenant's apps at once; their data stay.")
  void suspend(
      @Parameters(paramLabel = "LOGIN", description = TENANT) String login,
      @Option(names = "--note", paramLabel = "TEXT", description = NOTE) Optional<String> note) {
    change(login, Json.object().put("suspended", true).put("note", note.orElse("")));
  }

  @Command(name = "resume", description = "Lets a suspended or removed tenant run apps again.")
  void resume(@Parameters(paramLabel = "LOGIN", description = TENANT) String login) {
    change(login, Json.object().put("suspended", false));
  }

  @Command(name = "notice", description = "Tells a tenant on which day hosting ends.")
  void notice(
      @Parameters(paramLabel = "LOGIN", description = TENANT) String login,
      @Parameters(
              paramLabel = "DAY",
              description = "Such as 2027-03-31; none withdraws the notice.")
          String day,
      @Option(names = "--note", paramLabel = "TEXT", description = NOTE) Optional<String> note) {
    change(login, Json.object().put("until", day).put("note", note.orElse("")));
  }

  @Command(
      name = "quota",
      description = "Changes one tenant's quota. Suspend them to enlarge their disk.")
  void quota(
      @Parameters(paramLabel = "LOGIN", description = TENANT) String login, @Mixin Share share) {
    change(login, Json.object().set("quota", share.json()));
  }

  @Command(
      name = "remove",
      description = "Deletes a tenant's apps, backups and disk, from the day of their notice.")
  void remove(@Parameters(paramLabel = "LOGIN", description = TENANT) String login) {
    new FollowedJob(cloudy).await(cloudy.client().delete(tenant(login)));
    run();
  }

  @Command(
      name = "hand-over",
      description = "Gives a tenant's apps, backups and quota to another account.")
  void handOver(
      @Parameters(paramLabel = "LOGIN", description = TENANT) String login,
      @Parameters(paramLabel = "TO", description = "The other account's login.") String to) {
    new FollowedJob(cloudy)
        .await(cloudy.client().post(tenant(login) + "/hand-over", Json.object().put("to", to)));
    run();
  }

  @Command(
      name = "leave",
      description = "Gives up your place here, once you have removed your apps.")
  void leave(
      @Option(names = "--delete-backups", description = "Also deletes your backups here.")
          boolean backups) {
    cloudy.print(
        cloudy.client().post(PATH + "/leave", Json.object().put("delete_backups", backups)),
        "You have given up your place here.");
  }

  @Command(
      name = "recover",
      description =
          "Saves one app from the off-site backup of a box that is gone, for import elsewhere. Needs root, Docker and that box's recovery sheet.")
  void recover(
      @Parameters(paramLabel = "STACK", description = "The name that the app had on that box.")
          String stack,
      @Parameters(paramLabel = "FILE", description = "A new file for the app.") Path file,
      @Mixin OffSiteExport source) {
    source.save(cloudy, stack, file);
  }

  private void change(String login, JsonNode body) {
    new FollowedJob(cloudy).await(cloudy.client().post(tenant(login), body));
    run();
  }

  private static String tenant(String login) {
    return new RequestPath(PATH + "/tenants").at(login).toString();
  }

  @Command(name = "download", description = "Saves an app with its data and passwords in a file.")
  void download(
      @Parameters(paramLabel = "STACK", description = StackActions.STACK_NAME) String stack,
      @Parameters(paramLabel = "FILE", description = "A new file for the app.") Path file) {
    new StackTransfer(cloudy).download(stack, file);
    cloudy.print(Json.object().put("file", file.toString()), "Saved in " + file + ".");
  }

  @Command(
      name = "import",
      description = "Runs a downloaded app here: at another host, or on your own box.")
  void bring(
      @Parameters(paramLabel = "FILE", description = "The file that was downloaded.") Path file,
      @Parameters(paramLabel = "NAME", description = NAME) String name,
      @Option(names = "--take-over", description = TAKE_OVER) boolean takeOver,
      @Mixin Answers answers) {
    StackTransfer transfer = new StackTransfer(cloudy);
    String stack = StackTransfer.nameAt(cloudy.client(), name);
    cloudy.print(
        transfer.upload(cloudy.client(), file, stack, takeOver, answers.values),
        "The app runs as the stack " + stack + ".");
  }

  @Command(
      name = "move",
      description = "Stops an app here, and moves it to another node with its data.")
  void move(
      @Parameters(paramLabel = "STACK", description = StackActions.STACK_NAME) String stack,
      @Option(
              names = "--to",
              required = true,
              paramLabel = "URL",
              description = "The other node's address.")
          String to,
      @Option(
              names = "--login",
              required = true,
              paramLabel = "LOGIN",
              description = "Your login there.")
          String login,
      @Option(names = "--name", paramLabel = "NAME", description = NAME) Optional<String> name,
      @Option(names = "--take-over", description = TAKE_OVER) boolean takeOver,
      @Mixin Answers answers,
      @Mixin PasswordSource password)
      throws IOException {
    ApiClient target =
        cloudy
            .client()
            .at(ApiAddress.parse(to))
            .login(
                login,
                password.read(cloudy),
                () ->
                    new Questions(cloudy, false)
                        .text("a terminal", Optional.empty(), "One-time code", "", text -> text))
            .client();
    try {
      String there = StackTransfer.nameAt(target, name.orElse(stack));
      cloudy.print(
          new StackTransfer(cloudy).move(stack, target, there, takeOver, answers.values),
          "It runs there as %s, and is down here. Once you have checked it: cloudy stack rm %s --data"
              .formatted(there, stack));
    } finally {
      target.post("/v1/logout", Json.object());
    }
  }
}
