package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.api.RawHttp;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.identity.Identity;
import community.cloudy.agent.identity.NodeName;
import community.cloudy.agent.identity.StateFolder;
import community.cloudy.agent.pages.SelfSignedCertificate;
import community.cloudy.agent.setup.FirstConfig;
import community.cloudy.agent.validation.AgentUserCheck;
import community.cloudy.agent.validation.ConfigFault;
import community.cloudy.services.spi.Ports;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Draws configurations and states of the machine, and compares the check with a real start, which
 * does not consult it. Takes a folder, the first seed and a count.
 */
final class ConfigTrials implements AutoCloseable {
  private static final String KEY = FirstConfig.newKey();
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private final Path folder;
  private final SplittableRandom random;
  private final List<Closeable> held = new ArrayList<>();
  private final List<String> flaws = new ArrayList<>();

  private ConfigTrials(Path folder, long seed) {
    this.folder = folder;
    random = new SplittableRandom(seed);
  }

  public static void main(String[] args) {
    try {
      Path root = Path.of(args[0]);
      SelfSignedCertificate own = SelfSignedCertificate.in(root.resolve("own"), "attic", List.of());
      long first = Long.parseLong(args[1]);
      for (long seed = first; seed < first + Long.parseLong(args[2]); seed++) {
        try (ConfigTrials trial =
            new ConfigTrials(Files.createDirectory(root.resolve("n" + seed)), seed)) {
          ConfigFiles files = trial.draw(own);
          System.out.println("seed " + seed + " " + trial.flaws);
          System.out.println("outcome " + compare(files));
        }
      }
      System.exit(0);
    } catch (IOException | RuntimeException | AssertionError e) {
      // The agent's threads would keep the process alive.
      e.printStackTrace();
      System.exit(1);
    }
  }

  /** About one flaw a trial, so that none hides behind another. */
  private boolean flaw(String name) {
    return random.nextInt(28) == 0 && flaws.add(name);
  }

  private String maybe(String yaml) {
    return random.nextInt(4) == 0 ? "" : yaml;
  }

  private ConfigFiles draw(SelfSignedCertificate own) throws IOException {
    int gossip = port("gossip");
    if (flaw("UDP taken")) {
      held.add(new DatagramSocket(gossip, LOOPBACK));
    }
    if (flaw("file at socket")) {
      Files.createFile(folder.resolve("sock"));
    }
    String pem = Files.readString(own.certificate());
    boolean isOpen = flaw("API open without TLS");
    String yaml =
        """
        node: {name: attic, data: %s}
        gossip: {bind: '%s:%d', tags: {a: %s}, %s %s}
        api: {socket: %s, listen: '%s:%d', %s}
        discovery: {mdns: false}
        containers: {engine: }
        announcements: {wiki: {type: website, port: 8080, check: {kind: none}}}
        %s
        %s
        """
            .formatted(
                state(),
                flaw("foreign address") ? "192.0.2.1" : "127.0.0.1",
                gossip,
                "x".repeat(flaw("long tags") ? 500 : 400),
                maybe("encrypt_key_file: " + file("gossip.key", KEY) + ","),
                maybe("rpc: '127.0.0.1:" + port("RPC") + "'"),
                place("sock"),
                isOpen ? "0.0.0.0" : "127.0.0.1",
                flaw("one port twice") ? gossip : port("API"),
                isOpen
                    ? ""
                    : maybe(
                        "tls: {certificate: %s, key: %s}"
                            .formatted(
                                file("api.pem", pem),
                                file("api.key", Files.readString(own.key())))),
                maybe("public_page: {listen: '127.0.0.1:" + port("page") + "'}"),
                maybe(
                    "auth: {ldap: {servers: 'ldaps://127.0.0.1:%d', base: dc=x, ca_file: %s}}"
                        .formatted(Ports.free(), file("ca.pem", pem))));
    return new ConfigFiles(
        Optional.of(Files.writeString(folder.resolve("cloudy.yaml"), yaml)), List.of());
  }

