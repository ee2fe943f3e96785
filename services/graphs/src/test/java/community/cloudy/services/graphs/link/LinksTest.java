package community.cloudy.services.graphs.link;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.graphs.model.Sample;
import community.cloudy.services.graphs.ping.Pinger.Reachability;
import community.cloudy.services.graphs.settings.LimitsSettings;
import community.cloudy.services.graphs.snmp.DeviceState;
import community.cloudy.services.graphs.snmp.DeviceState.Condition;
import community.cloudy.services.graphs.snmp.PortState;
import community.cloudy.services.graphs.store.Store;
import community.cloudy.services.graphs.store.StoreSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which links are in trouble, by what is measured now and what was before. */
final class LinksTest {
  private static final int DAY = 86_400;
  private static final Instant NOW = Instant.parse("2026-03-01T20:00:00Z");
  private static final LimitsSettings LIMITS = new LimitsSettings(80, -75, 4, 20);

  @TempDir private Path folder;
  private Store store;
  private final Map<String, DeviceState> snmp = new HashMap<>();
  private final Map<String, Reachability> ping = new HashMap<>();
  private final List<Device> devices = new ArrayList<>();

  @BeforeEach
  void open() throws IOException {
    store = new Store(folder, StoreSettings.LEGACY);
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private List<Link> links() {
    return new Links(
            id -> Optional.ofNullable(snmp.get(id)),
            id -> Optional.ofNullable(ping.get(id)),
            new Habits(() -> store),
            LIMITS,
            NOW)
        .of(devices);
  }

  private void device(String id, Condition condition, PortState port) {
    device(id, condition, port, 0);
  }

  private void device(String id, Condition condition, PortState port, int failures) {
    devices.add(
        new Device(id, "", "", Optional.empty(), Optional.empty(), List.of(), true, List.of()));
    Port one = new Port(1, Optional.of("eth0"), OptionalInt.of(1), "");
    snmp.put(
        id,
        new DeviceState(
            id,
            condition,
            NOW,
            "",
            Optional.empty(),
            "",
            List.of(one),
            1,
            Map.of(1, port),
            failures,
            NOW,
            List.of()));
  }

  private static PortState port(String id, double speed, double in, double signal) {
    return new PortState(
        "eth0",
        speed,
        "",
        Optional.of(new Sample.Traffic(id, 1, NOW, in, 0)),
        Optional.of(new Sample.Wireless(id, 1, NOW, signal, 1)),
        Optional.empty());
  }

  private static Reachability reached(boolean up, double loss) {
    return new Reachability(up, NOW, new Sample.Ping("x", NOW, loss, 5, 5, 5));
  }

  @Test
  void thoseInTroubleComeFirstThenThoseWithTheMostTraffic() {
    device("quiet", Condition.ANSWERS, port("quiet", 1e9, 1e3, -60));
    device("busy", Condition.ANSWERS, port("busy", 1e9, 1e7, -60));
    device("full", Condition.ANSWERS, port("full", 100e6, 11e6, -60));
    device("weak", Condition.ANSWERS, port("weak", 1e9, 1e3, -80));
    device("off", Condition.SILENT, PortState.NEW);
    ping.put("off", reached(false, 100));
    device("deaf", Condition.SILENT, PortState.NEW);
    ping.put("deaf", reached(true, 40));
    assertThat(links())
        .extracting(link -> link.device().id() + " " + link.troubles())
        .containsExactly(
            "off [DOWN]",
            "deaf [SILENT, LOSS]",
            "weak [WEAK]",
            "full [BUSY]",
            "busy []",
            "quiet []");
  }

  @Test
  void aLinkThatGetsWorseOverWeeksIsShownBeforeItFails() {
    device("fades", Condition.ANSWERS, port("fades", 0, 1e3, -69));
    device("rains", Condition.ANSWERS, port("rains", 0, 1e3, -60));
    List<Sample> samples = new ArrayList<>();
    for (int hour = 28 * 24; hour >= 0; hour--) {
      for (int minutes = 55; minutes >= 0; minutes -= 5) {
        Instant at = NOW.minusSeconds(3600L * hour + 60L * minutes);
        double days = hour / 24.0;
        samples.add(new Sample.Wireless("fades", 1, at, -69 + 9 * days / 28, 1));
        boolean rain = hour % 100 < 10;
        samples.add(new Sample.Wireless("rains", 1, at, rain ? -72 : -60, 1));
      }
    }
    store.write(samples);
    Link fading = links().get(0);
    assertThat(fading.device().id()).isEqualTo("fades");
    assertThat(fading.troubles()).containsExactly(Trouble.FADING);
    assertThat(fading.habit().fade()).isBetween(7.0, 9.0);
    assertThat(fading.habit().daysLeft(-69, -75)).isBetween(14.0, 25.0);
    assertThat(links().get(1).troubles()).isEmpty();
  }

  @Test
  void trafficIsUnusualForItsHourNotForTheDay() {
    device("evening", Condition.ANSWERS, port("evening", 1e9, 9e6, -60));
    device("night", Condition.ANSWERS, port("night", 1e9, 9e6, -60));
    List<Sample> samples = new ArrayList<>();
    for (long second = 15L * DAY; second >= 0; second -= 300) {
      Instant at = NOW.minusSeconds(second);
      double hours = second % DAY / 3600.0;
      boolean sameHour = hours < 2 || hours > 22;
      samples.add(new Sample.Traffic("evening", 1, at, sameHour ? 8e6 : 1e5, 0));
      samples.add(new Sample.Traffic("night", 1, at, sameHour ? 1e5 : 8e6, 0));
    }
    store.write(samples);
    assertThat(links())
        .extracting(link -> link.device().id() + " " + link.troubles())
        .containsExactly("night [UNUSUAL]", "evening []");
  }

  @Test
  void aPortWithoutValuesIsInTroubleThoughItsDeviceAnswers() {
    PortState missing =
        new PortState(
            "eth0", 0, "no counters", Optional.empty(), Optional.empty(), Optional.empty());
    device("half", Condition.ANSWERS, missing);
    assertThat(links().get(0).troubles()).containsExactly(Trouble.UNMEASURED);
  }

  @Test
  void oneMissedVisitOfADeviceThatAnswersPingsIsNoTrouble() {
    device("once", Condition.SILENT, PortState.NEW, 1);
    device("twice", Condition.SILENT, PortState.NEW, 2);
    ping.put("once", reached(true, 0));
    ping.put("twice", reached(true, 0));

    assertThat(links())
        .filteredOn(link -> !link.troubles().isEmpty())
        .extracting(link -> link.device().id())
        .containsExactly("twice");
  }
}
