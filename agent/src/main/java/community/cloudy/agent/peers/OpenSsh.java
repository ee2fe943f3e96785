package community.cloudy.agent.peers;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.process.Command;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.ServiceException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One end of a tunnel: OpenSSH as the agent's user, with keys that are made for this connection. It
 * ends with the thread that starts it.
 */
final class OpenSsh implements AutoCloseable {
  private static final String SSH = "/usr/bin/ssh";
  private static final String SSHD = "/usr/sbin/sshd";
  private static final String PERL = "/usr/bin/perl";
  private static final Pattern KEY = Pattern.compile("ssh-ed25519 [A-Za-z0-9+/]{68}");

  /** The guest may listen on its own ports, and do nothing else. */
  private static final String SERVER =
      """
      ListenAddress %2$s
      HostKey "%1$s/key"
      AuthorizedKeysFile "%3$s/other"
      PermitListen %4$s
      AllowUsers %5$s
      AuthenticationMethods publickey
      UsePAM no
      StrictModes no
      PidFile none
      MaxSessions 0
      ForceCommand /bin/false
      AllowTcpForwarding remote
      PermitOpen none
      AllowStreamLocalForwarding no
      AllowAgentForwarding no
      GatewayPorts clientspecified
      ClientAliveInterval 30
      LoginGraceTime 30
      LogLevel ERROR
      """;

  private static final String CLIENT =
      """
      HostName %s
      Port %d
      User %s
      IdentityFile key
      IdentitiesOnly yes
      HostKeyAlias neighbour
      UserKnownHostsFile other
      GlobalKnownHostsFile /dev/null
      StrictHostKeyChecking yes
      BatchMode yes
      ExitOnForwardFailure yes
      ConnectTimeout 15
      ConnectionAttempts 5
      ServerAliveInterval 30
      LogLevel ERROR
      """;

  /**
   * Gives sshd its listening socket as systemd would, with Nagle's algorithm off. It turns that off
   * only for sessions, so each small write of a page would wait a round trip for the one before.
   * Java cannot pass a socket on, and every Debian has Perl. An sshd that takes no socket closes it
   * and makes its own.
   */
  private static final String LISTEN =
      """
      use IO::Socket::IP; use POSIX; use Socket qw(IPPROTO_TCP TCP_NODELAY);
      $^F = 255;
      my ($host, $port, @command) = @ARGV;
      my $socket = IO::Socket::IP->new(
        LocalHost => $host, LocalPort => $port, Listen => 128, ReuseAddr => 1) or die "$@\\n";
      setsockopt($socket, IPPROTO_TCP, TCP_NODELAY, 1) and dup2(fileno($socket), 3) or die "$!\\n";
      @ENV{"LISTEN_FDS", "LISTEN_PID"} = (1, $$);
      exec(@command) or die "$!\\n";
      """;

  private final Path folder;
  private final Map<List<String>, Running> running = new ConcurrentHashMap<>();

  private record Running(Process process, CompletableFuture<String> lastLine) {}

  OpenSsh(Path folder) {
    this.folder = folder.toAbsolutePath();
  }

  static void requireClient() {
    require(SSH, "openssh-client");
  }

  static void requireServer() {
    require(SSHD, "openssh-server");
  }

  private static void require(String program, String debianPackage) {
    if (!Files.isExecutable(Path.of(program))) {
      throw new ServiceException(
          ServiceException.Code.MISSING, Message.of("package-needed", debianPackage));
    }
  }

  /** Returns a public key that can stand in a file as it is. */
  static String checkedKey(String text) {
    if (!KEY.matcher(text).matches()) {
      throw new IllegalArgumentException("not an Ed25519 key of OpenSSH");
    }
    return text;
  }

  static String user() {
    return System.getProperty("user.name");
  }

