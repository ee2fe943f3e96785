package community.cloudy.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.alerts.Outcome;
import community.cloudy.agent.peers.AgreementConfirmations;
import community.cloudy.base.Message;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.Subject.Kind;
import community.cloudy.services.spi.SubjectStatus;
import community.cloudy.services.spi.peer.Agreement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HealthReportTest {
  private static final Instant NOW = Instant.EPOCH;

  private static Finding failing(String subject, String... needs) {
    return Finding.of(Issue.failing(subject, Message.uncoded("broken"), NOW))
        .needing(Stream.of(needs).map(Subject::parse).toList());
  }

  private static Check check(String name, Finding... findings) {
    return Check.ofFaults(name, NOW, () -> List.of(findings));
  }

  private static HealthReport report(Check... checks) {
    return new HealthReport(List.of(checks), List.of(), List.of(), List.of());
  }

  private static Outcome outcome(String subject, String check, Check... checks) {
    return report(checks).forAlerts().outcome().apply(subject, check);
  }

  @Test
  void aChainOfFailuresIsOneIssueAndHidesNoOther() {
    HealthReport report =
        report(
            check(
                "service",
                failing("service wiki", "stack wiki"),
                failing("service shop", "stack shop")),
            check("stack", failing("stack wiki", "disk /srv"), failing("disk /srv")));

    assertThat(report.issues()).map(Finding::name).containsExactly("service shop", "disk /srv");
    assertThat(report.fails(Kind.STACK.of("wiki"))).as("for its metric").isTrue();
    assertThat(report.forAlerts().outcome().apply("stack wiki", "stack"))
        .isEqualTo(Outcome.UNRESOLVED);
  }

  @Test
  void aCheckThatThrowsKeepsItsOwnAlertsOnly() {
    Check thrown =
        Check.run(
            "backup",
            NOW,
            () -> {
              throw new IllegalStateException();
            });

    assertThat(report(thrown).issues()).map(Finding::code).containsExactly("check-failed");
    assertThat(outcome("backup wiki", "backup", thrown, check("box")))
        .isEqualTo(Outcome.UNRESOLVED);
    assertThat(outcome("backup wiki", "", thrown, check("box"))).isEqualTo(Outcome.UNRESOLVED);
    assertThat(outcome("disk sda", "box", thrown, check("box"))).isEqualTo(Outcome.PASSES);
  }

  @Test
  void silenceIsNoRecoveryWhileADependencyFailsOrTheModuleIsOff() {
    Check graphs = check("module graphs").needing(Subject.NETWORK);

    assertThat(outcome("device mast", graphs.name(), graphs, check("network", failing("network"))))
        .isEqualTo(Outcome.UNRESOLVED);
    assertThat(outcome("device mast", graphs.name(), check("network"))).isEqualTo(Outcome.REMOVED);
    assertThat(outcome("device mast", graphs.name(), graphs)).isEqualTo(Outcome.PASSES);
  }

  @Test
  void lostAgreementsAreOneIssueThatOnlyANewGrantResolves() {
    Agreement asked =
        Agreement.outgoing("watch", "cellar", "k", "").withNote(Agreement.REQUEST_ID, "1");
    Agreement granted = asked.with(Agreement.State.GRANTED);
    Agreement copies =
        Agreement.outgoing("copies", "cellar", "k", "").with(Agreement.State.GRANTED);
    assertThat(
            report(
                    agreements(
                        granted.answered(Agreement.State.ASKED),
                        copies.answered(Agreement.State.ENDED)))
                .issues())
        .map(Finding::name)
        .containsExactly("agreements cellar");
    assertThat(List.of(asked, asked.with(Agreement.State.ENDED), granted))
        .map(it -> outcome("agreements cellar", "agreements", agreements(it)))
        .containsExactly(Outcome.UNRESOLVED, Outcome.REMOVED, Outcome.PASSES);
  }

  private static Check agreements(Agreement... all) {
    AgreementConfirmations confirmations = new AgreementConfirmations(() -> NOW, () -> 0);
    confirmations.expect(List.of(all));
    Stream.of(all).forEach(it -> confirmations.answered(it, it));
    return new AgreementFindings(() -> List.of(all), confirmations).check(NOW);
  }

  @Test
  void anAlertEndsAsRecoveredOnlyByAFreshResult() {
    AtomicLong nanos = new AtomicLong();
    ProbeResults zones = new ProbeResults(Kind.ZONE, Duration.ZERO, 1, () -> NOW, nanos::get);
    Supplier<Outcome> outcome =
        () ->
            outcome(
                "zone a",
                "module bind",
                Check.of("module bind", NOW, List.of())
                    .listing(
                        zones.statuses().stream().map(it -> Finding.of(it, Map.of())).toList()));

    assertThat(outcome.get()).isEqualTo(Outcome.REMOVED);
    zones.expect(List.of("a"));
    assertThat(outcome.get()).as("after a start").isEqualTo(Outcome.UNRESOLVED);
    nanos.addAndGet(SubjectStatus.GRACE.toNanos());
    assertThat(outcome.get()).as("with its warning").isEqualTo(Outcome.UNRESOLVED);
    zones.ok("a", Message.EMPTY);
    assertThat(outcome.get()).isEqualTo(Outcome.PASSES);
  }

  @Test
  void aDamagedFileIsOneIssueForAllPartsThatReadIt() {
    Message unread = Message.of("state-closed", "/var/lib/cloudy/services/agreements.json");
    HealthReport report =
        report(
            check("peers", Finding.of(Issue.warning("peers", unread, NOW))),
            check("module watch", Finding.of(Issue.failing("module watch", unread, NOW))),
            check("module bind", failing("module bind")),
            check(
                "state", Finding.of(Issue.failing("state services/agreements.json", unread, NOW))));

    assertThat(report.issues())
        .map(Finding::name)
        .containsExactly("module bind", "state services/agreements.json");
  }

  @Test
  void aMissingDiskExplainsOnlyAModulesFoldersOnIt() {
    Finding[] folders =
        Stream.of("/mnt/d1/photos", "/mnt/d10/books")
            .map(
                it ->
                    Finding.of(
                        Issue.failing("folder " + it, Message.of("input-missing", it), NOW),
                        Map.of("module", "syncthing")))
            .toArray(Finding[]::new);

    assertThat(
            report(check("module syncthing", folders), check("stack", failing("disk /mnt/d1")))
                .issues())
        .map(Finding::name)
        .containsExactly("folder /mnt/d10/books", "disk /mnt/d1");
  }
}
