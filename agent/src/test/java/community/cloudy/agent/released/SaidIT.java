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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Repeats to an agent, byte for byte, what a node of the last release said when it joined. */
@Timeout(600)
final class SaidIT {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @TempDir private Path folder;

  @Test
  void aNodeOfTheLastReleaseAndWhatItAnnouncesAreKnown() throws Exception {
    Path release = Releases.last();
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
      assertThat(agent.run("members", "--name", "attic", "-o", "json").output())
          .contains("\"" + Dads.TAG + "\"", Dads.RELEASE_TAG);
      // Without these, that release would leave fields out, and announce without a bundle.
      assertThat(agent.run("members", "--name", "cellar", "-o", "json").output())
          .contains(Dads.RELEASE_TAG, Dads.SYNC_TAG);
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
