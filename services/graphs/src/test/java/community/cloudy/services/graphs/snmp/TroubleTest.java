package community.cloudy.services.graphs.snmp;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.graphs.incident.Incident;
import community.cloudy.services.graphs.link.Link;
import community.cloudy.services.graphs.link.Spell;
import community.cloudy.services.graphs.link.Trouble;
import community.cloudy.services.graphs.model.Sample;
import community.cloudy.services.graphs.store.FileName;
import community.cloudy.services.spi.Issue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snmp4j.smi.Counter32;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;

/** What an operator is shown and told, from the devices' answers on. */
final class TroubleTest {
  private static final double FULL = 11e6;

  @TempDir private Path folder;
  private TimeLapse lapse;

  @BeforeEach
  void open() throws IOException {
    lapse = new TimeLapse(folder);
  }

  @AfterEach
  void close() throws IOException {
    lapse.close();
  }

  private Map<String, String> alerts() {
    Map<String, String> alerts = new TreeMap<>();
    lapse.incidents.issues().stream()
        .filter(it -> it.severity() == Issue.Severity.FAILING)
        .forEach(it -> alerts.put(it.subject(), it.evidence().toString()));
    return alerts;
  }

  private Set<String> told() {
    return alerts().keySet();
  }

  private Link link(String device, String port) {
    return lapse.links().stream()
        .filter(it -> it.device().id().equals(device) && it.name().equals(port))
        .findFirst()
        .orElseThrow();
  }

  /** A router, a mast at its first port, and twelve homes at the mast's second. */
  private List<TimeLapse.Box> mastWithHomes() throws IOException {
    TimeLapse.Box router = lapse.add("router");
    router.wire("to-mast").carries(1e5);
    TimeLapse.Box mast = lapse.add("mast");
    mast.wire("up").carries(1e5);
    mast.wire("down").carries(1e5);
    router.hears(mast, 1);
    mast.hears(router, 1);
    List<TimeLapse.Box> all = new ArrayList<>(List.of(mast));
    for (int i = 10; i < 22; i++) {
      TimeLapse.Box home = lapse.add("home" + i);
      mast.hears(home, 2);
      all.add(home);
    }
    lapse.rounds(3);
    return all;
  }

  @Test
  void aMastWithTwelveBehindItIsOneAlertAlsoOverARestart() throws IOException {
    List<TimeLapse.Box> all = mastWithHomes();

    all.forEach(box -> box.off = true);
    lapse.rounds(3);

    assertThat(alerts())
        .containsExactly(
            entry(
                "device mast",
                "10.0.0.2 does not answer. Devices behind it: home10, home11, home12 and 9 more."));
    lapse.restart();
    assertThat(told()).containsExactly("device mast");
    lapse.rounds(6);
    assertThat(told()).containsExactly("device mast");
    assertThat(lapse.incidents.outage(link("home15", "")).flatMap(Incident::behind))
        .contains("mast");

    all.forEach(box -> box.off = false);
    lapse.rounds(1);

    assertThat(told()).isEmpty();
    assertThat(lapse.incidents.outages())
        .filteredOn(it -> it.cause().isEmpty())
        .singleElement()
        .satisfies(
            outage -> {
              assertThat(outage.device()).isEqualTo("mast");
              assertThat(outage.to() - outage.from()).isEqualTo(9 * 300);
              assertThat(lapse.incidents.outages()).filteredOn(outage::explains).hasSize(12);
            });
  }

  @Test
  void aHomeThatStaysDownAfterItsMastIsBackIsToldThen() throws IOException {
    List<TimeLapse.Box> all = mastWithHomes();
    all.forEach(box -> box.off = true);
    lapse.rounds(3);

    all.forEach(box -> box.off = box == lapse.box("home13"));
    lapse.rounds(1);
    assertThat(told()).as("it may be starting").isEmpty();
    lapse.rounds(2);

    assertThat(told()).containsExactly("device home13");
  }

