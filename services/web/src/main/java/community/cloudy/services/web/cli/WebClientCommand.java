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
    description = "Manages OpenID Connect clients for single sign-on.",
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
    throw new ParameterException(
        spec.commandLine(), "Missing subcommand, such as: cloudy reverse-proxy client list");
  }

  @Command(name = "list", aliases = "ls", description = "Lists the clients.")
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
        "Registers a client and prints its settings. The secret is shown only once.",
        "An existing client gets a new secret."
      })
  void add(
      @Parameters(paramLabel = "NAME", description = "The client id, such as forgejo.") String name,
      @Option(
              names = "--redirect",
              required = true,
              paramLabel = "URL",
              description = "The redirect URI, from the app's manual. May be repeated.")
          List<String> redirects,
      @Option(
              names = "--public",
              description = "Registers a public client: a native or browser app without a secret.")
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

  @Command(name = "remove", aliases = "rm", description = "Removes a client.")
  void remove(@Parameters(paramLabel = "NAME", description = "The client's name.") String name) {
    JsonNode answer = cloudy.client().delete(new RequestPath(PATH).at(name).toString());
    cloudy.print(answer, "Removed the client " + name + ".");
  }

  @Command(
      name = "new-key",
      description =
          "Rotates the token signing key now, for example after a leak. It also rotates every 90 days.")
  void newKey() {
    JsonNode answer = cloudy.client().post(PATH + "/key", Json.object());
    cloudy.print(answer, "Rotated the signing key. Apps fetch the new one automatically.");
  }
}
