package community.cloudy.containers.registry;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Mappers;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One repository of a registry. It keeps a token, so it is for one thread and a short time. */
public final class RemoteRepository {
  private static final int MAX_PAGES = 200;
  private static final int MAX_BYTES = 8 << 20;
  private static final int MILLIS = 30_000;
  private static final String TYPES =
      String.join(
          ", ",
          "application/vnd.oci.image.index.v1+json",
          "application/vnd.oci.image.manifest.v1+json",
          "application/vnd.docker.distribution.manifest.list.v2+json",
          "application/vnd.docker.distribution.manifest.v2+json",
          "application/json");

  private final URI registry;
  private final String path;
  private String token = "";

  /**
   * Asks nothing yet. Like the engine, it speaks plain HTTP to this machine.
   *
   * @param host the registry's, with its port; empty for Docker Hub
   * @param mirror the registry to ask in its place
   */
  public RemoteRepository(Optional<String> host, String name, Optional<URI> mirror) {
    Optional<String> other = host.filter(it -> !it.equals("docker.io"));
    String address = other.orElse("registry-1.docker.io");
    boolean isHere = address.matches("(localhost|127(\\.\\d+){3})(:\\d+)?");
    registry = mirror.orElseGet(() -> URI.create((isHere ? "http://" : "https://") + address));
    path = "/v2/" + (other.isEmpty() && !name.contains("/") ? "library/" : "") + name;
  }

  /** Returns all tags. */
  public List<String> tags() throws IOException {
    List<String> tags = new ArrayList<>();
    String query = "?n=1000";
    for (int i = 0; i < MAX_PAGES; i++) {
      HttpURLConnection answer = ask("GET", "/tags/list" + query);
      json(answer).path("tags").forEach(tag -> tags.add(tag.asText()));
      query =
          found(
              "<[^>?]*(\\?[\\w.=&%-]*)>;\\s*rel=\"?next",
              String.valueOf(answer.getHeaderField("Link")));
      if (query.isEmpty()) {
        return tags;
      }
    }
    throw new IOException("the registry lists more than " + MAX_PAGES + " pages");
  }

  /** Returns the digest that a tag means. Docker Hub does not count this as a pull. */
  public Optional<String> digest(String reference) throws IOException {
    return Optional.ofNullable(
        ask("HEAD", "/manifests/" + reference).getHeaderField("Docker-Content-Digest"));
  }

  /**
   * Tells whether an image has layers in zstd. Of an index, each image for the architecture must:
   * some list one in gzip first, for older engines.
   *
   * @param reference a tag or a digest
   * @param architecture as in {@code arm64}
   */
  public boolean isZstd(String reference, String architecture) throws IOException {
    JsonNode top = json(ask("GET", "/manifests/" + reference));
    List<String> digests =
        top.path("manifests")
            .valueStream()
            .filter(it -> it.at("/platform/os").asText().equals("linux"))
            .filter(it -> it.at("/platform/architecture").asText().equals(architecture))
            .map(it -> it.path("digest").asText())
            .toList();
    for (String digest : digests) {
      if (!digest.matches("\\w+:\\w+") || !hasZstd(json(ask("GET", "/manifests/" + digest)))) {
        return false;
      }
    }
    return !digests.isEmpty() || hasZstd(top);
  }

  /** Returns the architecture of an image with a single manifest; empty for an index. */
  public Optional<String> architecture(String reference) throws IOException {
    String config = json(ask("GET", "/manifests/" + reference)).at("/config/digest").asText();
    return config.matches("\\w+:\\w+")
        ? Optional.ofNullable(json(ask("GET", "/blobs/" + config)).path("architecture").textValue())
        : Optional.empty();
  }

  private static boolean hasZstd(JsonNode manifest) {
    return manifest
        .path("layers")
        .valueStream()
        .anyMatch(layer -> layer.path("mediaType").asText().endsWith("zstd"));
  }

  private HttpURLConnection ask(String method, String rest) throws IOException {
    URI uri = registry.resolve(path + rest);
    HttpURLConnection answer = open(method, uri);
    if (answer.getResponseCode() == 401 && token.isEmpty()) {
      token = token(String.valueOf(answer.getHeaderField("WWW-Authenticate")));
      return open(method, uri);
    }
    return answer;
  }

  /** Public registries hand out anonymous tokens. */
  private String token(String challenge) throws IOException {
    String realm = found("(?i)^Bearer .*realm=\"(https?://[\\w.:/-]+)\"", challenge);
    if (realm.isEmpty()) {
      throw new IOException("the registry asks for a login");
    }
    String query =
        Stream.of("service", "scope")
            .map(
                key ->
                    key
                        + "="
                        + URLEncoder.encode(
                            found(key + "=\"([^\"]*)", challenge), StandardCharsets.UTF_8))
            .collect(Collectors.joining("&"));
    JsonNode answer = json(open("GET", URI.create(realm + "?" + query)));
    return answer.path("token").asText(answer.path("access_token").asText());
  }

  private static String found(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    return matcher.find() ? matcher.group(1) : "";
  }

  private HttpURLConnection open(String method, URI uri) throws IOException {
    if (!String.valueOf(uri.getScheme()).matches("https?")) {
      throw new IOException("the registry's address must begin with http:// or https://");
    }
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    connection.setRequestMethod(method);
    connection.setConnectTimeout(MILLIS);
    connection.setReadTimeout(MILLIS);
    connection.setRequestProperty("Accept", TYPES);
    if (!token.isEmpty()) {
      connection.setRequestProperty("Authorization", "Bearer " + token);
    }
    return connection;
  }

  private static JsonNode json(HttpURLConnection answer) throws IOException {
    if (answer.getResponseCode() != 200) {
      throw new IOException("the registry answered " + answer.getResponseCode());
    }
    try (InputStream in = answer.getInputStream()) {
      return Mappers.STRICT.readTree(in.readNBytes(MAX_BYTES));
    }
  }
}