  @Test
  void aHomeThatWasDownBeforeIsNotSaidToWorkWhenItsMastFails() throws IOException {
    List<TimeLapse.Box> all = mastWithHomes();
    lapse.box("home13").off = true;
    lapse.rounds(9);

    all.forEach(box -> box.off = true);
    lapse.rounds(3);

    assertThat(told()).containsExactly("device home13", "device mast");
  }

  @Test
  void aDeviceThatIsRemovedOrMutedHasNotRecovered() throws IOException {
    mastWithHomes();
    List<String> homes = List.of("home13", "home14", "home15");
    homes.forEach(id -> lapse.box(id).off = true);
    lapse.rounds(9);
    assertThat(told()).hasSize(3);

    lapse.remove("home13");
    lapse.alerted = id -> !id.equals("home14");
    lapse.box("home15").off = false;
    lapse.rounds(1);
    assertThat(told()).isEmpty();
    assertThat(homes)
        .filteredOn(id -> lapse.incidents.isDropped("device " + id))
        .containsExactly("home13", "home14");

    lapse.alerted = id -> true;
    lapse.rounds(3);
    assertThat(lapse.incidents.isDropped("device home14")).isFalse();
  }

  @Test
  void oneRoundWithoutAnAnswerIsLoggedAndTellsNobody() throws IOException {
    mastWithHomes();

    lapse.box("home13").off = true;
    lapse.rounds(1);
    assertThat(told()).isEmpty();
    lapse.box("home13").off = false;
    lapse.rounds(1);

    assertThat(told()).isEmpty();
    assertThat(lapse.incidents.outages()).extracting(Incident::device).containsExactly("home13");
  }

  @Test
  void whenNothingAnswersThisNodeIsCutOff() throws IOException {
    List<TimeLapse.Box> all = List.of(lapse.add("a"), lapse.add("b"), lapse.add("c"));
    lapse.rounds(2);

    all.forEach(box -> box.off = true);
    lapse.rounds(4);
    assertThat(told()).containsExactly("the route to the devices");
    all.forEach(box -> box.off = false);
    lapse.rounds(1);

    assertThat(told()).isEmpty();
    assertThat(lapse.incidents.outages())
        .extracting(Incident::device)
        .containsExactly(Incident.ALL);
  }

  @Test
  void whatAPersonPutsBehindAnotherIsNotToldAndACauseOfOnesOwnDeviceIs() throws IOException {
    lapse.add("router");
    List<TimeLapse.Box> all =
        List.of(lapse.add("tower"), lapse.add("relay"), lapse.add("mine"), lapse.add("theirs"));
    lapse.behind.putAll(Map.of("mine", "relay", "relay", "tower"));
    lapse.alerted = "mine"::equals;
    lapse.rounds(2);

    all.forEach(box -> box.off = true);
    lapse.rounds(3);

    assertThat(told()).containsExactly("device tower");
  }

  @Test
  void aDeviceThatAnswersPingsButNotSnmpIsAWarningAlsoAfterARestart() throws IOException {
    TimeLapse.Box mast = lapse.add("mast");
    mast.wire("up").carries(1e5);
    lapse.rounds(2);
    mast.loses = () -> true;
    lapse.rounds(1);
    assertThat(lapse.incidents.issues()).isEmpty();

    for (int start = 0; start < 2; start++) {
      lapse.rounds(2);
      assertThat(lapse.incidents.issues())
          .singleElement()
          .asString()
          .contains("devices-not-polled", "WARNING", "(1): mast");
      lapse.restart();
    }

    mast.loses = () -> false;
    lapse.rounds(1);
    assertThat(lapse.incidents.issues()).isEmpty();
  }

