package community.cloudy.services.standin;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.Seal;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import community.cloudy.services.spi.peer.Agreement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The standby node's consent across restarts of the module. */
final class FailoverAgreementsTest {
  private final NodeKey attic = new NodeKey(Bytes.wrap(new byte[NodeKey.LENGTH]));
  private final TestCatalogue catalogue = new TestCatalogue();
  private TestContext context;
  private Seats seats;

  @BeforeEach
  void agree(@TempDir Path folder) {
    context = new TestContext("cellar", "standin", folder, RunMode.PROCESS, catalogue);
    Box box = new Pair().cellar;
    context.apps(box);
    Terms like = box.seat.pact().terms();
    restart();
    seats
        .add(
            new Terms(
                "pad",
                new Terms.Party("attic", attic),
                new Terms.Party("cellar", context.key()),
                like.password(),
                0,
                like.promise(),
                like.names()))
        .ledger()
        .change(it -> it.with(new Pact.Place(Pact.Consent.YES, "pad-attic", false)));
    seats.agreements().store().grant(stored());
  }

  @AfterEach
  void close() {
    context.close();
  }

  private void restart() {
    seats = new Seats(context, new Client(context, Seal.make()), (node, id) -> {});
  }

  private Seat seat() {
    return seats.get("attic", "pad");
  }

  private Agreement stored() {
    return seats.agreements().store().all().get(0);
  }

  @ParameterizedTest
  @CsvSource({"FOLLOWS, NO", "WRITES, YES"})
  void theStoreOverrulesThePactUnlessTheAppTakesChangesHere(
      Pact.Phase phase, Pact.Consent expected) {
    seat().ledger().change(it -> it.with(phase));
    seats.agreements().store().put(stored().with(Agreement.State.ENDED));
    restart();
    assertThat(seat().pact().place().consent()).isEqualTo(expected);
  }

  @Test
  void importsTheConsentOfAnOlderReleaseOnce() throws IOException {
    Files.writeString(context.folder().resolve("ended.json"), "{\"pacts\": []}");
    seats.agreements().store().remove(stored());
    restart();
    assertThat(stored().granted()).isTrue();

    seats.agreements().store().remove(stored());
    restart();
    assertThat(stored().state()).isEqualTo(Agreement.State.ASKED);
    assertThat(seat().pact().place().consent()).isEqualTo(Pact.Consent.ASKED);
  }

  @Test
  void revocationDoesNotGiveUpTheReplica() {
    catalogue.revoke("attic", attic);
    restart();
    assertThat(seat().pact().place().consent()).isEqualTo(Pact.Consent.YES);
  }

  @Test
  void aNewRequestInheritsNoConsent() {
    Terms terms = seat().pact().terms();
    assertThat(stored().granted()).isTrue();
    seats.remove(seat());
    seats.add(terms);
    assertThat(stored().state()).isEqualTo(Agreement.State.ASKED);
  }

  @Test
  void aRequestCanBeGrantedAsSoonAsItIsListed() throws Exception {
    Terms terms = seat().pact().terms();
    seats.remove(seat());
    FutureTask<Optional<Seat>> found = new FutureTask<>(() -> seats.of(stored()));
    Thread owner = new Thread(found);
    var unused =
        seats
            .agreements()
            .store()
            .onChange(
                () -> {
                  owner.start();
                  while (owner.isAlive() && owner.getState() != Thread.State.BLOCKED) {
                    Thread.onSpinWait();
                  }
                });

    seats.add(terms);

    assertThat(found.get()).isPresent();
  }

  @Test
  void aRefusedRequestThatIsRepeatedWaitsForTheOwner() {
    seats.agreements().end(seat().pact());
    restart();
    seats.agreements().store().put(stored().with(Agreement.State.ASKED));
    assertThat(seats.agreements().applyTo(seat().pact()).place().consent())
        .isEqualTo(Pact.Consent.ASKED);
  }
}
