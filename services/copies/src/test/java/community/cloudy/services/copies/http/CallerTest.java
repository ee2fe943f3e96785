package community.cloudy.services.copies.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node that moves while it is asked. */
@Timeout(60)
final class CallerTest {
  @Test
  void nobodyWaitsForAnAnswerFromWhereTheOtherWas() throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket before = new ServerSocket(0, 0, loopback);
        Listener after =
            Listener.at(new InetSocketAddress(loopback, 0), 1, it -> it.answer(200, "here"))) {
      AtomicReference<InetSocketAddress> place =
          new AtomicReference<>(new InetSocketAddress(loopback, before.getLocalPort()));
      try (Caller caller =
          new Caller(
              () -> {
                InetSocketAddress now = place.get();
                // It has moved by the time that anybody looks again.
                place.set(after.places().get(0));
                return now;
              })) {
        // The kernel takes the connection, and nobody ever answers.
        assertThatThrownBy(() -> ask(caller)).isInstanceOf(IOException.class);

        assertThat(ask(caller)).isEqualTo("here");
      }
    }
  }

  private static String ask(Caller caller) throws IOException {
    try (Caller.Answer answer = caller.call("GET", "/", Map.of(), Optional.empty())) {
      return answer.text();
    }
  }
}