  private int port(String name) throws IOException {
    int port = Ports.free();
    if (flaw(name + " port taken")) {
      held.add(occupy(port));
    }
    return port;
  }

  private Path file(String name, String content) throws IOException {
    Path file = Files.writeString(folder.resolve(name), flaw(name + " invalid") ? "no!" : content);
    if (flaw(name + " missing")) {
      Files.delete(file);
    } else if (flaw(name + " unreadable")) {
      Files.setPosixFilePermissions(file, Set.of());
    }
    return file;
  }

  private Path place(String name) throws IOException {
    if (!flaw(name + " not writable")) {
      return folder.resolve(name);
    }
    Path closed = Files.createDirectories(folder.resolve("closed"));
    return Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("r-x------"))
        .resolve(name);
  }

  private Path state() throws IOException {
    Path data = place("state");
    if (Files.isWritable(data.resolveSibling(""))) {
      RunningAgent.giveAdmin(data);
      boolean isKnownAsOther = flaw("known by another name");
      boolean isOther = isKnownAsOther || random.nextBoolean();
      try (StateFolder state = StateFolder.open(data)) {
        Identity.of(state, Optional.empty(), isOther ? "debian" : "attic");
      }
      new NodeName(data).setKnownTo(isKnownAsOther || !isOther ? List.of("roof") : List.of());
      if (flaw("damaged key")) {
        Files.writeString(data.resolve("identity/node.key"), "");
      }
    }
    return data;
  }

  private static String compare(ConfigFiles files) throws IOException {
    List<ConfigFault> faults = AgentUserCheck.of(files).faults();
    boolean mayStart =
        faults.stream().noneMatch(it -> it.isAtLeast(ConfigFault.Severity.BLOCKS_START));
    assertThat(faults).allMatch(it -> it.origin().line() > 0, "has a line");
    Agent agent;
    try {
      AgentConfig config = files.load();
      agent = Agent.start("1", files, config, Foreground.serf("1", config));
    } catch (RuntimeException e) {
      assertThat(mayStart).as("the check passed, but %s", e).isFalse();
      return "refused";
    }
    try (agent) {
      assertThat(mayStart).as("it started despite %s", faults).isTrue();
      AgentConfig config = files.load();
      RawHttp api = RawHttp.unix(config.api().socket().orElseThrow());
      assertThat(api.get("/v1/services/attic/wiki").body()).contains(":8080");
      boolean isServed =
          Stream.of(config.api().listen(), config.publicPage().listen())
              .flatMap(Optional::stream)
              .allMatch(it -> answers(it.port()));
      assertThat(faults.isEmpty()).as("served, with %s", faults).isEqualTo(isServed);
      String issues = api.get("/v1/issues").body();
      assertThat(issues.contains("\"config-not-")).as(issues).isNotEqualTo(isServed);
      assertThat(issues).doesNotContain("next start would fail", "-needed");
      if (isServed) {
        assertThat(AgentUserCheck.of(files).faults()).as("beside its own agent").isEmpty();
      }
      return isServed ? "served" : "partial";
    }
  }

  /** A port with TLS answers plain HTTP too, with a redirect. */
  private static boolean answers(int port) {
    try (Socket socket = new Socket(LOOPBACK, port)) {
      socket
          .getOutputStream()
          .write("GET / HTTP/1.0\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      return socket.getInputStream().read() == 'H';
    } catch (IOException e) {
      return false;
    }
  }

  /** Starts another program on that port, which answers nothing. The agent shares this process. */
  private static Closeable occupy(int port) throws IOException {
    String script =
        """
        import socket, sys
        server = socket.create_server(("127.0.0.1", int(sys.argv[1])))
        print(flush=True)
        while True:
            server.accept()[0].close()
        """;
    Process other = new ProcessBuilder("python3", "-c", script, Integer.toString(port)).start();
    assertThat(other.getInputStream().read()).isEqualTo('\n');
    return () -> other.destroyForcibly().onExit().join();
  }

  @Override
  public void close() throws IOException {
    for (Closeable one : held) {
      one.close();
    }
  }
}
