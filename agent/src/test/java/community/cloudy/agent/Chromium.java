package community.cloudy.agent;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A real browser with one page, driven over the Chrome DevTools Protocol. */
public final class Chromium implements AutoCloseable {
  /** Where Debian has it. */
  public static final Path PROGRAM = Path.of("/usr/bin/chromium-headless-shell");

  private static final long SECONDS = 60;

  private final Process process;
  private final Remote remote;

  private Chromium(Process process, URI page) {
    this.process = process;
    remote = new Remote(page);
  }

  /**
   * Starts one.
   *
   * @param folder for its profile; its home, in which it looks for certificates to trust
   * @param hosts names that it takes for loopback, such as {@code MAP evil.example 127.0.0.1}
   */
  public static Chromium start(Path folder, String hosts) throws IOException {
    Path profile = Files.createDirectory(folder.resolve("chromium"));
    ProcessBuilder builder =
        new ProcessBuilder(
                PROGRAM.toString(),
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-background-networking",
                "--no-first-run",
                "--remote-debugging-port=0",
                "--host-resolver-rules=" + hosts,
                "--user-data-dir=" + profile,
                "about:blank")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("chromium.log").toFile());
    builder.environment().put("HOME", folder.toString());
    Process process = builder.start();
    Path port = profile.resolve("DevToolsActivePort");
    await("chromium listens")
        .atMost(Duration.ofSeconds(60))
        .until(() -> Files.exists(port) && Files.readString(port).lines().count() > 1);
    return new Chromium(process, page(Files.readString(port).lines().findFirst().orElseThrow()));
  }

  private static URI page(String port) {
    HttpRequest list =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/json/list")).build();
    byte[] body =
        HttpClient.newHttpClient()
            .sendAsync(list, BodyHandlers.ofByteArray())
            .orTimeout(SECONDS, TimeUnit.SECONDS)
            .join()
            .body();
    for (JsonNode target : Json.read(body)) {
      if (target.path("type").asText().equals("page")) {
        return URI.create(target.path("webSocketDebuggerUrl").asText());
      }
    }
    throw new IllegalStateException("chromium has no page");
  }

  private JsonNode call(String method, ObjectNode parameters) {
    return remote.call(method, parameters);
  }

  /** Lets scripts of ours do in every page what the page's own policy forbids its scripts. */
  public void bypassContentPolicies() {
    call("Page.setBypassCSP", Json.object().put("enabled", true));
  }

  /** Has it say that it is another browser, of somebody who reads that language. */
  public void pretend(String agent, String language) {
    call(
        "Emulation.setUserAgentOverride",
        Json.object().put("userAgent", agent).put("acceptLanguage", language));
  }

  /** Goes to a page and returns once it is loaded. */
  public void open(String url) {
    open(url, url);
  }

  /** Goes to a page that leads to {@code end}, and returns once that is loaded. */
  public void open(String url, String end) {
    call("Page.navigate", Json.object().put("url", url));
    await("the page loads")
        .atMost(Duration.ofSeconds(SECONDS))
        .until(
            () ->
                run("location.href + ' ' + document.readyState")
                    .asText()
                    .equals(end + " complete"));
  }

  /** Goes to a page that it does not show, and returns the reason. */
  public String refusal(String url) {
    return call("Page.navigate", Json.object().put("url", url))
        .path("result")
        .path("errorText")
        .asText();
  }

  /** Runs a script in the page, waits for what it promises, and returns its value. */
  public JsonNode run(String script) {
    JsonNode answer =
        call(
            "Runtime.evaluate",
            Json.object()
                .put("expression", script)
                .put("awaitPromise", true)
                .put("returnByValue", true));
    if (answer.path("result").has("exceptionDetails")) {
      throw new IllegalStateException(answer.toString());
    }
    return answer.path("result").path("result").path("value");
  }

  @Override
  public void close() {
    remote.close();
    // Debian's command is a script that starts the browser, which outlives it. One that is only
    // asked to end goes on tidying its profile while the test removes that.
    process.descendants().toList().forEach(ProcessHandle::destroyForcibly);
    process.destroy();
    process.onExit().completeOnTimeout(process, 60, TimeUnit.SECONDS).join();
    process.destroyForcibly();
  }
}