  @Test
  void aDeviceThatNeverAnsweredDoesNotGoDown() throws IOException {
    lapse.add("router");
    lapse.add("planned").off = true;

    lapse.rounds(12);

    assertThat(link("planned", "").troubles()).containsExactly(Trouble.DOWN);
    assertThat(told()).isEmpty();
    assertThat(lapse.incidents.outages()).isEmpty();
  }

  @Test
  void aLinkIsFullSinceTenPastSevenOnTheThirdEvening() throws IOException {
    TimeLapse.Wire wire = lapse.add("mast").wire("up");
    wire.rate =
        () -> {
          Duration time = Duration.between(TimeLapse.BEGIN, lapse.now);
          long minute = time.toMinutes() % 1440;
          boolean isEvening = minute >= 19 * 60 + 10 && minute < 22 * 60;
          boolean isMorning = minute >= 7 * 60 && minute < 8 * 60;
          return (isEvening && time.toDays() % 3 == 0) || (isMorning && time.toDays() == 4)
              ? FULL
              : 4e6;
        };

    lapse.pass(Duration.ofDays(6).plusHours(20));

    Link link = link("mast", "up");
    assertThat(link.troubles()).containsExactly(Trouble.BUSY);
    assertThat(lapse.spells().of(link, Trouble.BUSY))
        .contains(new Spell(Instant.parse("2026-03-08T19:10:00Z"), 3));
  }

  @Test
  void anOutageOfDaysIsKnownFromItsBegin() throws IOException {
    lapse.add("router");
    TimeLapse.Box mast = lapse.add("mast");
    lapse.pass(Duration.ofHours(10));

    mast.off = true;
    lapse.pass(Duration.ofDays(4));

    assertThat(lapse.spells().of(link("mast", ""), Trouble.DOWN))
        .contains(new Spell(Instant.parse("2026-03-02T10:00:00Z"), 1));
  }

  @Test
  void aFullLinkIsToldOnceForBothEndsAfterAQuarterOfAnHourAndIsOverAfterAnHour()
      throws IOException {
    mastWithHomes();
    List<TimeLapse.Wire> ends =
        List.of(lapse.box("router").wires.get(0), lapse.box("mast").wires.get(0));

    ends.forEach(end -> end.carries(FULL));
    lapse.rounds(3);
    assertThat(told()).isEmpty();
    lapse.rounds(3);
    assertThat(alerts())
        .containsExactly(
            entry(
                "the capacity of to-mast of router",
                "it is at 88 % of its capacity. See who uses it: cloudy graphs users router 0"));
    ends.forEach(end -> end.carries(1e5));
    lapse.rounds(11);
    assertThat(told()).as("it may fill again").hasSize(1);
    lapse.rounds(4);

    assertThat(told()).isEmpty();
  }

  @Test
  void aLinkThatAlwaysCarriedIsCutWhenItIsSilentAndADeskThatIsOffAtNightIsNot() throws IOException {
    TimeLapse.Box box = lapse.add("switch");
    TimeLapse.Wire uplink = box.wire("uplink").carries(5e4);
    box.wire("desk").rate = () -> lapse.now.getEpochSecond() / 3600 % 24 < 8 ? 5e4 : 0;
    box.wire("spare");
    lapse.pass(Duration.ofDays(4).plusHours(9));
    assertThat(told()).isEmpty();

    uplink.carries(0);
    Instant cut = lapse.now;
    lapse.rounds(6);

    assertThat(told()).containsExactly("link uplink of switch");
    assertThat(lapse.spells().of(link("switch", "uplink"), Trouble.CUT).orElseThrow().since())
        .isBetween(cut, cut.plus(TimeLapse.ROUND));
    uplink.carries(5e4);
    lapse.rounds(2);
    assertThat(told()).isEmpty();
    assertThat(lapse.incidents.outages()).extracting(Incident::name).containsExactly("uplink");
  }

