package community.cloudy.services.peerstreamer.segments;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who asks whom, at real doors on loopback, some of whom lie. */
@Timeout(60)
final class RouteIT {
  private static final String GARDEN = "attic/garden";
  private static final byte[] CONTENT = "two seconds".getBytes(UTF_8);
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  @TempDir private Path temp;
  private final Signing attic = new Signing();
  private final TestCatalogue catalogue = new TestCatalogue();
  private final List<Door> doors = new ArrayList<>();
  private final List<Listener> peerPorts = new ArrayList<>();

  @AfterEach
  void close() {
    doors.forEach(Door::close);
    peerPorts.forEach(Listener::close);
  }

  /** Opens the door of a node, where one other may get what lies on its shelf. */
  private Door.Offer node(String name, Signing by, long... numbers) throws IOException {
    catalogue.address(name, HERE);
    int port = Ports.free();
    Neighbour self = new Neighbour(name, port);
    Door door = new Door(self, 1, 1, InstantSource.system());
    doors.add(door);
    Listener peerPort =
        Listener.at(new InetSocketAddress(HERE, 0), 4, it -> door.answer(caller(it), it));
    peerPorts.add(peerPort);
    catalogue.peers().put(name, peerPort.places().get(0));
    Path folder = Files.createDirectories(temp.resolve(name));
    Shelf shelf = new Shelf(folder, Duration.ofMinutes(1), InstantSource.system());
    for (long number : numbers) {
      shelf.put(by.segment(GARDEN, number, CONTENT), CONTENT, "index.m3u8");
    }
    return door.offer(GARDEN, shelf);
  }

  /** Without TLS, a member is who it says; any other name is one that the member roof gives. */
  private String caller(Exchange exchange) {
    String named = Question.read(exchange.query()).who().node();
    return catalogue.address(named).isPresent() ? named : "roof";
  }

  private Route route(String name) {
    catalogue.address(name, HERE);
    Neighbour self = new Neighbour(name, 6180);
    return new Route(GARDEN, doors.get(0).self(), attic.key(), self, catalogue, catalogue.peers());
  }

  @Test
  void aNewcomerBeginsWithTheLastThreeAndGoesOn() throws IOException {
    node("attic", attic, 1, 2, 3, 4, 5);
    try (Route route = route("roof")) {
      assertThat(route.next(0).orElseThrow().segment().number()).isEqualTo(3);
      assertThat(route.next(3).orElseThrow().segment().number()).isEqualTo(4);
      assertThat(route.next(5)).as("nothing yet").isEmpty();
      assertThat(route.from()).contains("attic");
      assertThat(route.via()).containsExactly("attic");
    }
  }

  @Test
  void whereThereIsNoRoomThoseWhoGetItThereAreAsked() throws IOException {
    node("attic", attic, 1, 2, 3);
    Door.Offer cellar = node("cellar", attic, 1, 2, 3);
    cellar.cameBy(List.of("attic"));
    Neighbour there = doors.get(1).self();
    try (Route first =
            new Route(
                GARDEN, doors.get(0).self(), attic.key(), there, catalogue, catalogue.peers());
        Route second = route("roof")) {
      assertThat(first.next(2)).isPresent();
      assertThat(second.next(2)).isPresent();
      assertThat(second.from()).contains("cellar");
      assertThat(second.via()).containsExactly("attic", "cellar");
    }
  }

  @Test
  void whatTheSourceHasNotSignedIsNotTaken() throws IOException {
    node("attic", new Signing(), 1);
    try (Route route = route("roof")) {
      assertThatThrownBy(() -> route.next(0)).hasMessageContaining("has not made");
    }
  }

  @Test
  void nobodyGetsAChannelFromWhoGetsItFromThem() throws IOException {
    node("attic", attic, 1).cameBy(List.of("roof"));
    try (Route route = route("roof")) {
      assertThatThrownBy(() -> route.next(0)).hasMessageContaining("gets the channel from here");
    }
  }

  @Test
  void strangersAreNeitherServedNorAsked() throws IOException {
    node("attic", attic, 1);
    Neighbour stranger = new Neighbour("nobody", 6180);
    try (Route route =
        new Route(
            GARDEN, doors.get(0).self(), attic.key(), stranger, catalogue, catalogue.peers())) {
      assertThatThrownBy(() -> route.next(0)).hasMessageContaining("it answered 403");
    }
    try (Route route =
        new Route(
            GARDEN, stranger, attic.key(), doors.get(0).self(), catalogue, catalogue.peers())) {
      assertThatThrownBy(() -> route.next(0)).hasMessageContaining("not in the community now");
    }
  }
}
