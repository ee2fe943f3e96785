package community.cloudy.services.copies.store;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store with a guest from a release that kept no node keys. */
final class GuestAgreementsTest {
  private static final String ACCESS = "a".repeat(64);
  private static final NodeKey ATTIC = new NodeKey(Bytes.utf8("k".repeat(32)));
  private static final Guest GUEST =
      new Guest("attic", ACCESS, "attic-aaaaaaaa", 1024, Instant.EPOCH, Instant.EPOCH, "");

  private TestContext context;
  private Agreements store;
  private GuestAgreements agreements;

  @BeforeEach
  void start(@TempDir Path folder) {
    TestCatalogue catalogue = new TestCatalogue();
    catalogue.key("attic", ATTIC);
    context = new TestContext("cellar", Store.MODULE, folder, RunMode.PROCESS, catalogue);
    store = Agreements.of(context);
    Guests guests = new Guests(folder.resolve("guests.json"), folder, context.clock());
    guests.put(GUEST);
    agreements = new GuestAgreements(context, guests);
    agreements.importOlder();
  }

  @AfterEach
  void close() {
    context.close();
  }

  @Test
  void theOldFileGrantsOnlyOnce() {
    assertThat(agreements.quota(GUEST)).contains(1024L);
    store.all().forEach(store::remove);
    agreements.importOlder();
    assertThat(agreements.quota(GUEST)).isEmpty();
  }

  @Test
  void aStoredRequestAsksForNewTermsOnlyWithThePinnedKey() {
    assertThat(
            agreements.takeOlder(
                new Request("attic", "b".repeat(64), false, ACCESS, 1, Instant.EPOCH)))
        .isFalse();
    Request request = new Request("attic", ATTIC.fingerprint(), true, ACCESS, 2048, Instant.EPOCH);
    assertThat(agreements.takeOlder(request)).isTrue();
    assertThat(agreements.requests()).containsExactly(request);
    assertThat(agreements.quota(GUEST)).contains(1024L);
    agreements.grant(GUEST.room(2048));
    assertThat(agreements.requests()).isEmpty();
    assertThat(agreements.quota(GUEST)).contains(2048L);
  }

  @Test
  void nobodyAsksWithAnotherGuestsAccessKey() {
    assertThat(
            agreements.admit(
                Agreement.incoming(Store.MODULE, "barn", "k", "aaaaaaaa")
                    .withNote(Agreement.DETAIL, ACCESS)))
        .isEmpty();
  }
}
