package community.cloudy.services.images.fetch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Mappers;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * What registries give to whoever has no name there, so that they let them read what is public.
 *
 * @see <a href="https://distribution.github.io/distribution/spec/auth/token/">the protocol</a>
 */
final class Tokens {
  private static final ObjectMapper JSON = Mappers.STRICT;
  private static final Pattern FIELD = Pattern.compile("(realm|service|scope)=\"([^\"]{1,500})\"");
  private static final int MOST = 100;
  private static final int MAX_ANSWER = 64 * 1024;

  private final Map<Repository, String> tokens = new ConcurrentHashMap<>();

  /** Returns the last one for a repository; it may have run out. */
  Optional<String> get(Repository repository) {
    return Optional.ofNullable(tokens.get(repository));
  }

  /**
   * Gets a new one.
   *
   * @param wish what the registry has answered: {@code Bearer realm="…",service="…"}
   */
  String renew(Repository repository, String wish) throws IOException {
    String token = fetch(repository, wish);
    if (tokens.size() >= MOST) {
      tokens.clear();
    }
    tokens.put(repository, token);
    return token;
  }

  /** Gets one without keeping it; a registry that another redirects to may name its own scope. */
  static String fetch(Repository repository, String wish) throws IOException {
    Map<String, String> fields = new HashMap<>();
    FIELD.matcher(wish).results().forEach(field -> fields.put(field.group(1), field.group(2)));
    String realm = fields.getOrDefault("realm", "");
    String service = fields.getOrDefault("service", "");
    boolean isSafe = realm.startsWith("https://") || repository.registry().isPlain();
    if (!wish.startsWith("Bearer ") || !realm.startsWith("http") || !isSafe) {
      throw new IOException("it wants a password");
    }
    String scope = fields.getOrDefault("scope", "repository:" + repository.path() + ":pull");
    HttpURLConnection connection =
        Uplink.open(URI.create(realm + "?service=" + coded(service) + "&scope=" + coded(scope)));
    try (InputStream in = connection.getInputStream()) {
      JsonNode answer = JSON.readTree(in.readNBytes(MAX_ANSWER));
      return answer.path("token").asText(answer.path("access_token").asText());
    }
  }

  private static String coded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
