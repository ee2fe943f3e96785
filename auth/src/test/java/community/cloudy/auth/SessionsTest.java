package community.cloudy.auth;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.auth.Sessions.Limits;
import community.cloudy.auth.Sessions.Opened;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SessionsTest {
  private static final Person MARIA = person("maria");
  private final ManualClock clock = new ManualClock();
  @TempDir private Path folder;
  private Sessions sessions;

  @BeforeEach
  void open() {
    sessions = open(clock);
  }

  private Sessions open(ManualClock running) {
    return Sessions.open(
        folder.resolve("sessions"),
        new Limits(Duration.ofHours(1), Duration.ofHours(12), 3, 5),
        clock,
        running,
        new SecureRandom());
  }

  private static Person person(String login) {
    return new Person(login, login, Role.VIEWER, Person.Means.LDAP_OFFLINE);
  }

  private Secret remembered() {
    Secret id =
        sessions.open(new Person("pau", "Pau", Role.GUEST, Person.Means.LOCAL), "10.1.2.3").id();
    sessions.remember(id, "Firefox");
    return id;
  }

  @Test
  void aRememberedDeviceOpensOnlyAppsAfterAPowerCutAndForNinetyDays() {
    Secret id = remembered();
    clock.advance(Duration.ofDays(89));
    sessions = open(clock);

    assertThat(sessions.findForApps(id)).isPresent();
    assertThat(sessions.find(id)).isEmpty();
    clock.advance(Duration.ofDays(1));
    assertThat(sessions.findForApps(id)).isEmpty();
  }

  @Test
  void whateverEndsASessionForgetsItsDeviceForGood() {
    List<Consumer<Secret>> endings =
        List.of(
            id -> sessions.close(id),
            id -> sessions.closeAll("pau"),
            id -> sessions.closeDevice(remembered()),
            id -> sessions.closeOthers(remembered()),
            id -> sessions.remembered().forEach(it -> sessions.forget("pau", it.device())),
            id -> sessions.openAfter(Optional.of(id), MARIA, "10.1.2.3"));
    for (Consumer<Secret> ending : endings) {
      Secret id = remembered();
      clock.advance(Duration.ofDays(1));

      ending.accept(id);

      assertThat(sessions.findForApps(id)).isEmpty();
      assertThat(open(clock).findForApps(id)).isEmpty();
    }
  }

  @Test
  void aLoginThatTheDirectoryHasNotConfirmedIsNotRemembered() {
    sessions.remember(sessions.open(person("pau"), "10.1.2.3").id(), "Firefox");

    assertThat(sessions.remembered()).isEmpty();
  }

  @Test
  void aBrowserIsSignedOutAtItsOtherAddressesAlsoAfterItsUpdateAndARestart() {
    Secret ipv4 = sessions.open(MARIA, "10.1.2.3").id();
    Secret ipv6 = sessions.open(MARIA, "fd00::3").id();
    Secret phone = sessions.open(MARIA, "fd00::4").id();
    sessions.setBrowser(ipv4, "Chrome/141.0 Safari");
    sessions.setBrowser(ipv6, "Chrome/140.0 Safari");
    sessions.setBrowser(phone, "Chrome/141.0 Mobile Safari");
    sessions.close();
    sessions = open(clock);

    sessions.closeDevice(ipv4);

    assertThat(List.of(ipv4, ipv6, phone)).filteredOn(sessions::isOpen).containsExactly(phone);
  }

  @Test
  void leavingADeviceEndsOnlyThatPersonsSessionsThere() {
    Opened apps = sessions.open(MARIA, "10.1.2.3");
    Opened dashboard = sessions.open(MARIA, "10.1.2.3");
    Opened phone = sessions.open(MARIA, "10.1.2.4");
    Opened other = sessions.open(person("joan"), "10.1.2.3");

    sessions.closeDevice(apps.id());

    assertThat(Stream.of(apps, dashboard, phone, other).map(it -> sessions.isOpen(it.id())))
        .containsExactly(false, false, true, true);
  }

  @Test
  void knowsWhoIsLoggedInAndHow() {
    Opened opened = sessions.open(MARIA, "10.1.2.3");

    assertThat(opened.id().revealText()).hasSize(43);
    assertThat(sessions.find(opened.id()).orElseThrow().person()).isEqualTo(MARIA);
    assertThat(sessions.find(Secret.of("x"))).isEmpty();
    assertThat(sessions.find(Secret.of(""))).isEmpty();
  }

  @Test
  void tellsWhenSomebodyEndsSessions() {
    AtomicInteger told = new AtomicInteger();
    Runnable end = sessions.onClose(told::incrementAndGet);
    Opened first = sessions.open(MARIA, "10.1.2.3");
    sessions.open(MARIA, "10.1.2.4");
    sessions.close(first.id());
    assertThat(told).hasValue(1);
    sessions.close(first.id());
    assertThat(told).hasValue(1);
    sessions.closeAll("maria");
    assertThat(told).hasValue(2);
    end.run();
    sessions.close(sessions.open(MARIA, "10.1.2.3").id());
    assertThat(told).hasValue(2);
  }

  @Test
  void whoLogsInAgainKeepsTheirSessionAndEndsAnothers() {
    Opened first = sessions.open(MARIA, "10.1.2.3");
    clock.advance(Duration.ofMinutes(50));

    Opened again = sessions.openAfter(Optional.of(first.id()), MARIA, "10.1.2.4");
    assertThat(again.id()).isEqualTo(first.id());
    assertThat(sessions.list()).singleElement().extracting("from").isEqualTo("10.1.2.4");
    clock.advance(Duration.ofMinutes(50));
    assertThat(sessions.isOpen(again.id())).isTrue();

    Opened other = sessions.openAfter(Optional.of(again.id()), person("joan"), "10.1.2.4");
    assertThat(sessions.list()).singleElement().extracting("person.login").isEqualTo("joan");
    assertThat(other.id()).isNotEqualTo(again.id());

    Secret unknown = Secret.of("given by somebody else");
    assertThat(sessions.openAfter(Optional.of(unknown), MARIA, "").id()).isNotEqualTo(unknown);
  }

  @Test
  void showsNobodyTheId() {
    Opened opened = sessions.open(MARIA, "10.1.2.3");

    assertThat(opened.toString()).doesNotContain(opened.id().revealText());
    assertThat(sessions.list().toString()).doesNotContain(opened.id().revealText());
  }

  @Test
  void goesOnAfterAnOrderlyRestartAndForgetsWhoeverLeft() throws IOException {
    Secret kept = sessions.open(MARIA, "10.1.2.3").id();
    Secret left = sessions.open(person("joan"), "::1").id();
    sessions.close(left);
    List<Sessions.Session> before = sessions.list();

    sessions.close();
    assertThat(Files.readString(folder.resolve("sessions"))).doesNotContain(kept.revealText());
    open();

    assertThat(sessions.list()).isEqualTo(before);
    assertThat(sessions.isOpen(kept)).isTrue();
    assertThat(sessions.isOpen(left)).isFalse();
  }

  @Test
  void readsFilesWithTheShorterLinesOfEarlierReleases() throws IOException {
    Secret id = sessions.open(MARIA, "10.1.2.3").id();
    sessions.close();
    Path file = folder.resolve("sessions");
    Files.writeString(file, Files.readString(file).replace("::\n", "\n"));
    open();

    assertThat(sessions.find(id).map(Sessions.Session::person)).contains(MARIA);
  }

  @Test
  void endsWithACrash() {
    sessions.open(MARIA, "10.1.2.3");
    sessions.close();
    open();

    open();

    assertThat(sessions.list()).isEmpty();
  }

  @Test
  void stopsAndStartsOnADiskThatTakesNothing() throws IOException {
    sessions.open(MARIA, "10.1.2.3");
    Files.createDirectories(folder.resolve("sessions").resolve("in the way"));

    sessions.close();
    open();

    assertThat(sessions.list()).isEmpty();
  }

  @Test
  void damageLetsNobodyInAndStopsNothing() throws IOException {
    Files.writeString(folder.resolve("sessions"), "not a session\n");

    open();

    assertThat(sessions.list()).isEmpty();
    assertThat(folder.resolve("sessions")).doesNotExist();
  }

  @Test
  void endsWhenIdle() {
    Secret id = sessions.open(MARIA, "").id();
    for (int i = 0; i < 5; i++) {
      clock.advance(Duration.ofMinutes(59));
      assertThat(sessions.find(id)).isPresent();
    }

    clock.advance(Duration.ofMinutes(60));
    assertThat(sessions.find(id)).isEmpty();
    assertThat(sessions.list()).isEmpty();
  }

  @Test
  void endsAfterItsTimeHoweverBusy() {
    Secret id = sessions.open(MARIA, "").id();
    for (int i = 0; i < 23; i++) {
      clock.advance(Duration.ofMinutes(30));
      assertThat(sessions.find(id)).isPresent();
    }

    clock.advance(Duration.ofMinutes(30));
    assertThat(sessions.find(id)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {-24 * 365, -1, 1, 8 * 365})
  void goesOnWhateverTheClockIsSetTo(int days) {
    ManualClock running = new ManualClock();
    sessions = open(running);
    Secret id = sessions.open(MARIA, "").id();

    clock.advance(Duration.ofDays(days));
    assertThat(sessions.find(id).orElseThrow().opened()).isEqualTo(clock.instant());
    sessions.close();
    sessions = open(running);
    assertThat(sessions.isOpen(id)).isTrue();
    running.advance(Duration.ofHours(1));
    assertThat(sessions.isOpen(id)).isFalse();
  }

  @Test
  void goesOnNoLongerForAClockThatWasAheadAtTheEnd() {
    ManualClock running = new ManualClock();
    sessions = open(running);
    clock.advance(Duration.ofDays(100));
    Secret id = sessions.open(MARIA, "").id();
    sessions.close();

    clock.advance(Duration.ofDays(-100));
    sessions = open(running);
    assertThat(sessions.isOpen(id)).isTrue();
    running.advance(Duration.ofHours(1));
    assertThat(sessions.isOpen(id)).isFalse();
  }

  @Test
  void logsOutOneOrAllOfAPerson() {
    Secret one = sessions.open(MARIA, "").id();
    Secret two = sessions.open(MARIA, "").id();
    Secret other = sessions.open(person("joan"), "").id();

    assertThat(sessions.close(one)).isTrue();
    assertThat(sessions.close(one)).isFalse();
    sessions.open(MARIA, "");
    assertThat(sessions.closeAll("maria")).isEqualTo(2);
    assertThat(sessions.find(two)).isEmpty();
    assertThat(sessions.find(other)).isPresent();
  }

  @Test
  void makesRoomByEndingTheLeastRecentlyUsedOfThePerson() {
    Secret other = sessions.open(person("joan"), "").id();
    clock.advance(Duration.ofMinutes(1));
    Secret first = sessions.open(MARIA, "").id();
    clock.advance(Duration.ofMinutes(1));
    Secret second = sessions.open(MARIA, "").id();
    Secret third = sessions.open(MARIA, "").id();
    clock.advance(Duration.ofMinutes(1));
    sessions.find(first);

    sessions.open(MARIA, "");
    assertThat(sessions.find(second)).isEmpty();
    assertThat(sessions.find(first)).isPresent();
    assertThat(sessions.find(third)).isPresent();
    assertThat(sessions.find(other)).isPresent();
  }

  @Test
  void isBoundedInAll() {
    for (int i = 0; i < 50; i++) {
      sessions.open(person("p" + i), "");
    }

    assertThat(sessions.list()).hasSize(5);
  }

  @Test
  void knowsItsOwnCsrfTokenAlone() {
    Opened one = sessions.open(MARIA, "");
    Opened two = sessions.open(MARIA, "");

    assertThat(Sessions.csrfMatches(one.id(), one.csrf())).isTrue();
    assertThat(Sessions.csrfMatches(one.id(), two.csrf())).isFalse();
    assertThat(Sessions.csrfMatches(one.id(), "")).isFalse();
    assertThat(one.csrf()).doesNotContain(one.id().revealText());
  }
}
