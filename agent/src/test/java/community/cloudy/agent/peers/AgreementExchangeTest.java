package community.cloudy.agent.peers;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.BreaksSubject;
import community.cloudy.services.spi.StopsProbe;
import community.cloudy.services.spi.Subject.Kind;
import community.cloudy.services.spi.SubjectStatus;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreement.State;
import community.cloudy.services.spi.peer.AgreementHandler;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.OwnRequests;
import community.cloudy.services.spi.peer.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Attic asks cellar for a module's agreement. */
final class AgreementExchangeTest implements AgreementExchange.Owner, AgreementHandler {
  private static final Peer ATTIC = new Peer("attic", new NodeKey(Bytes.utf8("a".repeat(32))));
  private static final Agreement INCOMING =
      Agreement.incoming("shelf", "attic", ATTIC.key().fingerprint(), "books");

  private Agreements cellar;
  private OwnRequests attic;
  private AgreementExchange exchange;
  private Agreement request;
  private boolean isUnreachable;
  private long nanos;
  private final AgreementConfirmations confirmations =
      new AgreementConfirmations(InstantSource.system(), () -> nanos);

  @BeforeEach
  void start(@TempDir Path folder) {
    TestCatalogue catalogue = new TestCatalogue();
    catalogue.key("cellar", new NodeKey(Bytes.utf8("c".repeat(32))));
    cellar = new Agreements(folder.resolve("cellar.json"), catalogue);
    attic = new OwnRequests(new Agreements(folder.resolve("attic.json"), catalogue), "shelf");
    AgreementExchange theirs =
        new AgreementExchange(cellar, this, confirmations, (node, path, body) -> body);
    exchange =
        new AgreementExchange(
            attic.store(),
            this,
            confirmations,
            (node, path, body) -> {
              assertThat(path).isEqualTo(AgreementExchange.SUBJECT_PATH);
              if (isUnreachable) {
                throw new IOException("no route");
              }
              return theirs.answer(ATTIC, body).orElseThrow(IOException::new);
            });
    attic.store().deliverBy(exchange::deliver);
    request = attic.to("cellar", "books").withTerms(Map.of("room", "1g"));
  }

  @Override
  public boolean needsNoHandler(String kind) {
    return false;
  }

  @Override
  public Optional<AgreementHandler> handler(String kind) {
    return Optional.of(this);
  }

  @Override
  public Optional<Agreement> admit(Agreement asked) {
    return Optional.of(asked);
  }

  @Override
  public void grant(Agreement like) {
    cellar.grant(cellar.find(like).orElseThrow().withTerms(like.terms()));
  }

  @Override
  public void end(Agreement like) {
    cellar.end(like);
  }

  private void bothHave(String... expected) {
    exchange.hasNews("cellar");
    exchange.send();
    for (Agreements store : List.of(attic.store(), cellar)) {
      assertThat(store.all())
          .map(it -> it.state() + " " + it.terms().get("room"))
          .containsExactly(expected);
    }
  }

  @Test
  void newTermsWaitBesideTheGrantAndBothAnswersArrive() {
    assertThat(attic.askNow(request)).isTrue();
    grant(INCOMING);
    attic.askNow(request.withTerms(Map.of("room", "9g")));
    bothHave("GRANTED 1g", "ASKED 9g");
    end(INCOMING.amendment());
    bothHave("GRANTED 1g", "REFUSED 9g");
    attic.askNow(request.withTerms(Map.of("room", "5g")));
    grant(INCOMING.amendment().withTerms(Map.of("room", "3g")));
    bothHave("GRANTED 3g");
  }

  private Optional<Health.State> state() {
    return confirmations.status(attic.store().all().get(0)).map(SubjectStatus::state);
  }

  @Test
  @BreaksSubject(Kind.AGREEMENT)
  @StopsProbe(Kind.AGREEMENT)
  void aGrantIsOkOnlyWhileTheOtherNodeConfirmsIt() {
    attic.askNow(request);
    grant(INCOMING);
    bothHave("GRANTED 1g");
    exchange.confirm();
    assertThat(state()).contains(Health.State.OK);

    nanos += TimeUnit.HOURS.toNanos(1);
    assertThat(state()).contains(Health.State.UNKNOWN);
    exchange.confirm();
    assertThat(state()).contains(Health.State.OK);

    isUnreachable = true;
    exchange.confirm();
    assertThat(state()).contains(Health.State.UNKNOWN);

    isUnreachable = false;
    end(INCOMING);
    exchange.confirm();
    assertThat(state()).contains(Health.State.UNKNOWN);
    assertThat(attic.store().all()).allMatch(Agreement::lost);
  }

