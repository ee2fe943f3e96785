package community.cloudy.services.spi.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.peer.Agreement.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the store of agreements allows. */
final class AgreementsTest {
  private static final Peer CELLAR = new Peer("cellar", new NodeKey(Bytes.utf8("c".repeat(32))));
  private static final Agreement ASKED =
      Agreement.incoming("watch", "cellar", CELLAR.key().fingerprint(), "");

  private final TestCatalogue catalogue = new TestCatalogue();
  @TempDir private Path folder;

  /** Each call reads the file anew. */
  private Agreements store() {
    return new Agreements(folder.resolve("agreements.json"), catalogue);
  }

  @Test
  void aGrantIsForOneKindAndKeyAndEndsWithItsRevocation() {
    store().put(ASKED.with(State.GRANTED));
    assertThat(store().allows("watch", CELLAR)).isTrue();
    assertThat(store().allows("relay", CELLAR)).isFalse();
    assertThat(store().allows("watch", new Peer("cellar", new NodeKey(Bytes.utf8("d".repeat(32))))))
        .isFalse();
    catalogue.revoke("cellar", CELLAR.key());
    assertThat(store().all()).containsExactly(ASKED.with(State.ENDED));
  }

  @Test
  void anOldFileCanTakeAGrantBackButNotRenewIt() {
    store().importAll(List.of(ASKED.with(State.GRANTED)));
    assertThat(store().allows("watch", CELLAR)).isTrue();
    store().importAll(List.of(ASKED.with(State.REFUSED)));
    store().importAll(List.of(ASKED.with(State.GRANTED)));
    assertThat(store().allows("watch", CELLAR)).isFalse();
  }

  @Test
  void aDamagedFileIsNamedAndKept() throws IOException {
    Path file = Files.writeString(folder.resolve("agreements.json"), "{\"agreements\": [");
    assertThatThrownBy(() -> store().put(ASKED)).hasMessageContaining("agreements.json");
    assertThatThrownBy(() -> store().allows("watch", CELLAR))
        .hasMessageContaining("agreements.json");
    assertThat(file).hasContent("{\"agreements\": [");
  }
}
