package community.cloudy.agent;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Firefox with one page, driven by WebDriver BiDi. Every name leads it to loopback. */
final class Firefox implements AutoCloseable {
  static final String PROGRAM = "/usr/bin/firefox-esr";

  private final Process process;
  private final Remote remote;
  private final String page;

  /** Starts it with that profile, in which it looks for certificates to trust. */
  Firefox(Path profile) throws IOException {
    Files.writeString(
        profile.resolve("user.js"), "user_pref('network.dns.forceResolve', '127.0.0.1');\n");
    int port = Ports.free();
    process =
        new Bash(profile)
            .start(
                "firefox",
                "env HOME=$PWD %s --headless --profile . --remote-debugging-port %d"
                    .formatted(PROGRAM, port));
    await("firefox listens")
        .atMost(Duration.ofMinutes(2))
        .until(() -> Files.readString(profile.resolve("firefox.log")).contains("BiDi listening"));
    remote = new Remote(URI.create("ws://127.0.0.1:%d/session".formatted(port)));
    remote.call("session.new", Json.object().set("capabilities", Json.object()));
    page =
        remote
            .call("browsingContext.create", Json.object().put("type", "tab"))
            .at("/result/context")
            .asText();
  }

  void open(String url) {
    remote.call("browsingContext.navigate", Json.object().put("context", page).put("url", url));
  }

  /** Returns the text that a script comes to; none while the page changes. */
  String run(String script) {
    ObjectNode asked = Json.object().put("expression", script).put("awaitPromise", true);
    asked.putObject("target").put("context", page);
    return remote.call("script.evaluate", asked).at("/result/result/value").asText();
  }

  @Override
  public void close() {
    remote.close();
    process.descendants().toList().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }
}
