package community.cloudy.services.web.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Looks after the apps that ask the node who people are. */
@Command(
    name = "client",
    description = "Lets apps with a login of their own take this node's people (OpenID Connect).",
    synopsisSubcommandLabel = "COMMAND")
final class WebClientCommand implements Runnable {
  private static final String PATH = "/v1/modules/web/clients";

  private final Terminal cloudy;
  @Spec private CommandSpec spec = CommandSpec.create();

  WebClientCommand(Terminal cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "Say what: cloudy web client list, for one");
  }

  @Command(name = "list", aliases = "ls", description = "Lists them.")
  void list() {
    JsonNode answer = cloudy.client().get(PATH);
    Table table = cloudy.table(answer, "CLIENT", "RETURNS TO");
    for (JsonNode client : answer.path("clients")) {
      String name = client.path("name").asText();
      client.path("redirects").forEach(url -> table.add(name, url.asText()));
    }
    table.print();
  }

  @Command(
      name = "add",
      description = {
        "Lets an app ask, and prints what it is to be told. The secret is shown this once.",
        "One that there is gets another secret."
      })
  void add(
      @Parameters(paramLabel = "NAME", description = "Such as forgejo: the app's client id.")
          String name,
      @Option(
              names = "--redirect",
              required = true,
              paramLabel = "URL",
              description =
                  "Where the app wants people sent back to, as its manual says. More than once for"
                      + " more.")
          List<String> redirects,
      @Option(
              names = "--public",
              description = "For an app that runs on people's devices and can keep no secret.")
          boolean open) {
    ObjectNode body = Json.object().put("name", name).put("open", open);
    redirects.forEach(body.putArray("redirects")::add);
    JsonNode answer = cloudy.client().post(PATH, body);
    Table table = cloudy.table(answer, "THE APP ASKS FOR", "VALUE");
    String issuer = answer.path("issuer").asText();
    table.add("issuer", issuer);
    table.add("discovery URL", issuer + "/.well-known/openid-configuration");
    table.add("client id", answer.path("name").asText());
    if (!open) {
      table.add("client secret", answer.path("secret").asText());
    }
    table.print();
  }

  @Command(name = "remove", aliases = "rm", description = "Lets an app ask no more.")
  void remove(@Parameters(paramLabel = "NAME") String name) {
    JsonNode answer = cloudy.client().delete(new RequestPath(PATH).at(name).toString());
    cloudy.print(answer, name + " may ask no more.");
  }

  @Command(
      name = "new-key",
      description =
          "Signs who people are with another key, if the node's may have been copied; else it does"
              + " so every 90 days.")
  void newKey() {
    JsonNode answer = cloudy.client().post(PATH + "/key", Json.object());
    cloudy.print(answer, "Another key signs now. Apps find it by themselves.");
  }
}
