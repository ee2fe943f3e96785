package community.cloudy.services.squid.cli;

import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.squid.login.LoginPipe;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Answers a Squid that a person has set up by hand; the module for Squid does without it. */
@Command(
    name = "squid-auth",
    description =
        "Runs as Squid's authentication helper (auth_param basic program, with concurrency and key_extras \"%%>a\").")
public final class SquidAuthCommand implements Runnable {
  private final Terminal cloudy;

  @Parameters(
      paramLabel = "SOCKET",
      description = "The path to door/login.sock in the squid module's folder.")
  private Path socket = Path.of("login.sock");

  public SquidAuthCommand(Terminal cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    try {
      LoginPipe.run(socket, cloudy.in(), System.out);
    } catch (IOException e) {
      throw new CliException(Terminal.FAILED, "Could not answer Squid: " + e.getMessage());
    }
  }
}
