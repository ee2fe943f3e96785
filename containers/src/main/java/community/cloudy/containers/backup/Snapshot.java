package community.cloudy.containers.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Mappers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What the repository has of a stack at one time.
 *
 * @param name restic's, a hash
 * @param stack whose it is
 * @param added the bytes that came into the repository with it
 * @param manifest what it holds; none of a first pass, which is no backup: an app wrote meanwhile
 */
record Snapshot(String name, String stack, long added, Optional<Manifest> manifest) {
  private static final ObjectMapper JSON = Mappers.STRICT;

  /** Returns it as lists show it; empty if it is no backup. */
  Optional<SavedStack> saved() {
    return manifest.map(
        it -> {
          String id = SavedStack.idOf(stack, it.made());
          return new SavedStack(id, stack, it.made(), added, Form.REPOSITORY);
        });
  }

  byte[] write() throws IOException {
    ObjectNode root = JSON.createObjectNode().put("stack", stack).put("added", added);
    if (manifest.isPresent()) {
      root.set("manifest", JSON.readTree(manifest.get().write()));
    }
    return JSON.writeValueAsBytes(root);
  }

  /** Reads what {@link #write} wrote. */
  static Snapshot read(Path file, byte[] json) throws IOException {
    JsonNode root = JSON.readTree(json);
    String name = String.valueOf(file.getFileName()).replaceAll("\\.json$", "");
    try {
      return new Snapshot(
          name,
          root.path("stack").asText(),
          root.path("added").asLong(),
          root.has("manifest")
              ? Optional.of(Manifest.read(JSON.writeValueAsBytes(root.get("manifest"))))
              : Optional.empty());
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
