package community.cloudy.containers.apps;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import community.cloudy.base.Mappers;
import community.cloudy.containers.Exec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs scripts of the bundled apps without their images. */
final class AppScriptsIT {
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
}
