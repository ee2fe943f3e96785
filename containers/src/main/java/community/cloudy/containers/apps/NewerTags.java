package community.cloudy.containers.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Mappers;
import community.cloudy.containers.engine.ImageReference;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks a registry which tags of an image are newer than a pinned one, by the OCI distribution API.
 */
public final class NewerTags {
  private static final int MAX_PAGES = 200;
  private static final int MAX_BYTES = 8 << 20;
  private static final int MILLIS = 30_000;
  private static final Pattern TAG =
      Pattern.compile("(v?)([0-9]{4}-[0-9]{2}-[0-9]{2}[a-z]?|[0-9]+(?:\\.[0-9]+)*)(.*)");
  private static final ObjectMapper JSON = Mappers.STRICT;
  private static final Comparator<String> ORDER =
      ((Comparator<String>) VersionOrder::compare).thenComparing(Comparator.naturalOrder());

  private NewerTags() {}

  /**
   * Returns the newest tag of each major version from the image's own on, oldest first. Only tags
   * of the same form count, so no other variant or pre-release.
   *
   * @param mirror the registry to ask in place of the image's own
   */
  public static List<String> of(ImageReference image, Optional<URI> mirror) throws IOException {
    String host = image.registry().filter(it -> !it.equals("docker.io")).orElse("");
    String repository =
        (host.isEmpty() && !image.repository().contains("/") ? "library/" : "")
            + image.repository();
    URI registry =
        mirror.orElse(URI.create("https://" + (host.isEmpty() ? "registry-1.docker.io" : host)));
    String own = image.tag().orElse("");
    Map<String, String> newest = new LinkedHashMap<>();
    tags(registry.resolve("/v2/" + repository + "/tags/list?n=1000")).stream()
        .filter(tag -> form(tag).equals(form(own)) && ORDER.compare(own, tag) < 0)
        .sorted(ORDER)
        .forEach(tag -> newest.put(tag.split("[.-]", 2)[0], tag));
    return List.copyOf(newest.values());
  }

  private static String form(String tag) {
    Matcher parts = TAG.matcher(tag);
    return parts.matches()
        ? parts.group(1) + parts.group(2).replaceAll("[0-9a-z]+", "0") + parts.group(3)
        : tag;
  }

  private static List<String> tags(URI first) throws IOException {
    List<String> tags = new ArrayList<>();
    String token = "";
    URI page = first;
    for (int i = 0; i < MAX_PAGES; i++) {
      HttpURLConnection answer = get(page, token);
      if (answer.getResponseCode() == 401 && token.isEmpty()) {
        token = token(String.valueOf(answer.getHeaderField("WWW-Authenticate")));
        answer = get(page, token);
      }
      json(answer).path("tags").forEach(tag -> tags.add(tag.asText()));
      String next =
          found(
              "<[^>?]*(\\?[\\w.=&%-]*)>;\\s*rel=\"?next",
              String.valueOf(answer.getHeaderField("Link")));
      if (next.isEmpty()) {
        return tags;
      }
      page = first.resolve(first.getPath() + next);
    }
    throw new IOException("the registry lists more than " + MAX_PAGES + " pages");
  }

  /** Public registries hand out anonymous tokens. */
  private static String token(String challenge) throws IOException {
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
    JsonNode answer = json(get(URI.create(realm + "?" + query), ""));
    return answer.path("token").asText(answer.path("access_token").asText());
  }

  private static String found(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    return matcher.find() ? matcher.group(1) : "";
  }

  private static HttpURLConnection get(URI uri, String token) throws IOException {
    if (!String.valueOf(uri.getScheme()).matches("https?")) {
      throw new IOException("the registry's address must begin with http:// or https://");
    }
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    connection.setConnectTimeout(MILLIS);
    connection.setReadTimeout(MILLIS);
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
      return JSON.readTree(in.readNBytes(MAX_BYTES));
    }
  }
}
