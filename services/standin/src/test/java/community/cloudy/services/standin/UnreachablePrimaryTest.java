package community.cloudy.services.standin;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.Seal;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import community.cloudy.services.spi.carry.Delegation;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A primary that calls out, so that gossip has it alive at every third look. */
final class UnreachablePrimaryTest {
  @ParameterizedTest
  @CsvSource({"true, false, SHOWS", "false, false, FOLLOWS", "true, true, FOLLOWS"})
  void isFailedOverOnlyIfBothNodesFindIt(
      boolean saysSo, boolean answers, Pact.Phase expected, @TempDir Path folder) {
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
    try (TestContext context =
        new TestContext("cellar", "standin", folder, RunMode.PROCESS, catalogue)) {
      pair.attic.seat.unreachable(saysSo);
      catalogue.set(
          new Lodging(context, 1)
              .announced(pair.attic.seat).stream()
                  .map(
                      it ->
                          new Service(
                              "attic",
                              Optional.of(attic),
                              it.id(),
                              it.offer(),
                              Duration.ZERO,
                              1,
                              Service.Trust.PINNED,
                              false,
                              false,
                              List.of()))
                  .toList());
      assertThat(Delegation.announcedTo("attic", catalogue)).isEmpty();
      assertThat(Delegation.announcedTo("cellar", catalogue)).hasSize(saysSo ? 1 : 0);
      Client client = new Client(context, Seal.make());
      Talk talk = new Talk(context, client, new Seats(context, client, (node, id) -> {}), seat);
      for (long i = 0; i < Seat.looks(Duration.ofMinutes(31)); i++) {
        if (i % 3 == 0) {
          catalogue.address("attic", InetAddress.getLoopbackAddress());
        } else {
          catalogue.gone("attic");
        }
        talk.look();
        seat.hear(Optional.of(pair.attic.seat.word("door")).filter(any -> answers));
        seat.step();
      }
    }
    assertThat(seat.phase()).isEqualTo(expected);
    pair.look(pair.attic, true);
    assertThat(Standing.of(pair.attic.seat).state() == Standing.State.SHOWN)
        .isEqualTo(expected == Pact.Phase.SHOWS);
    pair.minutes(1);
    assertThat(seat.phase()).isEqualTo(Pact.Phase.FOLLOWS);
  }
}
