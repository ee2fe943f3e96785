package community.cloudy.agent.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.agent.RunningAgent;
import community.cloudy.agent.cli.Shell;
import community.cloudy.gossip.serf.host.MountNamespace;
import community.cloudy.gossip.serf.host.Namespaces;
import community.cloudy.gossip.serf.host.Namespaces.Namespace;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A machine as far as a node sees it: a network of its own, and a folder that lies at {@code /mnt},
 * where {@code packaging/record-release} had the node it recorded.
 */
final class Box implements AutoCloseable {
  /** Where the configuration of the recorded node was. */
  static final String CONFIG = "/mnt/etc/attic/cloudy.yaml";

  private static final Path CLOUDY = Path.of("target/cloudy/bin/cloudy").toAbsolutePath();

  private final Path folder;
  private final Namespaces namespaces = new Namespaces();
  private final Namespace network;
  private final MountNamespace mounts;

  /** Makes one of {@code folder}; skips the test where that cannot be done. */
  Box(Path folder) throws IOException, InterruptedException {
    this.folder = folder;
    network = namespaces.add();
    network.up("lo", "127.0.0.2/8");
    Files.createDirectories(folder.resolve("run"));
    // Services run as users of their own, who must get there.
    mounts = MountNamespace.after("mount --bind \"$0\" /mnt && chmod 755 /mnt", folder.toString());
  }

  /** An agent that runs there. */
  record Agent(Process process, Path file) implements AutoCloseable {
    /** Returns what it logged. */
    String log() throws IOException {
      return Files.readString(file);
    }

    /** Stops it in order. */
    @Override
    public void close() {
      process.destroy();
      process.onExit().join();
    }
  }

  /** Starts the node's agent there, and returns it once it answers. */
  Agent agent() throws Exception {
    return agent("attic");
  }

  /** Starts the agent of one of the nodes there, and returns it once it answers. */
  Agent agent(String node) throws Exception {
    String log = node + ".log";
    Process process = start(log, List.of("agent", "--config", "/mnt/etc/" + node + "/cloudy.yaml"));
    Agent agent = new Agent(process, folder.resolve(log));
    await("the agent answers, or see " + agent.file())
        .atMost(Duration.ofMinutes(1))
        .until(() -> !process.isAlive() || shell(node).run("members") == 0);
    assertThat(process.isAlive()).as(agent.log()).isTrue();
    return agent;
  }

  private Shell shell(String node) {
    return new Shell(folder.resolve("run/" + node + ".sock"));
  }

  /** Gives attic's agent a command and returns what it says. */
  String cloudy(String... arguments) {
    return at("attic", arguments);
  }

  /** Does the same for any of the nodes. */
  String at(String node, String... arguments) {
    Shell shell = shell(node);
    int exit = shell.run(arguments);
    String said = shell.out() + shell.err();
    assertThat(exit).as("%s: %s", List.of(arguments), said).isZero();
    return said;
  }

  /** Runs a command that needs the box's files or network, and returns what it says. */
  String inside(String... arguments) throws Exception {
    Process command = start("said", List.of(arguments));
    assertThat(command.waitFor(1, TimeUnit.MINUTES)).as(String.join(" ", arguments)).isTrue();
    String said = Files.readString(folder.resolve("said"));
    assertThat(command.exitValue()).as("%s: %s", List.of(arguments), said).isZero();
    return said;
  }

  private Process start(String log, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>(network.enter());
    command.addAll(mounts.enter());
    command.add(CLOUDY.toString());
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("CLOUDY_API", "unix:/mnt/run/attic.sock");
    builder.environment().put("HOME", "/mnt");
    builder.redirectInput(new File("/dev/null"));
    return builder.redirectOutput(folder.resolve(log).toFile()).start();
  }

  /** Ends it, with what the modules of its nodes run: that outlives their agents. */
  @Override
  public void close() throws IOException {
    for (String node : List.of("attic", "roof")) {
      RunningAgent.endAll(folder.resolve("lib").resolve(node).resolve("services"));
    }
    mounts.close();
    namespaces.close();
  }
}
