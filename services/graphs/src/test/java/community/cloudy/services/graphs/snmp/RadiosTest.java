package community.cloudy.services.graphs.snmp;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.graphs.model.Device;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.snmp4j.smi.Gauge32;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.IpAddress;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;

/** What each maker's radios tell, under the interface it belongs to. */
final class RadiosTest {
  private static final Device DEVICE =
      new Device("1", "", "", Optional.empty(), Optional.empty(), List.of(), true, List.of());

  private final FakeAgent agent = new FakeAgent();

  private void says(String oid, long value) {
    agent.objects.put(new OID(oid), new Integer32((int) value));
  }

  private List<RadioTable> tables() {
    return RadioTable.among(Walk.present(agent, DEVICE, RadioTable.entries()).join());
  }

  /** What is found, such as {@code ath0 SIGNAL=-61.0}, in order. */
  private List<String> found() {
    List<Interface> interfaces =
        Interface.all(Walk.table(agent, DEVICE, Interface.COLUMNS, 10).join());
    Map<Integer, Map<Fact, Double>> radios =
        Radios.read(agent, DEVICE, tables(), interfaces, 10).join().facts();
    return interfaces.stream()
        .sorted(Comparator.comparing(Interface::said))
        .flatMap(
            one ->
                new TreeMap<>(Optional.ofNullable(radios.get(one.index())).orElse(Map.of()))
                    .entrySet().stream().map(fact -> one.said() + " " + fact))
        .toList();
  }

  @Test
  void mikrotiksStationAccessPointAndStations() {
    agent.interfaces(Map.of(1, "ether1", 3, "wlan1", 4, "wlan2"), true);
    String wireless = "1.3.6.1.4.1.14988.1.1.1.";
    says(wireless + "1.1.2.3", 130_000_000);
    says(wireless + "1.1.4.3", -58);
    says(wireless + "3.1.6.4", 2);
    says(wireless + "3.1.9.4", -104);
    for (int station = 1; station <= 2; station++) {
      String row = ".2.0.0.0.0." + station + ".4";
      says(wireless + "2.1.3" + row, -60 - 2 * station);
      says(wireless + "2.1.19" + row, -64);
    }
    assertThat(found())
        .containsExactly(
            "wlan1 SIGNAL=-58.0",
            "wlan1 SENT=1.3E8",
            "wlan2 SIGNAL=-63.0",
            "wlan2 FAR=-64.0",
            "wlan2 NOISE=-104.0",
            "wlan2 CLIENTS=2.0");
  }

  @Test
  void mikrotiksNewDriversByTheirRegistrations() {
    agent.interfaces(Map.of(2, "wifi1"), true);
    says("1.3.6.1.4.1.14988.1.1.1.7.1.2.2", 1);
    says("1.3.6.1.4.1.14988.1.1.1.5.1.11.2.0.0.0.0.9.2", -51);
    assertThat(found()).containsExactly("wifi1 SIGNAL=-51.0", "wifi1 CLIENTS=1.0");
  }

  @Test
  void airosWhereItNamesTheInterfaceAndWhereNot() {
    agent.interfaces(Map.of(2, "eth0", 4, "wifi1", 6, "wifi0", 7, "ath0", 8, "ath1"), true);
    says("1.3.6.1.4.1.41112.1.4.5.1.5.1", -70);
    says("1.3.6.1.4.1.41112.1.4.5.1.7.1", 98);
    says("1.3.6.1.4.1.41112.1.4.1.1.7.1", 1400);
    List<String> facts = List.of("ath0 SIGNAL=-70.0", "ath0 QUALITY=98.0", "ath0 DISTANCE=1400.0");
    assertThat(found()).isEqualTo(facts);
    says("1.3.6.1.4.1.41112.1.4.5.1.1.1", 8);
    assertThat(found())
        .isEqualTo(facts.stream().map(fact -> fact.replace("ath0", "ath1")).toList());
  }