  /** Makes this end's key, and returns its public half. */
  String newKey() throws IOException {
    SafeFile.createFolder(folder);
    Files.deleteIfExists(folder.resolve("key"));
    Command.Result made =
        Command.run(
            List.of("/usr/bin/ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "", "-f", "key"),
            Map.of("PATH", "/usr/bin:/bin"),
            folder,
            Duration.ofSeconds(30),
            1024);
    if (!made.succeeded()) {
      throw new IOException(made.errors().strip());
    }
    return Files.readString(folder.resolve("key.pub")).strip();
  }

  void serve(InetSocketAddress at, String guestKey, IntStream ports) throws IOException {
    if (user().equals("root")) {
      // Debian's service makes it; sshd needs it only as root.
      Files.createDirectories(Path.of("/run/sshd"));
    }
    String permitted =
        ports
            .mapToObj(port -> text(new InetSocketAddress(at.getAddress(), port)))
            .collect(Collectors.joining(" "));
    String config =
        SERVER.formatted(folder, text(at), folder.toString().replace("%", "%%"), permitted, user());
    List<String> command = new ArrayList<>();
    if (Files.isExecutable(Path.of(PERL))) {
      String host = at.getAddress().getHostAddress();
      command.addAll(List.of(PERL, "-e", LISTEN, host, Integer.toString(at.getPort())));
    }
    command.addAll(List.of(SSHD, "-D", "-e", "-f", folder.resolve("config").toString()));
    runOnly(config, checkedKey(guestKey), List.of(command));
  }

  /**
   * Keeps one TCP connection for each of {@code connections}, which has the local endpoint for each
   * one at the neighbour. Those that are unchanged stay open.
   */
  void connect(
      InetSocketAddress server,
      String user,
      String hostKey,
      List<Map<InetSocketAddress, InetSocketAddress>> connections)
      throws IOException {
    if (!user.matches("[A-Za-z_][A-Za-z0-9_.-]{0,31}")) {
      throw new IllegalArgumentException("not the name of an account");
    }
    runOnly(
        CLIENT.formatted(server.getAddress().getHostAddress(), server.getPort(), user),
        "neighbour " + checkedKey(hostKey),
        connections.stream().map(OpenSsh::clientCommand).toList());
  }

  private static List<String> clientCommand(Map<InetSocketAddress, InetSocketAddress> forwards) {
    List<String> command = new ArrayList<>(List.of(SSH, "-N", "-F", "config"));
    forwards.forEach((there, here) -> command.add("-R" + text(there) + ":" + text(here)));
    command.add("neighbour");
    return command;
  }

  private static String text(InetSocketAddress at) {
    return "[%s]:%d".formatted(at.getAddress().getHostAddress(), at.getPort());
  }

  private void runOnly(String config, String otherKey, List<List<String>> commands)
      throws IOException {
    running.keySet().stream().filter(it -> !commands.contains(it)).forEach(this::stop);
    Files.writeString(folder.resolve("config"), config);
    Files.writeString(folder.resolve("other"), otherKey + "\n");
    for (List<String> command : commands) {
      if (!running.containsKey(command)) {
        start(command);
      }
    }
  }

  private void start(List<String> command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            Stream.concat(Stream.of("setpriv", "--pdeathsig", "KILL"), command.stream()).toList());
    builder.environment().clear();
    Process started = builder.directory(folder.toFile()).redirectErrorStream(true).start();
    CompletableFuture<String> lastLine = new CompletableFuture<>();
    running.put(command, new Running(started, lastLine));
    DaemonThreads.start(
        "tunnel-log",
        () -> {
          try (BufferedReader output = started.inputReader(StandardCharsets.UTF_8)) {
            lastLine.complete(
                output.lines().reduce("", (last, line) -> line.isBlank() ? last : line));
          } catch (IOException | UncheckedIOException e) {
            lastLine.complete("");
          }
        });
  }

  void requireRunning() throws IOException {
    if (running.isEmpty()) {
      throw new IOException("it was stopped");
    }
    for (Running one : running.values()) {
      if (!one.process().isAlive()) {
        // A session that outlives sshd keeps the output open.
        String said = one.lastLine().completeOnTimeout("", 1, TimeUnit.SECONDS).join();
        throw new IOException(
            said.isEmpty()
                ? Message.of("tunnel-ssh-stopped").toString()
                : "OpenSSH: " + Printable.cut(Printable.of(said), 200));
      }
    }
  }

  /** Ends it with its connections, which have sessions of their own. */
  @Override
  public void close() {
    running.keySet().forEach(this::stop);
  }

  private void stop(List<String> command) {
    Optional.ofNullable(running.remove(command))
        .map(Running::process)
        .filter(Process::isAlive)
        .ifPresent(
            it -> {
              List<ProcessHandle> children = it.descendants().toList();
              it.destroyForcibly().onExit().join();
              children.forEach(ProcessHandle::destroyForcibly);
            });
  }
}
