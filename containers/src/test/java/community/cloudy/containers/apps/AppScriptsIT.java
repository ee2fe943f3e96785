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
}