  @Test
  void bothEndsAndChainsOfAirfiber() {
    agent.interfaces(Map.of(3, "eth0", 4, "air0", 6, "air0.101"), true);
    Map.of(4, 11_450, 5, 686_400_640, 11, -42, 14, -44, 19, -50, 22, -52)
        .forEach((column, value) -> says("1.3.6.1.4.1.41112.1.3.2.1." + column + ".1", value));
    assertThat(found())
        .containsExactly(
            "air0 SIGNAL=-43.0",
            "air0 FAR=-51.0",
            "air0 RECEIVED=6.8640064E8",
            "air0 DISTANCE=11450.0");
  }

  @Test
  void airfiberOfThatNewerKindByItsStation() {
    agent.interfaces(Map.of(2, "eth0", 4, "ath0"), true);
    String station = ".24.232.41.30.57.59";
    says("1.3.6.1.4.1.41112.1.10.1.4.1.3" + station, 300_000);
    says("1.3.6.1.4.1.41112.1.10.1.4.1.5" + station, -55);
    says("1.3.6.1.4.1.41112.1.10.1.4.1.16" + station, -57);
    assertThat(found()).containsExactly("ath0 SIGNAL=-55.0", "ath0 FAR=-57.0", "ath0 SENT=3.0E8");
  }

  @Test
  void mimosasTenthsStreamsAndChainsThatAreNone() {
    agent.interfaces(Map.of(1, "lo", 4, "eth2"), true);
    says("1.3.6.1.4.1.43356.2.1.2.6.1.1.3.1", -553);
    says("1.3.6.1.4.1.43356.2.1.2.6.1.1.3.2", -557);
    says("1.3.6.1.4.1.43356.2.1.2.6.1.1.3.3", -1000);
    says("1.3.6.1.4.1.43356.2.1.2.6.2.1.2.1", 390);
    says("1.3.6.1.4.1.43356.2.1.2.6.2.1.2.2", 390);
    assertThat(found()).containsExactly("eth2 SIGNAL=-55.5", "eth2 SENT=7.8E8");
  }

  @Test
  void cambiumsStationAndAccessPoint() {
    agent.interfaces(Map.of(1, "LAN interface 1", 2, "WLAN interface"), true);
    says("1.3.6.1.4.1.17713.21.1.2.3.0", -62);
    assertThat(found()).containsExactly("WLAN interface SIGNAL=-62.0");
    says("1.3.6.1.4.1.17713.21.1.2.3.0", 0);
    says("1.3.6.1.4.1.17713.21.1.2.10.0", 1);
    says("1.3.6.1.4.1.17713.21.1.2.30.1.4.1", -59);
    says("1.3.6.1.4.1.17713.21.1.2.30.1.5.1", -61);
    assertThat(found())
        .containsExactly(
            "WLAN interface SIGNAL=-59.0",
            "WLAN interface FAR=-61.0",
            "WLAN interface CLIENTS=1.0");
  }

  @Test
  void openwrtsScriptsByTheNamesTheyGive() {
    agent.interfaces(Map.of(5, "wlan0"), true);
    Map.of("clients-wlan0", "2", "noise-floor-wlan0", "-90", "snr-wlan0-avg", "20", "distro", "x")
        .forEach(
            (name, value) -> {
              OID oid = new OID("1.3.6.1.4.1.8072.1.3.2.3.1.1").append(name.length());
              for (byte letter : name.getBytes(StandardCharsets.US_ASCII)) {
                oid.append(letter);
              }
              agent.objects.put(oid, new OctetString(value));
            });
    assertThat(found())
        .containsExactly(
            "wlan0 SIGNAL=-70.0",
            "wlan0 NOISE=-90.0",
            "wlan0 DISTINCTION=20.0",
            "wlan0 CLIENTS=2.0");
  }

  private List<String> stations(int index) {
    List<Interface> interfaces =
        Interface.all(Walk.table(agent, DEVICE, Interface.COLUMNS, 10).join());
    return Radios.read(agent, DEVICE, tables(), interfaces, 10).join().stations(index).stream()
        .map(
            row ->
                String.join(
                    " ",
                    row.station().hardware(),
                    row.station().name(),
                    row.station().address().map(InetAddress::getHostAddress).orElse("-"),
                    row.station().signal() + " " + row.station().sent(),
                    row.octets().in() + "/" + row.octets().out()))
        .toList();
  }

