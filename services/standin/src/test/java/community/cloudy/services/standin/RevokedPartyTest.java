package community.cloudy.services.standin;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.Seal;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A standby node whose partner is revoked. */
final class RevokedPartyTest {
  @ParameterizedTest
  @CsvSource({"false, SHOWS", "true, FOLLOWS"})
  void onlyTheSilenceOfAValidKeyStartsAFailover(
      boolean revoked, Pact.Phase expected, @TempDir Path folder) {
    Pair pair = new Pair();
    pair.minutes(10);
    Seat seat = pair.cellar.seat;
    NodeKey attic = new NodeKey(Bytes.wrap(new byte[NodeKey.LENGTH]));
    Terms was = seat.pact().terms();
    seat.ledger()
        .change(
            it ->
                it.with(
                    new Terms(
                        was.app(),
                        new Terms.Party("attic", attic),
                        was.neighbour(),
                        was.password(),
                        0,
                        was.promise(),
                        was.names())));
    TestCatalogue catalogue = new TestCatalogue();
    if (revoked) {
      catalogue.revoke("attic", attic);
    }

    try (TestContext context =
        new TestContext("cellar", "standin", folder, RunMode.PROCESS, catalogue)) {
      Client client = new Client(context, Seal.make());
      Talk talk = new Talk(context, client, new Seats(context, client, (node, id) -> {}), seat);
      for (long i = 0; i < Seat.looks(Duration.ofHours(1)); i++) {
        talk.look();
        talk.hear();
        seat.step();
      }
    }

    assertThat(seat.phase()).isEqualTo(expected);
    assertThat(seat.attempts().problem().contains("revoked")).isEqualTo(revoked);
  }
}
