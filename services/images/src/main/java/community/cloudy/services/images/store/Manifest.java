package community.cloudy.services.images.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import community.cloudy.base.Mappers;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What an image is made of, or which images there are for which machines.
 *
 * @param type as engines want to be told it
 * @param isIndex whether it names other manifests
 * @param parts the sizes of what it names, by digest
 * @see <a href="https://github.com/opencontainers/image-spec">the format</a>
 */
public record Manifest(String type, boolean isIndex, Map<Digest, Long> parts) {
  /** The most bytes of one: what registries take, too. */
  public static final int MOST = 4 << 20;

  private static final ObjectMapper JSON =
      JsonMapper.builder(Mappers.withTokenLimit(20_000)).build();
  private static final Pattern TYPE = Pattern.compile("application/[A-Za-z0-9.+-]{1,100}");

  /** Copies the map. */
  public Manifest {
    parts = Map.copyOf(parts);
  }

  /** Reads one. */
  public static Manifest read(byte[] content) throws IOException {
    JsonNode json = JSON.readTree(content);
    boolean isIndex = json.path("manifests").isArray();
    if (!isIndex && !json.path("layers").isArray()) {
      throw new IOException("it is no manifest of version 2");
    }
    String usual = "application/vnd.oci.image." + (isIndex ? "index" : "manifest") + ".v1+json";
    String type = json.path("mediaType").asText(usual);
    Map<Digest, Long> parts = new HashMap<>();
    add(parts, json.path("config"));
    json.path("layers").forEach(layer -> add(parts, layer));
    json.path("manifests").forEach(manifest -> add(parts, manifest));
    return new Manifest(TYPE.matcher(type).matches() ? type : usual, isIndex, parts);
  }

  private static void add(Map<Digest, Long> parts, JsonNode part) {
    Digest.parse(part.path("digest").asText())
        .ifPresent(digest -> parts.put(digest, part.path("size").asLong()));
  }

  /** Returns the bytes of all that it names. */
  public long size() {
    return parts.values().stream().mapToLong(Long::longValue).sum();
  }
}
