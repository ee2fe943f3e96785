package community.cloudy.services.web.cli;

import community.cloudy.containers.FileTrouble;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.PasswordSource;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.web.certificates.CommunityRoot;
import community.cloudy.services.web.certificates.NodeChain;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes the root that a community trusts. Needs no agent: the best place for it is no node. */
@Command(
    name = "root",
    description = "Creates and shows the community's root certificate (CA); needs no agent.",
    synopsisSubcommandLabel = "[create|show]")
final class WebRootCommand implements Runnable {
  /** The file, where nobody names another. */
  static final String FILE = "cloudy-root.p12";

  private final Terminal cloudy;
  @Spec private CommandSpec spec = CommandSpec.create();

  WebRootCommand(Terminal cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "Missing subcommand, such as: cloudy reverse-proxy root create");
  }

  @Command(
      name = "create",
      description = {
        "Creates the CA file, with the key that signs the community's nodes.",
        "Keep the file and its passphrase away from any node, and back them up."
      })
  void create(
      @Parameters(
              paramLabel = "FILE",
              arity = "0..1",
              description = "The new file (default: " + FILE + ").",
              defaultValue = FILE)
          Path file,
      @Option(
              names = "--zone",
              paramLabel = "ZONE",
              description = "The DNS zone to which the CA is limited (default: cloudy.internal).",
              defaultValue = "cloudy.internal")
          String zone,
      @Option(
              names = "--name",
              paramLabel = "TEXT",
              description = "The name shown in certificate lists (default: Community of ZONE).",
              defaultValue = "")
          String name,
      @Option(
              names = "--exclude-public",
              arity = "0..1",
              fallbackValue = "true",
              paramLabel = "BOOL",
              defaultValue = "true",
              description =
                  "Exclude public top-level domains, which protects Apple devices (default: true).")
          boolean excludePublic,
      @Mixin PasswordSource passphrase) {
    String domain = domain(zone);
    String secret = passphrase.choose(cloudy);
    if (secret.length() < CommunityRoot.SHORTEST) {
      throw new CliException(
          Terminal.WRONG_USE,
          "The passphrase must have at least "
              + CommunityRoot.SHORTEST
              + " characters; use several words.");
    }
    String title = name.isBlank() ? "Community of " + domain : name.strip();
    CommunityRoot root = CommunityRoot.create(domain, title, Instant.now(), excludePublic);
    try {
      root.save(file, secret.toCharArray());
    } catch (FileAlreadyExistsException e) {
      throw new CliException(
          Terminal.FAILED, file + " already exists, and nodes may need it. Choose another file.");
    } catch (IOException e) {
      throw new CliException(Terminal.FAILED, "Could not write the CA file: " + FileTrouble.of(e));
    }
    print(root);
  }

  private static String domain(String zone) {
    try {
      return Hosts.name(zone);
    } catch (IllegalArgumentException e) {
      throw new CliException(Terminal.WRONG_USE, "--zone " + e.getMessage() + ".");
    }
  }

  @Command(name = "show", description = "Shows a root certificate's constraints and fingerprint.")
  void show(
      @Parameters(
              paramLabel = "FILE",
              arity = "0..1",
              description = "The file (default: " + FILE + ").",
              defaultValue = FILE)
          Path file,
      @Mixin PasswordSource passphrase) {
    print(open(cloudy, file, passphrase));
  }

  private void print(CommunityRoot root) {
    String ends = root.root().getNotAfter().toInstant().toString();
    String fingerprint = NodeChain.fingerprint(root.root());
    cloudy.print(
        Json.object().put("zone", root.zone()).put("fingerprint", fingerprint).put("ends", ends),
        "Valid for %s and its subdomains, until %s.".formatted(root.zone(), ends.substring(0, 10)));
    cloudy.say("SHA-256 " + fingerprint);
  }

  /** Reads a root, with a passphrase that is asked for if it is not given. */
  static CommunityRoot open(Terminal cloudy, Path file, PasswordSource passphrase) {
    try {
      return CommunityRoot.open(file, passphrase.read(cloudy).toCharArray());
    } catch (IOException e) {
      throw new CliException(
          Terminal.FAILED, "Could not open the CA file " + file + ": " + e.getMessage() + ".");
    }
  }
}
