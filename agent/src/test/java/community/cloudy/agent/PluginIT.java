package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The example module as a third party's jar in the plug-in folder of a real agent. */
@Timeout(600)
@Tag("example")
final class PluginIT {
  @TempDir private Path folder;

  /** What outlives the agent would outlive a failure, too. */
  @AfterEach
  void endServer() throws IOException {
    RunningAgent.endServices(folder);
  }

  static Path example() throws IOException {
    try (Stream<Path> built = Files.list(Path.of("target/plugins"))) {
      return built.findFirst().orElseThrow();
    }
  }

  private static void jar(Path path, String version) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(new Attributes.Name("Cloudy-Module-Api"), version);
    try (OutputStream out = Files.newOutputStream(path)) {
      new JarOutputStream(out, manifest).close();
    }
  }

  private static JsonNode module(RunningAgent agent) throws Exception {
    return Json.read(
        agent.run("module", "show", "share").output().getBytes(StandardCharsets.UTF_8));
  }

  private static void awaitOk(RunningAgent agent) {
    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> module(agent).path("health").asText().equals("ok"));
  }

  private static String page(int port) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/hello.txt")).build();
    return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
  }

  @Test
  void aThirdPartysModuleRunsAnnouncesAndOutlivesTheAgent() throws Exception {
    Path plugins = Files.createDirectories(folder.resolve("plugins"));
    Files.copy(example(), plugins.resolve("share.jar"));
    jar(plugins.resolve("old.jar"), "0");
    jar(plugins.resolve("open.jar"), "1");
    Files.setPosixFilePermissions(
        plugins.resolve("open.jar"), PosixFilePermissions.fromString("rw-rw-rw-"));
    Path shared = Files.createDirectories(folder.resolve("shared"));
    Files.writeString(shared.resolve("hello.txt"), "hello");
    int port = Ports.free();
    String sections =
        "plugins: %s\nservices: {share: {enabled: true, folder: %s, port: %d}}"
            .formatted(plugins, shared, port);

    try (RunningAgent agent = RunningAgent.start(folder, "", sections)) {
      awaitOk(agent);
      assertThat(page(port)).isEqualTo("hello");
      assertThat(agent.run("module").output())
          .containsPattern("share +running +ok")
          .contains("old.jar: its manifest says Cloudy-Module-Api 0, and this node has version 1")
          .contains("open.jar: users other than root can write to it");
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> agent.run("services").output().contains("Files of attic"));
      agent.kill();
    }
    assertThat(page(port)).isEqualTo("hello");
    Path run = folder.resolve("state/services/share/run/server.run");
    String server = Files.readString(run);
    try (RunningAgent agent = RunningAgent.embedded(folder, "", sections)) {
      awaitOk(agent);
      assertThat(module(agent).at("/metrics/restarts_total").asInt()).isZero();
      assertThat(run).as("the same process").hasContent(server);
      RunningAgent.Result disabled = agent.run("module", "disable", "share");
      assertThat(disabled.exit()).as(disabled.output()).isZero();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> !agent.run("services").output().contains("Files of attic"));
    }
  }

  private static JsonNode ask(RunningAgent agent, String method, String path) throws IOException {
    String socket = agent.folder().resolve("sock").toString();
    Process curl =
        new ProcessBuilder(
                "curl",
                "-sS",
                "-X",
                method,
                "--unix-socket",
                socket,
                "-H",
                "Content-Type: application/json",
                "http://localhost" + path)
            .start();
    return Json.read(curl.getInputStream().readAllBytes());
  }

  @Test
  void aThirdPartysModuleHasAJobACommandAndAPage() throws Exception {
    Path plugins = Files.createDirectories(folder.resolve("plugins"));
    Files.copy(example(), plugins.resolve("share.jar"));
    Path shared = folder.resolve("shared");
    Files.createFile(Files.createDirectories(shared.resolve("2026")).resolve("roof.jpg"));
    Files.createFile(shared.resolve("hello.txt"));
    String sections =
        "plugins: %s\nservices: {share: {enabled: true, folder: %s, port: %d}}"
            .formatted(plugins, shared, Ports.free());
    try (RunningAgent agent = RunningAgent.embedded(folder, "", sections)) {
      awaitOk(agent);

      JsonNode begun = ask(agent, "POST", "/v1/modules/share/count");

      assertThat(begun.has("id")).as("%s", begun).isTrue();
      String job = "/v1/jobs/" + begun.path("id").asText();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> ask(agent, "GET", job).at("/result/files").asInt(), files -> files == 2);

      assertThat(agent.run("share").output()).isEqualTo("FILE\n2026\nhello.txt\n");
      assertThat(agent.run("share", "count").output()).endsWith("There are 2 files.\n");
      assertThat(agent.run("folder").output()).isEqualTo("FILE\n2026\nhello.txt\n");
      assertThat(agent.run("module", "reload", "folder").output()).startsWith("folder is ");
      assertThat(agent.run("completion", "bash").output()).containsPattern("failover.{1,3}folder");
      assertThat(agent.run("shore").exit()).isEqualTo(2);
      hasAPage(agent);
    }
  }

  private void hasAPage(RunningAgent agent) throws IOException {
    assumeTrue(Files.isExecutable(Chromium.PROGRAM), "needs Chromium");
    String password = agent.password();
    try (Chromium browser =
        Chromium.start(Files.createDirectories(folder.resolve("browser")), "")) {
      browser.open(agent.url() + "/#/modules/share");
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> browser.run("!!document.forms[0]").asBoolean());
      browser.run(
          "{ const form = document.forms[0]; form.login.value = 'admin'; form.password.value = '%s'; form.requestSubmit(); }"
              .formatted(password));
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThat(browser.run("document.body.innerText").asText())
                      .contains("Shared files", "hello.txt", "Count them all"));
    }
  }
}
