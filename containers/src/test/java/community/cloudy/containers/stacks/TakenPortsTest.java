package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

final class TakenPortsTest {
  @Test
  void aPortIsTakenOnTheAddressOfItsListener() throws IOException {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.53"))) {
      TakenPorts taken = TakenPorts.now();
      assertThat(taken.isFree("127.0.0.53", listener.getLocalPort())).isFalse();
      assertThat(taken.isFree("0.0.0.0", listener.getLocalPort())).isFalse();
      assertThat(taken.isFree("127.0.0.54", listener.getLocalPort())).isTrue();
    }
  }

  @Test
  void aListenerOnAllAddressesTakesEach() throws IOException {
    try (DatagramSocket listener = new DatagramSocket(0)) {
      TakenPorts taken = TakenPorts.now();
      assertThat(taken.isFree("10.1.2.3", listener.getLocalPort())).isFalse();
      assertThat(taken.isFree("::1", listener.getLocalPort())).isFalse();
    }
  }

  @Test
  void aConnectionTakesNoPort() throws IOException {
    InetAddress server = InetAddress.getByName("127.0.0.53");
    InetAddress client = InetAddress.getByName("127.0.0.54");
    try (ServerSocket listener = new ServerSocket(0, 1, server);
        Socket connection = new Socket(server, listener.getLocalPort(), client, 0)) {
      assertThat(TakenPorts.now().isFree("127.0.0.54", connection.getLocalPort())).isTrue();
    }
  }
}
