package community.cloudy.services.web.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import community.cloudy.base.Printable;
import community.cloudy.containers.FileTrouble;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.PasswordSource;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.web.certificates.CommunityRoot;
import community.cloudy.services.web.certificates.NodeChain;
import community.cloudy.services.web.certificates.Pem;
import community.cloudy.services.web.certificates.Request;
import community.cloudy.settings.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Looks after the front door, and vouches for the community's nodes. */
@Command(
    name = "reverse-proxy",
    aliases = "web",
    description = "Manages the reverse proxy: host names, HTTPS and single sign-on.",
    synopsisSubcommandLabel = "COMMAND",
    modelTransformer = WebCommand.Below.class)
public final class WebCommand implements Runnable {
  private static final String PATH = "/v1/modules/web";
  private static final int MAX_FILE = 1 << 16;
  private static final int LONGEST = 20;

  private final Terminal cloudy;
  @Spec private CommandSpec spec = CommandSpec.create();

  /** Makes it. */
  public WebCommand(Terminal cloudy) {
    this.cloudy = cloudy;
  }

  /** Adds the commands below it when it is asked for: others would wait a tenth of a second. */
  static final class Below implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec spec) {
      Terminal cloudy = ((WebCommand) spec.userObject()).cloudy;
      spec.commandLine()
          .addSubcommand(new WebAllowCommand(cloudy))
          .addSubcommand(new WebClientCommand(cloudy))
          .addSubcommand(new WebOutsideCommand(cloudy))
          .addSubcommand(new WebDomainCommand(cloudy))
          .addSubcommand(new WebRootCommand(cloudy));
      return spec;
    }
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "Missing subcommand, such as: cloudy reverse-proxy sites");
  }

  @Command(name = "sites", aliases = "ls", description = "Lists the sites and their host names.")
  void sites(
      @Option(names = "--all", description = "Includes the sites of all nodes.") boolean all) {
    JsonNode answer = cloudy.client().get(PATH + (all ? "/community" : "/sites"));
    Table table =
        all
            ? cloudy.table(answer, "NODE", "SITE", "URL")
            : cloudy.table(answer, "SITE", "URL", "LEADS TO", "AT HOME");
    for (JsonNode site : answer.path("sites")) {
      String title = site.path("title").asText();
      String url = site.path("url").asText();
      if (all) {
        table.add(site.path("node").asText(), title, url);
      } else {
        table.add(title, url, site.path("at").asText(), site.path("home").asText());
      }
    }
    table.print();
  }

  @Command(
      name = "own-login",
      description = {
        "Opens a private app to the home network with the app's own login.",
        "It is for televisions and other clients that cannot pass the box's login."
      })
  void ownLogin(
      @Parameters(paramLabel = "SITE", description = "As in cloudy reverse-proxy allow.")
          String site,
      @Option(names = "--off", description = "Asks for the box's login again.") boolean off) {
    String id = WebAllowCommand.found(cloudy, site).path("id").asText();
    JsonNode unused =
        cloudy
            .client()
            .put(
                new RequestPath(PATH + "/sites").at(id) + "/own-login",
                JsonNodeFactory.instance.objectNode().put("enabled", !off));
    JsonNode now = WebAllowCommand.found(cloudy, id);
    cloudy.print(now, WebAllowCommand.said(now));
  }

  @Command(name = "requests", description = "Lists pending certificate signing requests.")
  void requests() {
    JsonNode answer = cloudy.client().get(PATH + "/requests");
    Table table = cloudy.table(answer, "NODE", "NAME", "KEY OF THE NODE");
    for (JsonNode one : answer.path("requests")) {
      String name = one.path("label").asText() + "." + answer.path("zone").asText();
      table.add(one.path("node").asText(), name, one.path("node_key").asText());
    }
    table.print();
  }

  @Command(
      name = "sign",
      description = {
        "Signs nodes' requests with the community's certificate authority.",
        "The nodes fetch their certificates within a minute."
      })
  void sign(
      @Parameters(paramLabel = "NODE", arity = "0..*", description = "The nodes to sign.")
          List<String> nodes,
      @Option(names = "--all", description = "Signs all pending requests.") boolean all,
      @Option(
              names = "--request",
              paramLabel = "FILE",
              description =
                  "Signs a file from cloudy reverse-proxy request, and writes the"
                      + " certificate to --to for cloudy reverse-proxy accept. Needs no agent.")
          Optional<Path> request,
      @Option(
              names = "--to",
              paramLabel = "FILE",
              description = "The output file for the certificate.")
          Optional<Path> to,
      @Option(
              names = "--root",
              paramLabel = "FILE",
              description =
                  "The CA file from cloudy reverse-proxy root create (default: "
                      + WebRootCommand.FILE
                      + ").",
              defaultValue = WebRootCommand.FILE)
          Path file,
      @Option(
              names = "--years",
              paramLabel = "N",
              description = "The validity in years, 1 to 20 (default: 5).",
              defaultValue = "5")
          int years,
      @Mixin PasswordSource passphrase) {
    if (years < 1 || years > LONGEST) {
      throw new CliException(Terminal.WRONG_USE, "--years must be 1 to " + LONGEST + ".");
    }
    Duration life = Duration.ofDays(365L * years);
    if (request.isPresent()) {
      Request asked = read(request.get(), Request::of);
      Path written =
          to.orElseThrow(
              () -> new CliException(Terminal.WRONG_USE, "Specify the output file with --to."));
      CommunityRoot root = WebRootCommand.open(cloudy, file, passphrase);
      write(written, root.sign(asked.label(), asked.key(), Instant.now(), life));
      return;
    }
    JsonNode answer = cloudy.client().get(PATH + "/requests");
    List<JsonNode> chosen = chosen(answer, nodes == null ? List.of() : nodes, all);
    CommunityRoot root = WebRootCommand.open(cloudy, file, passphrase);
    if (!root.zone().equals(answer.path("zone").asText())) {
      throw new CliException(
          Terminal.FAILED,
          ("Could not sign: the root certificate is for %s, and the nodes here are in"
                  + " %s. Create one for that zone.")
              .formatted(root.zone(), Printable.of(answer.path("zone").asText())));
    }
    chosen.forEach(one -> sign(root, one, life));
    cloudy.say(
        "The owner of another node confirms a new root once, in the dashboard or with: cloudy module config reverse-proxy root="
            + NodeChain.fingerprint(root.root()));
  }

  private void write(Path file, NodeChain chain) {
    try {
      Files.writeString(file, chain.pem());
      cloudy.print(
          Json.object()
              .put("name", chain.name())
              .put("ends", chain.ends().toString())
              .put("file", file.toString()),
          "Wrote the certificate of " + chain.name() + " to " + file + ".");
    } catch (IOException e) {
      throw new CliException(Terminal.FAILED, "Could not write " + file + ": " + FileTrouble.of(e));
    }
  }

  private static List<JsonNode> chosen(JsonNode answer, List<String> nodes, boolean all) {
    List<JsonNode> chosen = new ArrayList<>();
    List<String> missing = new ArrayList<>(nodes);
    for (JsonNode one : answer.path("requests")) {
      String node = one.path("node").asText();
      boolean isNamed = missing.remove(node) || missing.remove(one.path("label").asText());
      if (all || isNamed) {
        if (!one.path("others").isEmpty()) {
          throw new CliException(
              Terminal.FAILED,
              "Could not sign %s: %s has the same name in DNS. Rename one of them."
                  .formatted(
                      Printable.of(node), Printable.of(one.path("others").path(0).asText())));
        }
        chosen.add(one);
      }
    }
    if (!missing.isEmpty() || chosen.isEmpty()) {
      throw new CliException(
          Terminal.FAILED,
          missing.isEmpty()
              ? "No pending request was selected. List them: cloudy reverse-proxy requests"
              : String.join(", ", missing)
                  + " has no pending request. List them: cloudy reverse-proxy requests");
    }
    return chosen;
  }

  private void sign(CommunityRoot root, JsonNode request, Duration life) {
    PublicKey key = Pem.publicKey(Base64.getDecoder().decode(request.path("key").asText()));
    NodeChain chain = root.sign(request.path("label").asText(), key, Instant.now(), life);
    send(chain);
  }

  private void send(NodeChain chain) {
    JsonNode answer =
        cloudy.client().post(PATH + "/certificates", Json.object().put("chain", chain.pem()));
    String day = chain.ends().toString().substring(0, 10);
    cloudy.printLine(
        answer, "Signed the certificate of " + chain.name() + ", valid until " + day + ".");
  }

  @Command(
      name = "request",
      description = "Prints this node's certificate signing request, for offline signing.")
  void request() {
    JsonNode answer = cloudy.client().get(PATH + "/certificate");
    cloudy.printText(Printable.lines(answer.path("request").asText()));
  }

  @Command(name = "accept", description = "Installs a signed certificate from a file.")
  void accept(@Parameters(paramLabel = "FILE", description = "The signed certificate.") Path file) {
    send(read(file, NodeChain::of));
  }

  private static <T> T read(Path file, Function<String, T> reader) {
    try {
      return reader.apply(TextFile.read(file, MAX_FILE));
    } catch (IllegalArgumentException e) {
      throw new CliException(
          Terminal.WRONG_USE, "Could not read " + file + ": " + e.getMessage() + ".");
    }
  }
}
