package community.cloudy.services.squid.pac;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.spi.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PacDoorTest {
  private final InetAddress loopback = InetAddress.getLoopbackAddress();

  private static HttpResponse<String> ask(InetSocketAddress place, String method, String path)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + place.getPort() + path);
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(uri).method(method, BodyPublishers.noBody()).build(),
            BodyHandlers.ofString());
  }

  private InetSocketAddress free() {
    return new InetSocketAddress(loopback, Ports.free());
  }

  @ParameterizedTest
  @ValueSource(strings = {"/proxy.pac", "/wpad.dat", "/wpad.dat?x=1"})
  void givesTheScriptWhereBrowsersLook(String path) throws Exception {
    InetSocketAddress place = free();
    try (PacDoor door = new PacDoor(here -> "for " + here.getHostAddress())) {
      door.open(List.of(place));
      HttpResponse<String> answer = ask(place, "GET", path);

      assertThat(answer.body()).isEqualTo("for 127.0.0.1");
      assertThat(answer.headers().firstValue("Content-Type"))
          .contains("application/x-ns-proxy-autoconfig");
      assertThat(ask(place, "HEAD", path).statusCode()).isEqualTo(200);
      assertThat(ask(place, "GET", "/etc/passwd").statusCode()).isEqualTo(404);
    }
  }

  @Test
  void saysThatAPortIsTakenAndComesBackWhenItIsFree() throws Exception {
    try (PacDoor door = new PacDoor(here -> "script")) {
      List<InetSocketAddress> places;
      try (ServerSocket other = new ServerSocket(Ports.free(), 1, loopback)) {
        places = List.of(new InetSocketAddress(loopback, other.getLocalPort()));
        door.open(places);
        assertThat(door.problem()).startsWith("Could not use port " + other.getLocalPort());
      }
      door.open(places);
      assertThat(door.problem()).isEmpty();
      assertThat(ask(places.get(0), "GET", "/proxy.pac").body()).isEqualTo("script");

      door.open(List.of());
      try (ServerSocket other = new ServerSocket()) {
        other.bind(places.get(0));
        assertThat(other.isBound()).isTrue();
      }
    }
  }
}
