package community.cloudy.services.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.Seal;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import community.cloudy.services.spi.carry.Delegation;
import community.cloudy.services.spi.web.Download;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes, and a third, over a real port. */
final class WireTest {
  private final TestCatalogue catalogue = new TestCatalogue();
  private final List<Service> services = new ArrayList<>();
  private final List<AutoCloseable> open = new ArrayList<>();
  private final Map<String, Client> clients = new TreeMap<>();
  @TempDir private Path folder;
  private Listener listener;
  private Service attic;
  private Seats seats;
  private Terms terms;

  private Client node(String name, int port) {
    TestContext context =
        new TestContext(name, Delegation.MODULE, folder.resolve(name), RunMode.PROCESS, catalogue);
    open.add(context);
    context.apps(new Pair().attic);
    Client client = new Client(context, Seal.make());
    Announcement.Offer offer =
        new Lodging(context, port)
            .spec(Wire.TYPE, Wire.TYPE, name, Map.of(Wire.SEAL, client.seal().open()))
            .offer();
    offer =
        new Announcement.Offer(
            offer.type(),
            name,
            "",
            List.of(offer.endpoints().get(0).at("127.0.0.1")),
            offer.attributes(),
            offer.health());
    services.add(
        new Service(
            name,
            Optional.of(context.key()),
            Wire.TYPE,
            offer,
            Duration.ZERO,
            1,
            Service.Trust.PINNED,
            false,
            false,
            List.of()));
    catalogue.set(services);
    clients.put(name, client);
    return client;
  }

  @BeforeEach
  void agree() throws IOException {
    AtomicReference<Server> server = new AtomicReference<>();
    listener =
        Listener.at(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            2,
            it -> server.get().answer(it));
    open.add(listener);
    Client home = node("attic", listener.port());
    attic = services.get(0);
    node("cellar", 1);
    node("mill", 1);
    seats = new Seats(home.context(), home, (node, id) -> {});
    server.set(new Server(home.context(), seats));
    terms = new Asking(home.context()).terms("pad", "cellar", Terms.Promise.NONE);
    seats.add(terms);
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  private String get(String target) throws IOException {
    try (Download answer = Download.open("http://127.0.0.1:" + listener.port() + target, "")) {
      return new String(answer.content(1 << 20).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void theNeighbourAloneReadsTheKeyOfTheCopies() throws IOException {
    assertThat(clients.get("cellar").word(attic, "attic/pad").orElseThrow().pact().terms())
        .isEqualTo(terms);
    assertThat(clients.get("mill").word(attic, "attic/pad")).isEmpty();

    String overheard = get(Wire.WORD + "?id=attic/pad&from=cellar&nonce=1").split("\n", 2)[1];
    assertThat(clients.get("cellar").seal().read("attic", overheard).orElseThrow())
        .contains(terms.password());
    assertThat(clients.get("mill").seal().read("attic", overheard)).isEmpty();
  }

  @Test
  void anEndIsToldApartFromAPactThatWasLost() throws IOException {
    Terms lost =
        new Asking(clients.get("attic").context()).terms("wiki", "cellar", Terms.Promise.NONE);

    seats.remove(seats.get("attic", "pad"));

    Client cellar = clients.get("cellar");
    assertThat(cellar.word(attic, terms.id())).isEmpty();
    assertThat(cellar.hasEnded(attic, terms)).isTrue();
    assertThat(cellar.word(attic, lost.id())).isEmpty();
    assertThat(cellar.hasEnded(attic, lost)).isFalse();
  }

  @Test
  void anotherKeyUnderTheNeighboursNameIsToldNothing() {
    services.remove(1);
    Client impostor = node("cellar", 1);

    assertThatThrownBy(() -> impostor.word(attic, "attic/pad")).hasMessageContaining("503");
  }

  @Test
  void anAnswerThatIsPlayedAgainIsNoWord() throws IOException {
    String old = get(Wire.WORD + "?id=attic/gone&from=cellar&nonce=1");
    try (Listener between =
        Listener.at(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            1,
            it -> it.answer(200, old))) {
      node("between", between.port());
      Service posing =
          new Service(
              "attic",
              attic.key(),
              Wire.TYPE,
              services.get(3).offer(),
              Duration.ZERO,
              1,
              attic.trust(),
              false,
              false,
              List.of());

      assertThatThrownBy(() -> clients.get("cellar").word(posing, "attic/gone"))
          .hasMessageContaining("not signed");
    }
  }

  @Test
  void piecesNeedTheTicketAndTheNameOfAPiece() {
    String hash = "a".repeat(64);
    String asked = Wire.PIECE + "?id=attic/pad&ticket=%s&piece=%s+1+" + hash;
    for (String target :
        List.of(
            asked.formatted("0", "index/" + hash),
            asked.formatted(Wire.ticket(terms), "../key"),
            Wire.PIECES + "?id=attic/pad&ticket=",
            "/")) {
      assertThatThrownBy(() -> get(target)).as(target).hasMessageContaining("404");
    }
  }

  @Test
  void aPasswordIsKnownHoweverItIsTyped() {
    Terms.Deputy maria = new Terms.Deputy("maria", Deputies.hash("10AB-CDEF-0123-4567"));
    Terms with = terms.with(new Terms.Promise(1, 1, false, List.of(maria)));

    assertThat(Deputies.who(with, " loab cdef\u2013O123.4567\n")).contains("maria");
    assertThat(Deputies.who(with, "10AB-CDEF-0123-4568")).isEmpty();
  }
}
