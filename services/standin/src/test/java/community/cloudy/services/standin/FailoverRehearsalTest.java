package community.cloudy.services.standin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.carry.Doorway.Entry;
import community.cloudy.services.standin.SharedAppStatus.State;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A standby is ready only after a rehearsal; also covers failover after a failed rehearsal. */
final class FailoverRehearsalTest {
  private final FakeNodePair pair = new FakeNodePair();
  private final FakeNode attic = pair.attic;
  private final FakeNode cellar = pair.cellar;

  @BeforeEach
  void getReady() {
    pair.minutes(1);
    pair.write(attic);
    update("second");
    assertBoth(State.READY);
  }

  private void update(String files) {
    attic.files = files;
    pair.minutes(2);
  }

  private void assertBoth(State state) {
    assertThat(Stream.of(attic, cellar).map(it -> SharedAppStatus.of(it.controller).state()))
        .containsOnly(state);
  }

  @Test
  void anUpdateThatDoesNotStartThereIsNotReadyUntilItIsUndone() {
    update("broken");
    assertBoth(State.NOT_READY);
    assertThat(SharedAppStatus.of(attic.controller).alert().orElseThrow())
        .hasToString("cellar is not ready to take over pad. The policy refuses it.");
    update("second");
    assertBoth(State.READY);
  }

  @Test
  void theLastRehearsedReplicaIsServedAndTheNewerDataAreKept() {
    pair.write(attic);
    update("broken");
    attic.off();
    pair.minutes(31);
    assertThat(FailoverRouting.entry(cellar.controller)).isEqualTo(Entry.READ);
    assertThat(cellar.data).containsExactly(1);

    cellar.controller.submit(new FailoverController.Promote("", false));
    pair.minutes(1);
    assertThat(pair.write(cellar)).isTrue();
    assertThat(FakeNodePair.within(cellar)).containsExactly(1, 2, 3);
    attic.on();
    pair.minutes(1);
    assertThat(SharedAppStatus.of(attic.controller).state()).isEqualTo(State.TORN);
  }

  @Test
  void aFullDiskIsNotReadyAtTheNextReplica() {
    cellar.isFull = true;
    pair.minutes(16);
    assertBoth(State.NOT_READY);
  }

  @Test
  void aStandbyWithoutDockerIsNotReady() {
    cellar.hasEngine = false;
    pair.minutes(2);
    assertBoth(State.NOT_READY);
  }

  @Test
  void theStandbyServesReadOnlyWhileThePrimaryHasNoDocker() {
    attic.hasEngine = false;
    pair.minutes(1);
    assertThat(FailoverRouting.entry(cellar.controller)).isEqualTo(Entry.NONE);
    pair.minutes(2);
    assertBoth(State.SHOWN);
    attic.hasEngine = true;
    pair.minutes(1);
    assertBoth(State.READY);
  }

  @Test
  void aWritableAppWaitsForTheSilenceAndThenForAVisitor() {
    cellar
        .controller
        .stateStore()
        .change(
            it ->
                it.with(
                    it.terms()
                        .with(
                            new FailoverTerms.Policy(1800, 86_400, false, List.of(), true, true))));
    pair.isPartitioned = true;
    pair.minutes(29);
    assertThat(cellar.controller.standbyMonitor().promotesOnVisit()).isFalse();
    pair.minutes(2);
    assertThat(cellar.controller.standbyMonitor().promotesOnVisit()).isTrue();
    assertThat(cellar.runs).isFalse();
  }

  @Test
  void theStateFileOfAnOlderReleaseIsRead() throws IOException {
    JsonNode stored =
        new ObjectMapper().readTree(FailoverProtocol.write(cellar.controller.state()));
    stored.withObject("/proof").retain("seconds", "at", "files");
    for (String added : List.of("logins", "rules", "imageIds", "writable", "accounts")) {
      stored.findParents(added).stream()
          .filter(it -> !it.has("guarded"))
          .forEach(it -> ((ObjectNode) it).remove(added));
    }
    assertThat(FailoverProtocol.read(stored.toString(), FailoverState.class).held())
        .isEqualTo(cellar.controller.state().held());
  }
}
