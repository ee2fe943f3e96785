package community.cloudy.agent.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.agent.RunningAgent;
import community.cloudy.gossip.discovery.catalogue.Dads;
import community.cloudy.gossip.serf.host.Exec;
import community.cloudy.services.spi.Ports;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Repeats to an agent, byte for byte, what nodes of each release said when they joined. */
@Timeout(600)
final class SaidIT {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource("community.cloudy.agent.released.Releases#nodes")
  void anOldNodeAndWhatItAnnouncesAreKnown(Path release) throws Exception {
    Exec.run("tar", "-xzf", release.resolve("left.tar.gz").toString(), "-C", folder.toString());
    int port = Ports.free();
    String key = ", encrypt_key_file: " + folder.resolve("etc/attic/gossip.key");

    try (RunningAgent agent = RunningAgent.embedded("cellar", port, folder, key, "")) {
      for (String line : Files.readAllLines(release.resolve("gossip"))) {
        byte[] bytes = HexFormat.of().parseHex(line.substring(4));
        if (line.startsWith("udp ")) {
          sendPacket(port, bytes);
        } else {
          ask(port, bytes);
        }
      }

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> agent.run("services").output().contains("The roof"));
      // By this, others know to leave out what it could not read.
      String attic = agent.run("members", "--name", "attic", "-o", "json").output();
      assertThat(attic).contains("\"" + Dads.TAG + "\"");
      assertThat(attic.contains(Dads.RELEASE_TAG))
          .isEqualTo(!release.endsWith("728afe9") && !release.endsWith("7a8fc3a"));
      assertThat(agent.run("members", "--name", "cellar", "-o", "json").output())
          .contains(Dads.RELEASE_TAG);
    }
  }

  private static void sendPacket(int port, byte[] bytes) throws IOException {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.send(new DatagramPacket(bytes, bytes.length, LOOPBACK, port));
    }
  }

  /** Sends a request and waits until the agent has done with it. */
  private static void ask(int port, byte[] bytes) throws IOException {
    try (Socket stream = new Socket(LOOPBACK, port)) {
      stream.getOutputStream().write(bytes);
      stream.shutdownOutput();
      stream.getInputStream().readAllBytes();
    }
  }
}