  @Test
  void airosStationsWithTheirNamesAddressesAndCounters() {
    agent.interfaces(Map.of(2, "eth0", 7, "ath0"), true);
    String table = "1.3.6.1.4.1.41112.1.4.7.1.";
    String row = ".1.0.21.109.0.0.200";
    agent.objects.put(new OID(table + 2 + row), new OctetString("Can Pep"));
    agent.objects.put(new OID(table + 10 + row), new IpAddress("10.1.2.3"));
    Map.of(3, -64, 11, 130_000_000, 13, 5000, 14, 700)
        .forEach((column, value) -> says(table + column + row, value));

    assertThat(stations(7))
        .containsExactly("00:15:6d:00:00:c8 Can Pep 10.1.2.3 -64.0 1.3E8 700/5000");
  }

  @Test
  void unifisNetworksByTheNamesOfTheirInterfaces() {
    agent.interfaces(Map.of(2, "eth0", 5, "ath0", 6, "ath1"), true);
    agent.objects.put(new OID("1.3.6.1.4.1.41112.1.6.1.2.1.7.1"), new OctetString("ath1"));
    says("1.3.6.1.4.1.41112.1.6.1.2.1.3.1", 950);
    says("1.3.6.1.4.1.41112.1.6.1.2.1.8.1", 14);

    assertThat(found()).containsExactly("ath1 QUALITY=95.0", "ath1 CLIENTS=14.0");
  }

  @Test
  void cambiumPmpsSubscriberAndItsAccessPointWithoutThoseThatHaveLeft() {
    agent.interfaces(Map.of(1, "Cambium 10/100 FEC", 2, "Canopy MultiPoint"), true);
    says("1.3.6.1.4.1.161.19.3.2.2.21.0", -58);
    assertThat(found()).containsExactly("Canopy MultiPoint SIGNAL=-58.0");

    agent.objects.remove(new OID("1.3.6.1.4.1.161.19.3.2.2.21.0"));
    String table = "1.3.6.1.4.1.161.19.3.1.4.1.";
    says("1.3.6.1.4.1.161.19.3.1.7.1.0", 1);
    for (int row = 2; row <= 3; row++) {
      agent.objects.put(
          new OID(table + "3." + row), OctetString.fromHexString("0a:00:3e:00:00:0" + row));
      agent.objects.put(new OID(table + "33." + row), new OctetString("Mas " + row));
      agent.objects.put(new OID(table + "35." + row), new OctetString("-7" + row + ".5"));
      says(table + "19." + row, 3 - row);
    }

    assertThat(found())
        .containsExactly("Canopy MultiPoint SIGNAL=-72.5", "Canopy MultiPoint CLIENTS=1.0");
    assertThat(stations(2)).containsExactly("0a:00:3e:00:00:02 Mas 2 - -72.5 NaN 0/0");
  }

  @Test
  void sikluAtItsFirstPort() {
    agent.interfaces(Map.of(1, "host", 2, "eth0", 3, "eth1"), true);
    says("1.3.6.1.4.1.31926.2.1.1.19.1", -41);

    assertThat(found()).containsExactly("eth0 SIGNAL=-41.0");
  }

  @Test
  void safWithBothEndsOrWithOne() {
    agent.interfaces(Map.of(1, "LAN1", 4, "WAN"), true);
    says("1.3.6.1.4.1.7571.100.1.1.7.1.2.3.0", -48);
    assertThat(found()).containsExactly("WAN SIGNAL=-48.0");

    says("1.3.6.1.4.1.7571.100.1.1.5.1.1.1.10.1.5.1", -44);
    says("1.3.6.1.4.1.7571.100.1.1.5.1.1.1.10.1.5.2", -46);
    assertThat(found()).containsExactly("WAN SIGNAL=-44.0", "WAN FAR=-46.0");
  }

  @Test
  void aDeviceWithoutRadiosHasNone() {
    agent.interfaces(Map.of(5, "wlan0"), true);
    agent.objects.put(new OID("1.3.6.1.4.1.99999.1.0"), new Gauge32(1));
    assertThat(tables()).isEmpty();
  }
}
