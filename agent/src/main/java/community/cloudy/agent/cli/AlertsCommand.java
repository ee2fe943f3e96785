package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Tries the alerts. */
@Command(
    name = "alerts",
    description = "Tries the alerts that tell you when something stops working.",
    synopsisSubcommandLabel = "test")
final class AlertsCommand implements Runnable {
  private final Cloudy cloudy;
  @Spec private CommandSpec spec = CommandSpec.create();

  AlertsCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "Say what: cloudy alerts test");
  }

  @Command(name = "test", description = "Sends one to each address in alerts.to.")
  int test() {
    JsonNode answer = cloudy.client().post("/v1/alerts/test", Json.object());
    boolean all = true;
    Table table = cloudy.table(answer, "TO", "SENT", "REASON", "ANSWER");
    for (JsonNode one : answer.path("alerts")) {
      boolean sent = one.path("sent").asBoolean();
      all &= sent;
      table.add(
          one.path("to").asText(),
          sent ? "yes" : "no",
          one.path("reason").asText(),
          one.path("answer").asText());
    }
    table.print();
    return all ? 0 : Cloudy.FAILED;
  }
}
