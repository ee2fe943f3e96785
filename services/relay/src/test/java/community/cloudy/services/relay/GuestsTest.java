package community.cloudy.services.relay;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a relay counts. */
final class GuestsTest {
  @Test
  void whatHasPassedForANameIsGivenToItsNode(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("guests.json"),
        "{\"allowed\": [{\"name\": \"photos.example.org\", \"node\": \"barn\", \"key\": \"k\"}], \"refused\": [], \"month\": \"\", \"bytes\": {}}");
    try (TestContext context = new TestContext("relay", folder)) {
      new Guests(context).count(Map.of("photos.example.org", 70L, "gone.example.org", 5L));

      assertThat(context.noted()).containsExactly("gave BYTES barn 70");
    }
  }

  @Test
  void aRevokedNodeLosesItsName(@TempDir Path folder) throws IOException {
    TestCatalogue catalogue = new TestCatalogue();
    NodeKey barn = new NodeKey(Bytes.wrap(new byte[NodeKey.LENGTH]));
    try (TestContext context =
        new TestContext("mill", "relay", folder, RunMode.PROCESS, catalogue)) {
      Files.writeString(
          context.folder().resolve("guests.json"),
          "{\"allowed\": [{\"name\": \"photos.example.org\", \"node\": \"barn\", \"key\": \"%s\"}]}"
              .formatted(barn.fingerprint()));
      Guests guests = new Guests(context);
      assertThat(guests.names(1).names()).hasSize(1);

      catalogue.revoke("barn", barn);

      assertThat(guests.names(1).names()).isEmpty();
    }
  }
}
