package community.cloudy.gossip.discovery.mdns;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.serf.host.Namespaces;
import community.cloudy.gossip.serf.host.Namespaces.Namespace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Boxes on one Ethernet: network namespaces with the address {@code 10.98.0.<box>}, joined by a
 * bridge in a namespace of its own, since firewall rules for containers reach bridges of the host.
 * All that is started in them ends with this.
 */
final class Neighbourhood implements AutoCloseable {
  private final Path folder;
  private final Namespaces namespaces = new Namespaces();
  private final List<Namespace> boxes = new ArrayList<>();
  private final List<Program> programs = new ArrayList<>();

  /** A process in a box. */
  record Program(Process process, Path output) {
    String text() throws IOException {
      return Files.readString(output, StandardCharsets.UTF_8);
    }

    void say(String line) throws IOException {
      process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
    }

    int awaitExit() throws InterruptedException {
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
      return process.exitValue();
    }
  }

  private Neighbourhood(Path folder) {
    this.folder = folder;
  }

  /** Builds it; skips the test if that is not allowed here. */
  static Neighbourhood of(Path folder, int boxes) throws Exception {
    Neighbourhood built = new Neighbourhood(folder);
    Namespace between = built.namespaces.add();
    between.bridge("br0");
    for (int box = 1; box <= boxes; box++) {
      Namespace space = built.namespaces.add();
      built.boxes.add(space);
      between.plug("br0", "p" + box, space, "eth0");
      space.run("ip addr add " + address(box) + "/24 brd + dev eth0");
      // Serf asks by IPv6 too, and gives up for a minute while an address is being checked.
      space.run("ip link set eth0 addrgenmode none");
      space.up("eth0");
      space.run("ip addr add fe80::" + box + "/64 dev eth0 nodad");
      space.run("ip route add 224.0.0.0/4 dev eth0");
    }
    return built;
  }

  static String address(int box) {
    return "10.98.0." + box;
  }

  static boolean exists(String program) {
    return List.of("/usr/bin/", "/usr/sbin/", "/bin/", "/sbin/").stream()
        .anyMatch(place -> Files.isExecutable(Path.of(place + program)));
  }

  /** Starts a process in a box. */
  Program start(int box, String... command) throws IOException {
    List<String> line = boxes.get(box - 1).isolate(command);
    Path output = Files.createTempFile(folder, "out", ".txt");
    Process process =
        new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(output.toFile()).start();
    Program program = new Program(process, output);
    programs.add(program);
    return program;
  }

  /** Runs a process in a box to its end and returns what it printed. */
  String run(int box, String... command) throws Exception {
    Program program = start(box, command);
    program.awaitExit();
    return program.text();
  }

  @Override
  public void close() throws IOException {
    programs.forEach(it -> it.process().destroyForcibly());
    namespaces.close();
  }
}
