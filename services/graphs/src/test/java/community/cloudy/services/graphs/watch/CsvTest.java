package community.cloudy.services.graphs.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.spi.ServiceException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CsvTest {
  @TempDir Path folder;

  private Listed read(String text) throws IOException {
    return Csv.read(Files.writeString(folder.resolve("a.csv"), text));
  }

  @Test
  void readsVersion3() throws IOException {
    Listed listed =
        read(
            """
            # a comment
            123,#HillRd1,10.1.2.3,Working
            124,#Tower, old one,10.1.2.4,Testing
            125,#Gone,10.1.2.5,Dropped
            126,#Soon,10.1.2.6,Planned
            """);
    assertThat(listed.devices()).extracting(Device::id).containsExactly("123", "124");
    assertThat(listed.devices().get(1).title()).isEqualTo("Tower, old one");
    assertThat(listed.devices().get(0).ports())
        .containsExactly(new Port(0, Optional.of("eth0"), OptionalInt.empty(), ""));
  }

  @Test
  void snmpsPortIsNoInterfaceAndItsVersionNoTitle() throws IOException {
    assertThat(read("ip,port\n10.1.2.3,161\n").devices().get(0).allPorts()).isTrue();
    assertThat(read("10.1.2.3,2c,public\n").devices().get(0).title()).isNotEqualTo("2c");
  }

  @Test
  void readsVersion2() throws IOException {
    Listed listed =
        read(
            "1,#A,10.1.2.3,wlan1;guifi-a|wlan2;guifi;b,Working\n"
                + "2,#B,10.1.2.4,5|6,Working\n3,#C,10.1.2.5,,Working\n4,#D,10.1.2.6,Working");
    assertThat(listed.devices().get(0).ports())
        .containsExactly(
            new Port(0, Optional.of("wlan1"), OptionalInt.empty(), "guifi-a"),
            new Port(1, Optional.of("wlan2"), OptionalInt.empty(), "guifi;b"));
    assertThat(listed.devices().get(1).ports())
        .extracting(Port::number, Port::index)
        .containsExactly(tuple(5, OptionalInt.of(5)), tuple(6, OptionalInt.of(6)));
    assertThat(listed.devices().get(2).ports()).containsExactly(Csv.FIRST);
    assertThat(listed.devices().get(3).ports()).containsExactly(Csv.FIRST);
  }

  @Test
  void refusesWhatIsNoSuchList() {
    for (String text :
        List.of(
            "You must provide a valid server id",
            "<html><body>404</body></html>",
            "x,#A,10.1.2.3,Working",
            "1,#" + "a".repeat(9000) + ",10.1.2.3,Working")) {
      assertThatThrownBy(() -> read(text)).as(text).isInstanceOf(ServiceException.class);
    }
  }

  @Test
  void countsWhatCannotBeUsed() throws IOException {
    Listed listed = read("1,#A,no address,Working\n2,#B,10.1.2.3,Working\n2,#B,10.1.2.9,Working");
    assertThat(listed.devices()).hasSize(1);
    assertThat(listed.skipped()).isEqualTo(2);
    assertThat(listed.reasons())
        .containsExactly("line 1: “no address” is no address", "line 3: there is a device 2 above");
  }

  private Listed read(byte... bytes) throws IOException {
    return Csv.read(Files.write(folder.resolve("b.csv"), bytes));
  }

  private void assertSame(Listed listed) {
    assertThat(listed.devices())
        .extracting(Device::id, Device::title, d -> d.address().orElseThrow().getHostAddress())
        .containsExactly(
            tuple("7", "Masía Martí", "10.1.2.3"), tuple("8", "Torre, vella", "10.1.2.4"));
    assertThat(listed.skipped()).isZero();
  }

  @Test
  void readsTheSameListHoweverASpreadsheetSavesIt() throws IOException {
    String table = "id,title,address\n7,Masía Martí,10.1.2.3\n8,\"Torre, vella\",10.1.2.4\n";
    assertSame(read(table));
    assertSame(read(table.getBytes(StandardCharsets.ISO_8859_1)));
    assertSame(read(("\ufeff" + table).getBytes(StandardCharsets.UTF_8)));
    assertSame(read(("\ufeff" + table).getBytes(StandardCharsets.UTF_16LE)));
    assertSame(read(table.replace("\n", "\r\n")));
    assertSame(read(table.replace("\n", ",,\n") + ",,,,\n"));
    assertSame(read("ID;Nom;Adreça IP\n7;Masía Martí;10.1.2.3\n8;Torre, vella;10.1.2.4"));
    assertSame(
        read(
            """
            Dirección\tNúmero\tTítulo
            10.1.2.3\t7\tMasía Martí
            10.1.2.4\t8\t"Torre, vella"
            """));
    assertSame(read("sep=;\nid;title;address\n7;Masía Martí;10.1.2.3\n8;Torre, vella;10.1.2.4\n"));
  }

  @Test
  void readsGuifisListWithMarksAndEmptyColumns() throws IOException {
    String list =
        "7,#Masía Martí,10.1.2.3,wlan1;a|wlan2;b,Working\n8,#Torre, vella,10.1.2.4,Working\n";
    assertSame(read(list));
    assertSame(read(list.replace("\n", ",\n")));
    assertSame(read(("\ufeff" + list).getBytes(StandardCharsets.UTF_8)));
    assertSame(read(list.getBytes(StandardCharsets.ISO_8859_1)));
    assertThat(read(list).devices().get(0).ports()).hasSize(2);
  }

  @Test
  void measuresAllOfADeviceWhosePortsAreNotNamedInATable() throws IOException {
    Listed listed =
        read(
            """
            address,ports,status,node
            10.1.2.3,,,n1
            10.1.2.4,eth0|eth1,Working,
            10.1.2.5,,Planned,
            """);
    assertThat(listed.devices())
        .extracting(Device::id, Device::allPorts, device -> device.ports().size(), Device::node)
        .containsExactly(tuple("10-1-2-3", true, 0, "n1"), tuple("10-1-2-4", false, 2, ""));
  }

  @Test
  void saysWhichLineIsWrongAndWhy() {
    assertThatThrownBy(() -> read("7,#A,10.1.2.3,Working\n\nhello\n"))
        .hasMessageContaining("line 3: it does not begin with the number of a device");
    assertThatThrownBy(() -> read("id,title\n7,A\n"))
        .hasMessageContaining("line 1: it names id, title, but no column is called address");
    assertThatThrownBy(() -> read("ip,IP\n7,A\n"))
        .hasMessageContaining("line 1: two columns are the address of a device: ip and IP");
    assertThatThrownBy(() -> read("id,address\n7,\"10.1.2.3\n8,10.1.2.4\n"))
        .hasMessageContaining("line 2: a quote (\") does not end");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "name,ip,description~Torre,10.1.2.3,On the hill | 10-1-2-3 | Torre",
        "description,ip,name~On the hill,10.1.2.3,Torre | 10-1-2-3 | Torre",
        "host,ip~torre,10.1.2.3 | 10-1-2-3 | torre",
        "hostname,ip~torre,10.1.2.3 | 10-1-2-3 | torre",
        "device_id,hostname,sysName,ip~7,10.1.2.3,torre, | 7 | torre",
        "Device,IP~torre,10.1.2.3 | torre | ''",
        "Device,IP~Torre vella,10.1.2.3 | 10-1-2-3 | Torre vella",
        "Name,Status,Primary IPv4~Torre,Active,10.1.2.3/24 | 10-1-2-3 | Torre",
        "ipv4,ipv6~,fd00::1 | fd00--1 | ''",
        "10.1.2.3 | 10-1-2-3 | ''",
        "name,ip~Torre,10.1.2.3\u00a0 | 10-1-2-3 | Torre",
        "name,ip~Torre,[fd00::1]:161 | fd00--1 | Torre",
        "Name,Interface,Status~Torre,10.1.2.3:161,Enabled~Old,10.1.2.4:161,Disabled | 10-1-2-3 | Torre",
        "device_id,hostname,status,disabled~7,10.1.2.3,0,0~8,10.1.2.4,0,1 | 7 | ''",
        "Routers of the valley~~Nom;IP~Torre;10.1.2.3 | 10-1-2-3 | Torre",
        "Routers,,~name,ip~Torre,10.1.2.3 | 10-1-2-3 | Torre"
      })
  void readsWhatOtherProgramsExport(String text, String id, String title) throws IOException {
    Listed listed = read(text.replace('~', '\n'));
    assertThat(listed.devices())
        .extracting(Device::id, Device::title)
        .containsExactly(tuple(id, title));
    assertThat(listed.skipped()).isZero();
    assertThat(listed.devices()).allMatch(Device::allPorts);
  }
}
