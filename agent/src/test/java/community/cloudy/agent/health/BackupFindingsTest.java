package community.cloudy.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.base.Message;
import community.cloudy.containers.backup.Coverage;
import community.cloudy.containers.backup.Retention;
import community.cloudy.containers.backup.Schedule;
import community.cloudy.containers.backup.Schedules;
import community.cloudy.services.spi.StopsProbe;
import community.cloudy.services.spi.Subject.Kind;
import community.cloudy.services.spi.restore.OffSite;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each piece of evidence is taken from an app that would come back. */
final class BackupFindingsTest {
  private static final Instant NOW = Instant.parse("2026-03-20T09:00:00Z");
  private static final Instant NIGHT = Instant.parse("2026-03-20T03:40:00Z");
  private static final Instant OLD = NOW.minus(Duration.ofDays(80));

  private static final class App {
    String problem = "";
    Optional<Instant> last = Optional.of(NIGHT);
    Optional<Schedules.Unsaved> unsaved = Optional.empty();
    Coverage.State places = new Coverage.State(false, Set.of(), Set.of(), Map.of());
    Optional<Schedules.Loss> loss = Optional.empty();
    Optional<Instant> made = Optional.of(NIGHT);
    Optional<Message> obstacle = Optional.empty();
    Optional<DayOfWeek> day = Optional.empty();
    List<String> leftOut = List.of();
    boolean damaged;
    boolean exceedsCopy;
    boolean lacksNode;
    List<String> images = List.of();
    Optional<Instant> read = Optional.of(NIGHT);
    Optional<Instant> copied = Optional.of(NIGHT);
    Optional<OffSite.Tested> test = Optional.of(new OffSite.Tested(NIGHT, ""));
    Optional<Instant> sheet = Optional.of(OLD);
  }

  private static Verdict verdict(String stack, Consumer<App> change) {
    App app = new App();
    change.accept(app);
    Schedule schedule = new Schedule(stack, app.day, LocalTime.of(3, 40), OLD, Retention.USUAL);
    return new Verdict(
        stack,
        Optional.of(new Schedules.Entry(schedule, app.last, app.problem, true)),
        app.unsaved,
        app.places,
        app.obstacle,
        app.loss,
        app.made.map(
            it -> new Verdict.Local(it, app.damaged, app.read, app.leftOut, app.exceedsCopy)),
        app.copied.map(it -> new OffSite.Held("cellar", "", it)),
        app.lacksNode,
        app.images,
        app.test,
        app.sheet,
        NOW);
  }

  private static void lacks(String code, Consumer<App> change) {
    Verdict verdict = verdict("photos", change);
    Finding found = verdict.finding();
    assertThat(found.code()).isEqualTo(code);
    assertThat(found.state()).isNotEqualTo(Finding.State.OK);
    assertThat(found.text().toString()).doesNotContain("{");
    assertThat(OwnFigures.comeBack(List.of(verdict))).containsEntry("photos", 0L);
  }

  private static List<String> said(Verdict... verdicts) {
    return BackupFindings.grouped(List.of(verdicts)).stream()
        .map(it -> it.evidence().toString())
        .toList();
  }

  @Test
  void aReasonOfSeveralLinesIsShownOnOne() {
    assertThat(said(verdict("photos", app -> app.problem = "no\nroom")).get(0)).contains("no room");
  }

  @Test
  @StopsProbe(Kind.BACKUP)
  void noAppComesBackWithoutEachPieceOfEvidence() {
    assertThat(verdict("photos", app -> {}).comesBack()).isTrue();
    lacks(
        "backup-loss",
        app -> app.loss = Optional.of(new Schedules.Loss(List.of("pics"), "id", NIGHT, false)));
    lacks("module-alert", app -> app.obstacle = Optional.of(Message.uncoded("db:/data")));
    lacks("backup-missed", app -> app.problem = "no room");
    lacks("backup-damaged", app -> app.damaged = true);
    lacks(
        "backup-test-failed", app -> app.test = Optional.of(new OffSite.Tested(NIGHT, "it ended")));
    lacks(
        "backup-places-open",
        app -> app.places = new Coverage.State(true, Set.of(), Set.of(), Map.of("/srv", 1L)));
    lacks(
        "backup-places-missing",
        app -> app.places = new Coverage.State(false, Set.of(), Set.of(), Map.of("/srv", 1L)));
    lacks("backup-gone", app -> app.made = Optional.empty());
    lacks("backups-due", app -> app.last = app.made = Optional.empty());
    lacks("backup-late", app -> app.made = Optional.of(OLD));
    lacks("backups-only-here", app -> app.copied = Optional.empty());
    lacks("backup-sheet", app -> app.sheet = Optional.empty());
    lacks("backup-copy-old", app -> app.copied = Optional.of(OLD));
    lacks("backup-copy-old", app -> app.exceedsCopy = true);
    lacks("backup-no-node", app -> app.lacksNode = true);
    lacks("backup-images", app -> app.images = List.of("photos:release"));
    lacks("backups-unread", app -> app.read = Optional.of(OLD));
    lacks("backups-untested", app -> app.test = Optional.of(new OffSite.Tested(OLD, "")));
  }

