package community.cloudy.agent.cli;

import static org.awaitility.Awaitility.await;

import community.cloudy.agent.api.Conformance;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.services.spi.json.Json;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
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

  /** Returns the exit code; fails if an answer differs from the API's document. */
  public int run(String... arguments) {
    // The command line would take an error for the command's own failure.
    List<AssertionError> wrong = new CopyOnWriteArrayList<>();
    int exit =
        Cloudy.run(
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
            (method, path, mediaType, answer) -> {
              try {
                Conformance.check(
                    method, path, answer.status(), mediaType, Json.text(answer.json()));
              } catch (AssertionError e) {
                wrong.add(e);
              }
            },
            arguments);
    if (!wrong.isEmpty()) {
      throw wrong.get(0);
    }
    return exit;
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
