package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.Page;
import community.cloudy.services.spi.cli.Pages;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows what people did. */
@Command(name = "audit", description = "Shows the audit log, newest first.")
final class AuditCommand implements Runnable {
  private final Cloudy cloudy;

  @Option(names = "--who", paramLabel = "LOGIN", description = "Filters by user.")
  private Optional<String> who = Optional.empty();

  @Option(
      names = "--action",
      paramLabel = "ACTION",
      description = "Filters by action, such as service.announce, or by prefix, such as service.")
  private Optional<String> action = Optional.empty();

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "The start time, such as 2026-11-24T10:15:00Z.")
  private Optional<String> since = Optional.empty();

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "The maximum number of entries (default: 100).")
  private Optional<String> limit = Optional.empty();

  AuditCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    RequestPath path =
        new RequestPath("/v1/audit")
            .with("who", list(who))
            .with("action", list(action))
            .with("since", list(since));
    long most = limit.filter(it -> it.matches("[0-9]{1,18}")).map(Long::parseLong).orElse(0L);
    JsonNode answer =
        most > Page.MOST
            ? Pages.first(cloudy.client(), path.toString(), "entries", most)
            : cloudy.client().get(path.with("limit", list(limit)).toString());
    Table table =
        cloudy.table(answer, "TIME", "WHO", "HOW", "FROM", "ACTION", "OBJECT", "OUTCOME", "DETAIL");
    for (JsonNode entry : answer.path("entries")) {
      table.add(
          entry.path("time").asText().replaceFirst("\\.[0-9]+Z$", "Z"),
          entry.path("who").asText(),
          entry.path("how").asText(),
          entry.path("from").asText(),
          entry.path("action").asText(),
          entry.path("object").asText(),
          entry.path("outcome").asText(),
          entry.path("detail").asText());
    }
    table.print();
  }

  private static List<String> list(Optional<String> value) {
    return value.map(List::of).orElse(List.of());
  }
}
