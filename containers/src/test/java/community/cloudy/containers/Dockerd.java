package community.cloudy.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.stacks.Compose;
import community.cloudy.gossip.serf.host.Exec;
import community.cloudy.gossip.serf.host.Namespaces;
import community.cloudy.gossip.serf.host.Namespaces.Namespace;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A real container engine of the test's own: in a network namespace of its own, with its state in a
 * temporary folder, beside a registry at {@code 127.0.0.1:5000} of that namespace. Ends with the
 * test. Nothing outside reaches its ports: use {@link #inside}.
 *
 * <p>It is the installed one, or that of {@code packaging/test-programs}. The newest of those gets
 * the image store of containerd.
 */
public final class Dockerd implements AutoCloseable {
  /** The image that {@link #start} imports: busybox, with all its names in {@code /bin}. */
  public static final String BUSYBOX = "127.0.0.1:5000/cloudy/busybox:1";

  private static final Path DOCKERD = Path.of("/usr/sbin/dockerd");
  private static final Path CLIENT = Path.of("/usr/bin/docker");
  private static final Path REGISTRY = Path.of("/usr/bin/docker-registry");
  private static final Path BUSYBOX_PROGRAM = Path.of("/bin/busybox");
  private static final String REGISTRY_CONFIG =
      """
      version: 0.1
      log: {level: warn}
      storage: {filesystem: {rootdirectory: FOLDER/registry}, delete: {enabled: true}}
      http: {addr: 127.0.0.1:5000}
      """;

  private final Path folder;
  private final Namespaces namespaces = new Namespaces();
  private final Namespace namespace;
  private final List<String> options;
  private final Supplier<Optional<Compose>> compose;
  private Process registry;
  private Process engine;

  private Dockerd(Path folder, List<String> options) throws IOException, InterruptedException {
    this.folder = folder;
    namespace = namespaces.add();
    this.options = options;
    compose = Compose.finder(socket(), folder);
  }

  /** Skips the test where no engine can be started. */
  public static void needed() {
    Namespaces.needed();
    for (Path program : List.of(DOCKERD, CLIENT, REGISTRY, BUSYBOX_PROGRAM)) {
      assumeTrue(Files.isExecutable(program), "needs " + program);
    }
    assumeTrue(
        Files.isWritable(Path.of("/sys/fs/cgroup/memory"))
            || Files.isWritable(Path.of("/sys/fs/cgroup/cgroup.subtree_control")),
        "needs control groups that it may write");
  }

  /**
   * Starts both, with {@link #BUSYBOX} in the engine and in the registry.
   *
   * @param folder must not be in memory, the engine mounts layers over each other there; programs
   *     in its {@code bin} come first on the engine's path
   * @param options further ones for dockerd, such as {@code --live-restore}
   */
  public static Dockerd start(Path folder, String... options) throws Exception {
    needed();
    Dockerd dockerd = new Dockerd(folder, List.of(options));
    try {
      Files.writeString(
          folder.resolve("registry.yml"), REGISTRY_CONFIG.replace("FOLDER", folder.toString()));
      dockerd.startRegistry();
      dockerd.startEngine();
      dockerd.importBusybox();
      dockerd.docker("push", "-q", BUSYBOX);
      return dockerd;
    } catch (Exception e) {
      dockerd.close();
      throw e;
    }
  }

  /**
   * Returns the one that the tests of this process use in turn, for they need no other: they
   * neither end it nor its registry, nor look into its folder. To close it removes what they left,
   * except for images named like {@link #BUSYBOX}.
   */
  public static synchronized Dockerd shared() throws Exception {
    if (shared == null) {
      needed();
      shared = start(Files.createTempDirectory("engine"));
      Runtime.getRuntime().addShutdownHook(new Thread(shared::discard));
    }
    return shared;
  }

  private void discard() {
    try {
      stop();
      SafeFile.deleteTree(folder);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Dockerd shared;

  /** Starts the registry, empty or with what it had. */
  public void startRegistry() throws IOException {
    registry =
        spawn(
            "registry.log",
            List.of("docker-registry", "serve", folder.resolve("registry.yml").toString()));
  }

  /**
   * Starts the registry with what it had, for those alone who say a password.
   *
   * @param people a line of name, colon and bcrypt hash
   */
  public void startRegistry(String people) throws IOException {
    Path passwords = Files.writeString(folder.resolve("htpasswd"), people + "\n");
    Files.writeString(
        folder.resolve("registry.yml"),
        "auth: {htpasswd: {realm: garden, path: " + passwords + "}}\n",
        StandardOpenOption.APPEND);
    startRegistry();
  }

  /** Kills the registry. */
  public void killRegistry() throws InterruptedException {
    end(registry);
  }

  /** Starts the engine and waits until it answers. */
  public void startEngine() throws IOException {
    Files.deleteIfExists(folder.resolve("pid"));
    // With a host name of its own: in a Swarm the engines are told apart by it.
    List<String> command =
        new ArrayList<>(
            List.of("unshare", "--uts", "sh", "-c", "hostname $0; exec \"$@\"", name()));
    command.addAll(
        List.of(
            DOCKERD.toString(),
            "-H",
            "unix://" + socket(),
            "--data-root=" + folder.resolve("data"),
            "--exec-root=" + folder.resolve("exec"),
            "--pidfile=" + folder.resolve("pid"),
            "--containerd-namespace=" + name(),
            "--containerd-plugins-namespace=" + name() + "-p",
            "--log-level=warn"));
    if ("forky".equals(System.getenv("TEST_PROGRAMS"))) {
      command.add("--feature=containerd-snapshotter=true");
    }
    // Compiling the usual filter takes a tenth of a container's start. The village has it.
    Path filter =
        Files.writeString(folder.resolve("seccomp.json"), "{\"defaultAction\":\"SCMP_ACT_ALLOW\"}");
    command.add("--seccomp-profile=" + filter);
    command.addAll(options);
    engine = spawn("dockerd.log", command);
    await("dockerd answers, or see " + folder.resolve("dockerd.log"))
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(100))
        .until(this::answers);
  }

  private boolean answers() {
    assertThat(engine.isAlive()).as("dockerd runs").isTrue();
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket()))) {
      // It listens from its start, and answers once it is ready.
      channel.write(StandardCharsets.US_ASCII.encode("GET /_ping HTTP/1.0\r\n\r\n"));
      return channel.read(ByteBuffer.allocate(1024)) > 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Ends the engine as a shutdown does, with all that runs in it, and starts it. */
  public void restart() throws IOException, InterruptedException {
    engine.destroy();
    assertThat(engine.waitFor(60, TimeUnit.SECONDS)).isTrue();
    startEngine();
  }

  /** Kills the engine without a chance to say goodbye; its containers run on. */
  public void killEngine() throws InterruptedException {
    List<ProcessHandle> children = engine.children().toList();
    end(engine);
    // Its containerd dies with it, but later: the next engine would take that for a living one.
    for (ProcessHandle child : children) {
      child.onExit().orTimeout(60, TimeUnit.SECONDS).join();
    }
  }

  /** Sends the engine a signal, such as STOP or CONT. */
  public void signalEngine(String signal) throws IOException, InterruptedException {
    assertThat(new ProcessBuilder("kill", "-" + signal, "" + engine.pid()).start().waitFor())
        .isZero();
  }

  private static void end(Process process) throws InterruptedException {
    process.destroyForcibly();
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
  }

  private Process spawn(String log, List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(namespace.enter(command.toArray(String[]::new)));
    builder.environment().put("PATH", folder.resolve("bin") + ":" + System.getenv("PATH"));
    return builder
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve(log).toFile()))
        .start();
  }

  private void importBusybox() throws Exception {
    Path root = Files.createDirectories(folder.resolve("busybox"));
    for (String name : List.of("bin", "etc", "tmp", "proc", "sys", "dev", "root")) {
      Files.createDirectory(root.resolve(name));
    }
    Files.copy(BUSYBOX_PROGRAM, root.resolve("bin/busybox"));
    // A machine that boots with Debian's dynamically linked busybox cannot install the static one.
    String linked = Exec.run("sh", "-c", "ldd \"$0\" || true", BUSYBOX_PROGRAM.toString());
    for (String word : linked.split("\\s+", -1)) {
      if (word.startsWith("/")) {
        Path library = Path.of(root + word);
        Files.createDirectories(library.getParent());
        Files.copy(Path.of(word), library);
      }
    }
    for (String name : Exec.run(BUSYBOX_PROGRAM.toString(), "--list").split("\n", -1)) {
      if (!name.equals("busybox")) {
        Files.createSymbolicLink(root.resolve("bin").resolve(name), Path.of("busybox"));
      }
    }
    Files.writeString(root.resolve("etc/passwd"), "root:x:0:0:root:/root:/bin/sh\n");
    importTree(root, "/bin/sh", BUSYBOX);
  }

  /** Makes an image of busybox with the files of a folder laid over it: cheaper than a build. */
  public void importOverBusybox(Path files, String program, String image)
      throws IOException, InterruptedException {
    Path root = Files.createTempDirectory(folder, "image");
    for (Path part : List.of(folder.resolve("busybox"), files)) {
      Exec.run("cp", "-aT", "--remove-destination", part.toString(), root.toString());
    }
    importTree(root, program, image);
  }

  private void importTree(Path root, String program, String image)
      throws IOException, InterruptedException {
    String tar = root + ".tar";
    Exec.run("tar", "-C", root.toString(), "-cf", tar, ".");
    docker("import", "--change=CMD [\"" + program + "\"]", "--change=ENV PATH=/bin", tar, image);
  }

  /**
   * Makes an image with a layer of random bytes, pushes it and forgets it, so that a pull has
   * something to do.
   */
  public void push(String image, int megabytes) throws Exception {
    Path root = Files.createTempDirectory(folder, "layer");
    Path bytes = root.resolve("bytes");
    Exec.run("dd", "if=/dev/urandom", "of=" + bytes, "bs=1M", "count=" + megabytes, "status=none");
    Path tar = folder.resolve(root.getFileName() + ".tar");
    Exec.run("tar", "-C", root.toString(), "-cf", tar.toString(), ".");
    docker("import", tar.toString(), image);
    docker("push", "-q", image);
    docker("rmi", image);
    Files.delete(tar);
    Files.delete(bytes);
  }

  /** Runs the engine's own client against it. */
  public String docker(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(CLIENT.toString(), "-H", "unix://" + socket()));
    command.addAll(List.of(arguments));
    String output = Exec.run(command);
    if (List.of("kill", "stop").contains(arguments[0])) {
      awaitListed(output.lines().toList());
    }
    return output;
  }

  /** Docker answers a stop before its list shows it. Inspecting waits for the container's lock. */
  private void awaitListed(List<String> containers) throws InterruptedException {
    for (String container : containers) {
      try {
        docker("container", "inspect", "--format={{.Id}}", container);
      } catch (IOException e) {
        // It has removed itself.
      }
    }
  }

  /** Returns the id of a service's container: each Compose has another name for it. */
  public String container(String stack, String service) throws IOException, InterruptedException {
    String label = "--filter=label=com.docker.compose.";
    return docker("ps", "-aq", label + "project=" + stack, label + "service=" + service);
  }

  /** Runs a program where the containers' addresses and the registry can be reached. */
  public String inside(String... command) throws IOException, InterruptedException {
    return Exec.run(namespace.enter(command));
  }

  /** Returns what finds its Compose; always the same, since each has to ask Compose who it is. */
  public Supplier<Optional<Compose>> compose() {
    return compose;
  }

  /** Returns the engine's socket. */
  public Path socket() {
    return folder.resolve("docker.sock");
  }

  /** Returns the value for {@code DOCKER_HOST}. */
  public String host() {
    return "unix://" + socket();
  }

  /** Returns its host's name. */
  public String name() {
    return namespace.name();
  }

  /** Has this engine's registry offer what that of {@code other} does. */
  public void copyRegistry(Dockerd other) throws IOException, InterruptedException {
    Exec.run("cp", "-rT", other.folder.resolve("registry").toString(), folder + "/registry");
  }

  /** Returns its network namespace. */
  public Namespace namespace() {
    return namespace;
  }

  /** Reads a file of a running container's control group, such as {@code memory}'s limit. */
  public String cgroup(String container, String controller, String file) throws Exception {
    long pid = Long.parseLong(docker("inspect", "-f", "{{.State.Pid}}", container));
    try (Stream<String> lines = Files.lines(Path.of("/proc/" + pid + "/cgroup"))) {
      for (String line : lines.toList()) {
        String[] parts = line.split(":", 3);
        if (List.of(parts[1].split(",", -1)).contains(controller)) {
          return Files.readString(Path.of("/sys/fs/cgroup", controller, parts[2], file)).strip();
        }
      }
    }
    throw new IOException("no control group " + controller + " of " + container);
  }

  /** Removes all containers and stops both programs, unless it is {@link #shared}. */
  @Override
  public void close() throws IOException {
    try {
      if (equals(shared)) {
        empty();
      } else {
        stop();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while dockerd stops", e);
    }
  }

  private void empty() throws IOException, InterruptedException {
    forAll(docker("ps", "-aq").lines(), "rm", "-fv");
    forAll(docker("volume", "ls", "-q").lines(), "volume", "rm");
    Stream<String> images = docker("images", "--format={{.Repository}}:{{.Tag}}").lines();
    forAll(
        images.filter(it -> !it.startsWith("127.0.0.1:5000/cloudy/") && !it.contains("<none>")),
        "rmi");
    docker("system", "prune", "--force");
  }

  private void forAll(Stream<String> names, String... command)
      throws IOException, InterruptedException {
    String[] whole = Stream.concat(Stream.of(command), names).toArray(String[]::new);
    if (whole.length > command.length) {
      docker(whole);
    }
  }

  private void stop() throws IOException, InterruptedException {
    if (engine != null) {
      stopEngine();
    }
    if (registry != null) {
      end(registry);
    }
    unmount();
    namespaces.close();
  }

  private void stopEngine() throws IOException, InterruptedException {
    if (!engine.isAlive()) {
      startEngine();
    }
    forAll(docker("ps", "-aq").lines(), "rm", "-fv");
    engine.destroy();
    if (!engine.waitFor(60, TimeUnit.SECONDS)) {
      end(engine);
    }
  }

  private void unmount() throws IOException, InterruptedException {
    try (Stream<String> mounts = Files.lines(Path.of("/proc/self/mounts"))) {
      for (String mount : mounts.map(line -> line.split(" ", 3)[1]).toList()) {
        if (mount.startsWith(folder + "/")) {
          Exec.run("umount", "-l", mount);
        }
      }
    }
  }
}
