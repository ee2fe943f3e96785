package community.cloudy.agent.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What a node says of its API, with the modules of the distribution and no others. */
public final class ApiDocument {
  private ApiDocument() {}

  /** Writes it to a file, for the build. */
  public static void main(String[] file) throws IOException {
    Path folder = Files.createTempDirectory("cloudy-api");
    Files.write(Path.of(file[0]), Json.pretty(of(folder)));
    // The node leaves threads behind, and its folder is nothing to keep.
    Runtime.getRuntime()
        .halt(
            new ProcessBuilder("rm", "-r", folder.toString()).start().onExit().join().exitValue());
  }

  /** Asks a node with its state in {@code folder}. */
  public static ObjectNode of(Path folder) throws IOException {
    try (ApiRig rig = new ApiRig(folder)) {
      ObjectNode document = (ObjectNode) rig.unix().get("/openapi.json").json();
      ObjectNode paths = (ObjectNode) document.path("paths");
      List<String> ofTests = new ArrayList<>();
      paths.fieldNames().forEachRemaining(ofTests::add);
      ofTests.removeIf(path -> !path.startsWith("/v1/modules/echo/"));
      return document.set("paths", paths.remove(ofTests));
    }
  }
}
