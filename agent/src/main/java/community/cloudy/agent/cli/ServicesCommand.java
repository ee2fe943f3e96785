package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Printable;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists what the community offers. */
@Command(name = "services", description = "Lists the community's services, nearest first.")
final class ServicesCommand implements Runnable {
  private static final String WATCH_WAIT = "50s";

  private final Cloudy cloudy;

  @Option(names = "--type", paramLabel = "TYPE", description = "Filters by type. May be repeated.")
  private List<String> types = new ArrayList<>();

  @Option(names = "--node", paramLabel = "NODE", description = "Filters by node. May be repeated.")
  private List<String> nodes = new ArrayList<>();

  @Option(names = "--text", paramLabel = "TEXT", description = "Filters by text.")
  private List<String> texts = new ArrayList<>();

  @Option(
      names = "--attribute",
      paramLabel = "KEY[=VALUE]",
      description = "Filters by attribute. If repeated, all must match.")
  private List<String> attributes = new ArrayList<>();

  @Option(
      names = "--offered",
      description = "Lists only the instances that clients are offered, as by DNS.")
  private boolean offered;

  @Option(
      names = "--health",
      paramLabel = "STATE",
      description = "Filters by health: ok, failing or unknown. May be repeated.")
  private List<String> states = new ArrayList<>();

  @Option(
      names = "--near",
      paramLabel = "NODE",
      description = "Sorts by distance from NODE instead of this node.")
  private Optional<String> near = Optional.empty();

  @Option(
      names = "--hidden",
      description = "Includes hidden services of nodes that left or failed.")
  private boolean hidden;

  @Option(names = "--watch", description = "Shows the list again whenever it changes.")
  private boolean watch;

  ServicesCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    ApiClient client = cloudy.client();
    RequestPath path =
        new RequestPath("/v1/services")
            .with("type", types)
            .with("node", nodes)
            .with("text", texts)
            .with("attribute", attributes)
            .with("health", states)
            .with("near", near.stream().toList());
    if (offered) {
      path.with("offered", List.of("true"));
    }
    if (hidden) {
      path.with("hidden", List.of("true"));
    }
    if (!watch) {
      show(client.get(path.toString()));
      return;
    }
    path.with("wait", List.of(WATCH_WAIT));
    client.watch(path.toString(), this::show);
  }

  private void show(JsonNode answer) {
    Table table = cloudy.table(answer, "NAME", "TYPE", "NODE", "HEALTH", "RTT", "TRUST", "WHERE");
    for (JsonNode service : answer.path("services")) {
      table.add(
          service.path("name").asText(),
          service.path("type").asText(),
          service.path("node").asText(),
          service.path("health").path("state").asText(),
          RttCommand.text(service),
          service.path("trust").asText(),
          where(service));
    }
    table.print();
    if (answer.has("incomplete") && !cloudy.wantsJson()) {
      cloudy.err().println(Printable.of(answer.path("incomplete").asText()));
    }
  }

  /**
   * Who lists an address that is not theirs may send people to somebody who knows nothing of it.
   */
  private static String where(JsonNode service) {
    String endpoint = service.path("endpoints").path(0).path("url").asText();
    // An app behind the reverse proxy is announced at the proxy's port, with its own name beside.
    String named = service.at("/attributes/url").asText();
    String url =
        named.startsWith("https://") && service.path("id").asText().startsWith("container-")
            ? named
            : endpoint;
    String where = service.path("elsewhere").asBoolean() ? url + " (not its node's own)" : url;
    List<String> notBy = new ArrayList<>();
    service.path("witnesses").path("not_reached_by").forEach(node -> notBy.add(node.asText()));
    int by = service.path("witnesses").path("reached_by").size();
    return notBy.isEmpty()
        ? where
        : "%s (reached by %d of %d, not by %s)"
            .formatted(where, by, by + notBy.size(), String.join(", ", notBy));
  }
}
