package community.cloudy.services.syncthing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Syncthing's port is closed for a moment only, so a stub keeps it closed until a call has failed.
 */
class GuiTest {
  private final AtomicInteger callsUntilOpen = new AtomicInteger();
  private final AtomicInteger callsUntilClosed = new AtomicInteger();
  private final int port = Ports.free();
  private HttpServer server = listen(port);
  private final SyncthingApi api = new SyncthingApi("http://127.0.0.1:" + port, this::key);

  private static HttpServer listen(int port) {
    try {
      HttpServer made =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
      made.createContext(
          "/",
          exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write(new byte[] {'{', '}'});
            exchange.close();
          });
      made.start();
      return made;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String key() {
    if (callsUntilClosed.decrementAndGet() == 0) {
      restart();
    }
    if (callsUntilOpen.decrementAndGet() == 0) {
      server = listen(port);
    }
    return "key";
  }

  private void restart() {
    server.stop(0);
    callsUntilOpen.set(2);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aCallAfterAChangeOfTheGuiWaitsForThePort() {
    Gui.apply(api, Settings.bind(SyncthingSettings.class, Syncthing.json()), Optional.empty());
    restart();

    assertThat(api.get("/rest/config/gui").isObject()).isTrue();
  }

  @Test
  void theChangeItselfIsRepeatedIfThePortClosesBeforeItsAnswer() {
    // The first call reads the settings, and the second changes them.
    callsUntilClosed.set(2);

    Gui.apply(api, Settings.bind(SyncthingSettings.class, Syncthing.json()), Optional.empty());

    assertThat(callsUntilOpen).as("the port was open again").hasValue(0);
  }

  @Test
  void otherwiseAClosedPortIsAnError() {
    restart();

    assertThatThrownBy(() -> api.get("/rest/config/gui")).hasMessageContaining("Is it running?");
  }
}
