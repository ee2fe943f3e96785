package community.cloudy.services.graphs.snmp;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.graphs.model.Device;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.IpAddress;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.Variable;

/** Of whom devices have heard, as each kind of table tells it. */
final class NeighbourTablesTest {
  private static final Device DEVICE =
      new Device("1", "", "", Optional.empty(), Optional.empty(), List.of(), true, List.of());
  private static final String LLDP = "1.0.8802.1.1.2.1.";

  private final FakeAgent agent = new FakeAgent();

  @BeforeEach
  void twoPorts() {
    agent.interfaces(Map.of(10101, "Gi0/1", 10102, "Gi0/2"), true);
  }

  private void says(String oid, Variable value) {
    agent.objects.put(new OID(oid), value);
  }

  private List<String> found() {
    return new Discovery(agent, DEVICE, 10)
        .look(true).join().neighbours().stream()
            .map(it -> it.index() + " " + it.name() + " " + it.address().getHostAddress())
            .toList();
  }

  @Test
  void lldpByItsOwnNumbersOfPortsWithAndWithoutTheLengthOfAnAddress() {
    says(LLDP + "3.7.1.3.2", new OctetString("Gi0/2"));
    says(LLDP + "4.1.1.9.0.2.1", new OctetString("Campanar"));
    says(LLDP + "4.2.1.3.0.2.1.1.4.10.1.2.3", new Integer32(2));
    says(LLDP + "4.2.1.3.0.2.1.2.16.253.0.0.0.0.0.0.0.0.0.0.0.0.0.0.1", new Integer32(2));
    says(LLDP + "4.2.1.3.77.10101.4.1.10.1.2.200", new Integer32(2));
    says(LLDP + "4.1.1.9.0.2.2", new OctetString("a phone without an address"));
    says(LLDP + "4.2.1.3.0.2.3.6.6.2.0.0.0.0.1", new Integer32(2));

    assertThat(found()).containsExactly("10102 Campanar 10.1.2.3", "10101  10.1.2.200");
  }

  @Test
  void cdpAndMikrotiksListTellOfEachNeighbourOnce() {
    says("1.3.6.1.4.1.9.9.23.1.2.1.1.4.10101.7", new OctetString(new byte[] {10, 1, 2, 3}));
    says("1.3.6.1.4.1.9.9.23.1.2.1.1.6.10101.7", new OctetString("Campanar"));
    String table = "1.3.6.1.4.1.14988.1.1.11.1.1.";
    List<String> addresses = List.of("10.1.2.3", "10.1.2.4", "0.0.0.0", "169.254.3.3");
    for (int row = 0; row < addresses.size(); row++) {
      says(table + "2." + row, new IpAddress(addresses.get(row)));
      says(table + "6." + row, new OctetString("Mas\n" + row));
      says(table + "8." + row, new Integer32(10102));
    }

    assertThat(found()).containsExactly("10101 Campanar 10.1.2.3", "10102 Mas 1 10.1.2.4");
  }
}
