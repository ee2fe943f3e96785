package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.json.Json;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What a stack is made of, on this machine, and what goes with it. */
final class StackFileOptions {
  private static final String COMPOSE = "compose.yaml";
  private static final String ENV = ".env";

  @Parameters(index = "0", paramLabel = "NAME", description = "The stack's name.")
  private String name = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FOLDER",
      description =
          "A folder or archive (zip, tar). If it is large, only files that the Compose file needs are used.")
  private Optional<Path> folder = Optional.empty();

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "The Compose file (default: compose.yaml); - is standard input.")
  private Optional<String> compose = Optional.empty();

  @Option(
      names = "--env",
      paramLabel = "FILE",
      description = "The file to use as the stack's .env.")
  private Optional<Path> env = Optional.empty();

  @Option(
      names = "--with",
      paramLabel = "PATH=FILE",
      description =
          "Another file, and its path in the stack's folder, such as secrets/password=pw.txt. May"
              + " be repeated.")
  private Map<String, Path> others = new LinkedHashMap<>();

  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      description = "Sets a variable that the files refer to. May be repeated.")
  private Map<String, String> variables = new LinkedHashMap<>();

  @Option(
      names = "--allow",
      paramLabel = "EXCEPTION",
      description = "Grants an exception from the policy in the same step. May be repeated.")
  private List<String> exceptions = new ArrayList<>();

  private Optional<StackSource> source = Optional.empty();

  /** Returns the folder or archive, once it was {@link #read}. */
  Optional<StackSource> source() {
    return source;
  }

  String name() {
    return name;
  }

  /** Returns the body of a request with all of it. */
  ObjectNode read(InputStream in) {
    Map<String, byte[]> files = new LinkedHashMap<>();
    if (compose.isPresent() || folder.isEmpty()) {
      String file = compose.orElse(COMPOSE);
      files.put(
          COMPOSE, file.equals("-") ? StackSource.bytes(in) : StackSource.file(Path.of(file)));
    }
    env.ifPresent(file -> files.put(ENV, StackSource.file(file)));
    others.forEach((path, file) -> files.put(path, StackSource.file(file)));
    source = folder.map(path -> new StackSource(name, path, files, variables));
    source.map(StackSource::files).ifPresent(files::putAll);
    ObjectNode body = Json.object();
    files.forEach((path, bytes) -> put(body, path, bytes));
    variables.forEach(body.withObject("/variables")::put);
    exceptions.forEach(body.withArray("/allow")::add);
    return body;
  }

  /** Text goes as text; a picture would come out as another one. */
  private static void put(ObjectNode body, String path, byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    if (Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)) {
      body.withObject("/files").put(path, text);
    } else if (path.equals(COMPOSE) || path.equals(ENV)) {
      body.withObject("/files").put(path, StackSource.text(path, bytes));
    } else {
      body.withObject("/files_base64").put(path, Base64.getEncoder().encodeToString(bytes));
    }
  }
}
