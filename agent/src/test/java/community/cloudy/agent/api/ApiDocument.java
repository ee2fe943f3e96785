package community.cloudy.agent.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.json.Json;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What a node says of its API, with the modules of the distribution and no others. */
public final class ApiDocument {
  private static final Path BUILT = Path.of("target/openapi.json");

  private ApiDocument() {}

  /** Writes it to a file, for the build. */
  public static void main(String[] file) throws IOException {
    Path folder = Files.createTempDirectory("cloudy-api");
    Files.write(Path.of(file[0]), Json.pretty(of(folder)));
    // The node leaves threads behind, and its folder is nothing to keep.
    Runtime.getRuntime().halt(remove(folder));
  }

  /** Returns the one that the build wrote, unless code has changed since: a node takes seconds. */
  static JsonNode current() {
    try {
      if (Files.exists(BUILT) && !isOutdated(BUILT.toFile().lastModified())) {
        return Json.read(Files.readAllBytes(BUILT));
      }
      Path folder = Files.createTempDirectory("cloudy-api");
      try {
        return of(folder);
      } finally {
        remove(folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isOutdated(long written) throws IOException {
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (!entry.endsWith("test-classes") && Files.exists(Path.of(entry))) {
        try (Stream<Path> files = Files.walk(Path.of(entry))) {
          if (files.map(Path::toFile).anyMatch(it -> it.isFile() && it.lastModified() > written)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static int remove(Path folder) throws IOException {
    return new ProcessBuilder("rm", "-r", folder.toString()).start().onExit().join().exitValue();
  }

  /** Asks a node with its state in {@code folder}. */
  public static ObjectNode of(Path folder) throws IOException {
    try (ApiRig rig = new ApiRig(folder)) {
      ObjectNode document =
          (ObjectNode)
              rig.unix()
                  .unchecked(
                      "GET /openapi.json HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                  .json();
      ObjectNode paths = (ObjectNode) document.path("paths");
      List<String> ofTests = new ArrayList<>();
      paths.fieldNames().forEachRemaining(ofTests::add);
      ofTests.removeIf(path -> !path.matches("/v1/modules/(echo|share)/.*"));
      return document.set("paths", paths.remove(ofTests));
    }
  }
}
