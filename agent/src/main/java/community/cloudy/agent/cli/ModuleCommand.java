package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Looks after service modules. */
@Command(
    name = "module",
    description = "Lists and manages the modules of this node.",
    synopsisSubcommandLabel =
        "[list|show|enable|disable|start|stop|restart|reload|logs|config|versions|diff]")
final class ModuleCommand implements Runnable {
  private final Cloudy cloudy;

  ModuleCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    list();
  }

  @Command(name = "list", aliases = "ls", description = "Lists the modules.")
  void list() {
    JsonNode answer = cloudy.client().get("/v1/modules");
    Table table = cloudy.table(answer, "MODULE", "ID", "PHASE", "HEALTH", "EVIDENCE");
    for (JsonNode module : answer.path("modules")) {
      table.add(
          module.path("name").asText(),
          module.path("id").asText(),
          module.path("phase").asText(),
          module.path("health").asText(),
          module.path("evidence").asText());
    }
    table.print();
    answer
        .path("refused_plugins")
        .forEach(
            jar ->
                cloudy
                    .err()
                    .println(jar.path("file").asText() + ": " + jar.path("reason").asText()));
  }

  @Command(name = "show", aliases = "status", description = "Shows a module in detail, as JSON.")
  void show(@Mixin ModuleArgument module) {
    cloudy.printJson(cloudy.client().get(path(module)));
  }

  @Command(name = "enable", description = "Enables a module and starts its service.")
  void enable(@Mixin ModuleArgument module) {
    enabled(module, true);
  }

  @Command(name = "disable", description = "Disables a module and stops its service.")
  void disable(@Mixin ModuleArgument module) {
    enabled(module, false);
  }

  private void enabled(ModuleArgument module, boolean enabled) {
    String path = path(module);
    ObjectNode config = config(path);
    config.put("enabled", enabled);
    cloudy.client().put(path + "/config", config);
    answer(cloudy.client().get(path));
  }

  private ObjectNode config(String path) {
    return (ObjectNode) cloudy.client().get(path + "/config");
  }

  private void answer(JsonNode state) {
    cloudy.print(state, summary(state));
  }

  /** A module runs before its program answers, so the first check after a start often fails. */
  static String summary(JsonNode state) {
    String phase = state.path("phase").asText();
    String evidence = state.path("evidence").asText();
    String start = state.path("name").asText() + " is " + phase;
    if (phase.equals("disabled")) {
      return start + ".";
    } else if (phase.equals("running") && state.path("health").asText().equals("failing")) {
      return start + ", but not healthy yet (" + evidence + "). Check again with: cloudy module";
    }
    return start + ": " + evidence;
  }

  @Command(name = "start", description = "Starts a module that was stopped.")
  void start(@Mixin ModuleArgument module) {
    post(module, "start");
  }

  @Command(name = "stop", description = "Stops a module until you start it or the agent restarts.")
  void stop(@Mixin ModuleArgument module) {
    post(module, "stop");
  }

  @Command(name = "restart", description = "Restarts a module.")
  void restart(@Mixin ModuleArgument module) {
    post(module, "restart");
  }

  @Command(name = "reload", description = "Reloads a module's settings.")
  void reload(@Mixin ModuleArgument module) {
    post(module, "reload");
  }

  private void post(ModuleArgument module, String verb) {
    answer(cloudy.client().post(path(module) + "/" + verb, Json.object()));
  }

  @Command(name = "logs", description = "Prints the last lines of a module's log.")
  void logs(
      @Mixin ModuleArgument module,
      @Option(
              names = {"-n", "--lines"},
              paramLabel = "LINES",
              defaultValue = "100",
              description = "The number of lines (default: ${DEFAULT-VALUE}).")
          int lines,
      @Option(
              names = {"-f", "--follow"},
              description = "Follows the log until Ctrl-C.")
          boolean follow)
      throws InterruptedException {
    if (follow) {
      new PolledLog(cloudy, path(module) + "/logs").follow(lines);
      return;
    }
    JsonNode answer = cloudy.client().get(path(module) + "/logs?lines=" + lines);
    if (cloudy.wantsJson()) {
      cloudy.printJson(answer);
    } else {
      answer.path("lines").forEach(line -> cloudy.out().println(line.asText()));
    }
  }

  @Command(
      name = "config",
      description = "Shows a module's settings; KEY=VALUE changes one. For admins.")
  void config(
      @Mixin ModuleArgument module,
      @Parameters(
              index = "1..*",
              arity = "0..*",
              paramLabel = "KEY=VALUE",
              description = "VALUE is JSON or text; null restores the default.")
          List<String> changes) {
    String path = path(module);
    ObjectNode config = config(path);
    if (changes == null || changes.isEmpty()) {
      cloudy.printJson(config);
      return;
    }
    for (String change : changes) {
      int equals = change.indexOf('=');
      if (equals < 1) {
        throw new CliException(Cloudy.WRONG_USE, "Could not read " + change + ": write KEY=VALUE.");
      }
      set(config, change.substring(0, equals), value(change.substring(equals + 1)));
    }
    JsonNode answer = cloudy.client().put(path + "/config", config);
    cloudy.print(answer, "Changed and applied.");
  }

  /** Sets what lies at a key such as {@code cache.memory}. */
  private static void set(ObjectNode config, String key, JsonNode value) {
    int dot = key.indexOf('.');
    if (dot < 0) {
      config.set(key, value);
    } else {
      set(config.withObjectProperty(key.substring(0, dot)), key.substring(dot + 1), value);
    }
  }

  private static JsonNode value(String text) {
    try {
      return Json.read(text.getBytes(StandardCharsets.UTF_8));
    } catch (IllegalArgumentException e) {
      return TextNode.valueOf(text);
    }
  }

  @Command(
      name = "versions",
      description = "Lists the versions of the files a module writes. For admins.")
  void versions(@Mixin ModuleArgument module) {
    JsonNode answer = cloudy.client().get(path(module) + "/versions");
    Table table = cloudy.table(answer, "VERSION", "MADE", "");
    for (JsonNode version : answer.path("versions")) {
      table.add(
          version.path("number").asText(),
          version.path("made").asText(),
          version.path("in_use").asBoolean() ? "in use" : "");
    }
    table.print();
  }

  @Command(name = "diff", description = "Compares two versions of a module's files. For admins.")
  void diff(
      @Mixin ModuleArgument module,
      @Parameters(index = "1", paramLabel = "FROM", description = "The version to compare from.")
          int from,
      @Parameters(index = "2", paramLabel = "TO", description = "The version to compare to.")
          int to) {
    String query = "?from=" + from + "&to=" + to;
    JsonNode answer = cloudy.client().get(path(module) + "/diff" + query);
    if (cloudy.wantsJson()) {
      cloudy.printJson(answer);
    } else {
      cloudy.out().print(answer.path("diff").asText());
      cloudy.out().flush();
    }
  }

  private String path(ModuleArgument module) {
    return new RequestPath("/v1/modules").at(module.id(cloudy)).toString();
  }
}
