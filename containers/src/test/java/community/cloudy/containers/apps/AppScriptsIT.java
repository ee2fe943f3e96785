package community.cloudy.containers.apps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import community.cloudy.base.Mappers;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.gossip.serf.host.Exec;
import community.cloudy.gossip.serf.host.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs scripts of the bundled apps without their images. */
final class AppScriptsIT {
  private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";

  @TempDir private Path folder;

  /** Returns a copy of a script in which each key of {@code swaps} is replaced. */
  private String script(String app, String name, Map<String, String> swaps) throws IOException {
    String text = ShippedApps.all().get(new AppId(app)).text(name);
    for (Map.Entry<String, String> swap : swaps.entrySet()) {
      text = text.replace(swap.getKey(), swap.getValue());
    }
    Path file = Files.writeString(folder.resolve(name), text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file.toString();
  }

  @Test
  void mealiesAdminLosesThePublishedAddressAndPasswordAndKeepsTheRest() throws Exception {
    Map<String, JsonNode> put = new ConcurrentHashMap<>();
    HttpServer mealie =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
    mealie.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath();
          if (exchange.getRequestMethod().equals("PUT")
              && "Bearer t".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            put.put(path, Mappers.STRICT.readTree(exchange.getRequestBody()));
          }
          String answer =
              path.endsWith("/token")
                  ? "{\"access_token\": \"t\"}"
                  : "{\"id\": \"7\", \"email\": \"changeme@example.com\", \"admin\": true}";
          exchange.sendResponseHeaders(200, answer.length());
          exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    mealie.start();
    Files.writeString(folder.resolve("admin_password"), "sesame\n");
    Map<String, String> swaps =
        Map.of(":9000", ":" + mealie.getAddress().getPort(), "/run/secrets", folder.toString());
    try {
      Exec.run("env", "no_proxy=*", "python3", script("mealie", "first_admin.py", swaps));
    } finally {
      mealie.stop(0);
    }

    assertThat(put).containsOnlyKeys("/api/users/7", "/api/users/password");
    assertThat(put.get("/api/users/password").path("newPassword").asText()).isEqualTo("sesame");
    assertThat(put.get("/api/users/7"))
        .hasToString("{\"id\":\"7\",\"email\":\"admin@mealie.invalid\",\"admin\":true}");
  }

  /** Starts with what the node supplies, and returns the saved settings that then count. */
  private List<String> startVaultwarden(String mail, String issuer) throws Exception {
    Map<String, String> swaps =
        Map.of(
            "/etc/ssl/certs/ca-certificates.crt /run/secrets/cloudy_ca", "/dev/null",
            "/tmp/trusted.crt", "trusted.crt",
            "/data/", "./",
            "exec /start.sh", "");
    List<String> command = new ArrayList<>(List.of("env", "-C", folder.toString()));
    command.addAll(List.of("CLOUDY_SMTP_HOST=" + mail, "CLOUDY_SMTP_PORT=25", "CLOUDY_MAIL_FROM="));
    command.addAll(
        List.of("CLOUDY_OIDC_ISSUER=" + issuer, "CLOUDY_OIDC_CLIENT=", "CLOUDY_OIDC_SECRET="));
    command.add(script("vaultwarden", "start.sh", swaps));
    Exec.run(command);
    Path file = folder.resolve("config.json");
    JsonNode saved = Mappers.STRICT.readTree(Files.exists(file) ? Files.readString(file) : "{}");
    return saved.properties().stream()
        .filter(it -> !it.getValue().isNull())
        .map(Map.Entry::getKey)
        .toList();
  }

  private void saveInVaultwarden(String mail, String issuer) throws IOException {
    Files.writeString(
        folder.resolve("config.json"),
        """
        {
          "domain": "https://vault.attic.test",
          "sso_enabled": true,
          "sso_client_secret": "a \\", b",
          "sso_authority": "%s",
          "smtp_host": "%s",
          "smtp_from_name": "Vault",
          "smtp_port": 25
        }"""
            .formatted(issuer, mail));
  }

  @Test
  void vaultwardenFollowsTheNodeAfterItsSettingsWereSaved() throws Exception {
    assertThat(startVaultwarden("relay", "https://attic.test")).isEmpty();
    saveInVaultwarden("relay", "https://attic.test");
    assertThat(startVaultwarden("", "https://cellar.test")).containsExactly("smtp_from_name");

    saveInVaultwarden("", "");
    assertThat(startVaultwarden("relay", "https://attic.test")).containsExactly("smtp_from_name");
  }

  @Test
  void vaultwardenKeepsTheOwnersMailServerAndIssuer() throws Exception {
    saveInVaultwarden("mail.test", "https://own.test");
    assertThat(startVaultwarden("relay", "https://attic.test")).hasSize(6).doesNotContain("domain");
  }

  private static String freeAddress() {
    return "127.0.0.1:" + Ports.free();
  }

  /** Starts a registry by {@code command}, which gets the settings' file, and waits for it. */
  private Process registry(String address, String... command) throws IOException {
    String name = folder.resolve(address.replace(':', '-')).toString();
    Files.writeString(
        Path.of(name + ".yml"),
        "{version: 0.1, storage: {filesystem: {rootdirectory: %s}}, http: {addr: '%s'}}"
            .formatted(name, address));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.command().add(name + ".yml");
    builder.environment().keySet().retainAll(List.of("PATH"));
    Process process = builder.redirectOutput(Path.of(name + ".log").toFile()).start();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !process.isAlive() || status(address + "/v2/") == 200);
    assertThat(process.isAlive()).as(Files.readString(Path.of(name + ".log"))).isTrue();
    return process;
  }

