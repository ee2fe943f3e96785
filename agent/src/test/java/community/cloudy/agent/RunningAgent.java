package community.cloudy.agent;

import static org.awaitility.Awaitility.await;

import community.cloudy.agent.cli.Shell;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.people.FirstAdmin;
import community.cloudy.auth.CheapHash;
import community.cloudy.auth.LocalUsers;
import community.cloudy.auth.Secret;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.Dockerd;
import community.cloudy.services.spi.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A whole agent on loopback, with its state in a folder of the test: a process as its owner runs
 * it, or {@link #embedded} in the test's.
 */
public final class RunningAgent implements AutoCloseable {
  private static final Path LAUNCHER = Path.of("target/cloudy/bin/cloudy").toAbsolutePath();

  private final Path folder;
  private final int port;
  private final Optional<Process> process;
  private final Runnable stop;

  private RunningAgent(Path folder, int port, Optional<Process> process, Runnable stop) {
    this.folder = folder;
    this.port = port;
    this.process = process;
    this.stop = stop;
  }

  /** Starts one in this process. */
  public static RunningAgent embedded(Path folder) throws IOException {
    return embedded(folder, "", "");
  }

  /** Starts one in this process, with more configuration. */
  static RunningAgent embedded(Path folder, String gossip, String sections) throws IOException {
    return embedded("attic", Ports.free(), folder, gossip, sections);
  }

  /**
   * Starts one of that name in this process, which saves the seconds that a new Java needs to load
   * and compile it. It logs to the test's output, has no limit of memory, and cannot be killed.
   */
  public static RunningAgent embedded(
      String name, int gossipPort, Path folder, String gossip, String sections) throws IOException {
    int port = Ports.free();
    Path file = configure("engine: ", name, gossipPort, port, folder, gossip, sections);
    return new RunningAgent(folder, port, Optional.empty(), embed(file));
  }

  /** Starts the agent of a configuration file in this process, and returns what stops it. */
  public static Runnable embed(Path file) throws IOException {
    ConfigFiles files = new ConfigFiles(Optional.of(file), List.of());
    AgentConfig config = files.load();
    giveAdmin(config.node().data());
    String version = Main.version();
    return Agent.start(version, files, config, Foreground.serf(version, config))::close;
  }

  /** Spares a new node the hash of its first password, which is a tenth of a start. */
  public static void giveAdmin(Path state) throws IOException {
    Path auth = state.resolve("auth");
    if (Files.exists(auth)) {
      return;
    }
    SafeFile.createFolder(auth);
    Secret password =
        LocalUsers.open(
                auth.resolve("users"),
                CheapHash.create(),
                InstantSource.system(),
                new SecureRandom())
            .firstAdmin()
            .orElseThrow();
    byte[] line = (password.revealText() + "\n").getBytes(StandardCharsets.UTF_8);
    SafeFile.write(auth.resolve(FirstAdmin.FILE), line, "rw-------");
  }

  /** Starts one and returns once its API answers. */
  public static RunningAgent start(Path folder) throws Exception {
    return start(folder, "", "");
  }

  /**
   * Starts one with more configuration.
   *
   * @param gossip keys of that section in braces, each with a comma before it
   * @param sections after the others
   */
  static RunningAgent start(Path folder, String gossip, String sections) throws Exception {
    return start("attic", Ports.free(), folder, gossip, sections);
  }

  /** Starts one of that name, which gossips on that port of loopback. */
  public static RunningAgent start(
      String name, int gossipPort, Path folder, String gossip, String sections) throws Exception {
    return start(List.of(), "engine: ", name, gossipPort, folder, gossip, sections);
  }

  /** Starts one that does every two seconds what others do every minute. */
  static RunningAgent hasty(Path folder, String sections) throws Exception {
    return hasty(30, "attic", Ports.free(), folder, "", sections);
  }

  /** Starts one of that name that does everything {@code pace} times as often. */
  static RunningAgent hasty(
      int pace, String name, int gossipPort, Path folder, String gossip, String sections)
      throws Exception {
    return start(
        List.of("env", paced(pace)), "engine: ", name, gossipPort, folder, gossip, sections);
  }

  /** Returns the variable that has an agent do everything {@code pace} times as often. */
  public static String paced(int pace) {
    return busy("-Dcloudy.pace=" + pace);
  }

  /**
   * Returns the variable for an agent that works all the time. The launcher compiles late, which
   * saves an idle node's memory and would leave this one to the interpreter.
   */
  private static String busy(String option) {
    return "JAVA_OPTS=%s -XX:CompileThresholdScaling=1 -XX:ReservedCodeCacheSize=48m %s"
        .formatted(System.getenv().getOrDefault("JAVA_OPTS", ""), option);
  }

  /**
   * Starts one as {@code attic} beside a container engine.
   *
   * @param address of the engine's host, at which others reach the node
   * @param containers keys of that section, with commas between
   */
  static RunningAgent beside(
      Dockerd engine, String address, String containers, Path folder, String sections)
      throws Exception {
    engine.inside("ip", "addr", "replace", address + "/32", "dev", "lo");
    return start(
        engine.namespace().enter("env", busy("-Dcloudy.tenants.root=" + folder)),
        "engine: '" + engine.host() + "', " + containers,
        "attic",
        Ports.free(),
        folder,
        ", profile: local, advertise: " + address,
        sections);
  }

  static RunningAgent start(
      List<String> within,
      String containers,
      String name,
      int gossipPort,
      Path folder,
      String gossip,
      String sections)
      throws Exception {
    int port = Ports.free();
    Path config = configure(containers, name, gossipPort, port, folder, gossip, sections);
    giveAdmin(new ConfigFiles(Optional.of(config), List.of()).load().node().data());
    List<String> command = new ArrayList<>(within);
    command.addAll(List.of(LAUNCHER.toString(), "agent", "--config", config.toString()));
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("agent.log").toFile())
            .start();
    RunningAgent agent = new RunningAgent(folder, port, Optional.of(process), () -> end(process));
    await("the agent answers")
        .atMost(Duration.ofMinutes(3))
        .until(() -> Files.exists(folder.resolve("sock")) && agent.answers());
    return agent;
  }

  private static Path configure(
      String containers,
      String name,
      int gossipPort,
      int port,
      Path folder,
      String gossip,
      String sections)
      throws IOException {
    return Files.writeString(
        folder.resolve("cloudy.yaml"),
        """
        node: {name: %6$s, data: %1$s/state}
        gossip: {bind: 127.0.0.1:%2$d%4$s}
        discovery: {mdns: false}
        api: {listen: 127.0.0.1:%3$d, socket: %1$s/sock}
        containers: {%7$s}
        log: {level: debug}
        %5$s
        """
            .formatted(folder, gossipPort, port, gossip, sections, name, containers));
  }

  private boolean answers() throws Exception {
    return process.orElseThrow().isAlive() && run("members").exit() == 0;
  }

  /** What a command said. */
  public record Result(int exit, String output) {}

  /** Runs the {@code cloudy} command against it. */
  public Result run(String... arguments) {
    Shell shell = new Shell(folder.resolve("sock"));
    int exit = shell.run(arguments);
    return new Result(exit, shell.out() + shell.err());
  }

  /** Returns where its configuration, its state and its socket are. */
  Path folder() {
    return folder;
  }

  /** Returns where its API listens. */
  public String url() {
    return "http://127.0.0.1:" + port;
  }

  /** Returns the password that was made for {@code admin}. */
  public String password() throws IOException {
    return Files.readString(folder.resolve("state/auth/first-admin-password")).strip();
  }

  /** Returns the words it was started with, as {@code ps} shows them to everybody. */
  String arguments() throws IOException {
    Path own = Path.of("/proc/" + process.orElseThrow().pid());
    return Files.readString(own.resolve("cmdline")) + Files.readString(own.resolve("environ"));
  }

  /** Returns what its process logged. */
  public String log() throws IOException {
    return Files.readString(folder.resolve("agent.log"));
  }

  /** Ends what modules of an agent in {@code folder} have left running, after a failed test. */
  public static void endServices(Path folder) throws IOException {
    endAll(folder.resolve("state/services"));
  }

  /** Does the same in the folder of an agent's modules. */
  public static void endAll(Path services) throws IOException {
    if (Files.isDirectory(services)) {
      try (Stream<Path> files = Files.walk(services, 3)) {
        for (Path run : files.filter(file -> file.toString().endsWith(".run")).toList()) {
          String[] line = Files.readString(run).split(" ", 3);
          ProcessHandle.of(Long.parseLong(line[0]))
              .filter(
                  process ->
                      process.info().startInstant().map(Instant::toEpochMilli).orElse(0L)
                          == Long.parseLong(line[1]))
              .ifPresent(ProcessHandle::destroyForcibly);
        }
      }
    }
  }

  /** Ends it as a power cut would, and waits until it is gone. */
  void kill() {
    process.orElseThrow().destroyForcibly().onExit().join();
  }

  /** Stops it in order, or else at once. */
  @Override
  public void close() {
    stop.run();
  }

  private static void end(Process process) {
    process.destroy();
    process.onExit().completeOnTimeout(process, 60, TimeUnit.SECONDS).join();
    process.destroyForcibly();
  }
}