  @Test
  void aSignalThatFadesIsTold() throws IOException {
    TimeLapse.Box box = lapse.add("dish");
    box.wire("wlan1").carries(1e5);

    for (int day = 0; day < 20; day++) {
      box.agent.objects.put(
          new OID("1.3.6.1.4.1.14988.1.1.1.1.1.4.1"), new Integer32(-50 - day / 2));
      lapse.pass(Duration.ofDays(1));
    }

    assertThat(told()).containsExactly("the signal of wlan1 of dish");
  }

  @Test
  void aBadCableIsFoundWithinAnHourAndSoundPortsGetNoFile() throws IOException {
    TimeLapse.Box box = lapse.add("switch");
    TimeLapse.Wire bad = box.wire("bad").carries(1e6);
    box.wire("sound").carries(1e6).errors = 7000;
    lapse.pass(Duration.ofHours(3));
    assertThat(link("switch", "bad").troubles()).isEmpty();

    bad.errorsASecond = 5;
    lapse.rounds(FaultMeter.SELDOM + 2);

    assertThat(link("switch", "bad").troubles()).containsExactly(Trouble.ERRORS);
    assertThat(link("switch", "bad").now().faults().map(Sample.Faults::errors)).contains(5.0);
    assertThat(lapse.store.list("switch"))
        .extracting(FileName::file)
        .filteredOn(name -> name.contains("errs"))
        .containsExactly("switch-0_errs.rrd");
    bad.errorsASecond = 0;
    lapse.rounds(2);
    assertThat(link("switch", "bad").troubles()).isEmpty();
  }

  @Test
  void theErrorsOfAnotherDeviceAtTheAddressAreNoBadCable() throws IOException {
    TimeLapse.Box box = lapse.add("switch");
    TimeLapse.Wire wire = box.wire("up").carries(1e6);
    lapse.pass(Duration.ofHours(3));

    box.started = box.started.minus(Duration.ofDays(9));
    wire.errors = 1e8;

    for (int round = 0; round < 3 * FaultMeter.SELDOM; round++) {
      lapse.rounds(1);
      assertThat(link("switch", "up").troubles()).isEmpty();
    }
  }

  @Test
  void stationsCarryWhatTheirCountersSayOverAWrapAndNothingWhenTheyJoinAnew() throws IOException {
    TimeLapse.Box box = lapse.add("mast");
    box.wire("wlan1").carries(2e6);
    String table = "1.3.6.1.4.1.14988.1.1.1.2.1.";
    long[][] received = {{1000, 301_000}, {(1L << 32) - 100_000, 500_000}, {900_000, 10}};
    for (int round = 0; round < 2; round++) {
      for (int station = 0; station < received.length; station++) {
        String row = ".2.0.0.0.0." + station + ".1";
        box.agent.objects.put(new OID(table + "3" + row), new Integer32(-60 - station));
        box.agent.objects.put(new OID(table + "4" + row), new Counter32(0));
        box.agent.objects.put(new OID(table + "5" + row), new Counter32(received[station][round]));
        box.agent.objects.put(new OID(table + "20" + row), new OctetString("Home " + station));
      }
      lapse.rounds(1);
    }

    assertThat(lapse.state("mast").port(0).stations())
        .extracting(it -> "%s %s %s %.0f".formatted(it.hardware(), it.name(), it.signal(), it.in()))
        .containsExactly(
            "02:00:00:00:00:00 Home 0 -60.0 1000",
            "02:00:00:00:00:01 Home 1 -61.0 2000",
            "02:00:00:00:00:02 Home 2 -62.0 NaN");
  }

  @Test
  void filesThatCannotBeReadAreBegunAnew() throws IOException {
    Files.writeString(folder.resolve("incidents.json"), "[{\"device\": \"mast\"}]");
    Files.writeString(folder.resolve("topology.json"), "[null, 1");

    lapse.restart();
    mastWithHomes().forEach(box -> box.off = true);
    lapse.rounds(3);

    assertThat(told()).containsExactly("device mast");
  }
}
