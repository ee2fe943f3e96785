package community.cloudy.services.bind.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Printable;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.Pages;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.json.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Looks at what this node answers for by DNS. */
@Command(
    name = "dns",
    description = "Shows and manages the zones of this node's DNS server (module dns).",
    synopsisSubcommandLabel = "COMMAND")
public final class DnsCommand implements Runnable {
  private static final String PATH = "/v1/modules/bind";
  private static final int UNPAGED = 5000;

  private final Terminal cloudy;
  @Spec private CommandSpec spec = CommandSpec.create();

  public DnsCommand(Terminal cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "Missing subcommand, such as: cloudy dns zones");
  }

  @Command(
      name = "zones",
      aliases = "ls",
      description = "Lists the zones, and the serials that are served.")
  void zones() {
    JsonNode answer = cloudy.client().get(PATH + "/zones");
    Table table = cloudy.table(answer, "ZONE", "TYPE", "VIEW", "FROM", "SERIAL");
    for (JsonNode zone : answer.path("zones")) {
      table.add(
          zone.path("name").asText(),
          zone.path("type").asText(),
          zone.path("view").asText(),
          zone.path("origin").asText(),
          zone.path("serial").isNull() ? "not served" : zone.path("serial").asText());
    }
    table.print();
  }

  @Command(name = "records", description = "Lists the records of a zone, as they are served.")
  void records(
      @Parameters(paramLabel = "ZONE", description = "The zone's name.") String zone,
      @Option(
              names = "--contains",
              paramLabel = "TEXT",
              description = "Shows only records whose name contains this text.",
              defaultValue = "")
          String contains) {
    RequestPath path = new RequestPath(PATH + "/zones").at(zone);
    RequestPath records = new RequestPath(path + "/records").with("contains", List.of(contains));
    JsonNode answer = Pages.all(cloudy.client(), records.toString(), "records", UNPAGED);
    print(answer, answer.path("records"));
    int shown = answer.path("records").size();
    if (!cloudy.wantsJson() && answer.path("total").asInt() > shown) {
      cloudy.err().println("Only the first %d; use --contains.".formatted(shown));
    }
  }

  @Command(name = "lookup", description = "Queries the DNS server as a community client.")
  void lookup(
      @Parameters(paramLabel = "NAME", description = "The name to look up.") String name,
      @Parameters(
              paramLabel = "TYPE",
              arity = "0..1",
              defaultValue = "A",
              description = "The record type (default: ${DEFAULT-VALUE}).")
          String type) {
    RequestPath path =
        new RequestPath(PATH + "/lookup").with("name", List.of(name)).with("type", List.of(type));
    JsonNode answer = cloudy.client().get(path.toString());
    if (!cloudy.wantsJson() && answer.has("blocklist")) {
      throw new CliException(
          Terminal.FAILED,
          "%s is blocked by the list %s. To allow it, add it to blocklist_exceptions."
              .formatted(name, answer.path("blocklist").asText()));
    } else if (!cloudy.wantsJson() && answer.path("records").isEmpty()) {
      String outcome = answer.path("outcome").asText();
      throw new CliException(
          Terminal.FAILED, "There is no %s of %s (%s).".formatted(type, name, outcome));
    }
    print(answer, answer.path("records"));
  }

  private void print(JsonNode answer, JsonNode records) {
    Table table = cloudy.table(answer, "NAME", "TTL", "TYPE", "VALUE");
    for (JsonNode record : records) {
      table.add(
          record.path("name").asText(),
          record.path("ttl").asText(),
          record.path("type").asText(),
          record.path("value").asText());
    }
    table.print();
  }

  @Command(
      name = "import",
      description = {
        "Compares a zone file with the served zone; --yes imports it.",
        "Without a file, fetches the guifi.net documents now."
      })
  void importNow(
      @Parameters(
              paramLabel = "FILE",
              arity = "0..1",
              description = "A zone file as BIND and PowerDNS write it (RFC 1035).")
          Optional<Path> file,
      @Option(
              names = "--zone",
              paramLabel = "NAME",
              description = "The zone's name, if the file does not give it.",
              defaultValue = "")
          String zone,
      @Option(
              names = "--view",
              paramLabel = "internal|external|both",
              description = "The view to serve it in (default: both).",
              defaultValue = "both")
          String view,
      @Option(
              names = {"-y", "--yes"},
              description = "Applies the import.")
          boolean yes) {
    if (file.isPresent()) {
      importZone(file.get(), zone, view, yes);
      return;
    }
    JsonNode answer = cloudy.client().post(PATH + "/import", Json.object());
    String zones = answer.path("zones").asText();
    cloudy.print(answer, "Imported the documents; zones: " + zones + ".");
    printLines("", answer.path("left_out"));
  }

  private void importZone(Path file, String zone, String view, boolean yes) {
    ObjectNode wanted = new SentZoneFile(cloudy.client(), PATH + "/import/text").send(file);
    wanted.put("zone", zone).put("view", view).put("take", yes);
    JsonNode answer = cloudy.client().post(PATH + "/import/zone", wanted);
    String counts =
        "%s: %s more records, %s fewer."
            .formatted(
                answer.path("zone").asText(),
                answer.path("added_total").asText(),
                answer.path("removed_total").asText());
    cloudy.print(answer, counts);
    printLines("+ ", answer.path("added"));
    printLines("- ", answer.path("removed"));
    printLines("left out: ", answer.path("left_out"));
    printLines("warning: ", answer.path("warnings"));
    if (!cloudy.wantsJson()) {
      cloudy
          .out()
          .println(yes ? "It is served." : "Nothing has changed yet; use --yes to import it.");
    }
  }

  private void printLines(String sign, JsonNode lines) {
    if (!cloudy.wantsJson()) {
      lines.forEach(line -> cloudy.out().println(Printable.of(sign + line.asText())));
    }
  }

  @Command(name = "export", description = "Writes a zone as a zone file (RFC 1035).")
  void export(
      @Parameters(paramLabel = "ZONE", description = "The zone's name.") String zone,
      @Option(
              names = "--view",
              paramLabel = "internal|external",
              description = "Which view (default: internal).",
              defaultValue = "internal")
          String view) {
    RequestPath path = new RequestPath(PATH + "/zones").at(zone);
    RequestPath file = new RequestPath(path + "/file").with("view", List.of(view));
    cloudy.printText(cloudy.client().text(file.toString()));
  }

  @Command(name = "forget", aliases = "rm", description = "Stops serving an imported zone.")
  void forget(@Parameters(paramLabel = "ZONE", description = "The zone's name.") String zone) {
    RequestPath path = new RequestPath(PATH + "/zones").at(zone);
    cloudy.print(cloudy.client().delete(path.toString()), zone + " is no longer served.");
  }

  @Command(name = "flush", description = "Removes a domain, or everything, from the cache.")
  void flush(
      @Parameters(paramLabel = "DOMAIN", arity = "0..1", description = "With its subdomains.")
          Optional<String> domain) {
    ObjectNode body = Json.object();
    domain.ifPresent(it -> body.put("domain", it));
    cloudy.print(
        cloudy.client().post(PATH + "/flush", body),
        domain.map(it -> "Removed " + it + " from the cache.").orElse("Emptied the cache."));
  }

  @Command(name = "stats", description = "Shows the DNS server's statistics.")
  void statistics() {
    JsonNode answer = cloudy.client().get(PATH + "/statistics");
    Table table = cloudy.table(answer, "GROUP", "WHAT", "COUNT");
    for (Map.Entry<String, JsonNode> group : answer.properties()) {
      for (Map.Entry<String, JsonNode> counter : group.getValue().properties()) {
        if (counter.getValue().asLong() > 0) {
          table.add(group.getKey(), counter.getKey(), counter.getValue().asText());
        }
      }
    }
    table.print();
  }
}
