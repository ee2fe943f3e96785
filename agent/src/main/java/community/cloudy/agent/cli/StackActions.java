package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Printable;
import community.cloudy.services.spi.cli.FollowedJob;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands that {@code app} and {@code stack} both have: an installed app is a stack. */
abstract class StackActions {
  static final String STACK_NAME = "The stack's name, as shown by cloudy apps.";

  // Stands for the end of a sentence, which is only known when the job is over.
  static final String DOWN = "\0";

  final Cloudy cloudy;

  StackActions(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Command(name = "restart", description = "Stops and starts the containers of an app or stack.")
  void restart(@Parameters(paramLabel = "NAME", description = STACK_NAME) String name) {
    act(name, "restart", "The stack %s was restarted, and is up.");
  }

  @Command(
      name = "rm",
      aliases = {"remove", "uninstall"},
      description = "Removes an app or stack; its volumes and its folder are kept.")
  void remove(
      @Parameters(paramLabel = "NAME", description = STACK_NAME) String name,
      @Option(names = "--data", description = "Deletes its volumes and its folder, too.")
          boolean data,
      @Option(names = "--no-backup", description = "Deletes them without a final backup.")
          boolean noBackup) {
    String query = data ? "?data=remove" + (noBackup ? "&backup=false" : "") : "?data=keep";
    follow(cloudy.client().delete(path(name) + query), "Removed the stack " + name + ".");
  }

  @Command(
      name = "ports",
      description = {
        "Lists the published ports of an app or stack.",
        "Those of a private one are closed to the network, unless you open them here."
      })
  void ports(
      @Parameters(paramLabel = "NAME", description = STACK_NAME) String name,
      @Option(
              names = "--open",
              paramLabel = "PORT",
              split = ",",
              description =
                  "Keeps a port open, without the box's login: 2222, 10000-10100/udp or all.")
          List<String> open,
      @Option(
              names = "--close",
              paramLabel = "PORT",
              split = ",",
              description = "Closes a port, a range or all, except those named by --open.")
          List<String> close) {
    if (open != null || close != null) {
      ObjectNode body = Json.object();
      Objects.requireNonNullElse(open, List.<String>of()).forEach(body.putArray("open")::add);
      Objects.requireNonNullElse(close, List.<String>of()).forEach(body.putArray("close")::add);
      JsonNode unused =
          new FollowedJob(cloudy).await(cloudy.client().post(path(name) + "/ports", body));
    }
    JsonNode answer = cloudy.client().get(path(name) + "/ports");
    Table table = cloudy.table(answer, "PORT", "SERVICE", "CONTAINER PORT", "STATE");
    for (JsonNode port : answer.path("ports")) {
      table.add(
          port.path("port").asText(),
          port.path("service").asText(),
          port.path("container_port").asText(),
          port.path("state").asText());
    }
    table.print();
  }

  @Command(name = "logs", description = "Shows the logs of an app or stack.")
  void logs(
      @Parameters(paramLabel = "NAME", description = STACK_NAME) String name,
      @Option(names = "--service", paramLabel = "SERVICE", description = "Shows only this service.")
          List<String> services,
      @Option(
              names = {"-n", "--tail"},
              paramLabel = "LINES",
              defaultValue = "100",
              description = "The number of recent lines (default: ${DEFAULT-VALUE}).")
          int tail,
      @Option(
              names = {"-f", "--follow"},
              description = "Follows the log.")
          boolean follow) {
    RequestPath path =
        new RequestPath(path(name) + "/logs")
            .with("service", services == null ? new ArrayList<>() : services)
            .with("tail", List.of(Integer.toString(tail)));
    if (follow) {
      new FollowedLog(cloudy, StackActions::text).show(path.toString());
      return;
    }
    JsonNode answer = cloudy.client().get(path.toString());
    if (cloudy.wantsJson()) {
      cloudy.printJson(answer);
      return;
    }
    answer.path("lines").forEach(line -> cloudy.out().println(Printable.of(text(line))));
  }

  private static String text(JsonNode line) {
    return "%s %s | %s"
        .formatted(
            line.path("at").asText(), line.path("service").asText(), line.path("text").asText());
  }

  static String path(String name) {
    return new RequestPath(StackCommand.PATH).at(name).toString();
  }

  final void act(String name, String action, String sentence) {
    JsonNode answer = cloudy.client().post(path(name) + "/" + action, Json.object());
    follow(answer, sentence.formatted(name));
  }

  final void follow(JsonNode answer, String sentence) {
    JsonNode job = new FollowedJob(cloudy).await(answer);
    boolean down = job.path("result").path("desired").asText().equals("down");
    String saved = job.path("result").path("backup").asText();
    StackCommand.printNotes(cloudy, job);
    cloudy.print(
        job,
        sentence.replace(DOWN, down ? ", and stays down." : ".")
            + (saved.isEmpty() ? "" : " Its data were backed up first, as " + saved + "."));
  }
}
