package community.cloudy.services.peerstreamer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.spi.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What reaches ffmpeg of an encoder's bytes, which are written as Latin-1 here. */
final class RtmpProxyTest {
  private static final String HANDSHAKE = "\3" + "\0".repeat(2 * 1536);
  private static final String KEY = "long-enough";
  private static final String VIDEO = message(9, "picture");

  private static String message(int type, String body) {
    return "\3\0\0\0\0\0" + (char) body.length() + (char) type + "\0\0\0\0" + body;
  }

  private static String publish(String key) {
    return message(20, "\2\0\7publish" + "\0".repeat(9) + "\5\2\0" + (char) key.length() + key);
  }

  private static String relayed(String sent) throws IOException {
    int port = Ports.free();
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (RtmpProxy proxy = new RtmpProxy(port, KEY, isRight -> {});
        ServerSocket ffmpeg = new ServerSocket(proxy.ffmpegPort(), 1, loopback);
        Socket encoder = new Socket(loopback, port);
        Socket inner = ffmpeg.accept()) {
      encoder.getOutputStream().write((HANDSHAKE + sent).getBytes(ISO_8859_1));
      encoder.getOutputStream().close();
      return new String(inner.getInputStream().readAllBytes(), ISO_8859_1)
          .substring(HANDSHAKE.length());
    }
  }

  @Test
  void relaysAllWithTheRightKeyInChunksOfAnySize() throws IOException {
    String command = message(20, "x".repeat(200));
    String split = new StringBuilder(command).insert(12 + 128, (char) 0xc3).toString();
    String sent = split + message(1, "\0\0\20\0") + command + publish(KEY) + VIDEO;
    assertThat(relayed(sent)).isEqualTo(sent);
  }

  @Test
  void relaysNoVideoWithoutTheRightKey() throws IOException {
    for (String first :
        List.of("", publish(""), publish("long"), publish(KEY + "x"), message(1, "\0\0\0\0"))) {
      assertThat(relayed(first + VIDEO + publish(KEY))).isEmpty();
    }
  }
}
