package community.cloudy.agent;

import community.cloudy.agent.cli.Cloudy;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Starts the {@code cloudy} command. */
public final class Main {
  private Main() {}

  /** Runs the command that {@code args} name and exits with its code. */
  public static void main(String[] args) {
    String version = version();
    System.exit(Cloudy.run(version, new Foreground(version), args));
  }

  /** Returns the version of this build, as {@code packaging/publish/version} has told it. */
  public static String version() {
    try (InputStream in = Main.class.getResourceAsStream("version")) {
      return in == null
          ? "development"
          : new String(in.readAllBytes(), StandardCharsets.US_ASCII).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
