package community.cloudy.agent;

import community.cloudy.agent.api.ApiServer;
import community.cloudy.agent.cli.Cloudy;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.log.Logging;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Two short lives of a node, the first and a later one, alone on loopback in a temporary folder,
 * for the JVM to see which classes a node needs. An idle node's later life is a process of its own,
 * whose classes alone are noted: neither a first start's nor those of this are among them.
 */
final class Rehearsal {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final String version;
  private final Path folder;
  private final Function<AgentConfig, Agent.CommunityStarter> gossip;

  private Rehearsal(
      String version, Path folder, Function<AgentConfig, Agent.CommunityStarter> gossip) {
    this.version = version;
    this.folder = folder;
    this.gossip = gossip;
  }

  /**
   * Returns 0 if the node started, answered and stopped.
   *
   * @param idle whether nobody uses it but to look at the dashboard; then the property {@code
   *     cloudy.launcher} names what starts an agent
   */
  static int run(
      String version, boolean idle, Function<AgentConfig, Agent.CommunityStarter> gossip) {
    try {
      Path folder = Files.createTempDirectory("cloudy");
      try {
        Rehearsal rehearsal = new Rehearsal(version, folder, gossip);
        return idle ? rehearsal.idle() : rehearsal.live() + rehearsal.live();
      } finally {
        delete(folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 1;
    }
  }

  private int live() throws IOException {
    // Never the box's engine: it would take what the agent that runs is doing there for left over.
    String engine = "containers: {engine: 'unix://" + folder.resolve("none") + "'}";
    try (Agent agent = start(configuration(0, engine))) {
      return use(agent.api());
    }
  }

  private Agent start(Path file) {
    ConfigFiles files = new ConfigFiles(Optional.of(file), List.of());
    AgentConfig config = files.load();
    Logging.start(config.log());
    // Nobody needs the password of an admin who is gone at once.
    return quietly(() -> Agent.start(version, files, config, gossip.apply(config)));
  }

  private int idle() throws IOException, InterruptedException {
    int port = freePort();
    Path file = configuration(port, "containers: {engine: ''}");
    start(file).close();
    String launcher = System.getProperty("cloudy.launcher", "cloudy");
    Process agent =
        new ProcessBuilder(launcher, "agent", "--config", file.toString()).inheritIO().start();
    try {
      long last = System.nanoTime() + PATIENCE.toNanos();
      while (!answers(port, "/healthz")) {
        if (agent.waitFor(200, TimeUnit.MILLISECONDS) || System.nanoTime() > last) {
          return 1;
        }
      }
      return answers(port, "/") ? 0 : 1;
    } finally {
      // What only an end needs is not worth keeping either.
      agent.destroyForcibly().waitFor();
    }
  }

  /** Asks as a browser or a supervisor would. */
  private static boolean answers(int port, String path) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) PATIENCE.toMillis());
      String get =
          "GET "
              + path
              + " HTTP/1.1\r\nHost: 127.0.0.1\r\nAccept-Encoding: gzip\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(get.getBytes(StandardCharsets.US_ASCII));
      return socket.getInputStream().readAllBytes().length > 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Does {@code work} without showing what it says on standard error; the log goes on. */
  private static <T> T quietly(Supplier<T> work) {
    PrintStream err = System.err;
    System.setErr(nowhere());
    try {
      return work.get();
    } finally {
      System.setErr(err);
    }
  }

  private static PrintStream nowhere() {
    return new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
  }

  private int use(ApiServer api) {
    String tcp = "http://127.0.0.1:" + api.port().orElseThrow();
    // Over TCP it is not known who calls, and that they are told so is an answer, too.
    boolean refused = quietly(() -> command("members", "--api", tcp)) == 1;
    // It fails for want of an engine, but has loaded its classes by then.
    int unused = quietly(() -> command("ps", "--api", socket()));
    return command("members", "--api", socket())
        + command("services", "--api", socket())
        + command("status", "--api", socket())
        + command("members", "-o", "json", "--status", "alive", "--api", socket())
        + (refused ? 0 : 1);
  }

  private String socket() {
    return "unix:" + folder.resolve("sock");
  }

  /** Runs a command without showing what it says. */
  private int command(String... arguments) {
    PrintStream out = System.out;
    System.setOut(nowhere());
    try {
      return Cloudy.run(version, new Foreground(version), arguments);
    } finally {
      System.setOut(out);
    }
  }

  private Path configuration(int port, String more) throws IOException {
    String yaml =
        """
        node: {name: rehearsal, data: '%1$s/data'}
        gossip: {bind: '127.0.0.1:%2$d', profile: local, tags: {rehearsal: yes}}
        api: {listen: '127.0.0.1:%3$d', socket: '%1$s/sock'}
        log: {level: warn}
        %4$s
        """
            .formatted(folder, freePort(), port, more);
    return Files.writeString(folder.resolve("cloudy.yaml"), yaml);
  }

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    }
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> entries = Files.walk(folder)) {
      for (Path entry : entries.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(entry);
      }
    }
  }
}
