package community.cloudy.containers.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.transport.DockerHttpClient;
import community.cloudy.base.Mappers;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Loads images and reads the engine's whole answer. The engine sends the status 200 before it has
 * moved the tags, and also if it fails; docker-java's blocking command reads no further than that.
 */
final class ImageLoad {
  private static final int MAX_REFUSAL = 1 << 16;

  private ImageLoad() {}

  static void run(DockerHttpClient http, InputStream tar) {
    DockerHttpClient.Request request =
        DockerHttpClient.Request.builder()
            .method(DockerHttpClient.Request.Method.POST)
            .path("/images/load?quiet=1")
            .putHeader("Content-Type", "application/x-tar")
            .body(tar)
            .build();
    try (DockerHttpClient.Response answer = http.execute(request)) {
      if (answer.getStatusCode() != 200) {
        String said = new String(answer.getBody().readNBytes(MAX_REFUSAL), StandardCharsets.UTF_8);
        throw new DockerException(said, answer.getStatusCode());
      }
      throwFirstError(answer.getBody());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void throwFirstError(InputStream body) throws IOException {
    try (MappingIterator<JsonNode> messages =
        Mappers.STRICT.readerFor(JsonNode.class).readValues(body)) {
      while (messages.hasNextValue()) {
        JsonNode error = messages.nextValue().path("errorDetail");
        if (error.isObject()) {
          throw new DockerException(error.toString(), 500);
        }
      }
    }
  }
}
