package community.cloudy.services.spi.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class HttpDoorTest {
  // More than the system holds for a reader.
  private static final int MEGABYTES = 64;

  private static void film(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(200, MEGABYTES * 1_000_000L);
      for (int i = 0; i < MEGABYTES; i++) {
        exchange.getResponseBody().write(new byte[1_000_000]);
      }
    }
  }

  private static InputStream ask(HttpDoor door) throws IOException {
    URI at = URI.create("http://127.0.0.1:" + door.places().get(0).getPort());
    URLConnection connection = at.toURL().openConnection();
    connection.setReadTimeout(60_000);
    return connection.getInputStream();
  }

  @Test
  void aReaderThatTakesNoMoreMakesWayForTheNext() throws IOException {
    try (HttpDoor door =
        new HttpDoor(HttpDoorTest::film, Optional.empty(), 1, Duration.ofSeconds(2))) {
      door.open(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
      try (InputStream stalled = ask(door)) {
        assertThat(stalled.read()).isZero();

        try (InputStream next = ask(door)) {
          assertThat(next.transferTo(OutputStream.nullOutputStream()))
              .isEqualTo(MEGABYTES * 1_000_000L);
        }
      }
    }
  }
}
