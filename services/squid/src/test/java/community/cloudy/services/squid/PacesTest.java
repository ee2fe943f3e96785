package community.cloudy.services.squid;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.squid.conf.Surroundings.Parent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PacesTest {
  private static final Parent MILL = new Parent("mill", "10.0.0.4", 3128);
  private static final Parent BARN = new Parent("barn", "10.0.0.5", 3128);

  @Test
  void asksInTurnAndTakesTheMiddleOfTheLastAnswers() {
    List<Parent> asked = new ArrayList<>();
    Paces paces =
        new Paces(
            proxy -> {
              asked.add(proxy);
              if (asked.size() == 3) {
                throw new IOException("it is gone for a moment");
              }
              return Duration.ofMillis(asked.size());
            });

    for (int i = 0; i < 5; i++) {
      paces.look(List.of(MILL, BARN));
    }
    assertThat(asked).containsExactly(MILL, BARN, MILL, BARN, MILL);
    assertThat(paces.of(MILL)).as("1 ms, silence, 5 ms").contains(Duration.ofMillis(5));
    assertThat(paces.of(BARN)).isEmpty();

    paces.look(List.of(BARN));
    assertThat(paces.of(MILL)).isEmpty();
    assertThat(paces.of(BARN)).contains(Duration.ofMillis(4));
  }

  @Test
  void measuresWhateverSpeaksHttpAndCallsTheRestSilent() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    HttpServer server = HttpServer.create(new InetSocketAddress(loopback, Ports.free()), 0);
    server.start();
    Parent proxy = new Parent("mill", loopback.getHostAddress(), server.getAddress().getPort());
    Paces paces = Paces.ofNetwork();
    for (int i = 0; i < 3; i++) {
      paces.look(List.of(proxy));
    }
    assertThat(paces.of(proxy).orElseThrow()).isLessThan(Paces.SILENCE);
    server.stop(0);

    for (int i = 0; i < 3; i++) {
      paces.look(List.of(proxy));
    }
    assertThat(paces.of(proxy)).contains(Paces.SILENCE);
  }
}