  @Test
  void aKillIsAWarningThatNamesTheService() {
    Finding found = BackupFindings.killed("photos", List.of("db")).orElseThrow();
    assertThat(found.state()).isEqualTo(Finding.State.WARNING);
    assertThat(found.evidence().toString()).contains("killed", "db");
    assertThat(BackupFindings.killed("photos", List.of())).isEmpty();
  }

  @Test
  void severalAreAsOfTheOldestAndWhatIsDeclinedIsNamed() {
    assertThat(
            said(
                verdict(
                    "films",
                    app ->
                        app.places =
                            new Coverage.State(false, Set.of("/srv/films"), Set.of(), Map.of())),
                verdict("wiki", app -> app.copied = Optional.of(NIGHT.minusSeconds(60)))))
        .containsExactly(
            "could be restored on a new box, as of 2026-03-20T03:39:00Z: films, wiki",
            "left out of backups on purpose: /srv/films");
  }

  @Test
  void asksAboutSomeAndWarnsOfOthersWithoutABackup() {
    assertThat(
            said(
                Stream.of(
                        new Schedules.Unsaved("photos", 3L << 30, true),
                        new Schedules.Unsaved("radio", 1, false),
                        new Schedules.Unsaved("wiki", -1, true))
                    .map(it -> verdict(it.stack(), app -> app.unsaved = Optional.of(it)))
                    .toArray(Verdict[]::new)))
        .containsExactly(
            "not backed up automatically yet: photos, wiki, at least 3072 MiB",
            "automatic backups are turned off for: radio");
  }

  private static List<String> withUnsavedFolder(Consumer<App> change) {
    Verdict verdict =
        verdict(
            "photos",
            change.andThen(
                app ->
                    app.places = new Coverage.State(true, Set.of(), Set.of(), Map.of("/srv", 1L))));
    return BackupFindings.grouped(List.of(verdict)).stream().map(it -> it.code()).toList();
  }

  @Test
  void anUnsavedHostFolderHidesNoOtherGap() {
    assertThat(withUnsavedFolder(app -> app.made = Optional.of(OLD)))
        .containsExactly("backup-late", "backup-places-open");
    assertThat(withUnsavedFolder(app -> app.made = Optional.empty()))
        .containsExactly("backup-gone", "backup-places-open");
    assertThat(withUnsavedFolder(app -> app.copied = Optional.of(OLD)))
        .containsExactly("backup-places-open", "backup-copy-old");
    assertThat(withUnsavedFolder(app -> {})).containsExactly("backup-places-open");
  }

  @Test
  void threeDaysAreLateForANightlyBackupButNotForAWeeklyOne() {
    Consumer<App> older = app -> app.made = Optional.of(NOW.minus(Duration.ofDays(3)));
    lacks("backup-late", older);
    assertThat(
            verdict("photos", older.andThen(app -> app.day = Optional.of(DayOfWeek.TUESDAY)))
                .comesBack())
        .isTrue();
  }

  @Test
  void anUnsavedFolderIsGraverThanAFirstBackupThatIsDue() {
    lacks(
        "backup-places-open",
        app -> {
          app.last = app.made = Optional.empty();
          app.places = new Coverage.State(true, Set.of(), Set.of(), Map.of("/srv", 1L));
        });
  }

  @Test
  void aMissingFolderHasItsSizeAndIsNotLeftOutOnPurpose() {
    Verdict verdict =
        verdict(
            "photos",
            app -> {
              app.leftOut = List.of("the volume cache", "/srv", "the image shop:1");
              app.places = new Coverage.State(false, Set.of(), Set.of(), Map.of("/srv", 5L << 20));
            });
    assertThat(verdict.leftOut()).containsExactly("cache");
    assertThat(verdict.finding().seen()).containsEntry("size", "5");
  }
}
