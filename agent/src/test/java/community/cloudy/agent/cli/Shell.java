package community.cloudy.agent.cli;

import static org.awaitility.Awaitility.await;

import community.cloudy.agent.config.ConfigFiles;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Runs commands against the agent at a socket, and keeps what they print: in this process, for Java
 * takes a second to start.
 */
public final class Shell {
  private final Path socket;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private Supplier<InputStream> in = InputStream::nullInputStream;

  /** Makes one for the agent that listens there. */
  public Shell(Path socket) {
    this.socket = socket;
  }

  private enum NoAgent implements AgentRunner {
    INSTANCE;

    @Override
    public int run(ConfigFiles files) {
      return 0;
    }

    @Override
    public int rehearse(boolean idle) {
      return 0;
    }
  }

  /** Sets what the next commands read. */
  void types(String text) {
    in = () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  void types(InputStream keys) {
    in = () -> keys;
  }

  /** Returns the exit code. */
  public int run(String... arguments) {
    return Cloudy.run(
        "1.2",
        NoAgent.INSTANCE,
        Map.of(
            "CLOUDY_API",
            "unix:" + socket,
            "XDG_CONFIG_HOME",
            socket.resolveSibling("config").toString()),
        in.get(),
        new PrintWriter(out, true),
        new PrintWriter(err, true),
        arguments);
  }

  /** Returns what was printed. */
  public String out() {
    return out.toString();
  }

  /** Returns what was said beside it. */
  public String err() {
    return err.toString();
  }

  /** Returns what was printed since the last call. */
  String takeOut() {
    String text = out.toString();
    out.getBuffer().setLength(0);
    return text;
  }

  void awaitOut(String text) {
    await().atMost(Duration.ofMinutes(1)).until(this::out, said -> said.contains(text));
  }

  void awaitErr(String text) {
    await().atMost(Duration.ofMinutes(1)).until(this::err, said -> said.contains(text));
  }
}
