package community.cloudy.services.bind.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.cli.Api;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.json.Json;
import community.cloudy.settings.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A zone file and those that it includes from below its own folder, sent to the agent in pieces.
 */
final class SentZoneFile {
  private static final int MAX_FILE = 32 << 20;

  private static final int PIECE = 50_000;
  private static final int MAX_REQUEST = 64_000;

  private static final Pattern INCLUDE = Pattern.compile("(?im)^\\s*\\$INCLUDE\\s+\"?([^\\s\"]+)");

  private final Api client;
  private final String path;
  private final String draft = ProcessHandle.current().pid() + "-" + System.nanoTime();
  private final Set<String> sent = new HashSet<>();

  SentZoneFile(Api client, String path) {
    this.client = client;
    this.path = path;
  }

  /** Sends all; returns what the agent calls them by. */
  ObjectNode send(Path file) {
    String name = String.valueOf(file.getFileName());
    try {
      send(name, file, file.toAbsolutePath().resolveSibling("").normalize());
      return Json.object().put("draft", draft).put("file", name);
    } catch (IOException | IllegalArgumentException e) {
      throw new CliException(
          Terminal.FAILED, "Could not read %s: %s.".formatted(file, e.getMessage()));
    }
  }

  private ObjectNode piece(String name, String text, int from, int to) {
    int end = Character.isHighSurrogate(text.charAt(to - 1)) ? to - 1 : to;
    return Json.object()
        .put("draft", draft)
        .put("file", name)
        .put("text", text.substring(from, end));
  }

  private void send(String name, Path file, Path folder) throws IOException {
    String text = TextFile.read(file, MAX_FILE) + "\n";
    sent.add(name);
    for (int at = 0; at < text.length(); ) {
      int end = Math.min(text.length(), at + PIECE);
      ObjectNode piece = piece(name, text, at, end);
      // How long it is depends on what its characters become in JSON.
      while (Json.write(piece).length > MAX_REQUEST) {
        end = at + (end - at) / 2;
        piece = piece(name, text, at, end);
      }
      client.post(path, piece);
      at += piece.path("text").textValue().length();
    }
    Matcher included = INCLUDE.matcher(text);
    while (included.find()) {
      String other = included.group(1);
      Path there = folder.resolve(other);
      // The agent says of one that is not there, or elsewhere, which line named it.
      if (there.toFile().isFile()
          && there.toRealPath().startsWith(folder.toRealPath())
          && !sent.contains(other)) {
        send(other, there, folder);
      }
    }
  }
}