  @Test
  void aRefusalHoldsUntilAnOwnerActs() {
    attic.followSettings(List.of(request), any -> false);
    bothHave("ASKED 1g");
    end(INCOMING);
    attic.followSettings(List.of(), any -> false);
    attic.followSettings(List.of(request), any -> false);
    bothHave("REFUSED 1g");
    attic.ask(request);
    bothHave("ASKED 1g");
    end(INCOMING);
    bothHave("REFUSED 1g");
    grant(INCOMING);
    bothHave("GRANTED 1g");
  }

  @Test
  void aSettingEndsItsAgreementAndAsksAgainButAnUnknownKeyDoesNot() {
    attic.askNow(request);
    grant(INCOMING);
    attic.followSettings(List.of(Agreement.outgoing("shelf", "cellar", "", "books")), any -> false);
    bothHave("GRANTED 1g");
    attic.followSettings(List.of(), any -> false);
    bothHave("ENDED 1g");
    attic.followSettings(List.of(request), any -> false);
    bothHave("ASKED 1g");
  }

  @Test
  void aClaimedGrantIsOnlyARequest() {
    attic.adopt(request.with(State.GRANTED));
    bothHave("ASKED 1g");
  }

  @Test
  void theEndOfAnEarlierAgreementDoesNotEndALaterOne() {
    cellar.grant(INCOMING.withNote(Agreement.DETAIL, "second"));
    attic.adopt(request.withNote(Agreement.DETAIL, "first"));
    attic.store().end(request);
    exchange.send();
    assertThat(cellar.allows("shelf", ATTIC)).isTrue();
  }

  @Test
  void aGrantThatWasImportedByNameAloneHolds() {
    cellar.grant(Agreement.incoming("shelf", "attic", "", "books").withTerms(request.terms()));
    assertThat(attic.askNow(request)).isTrue();
    bothHave("GRANTED 1g");
  }

  @Test
  void oneEndingHasAllAgreementsWithThatNodeCheckedAgain() {
    attic.askNow(request);
    attic.askNow(attic.to("cellar", "maps"));
    cellar.all().forEach(cellar::grant);
    exchange.hasNews("cellar");
    exchange.send();
    exchange.send();

    cellar.all().forEach(cellar::end);
    assertThat(exchange.deliver(request)).isTrue();
    exchange.send();

    assertThat(attic.all()).map(Agreement::state).containsExactly(State.ENDED, State.ENDED);
  }

  @Test
  void aGrantThatIsEndedOrForgottenThereIsLostUntilAnOwnerActs() {
    attic.askNow(request);
    end(INCOMING);
    bothHave("REFUSED 1g");
    assertThat(attic.all()).noneMatch(Agreement::lost);
    grant(INCOMING);
    bothHave("GRANTED 1g");

    cellar.all().forEach(cellar::remove);
    bothHave("ASKED 1g");
    assertThat(attic.all()).allMatch(Agreement::lost);
    grant(INCOMING);
    bothHave("GRANTED 1g");
    assertThat(attic.all()).noneMatch(Agreement::lost);

    end(INCOMING);
    bothHave("ENDED 1g");
    bothHave("ENDED 1g");
    assertThat(attic.all()).allMatch(Agreement::lost);
    attic.store().end(request);
    assertThat(attic.all()).noneMatch(Agreement::lost);
  }

  @Test
  void aNodeThatStartsTellsItsGuestsToCheckOnce() {
    attic.askNow(request);
    grant(INCOMING);
    cellar.update(INCOMING, it -> it.withNote(Agreement.UNSENT, ""));
    List<String> calls = new ArrayList<>();
    AgreementExchange restored =
        new AgreementExchange(
            cellar,
            this,
            confirmations,
            (node, path, body) -> {
              calls.add(node + path);
              return body;
            });

    restored.send();
    restored.hasNews("attic");
    restored.send();

    assertThat(calls).containsExactly("attic" + AgreementExchange.NEWS_PATH);
  }
}
