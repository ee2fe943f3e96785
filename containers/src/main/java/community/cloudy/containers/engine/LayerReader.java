package community.cloudy.containers.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Reads a container's writable layer by plain requests: the library would keep all paths in memory,
 * and cannot ask for a file's size.
 */
record LayerReader(DockerHttpClient http, EngineVersion version, String container) {
  private static final ObjectMapper JSON = Engine.mapper();
  private static final int DELETED = 2;

  /** The bits of Go's file mode that mark a folder, link, device, pipe or socket. */
  private static final long IRREGULAR = 0x8f280000L;

  /** Up to so many paths, a request for each is quicker than reading the whole image. */
  private static final int MOST_REQUESTS = 50;

  /** Gives {@code each} a path, and whether it was deleted. */
  void changes(BiConsumer<String, Boolean> each) {
    try (Response response = send("GET", "/changes")) {
      requireOk(response);
      try (MappingIterator<JsonNode> changes =
          JSON.readerFor(JsonNode.class).readValues(response.getBody())) {
        while (changes.hasNextValue()) {
          JsonNode change = changes.nextValue();
          if (change != null && change.has("Path")) {
            each.accept(change.path("Path").asText(), change.path("Kind").asInt() == DELETED);
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes a tar with these files, links and folders; a folder brings nothing else along. */
  void copy(Set<String> paths, OutputStream out) throws IOException {
    TarArchiveOutputStream tar = new TarArchiveOutputStream(out, "UTF-8");
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    tar.setAddPaxHeadersForNonAsciiNames(true);
    // A name that is not UTF-8 cannot be asked for.
    if (paths.size() > MOST_REQUESTS || paths.stream().anyMatch(it -> it.contains("\ufffd"))) {
      export(paths, tar);
    } else {
      for (String path : paths) {
        copyOne(path, tar);
      }
    }
    tar.finish();
  }

  private void export(Set<String> paths, TarArchiveOutputStream tar) throws IOException {
    try (Response response = send("GET", "/export")) {
      requireOk(response);
      TarArchiveInputStream in = new TarArchiveInputStream(response.getBody(), "UTF-8");
      for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (paths.contains("/" + entry.getName().replaceFirst("/$", ""))) {
          add(entry, in, tar);
        }
      }
    }
  }

  private void copyOne(String path, TarArchiveOutputStream tar) throws IOException {
    try (Response response = send("GET", archive(path))) {
      // The app may have deleted it since.
      if (response.getStatusCode() != 404) {
        requireOk(response);
        TarArchiveInputStream in = new TarArchiveInputStream(response.getBody(), "UTF-8");
        TarArchiveEntry entry = in.getNextEntry();
        if (entry != null) {
          entry.setName(path.substring(1) + (entry.isDirectory() ? "/" : ""));
          add(entry, in, tar);
        }
      }
    }
  }

  private static void add(TarArchiveEntry entry, InputStream in, TarArchiveOutputStream tar)
      throws IOException {
    if (!entry.isCharacterDevice() && !entry.isBlockDevice()) {
      tar.putArchiveEntry(entry);
      in.transferTo(tar);
      tar.closeArchiveEntry();
    }
  }

  private static void requireOk(Response response) throws IOException {
    if (response.getStatusCode() != 200) {
      throw new DockerException(
          new String(response.getBody().readNBytes(4096), StandardCharsets.UTF_8),
          response.getStatusCode());
    }
  }

  private static String archive(String path) {
    return "/archive?path=" + URLEncoder.encode(path, StandardCharsets.UTF_8);
  }

  long size(String path) {
    try (Response response = send("HEAD", archive(path))) {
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
    return http.execute(
        Request.builder()
            .method(method)
            .path("/v" + version.api() + "/containers/" + container + rest)
            .build());
  }
}
