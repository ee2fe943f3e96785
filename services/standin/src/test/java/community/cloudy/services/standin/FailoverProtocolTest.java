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
final class FailoverProtocolTest {
  private final TestCatalogue catalogue = new TestCatalogue();
  private final List<Service> services = new ArrayList<>();
  private final List<AutoCloseable> open = new ArrayList<>();
  private final Map<String, FailoverClient> clients = new TreeMap<>();
  @TempDir private Path folder;
  private Listener listener;
  private Service attic;
  private FailoverControllers controllers;
  private FailoverTerms terms;

  private FailoverClient node(String name) {
    TestContext context =
        new TestContext(name, Delegation.MODULE, folder.resolve(name), RunMode.PROCESS, catalogue);
    open.add(context);
    context.apps(new FakeNodePair().attic);
    FailoverClient client = new FailoverClient(context, Seal.make());
    Announcement.Offer offer =
        new FailoverRouting(context, 1)
            .spec(
                FailoverProtocol.TYPE,
                FailoverProtocol.TYPE,
                name,
                Map.of(FailoverProtocol.SEAL, client.seal().open()))
            .offer();
    services.add(
        new Service(
            name,
            Optional.of(context.key()),
            FailoverProtocol.TYPE,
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
    AtomicReference<FailoverServer> server = new AtomicReference<>();
    listener =
        Listener.at(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            2,
            it -> server.get().answer(it));
    open.add(listener);
    catalogue.peers().put("attic", listener.places().get(0));
    FailoverClient primary = node("attic");
    attic = services.get(0);
    node("cellar");
    node("mill");
    controllers = new FailoverControllers(primary.context(), primary, (node, id) -> {});
    server.set(new FailoverServer(primary.context(), controllers));
    terms =
        new FailoverTermsBuilder(primary.context())
            .terms("pad", "cellar", FailoverTerms.Policy.NONE);
    controllers.add(terms);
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
  void onlyTheStandbyCanReadTheReplicaPassword() throws IOException {
    assertThat(clients.get("cellar").fetchStatus(attic, "attic/pad").orElseThrow().pact().terms())
        .isEqualTo(terms);
    assertThat(clients.get("mill").fetchStatus(attic, "attic/pad")).isEmpty();

    String overheard =
        get(FailoverProtocol.STATUS + "?id=attic/pad&from=cellar&nonce=1").split("\n", 2)[1];
    assertThat(clients.get("cellar").seal().read("attic", overheard).orElseThrow())
        .contains(terms.password());
    assertThat(clients.get("mill").seal().read("attic", overheard)).isEmpty();
  }

  @Test
  void anEndedAgreementIsDistinguishedFromALostOne() throws IOException {
    FailoverTerms lost =
        new FailoverTermsBuilder(clients.get("attic").context())
            .terms("wiki", "cellar", FailoverTerms.Policy.NONE);

    controllers.remove(controllers.get("attic", "pad"));

    FailoverClient cellar = clients.get("cellar");
    assertThat(cellar.fetchStatus(attic, terms.id())).isEmpty();
    assertThat(cellar.hasEnded(attic, terms)).isTrue();
    assertThat(cellar.fetchStatus(attic, lost.id())).isEmpty();
    assertThat(cellar.hasEnded(attic, lost)).isFalse();
  }

  @Test
  void anotherKeyUnderTheStandbysNameGetsNoStatus() {
    services.remove(1);
    FailoverClient impostor = node("cellar");

    assertThatThrownBy(() -> impostor.fetchStatus(attic, "attic/pad")).hasMessageContaining("503");
  }

  @Test
  void aReplayedStatusIsRejected() throws IOException {
    String old = get(FailoverProtocol.STATUS + "?id=attic/gone&from=cellar&nonce=1");
    try (Listener between =
        Listener.at(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            1,
            it -> it.answer(200, old))) {
      catalogue.peers().put("attic", between.places().get(0));

      assertThatThrownBy(() -> clients.get("cellar").fetchStatus(attic, "attic/gone"))
          .hasMessageContaining("not signed");
    }
  }

  @Test
  void piecesNeedTheTicketAndTheNameOfAPiece() {
    String hash = "a".repeat(64);
    String asked = FailoverProtocol.PIECE + "?id=attic/pad&ticket=%s&piece=%s+1+" + hash;
    for (String target :
        List.of(
            asked.formatted("0", "index/" + hash),
            asked.formatted(FailoverProtocol.ticket(terms), "../key"),
            FailoverProtocol.PIECES + "?id=attic/pad&ticket=",
            "/")) {
      assertThatThrownBy(() -> get(target)).as(target).hasMessageContaining("404");
    }
  }

  @Test
  void aPasswordIsKnownHoweverItIsTyped() {
    FailoverTerms.Deputy maria =
        new FailoverTerms.Deputy("maria", PromotionPasswords.hash("10AB-CDEF-0123-4567"));
    FailoverTerms with = terms.with(new FailoverTerms.Policy(1, 1, false, List.of(maria)));

    assertThat(PromotionPasswords.holderOf(with, " loab cdef\u2013O123.4567\n")).contains("maria");
    assertThat(PromotionPasswords.holderOf(with, "10AB-CDEF-0123-4568")).isEmpty();
  }
}
