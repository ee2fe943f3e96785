package community.cloudy.containers.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Consumer;

/**
 * Reads a container's writable layer by plain requests: the library would keep all paths in memory,
 * and cannot ask for a file's size.
 */
record LayerReader(Connection.Opened opened, String container) {
  private static final ObjectMapper JSON = Engine.mapper();
  private static final int DELETED = 2;

  /** The bits of Go's file mode that mark a folder, link, device, pipe or socket. */
  private static final long IRREGULAR = 0x8f280000L;

  void changes(Consumer<String> each) {
    try (Response response = send("GET", "/changes")) {
      if (response.getStatusCode() != 200) {
        throw new DockerException(
            new String(response.getBody().readNBytes(4096), StandardCharsets.UTF_8),
            response.getStatusCode());
      }
      try (MappingIterator<JsonNode> changes =
          JSON.readerFor(JsonNode.class).readValues(response.getBody())) {
        while (changes.hasNextValue()) {
          JsonNode change = changes.nextValue();
          if (change != null && change.has("Path") && change.path("Kind").asInt() != DELETED) {
            each.accept(change.path("Path").asText());
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  long size(String path) {
    try (Response response =
        send("HEAD", "/archive?path=" + URLEncoder.encode(path, StandardCharsets.UTF_8))) {
      String header = response.getHeader("X-Docker-Container-Path-Stat");
      if (header == null) {
        return 0;
      }
      JsonNode stat = JSON.readTree(Base64.getDecoder().decode(header));
      return (stat.path("mode").asLong() & IRREGULAR) == 0 ? stat.path("size").asLong() : 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Response send(String method, String rest) {
    return opened
        .http()
        .execute(
            Request.builder()
                .method(method)
                .path("/v" + opened.version().api() + "/containers/" + container + rest)
                .build());
  }
}
