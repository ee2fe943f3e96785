package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Tells how versions run at neighbours, and sets when apps are updated. */
@Command(
    name = "updates",
    description = "Shows updates for Cloudy and apps, with health reports from neighbours.",
    synopsisSubcommandLabel = "[set]")
final class UpdatesCommand implements Runnable {
  private static final String PATH = "/v1/updates";

  private final Cloudy cloudy;

  UpdatesCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    JsonNode answer = cloudy.client().get(PATH);
    Table table = cloudy.table(answer, "WHAT", "VERSION", "NEWEST", "UPDATED", "AT NEIGHBOURS");
    Stream.concat(Stream.of(answer.path("cloudy")), answer.path("apps").valueStream())
        .forEach(
            one ->
                table.add(
                    one.path("stack").asText("Cloudy"),
                    one.path("version").asText(),
                    one.path("newest").asText(),
                    one.path("when").asText("by apt"),
                    told(one.path("trial"))));
    table.print();
    for (JsonNode app : answer.path("apps")) {
      app.path("warnings")
          .forEach(it -> cloudy.say(app.path("stack").asText() + ": " + it.path("text").asText()));
    }
  }

  /** Says what is known of the version to which a stack would be updated. */
  void tellOf(String stack) {
    try {
      cloudy
          .client()
          .get(PATH)
          .path("apps")
          .valueStream()
          .filter(it -> it.path("stack").asText().equals(stack) && it.has("newest"))
          .forEach(
              it ->
                  cloudy.say(
                      "%s at neighbours: %s."
                          .formatted(it.path("newest").asText(), told(it.path("trial")))));
    } catch (CliException e) {
      // This is only advice, and the update tells of any trouble.
    }
  }

  private static String told(JsonNode trial) {
    int well = trial.path("well").asInt();
    int failed = trial.path("failed").asInt();
    return well + failed == 0
        ? "not tested yet"
        : "healthy on %d, for a week on %d, failing on %d"
            .formatted(well, trial.path("week").asInt(), failed);
  }

  @Command(name = "set", description = "Sets a stack's update policy.")
  void set(
      @Parameters(index = "0", paramLabel = "STACK", description = StackActions.STACK_NAME)
          String stack,
      @Parameters(
              index = "1",
              paramLabel = "ask|tried|now",
              description =
                  "Manually (ask), at night once neighbours have tested it (tried), or immediately (now).")
          String when) {
    cloudy.print(
        cloudy
            .client()
            .put(new RequestPath(PATH).at(stack).toString(), Json.object().put("when", when)),
        "Saved. See: cloudy updates");
  }
}
