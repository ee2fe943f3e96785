package community.cloudy.containers.stacks;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.Links;
import community.cloudy.containers.compose.EnvHistory;
import community.cloudy.containers.compose.ProjectFile;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.Scope;
import community.cloudy.containers.policy.Settings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** The real Compose with the policy of a node at 10.1.2.3; no engine is needed to resolve. */
final class RealCompose {
  static final String ADDRESS = "10.1.2.3";
  static final Policy POLICY =
      new Policy(Settings.of(Settings.LIMITS, ADDRESS, Path.of("/var/run/docker.sock")));
  private static final Map<Path, Compose> FOUND = new ConcurrentHashMap<>();

  private final Path root;
  private final Compose compose;

  private RealCompose(Path root, Compose compose) {
    this.root = root;
    this.compose = compose;
  }

  static RealCompose in(Path root) {
    return new RealCompose(root, of(Path.of(System.getProperty("java.io.tmpdir"), "no.sock")));
  }

  /** Returns the same for all who have that engine: it takes half a second to find. */
  static Compose of(Path socket) {
    return FOUND.computeIfAbsent(socket, it -> find(it, it.getParent()));
  }

  /** Finds Compose, or skips the test. */
  static Compose find(Path socket, Path home) {
    Optional<Compose> compose = Compose.finder(socket, home).get();
    assumeTrue(compose.isPresent(), "needs docker compose or docker-compose");
    return compose.get();
  }

  static StackFiles files(Map<String, String> texts) {
    TreeMap<String, byte[]> content = new TreeMap<>();
    texts.forEach((name, text) -> content.put(name, text.getBytes(StandardCharsets.UTF_8)));
    return new StackFiles(content);
  }

  Path folder() {
    return root.resolve("stack");
  }

  /** Puts the files into the stack's folder, and resolves and judges them there. */
  Resolver.Resolved resolve(Exceptions exceptions, Map<String, String> texts) throws IOException {
    Files.createDirectories(folder());
    StackFolder folder = new StackFolder(folder());
    folder.write(files(texts));
    Path staging = Files.createTempDirectory(root, "staging");
    Scope scope = new Scope("stack", Optional.of(folder()), exceptions, Set.of(), Links::follow);
    return new Resolver(compose, POLICY)
        .resolve(
            scope,
            new Resolver.Written(
                ProjectFile.main(StackFiles.COMPOSE, texts::containsKey),
                folder::read,
                Optional.empty(),
                EnvHistory.none()),
            new StackFolder(staging),
            UnaryOperator.identity());
  }
}