  private static int status(String url, String... more) throws Exception {
    String curl = "curl -s --noproxy '*' -o /dev/null -w '%{http_code}' \"$@\" || true";
    List<String> command = new ArrayList<>(List.of("sh", "-c", curl, "sh", url));
    command.addAll(List.of("-H", "Accept: " + MANIFEST));
    command.addAll(List.of(more));
    return Integer.parseInt(Exec.run(command));
  }

  /** Pushes an image with the tag 1, and returns the digest of its one blob. */
  private static String push(String address, String name) throws Exception {
    String base = address + "/v2/" + name;
    String digest = "sha256:" + Sha256.of("{}".getBytes(StandardCharsets.UTF_8));
    String upload =
        Exec.run(
            "curl",
            "-s",
            "--noproxy",
            "*",
            "-d",
            "",
            "-w",
            "%header{location}",
            base + "/blobs/uploads/");
    String plain = "Content-Type: application/octet-stream";
    assertThat(status(upload + "&digest=" + digest, "-XPUT", "-H", plain, "-d", "{}"))
        .isEqualTo(201);
    String blob = "{\"size\": 2, \"digest\": \"" + digest + "\"}";
    String manifest =
        "{\"schemaVersion\": 2, \"config\": %1$s, \"layers\": [%1$s]}".formatted(blob);
    assertThat(
            status(
                base + "/manifests/1", "-XPUT", "-H", "Content-Type: " + MANIFEST, "-d", manifest))
        .isEqualTo(201);
    return digest;
  }

  private static void stop(Process process) throws InterruptedException {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroy();
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> children.stream().noneMatch(ProcessHandle::isAlive));
  }

  @Test
  void theMirrorServesWhatItHasUntilTheUplinkIsBack() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-registry")), "needs docker-registry");
    String far = freeAddress();
    String near = freeAddress();
    Map<String, String> swaps =
        Map.of(
            "registry serve", "docker-registry serve",
            "wget", "busybox wget",
            "sleep 30", "sleep 0.2");
    String[] start = {
      "env", "REGISTRY_PROXY_REMOTEURL=http://" + far, script("registry-mirror", "start.sh", swaps)
    };
    List<Process> all = new ArrayList<>();
    try {
      all.add(registry(far, "docker-registry", "serve"));
      String layer = near + "/v2/old/blobs/" + push(far, "old");
      String unused = push(far, "new");
      all.add(registry(near, start));
      assertThat(status(near + "/v2/old/manifests/1")).isEqualTo(200);
      assertThat(status(layer)).isEqualTo(200);
      await("the layer is kept")
          .atMost(Duration.ofMinutes(1))
          .until(
              () ->
                  Exec.run("find", folder.toString(), "-path", "*/old/_layers/*/link")
                      .contains(near.replace(':', '-')));
      stop(all.get(0));
      stop(all.get(1));

      all.add(registry(near, start));
      assertThat(status(near + "/v2/old/manifests/1")).isEqualTo(200);
      assertThat(status(layer)).isEqualTo(200);
      assertThat(status(near + "/v2/old/blobs/uploads/", "-d", "")).isEqualTo(405);

      all.add(registry(far, "docker-registry", "serve"));
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> status(near + "/v2/new/manifests/1") == 200);
    } finally {
      for (Process process : all) {
        stop(process);
      }
    }
  }
}
