package community.cloudy.services.bind.master;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.bind.settings.View;
import community.cloudy.services.bind.zone.Records;
import community.cloudy.services.bind.zone.Serial;
import community.cloudy.services.bind.zone.Zone;
import community.cloudy.settings.Hosts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

final class MasterFileTest {
  private static final Name ZONE = Records.below("mill", Records.below("test", Name.root));

  private static Content read(String text) {
    return MasterFile.read("mill.zone", text, ZONE);
  }

  private static List<String> records(Content content) {
    return content.records().stream()
        .map(
            r ->
                "%s %d %s %s"
                    .formatted(
                        r.getName(), r.getTTL(), Type.string(r.getType()), r.rdataToString()))
        .toList();
  }

  /** The expected values are those of named-checkzone. */
  @Test
  void givesRecordsWithoutATtlThatOfBindWhereNoDefaultIsSet() {
    String zone = "@ %s SOA a. b. 1 2 3 4 60\n@ NS a.\nw 900 A 10.0.0.1\nx A 10.0.0.2\n";
    assertThat(read(zone.formatted("7200")).records())
        .extracting(it -> it.getTTL())
        .containsExactly(7200L, 7200L, 900L, 900L);
    assertThat(read(zone.formatted("")).records())
        .extracting(it -> it.getTTL())
        .containsExactly(60L, 60L, 900L, 60L);
  }

  @Test
  void readsWhatBindTakes() {
    Content content =
        read(
            """
            ; a comment ( that opens nothing
            $TTL 1h
            @   IN SOA ns1 hostmaster (
                    2021032912 ; serial
                    12h 2h     ; and more
                    2w 5m )
                IN NS  ns1
            ns1 IN A   10.1.2.3
                   AAAA fd00::3
            www 60 IN CNAME ns1
            txt IN 60 TXT "a;b" ( "c(d"
                  "e\\"f" ) ; the end
            $ORIGIN part
            a   A 10.1.2.4
            $ORIGIN other.test.
            b   A 10.1.2.5
            """);
    assertThat(content.leftOut()).isEmpty();
    assertThat(records(content))
        .containsExactly(
            "mill.test. 3600 SOA ns1.mill.test. hostmaster.mill.test. 2021032912 43200 7200"
                + " 1209600 300",
            "mill.test. 3600 NS ns1.mill.test.",
            "ns1.mill.test. 3600 A 10.1.2.3",
            "ns1.mill.test. 3600 AAAA fd00:0:0:0:0:0:0:3",
            "www.mill.test. 60 CNAME ns1.mill.test.",
            "txt.mill.test. 60 TXT \"a;b\" \"c(d\" e\\\"f",
            "a.part.mill.test. 3600 A 10.1.2.4",
            "b.other.test. 3600 A 10.1.2.5");
  }

  @Test
  void readsWhatPowerDnsWrites() {
    Content content =
        read(
            """
            $ORIGIN .
            mill.test\t3600\tIN\tSOA\tns1.mill.test hostmaster.mill.test 7 10800 3600 604800 3600
            mill.test\t3600\tIN\tNS\tns1.mill.test
            ns1.mill.test\t300\tIN\tA\t10.1.2.3
            mill.test\t300\tIN\tALIAS\twww.other.test
            """);
    assertThat(records(content))
        .contains("mill.test. 3600 NS ns1.mill.test.", "ns1.mill.test. 300 A 10.1.2.3");
    assertThat(content.leftOut()).hasSize(1).allMatch(l -> l.startsWith("mill.zone:5: "));
  }

  @Test
  void writesOutWhatIsGenerated() {
    Content content =
        read(
            """
            $TTL 60
            $GENERATE 1-3 host$ A 10.1.2.$
            $GENERATE 8-10/2 h${-7,3} IN CNAME host${-7}.${0,2,x}
            $GENERATE 1-1 \\$ PTR a$$b
            $GENERATE 18-18 ${0,5,n}.x PTR y
            $GENERATE 3-1 x A 10.1.2.$
            $GENERATE 0-4000000000 x A 10.1.2.$
            """);
    assertThat(records(content))
        .containsExactly(
            "host1.mill.test. 60 A 10.1.2.1",
            "host2.mill.test. 60 A 10.1.2.2",
            "host3.mill.test. 60 A 10.1.2.3",
            "h001.mill.test. 60 CNAME host1.08.mill.test.",
            "h003.mill.test. 60 CNAME host3.0a.mill.test.",
            "\\$.mill.test. 60 PTR a\\$b.mill.test.",
            "2.1.0.x.mill.test. 60 PTR y.mill.test.");
    assertThat(content.leftOut()).hasSize(2);
  }

  @Test
  void aLineThatCannotBeReadCostsOnlyItself() {
    Content content =
        read(
            """
            $TTL 60
            a A 10.1.2.3
            b A 10.1.2
              TXT still-b
            c TXT "open
            d A 10.1.2.4
            e TXT ( nobody closes this
            f A 10.1.2.5
            g FOO bar
            a..b A 10.1.2.6
              TXT whose
            $FOO
            $INCLUDE /etc/passwd
            h CH A 10.1.2.7
            \033[32mi\033[0m A 10.1.2.8
            """);
    assertThat(records(content))
        .containsExactly(
            "a.mill.test. 60 A 10.1.2.3",
            "b.mill.test. 60 TXT still-b",
            "d.mill.test. 60 A 10.1.2.4",
            "f.mill.test. 60 A 10.1.2.5");
    assertThat(content.leftOut().stream().map(line -> line.split(":", -1)[1]))
        .containsExactly("3", "5", "7", "9", "10", "11", "12", "13", "14", "15");
  }

  @Test
  void readsIncludedFilesBelowTheirOrigin() {
    Map<String, String> files =
        Map.of(
            "mill.zone",
            """
            $TTL 60
            a A 10.1.2.3
            $INCLUDE more/part.zone part
              A 10.1.2.5
            $INCLUDE mill.zone
            """,
            "more/part.zone",
            "b A 10.1.2.4\n");
    Content content =
        MasterFile.read("mill.zone", name -> Optional.ofNullable(files.get(name)), ZONE);
    assertThat(records(content))
        .startsWith(
            "a.mill.test. 60 A 10.1.2.3",
            "b.part.mill.test. 60 A 10.1.2.4",
            "a.mill.test. 60 A 10.1.2.5");
    assertThat(content.leftOut()).hasSize(1);
  }

  @Test
  void namesAndTextsMayHaveAccents() {
    assertThat(records(read("$TTL 60\nsínia A 10.1.2.3\nx TXT \"sínia\"\ny CNAME sínia\n")))
        .containsExactly(
            "xn--snia-vpa.mill.test. 60 A 10.1.2.3",
            "x.mill.test. 60 TXT s\\195\\173nia",
            "y.mill.test. 60 CNAME xn--snia-vpa.mill.test.");
  }

  private static Zone.Primary zone(Content content) {
    return ImportedZone.of(content, ZONE, View.BOTH, Hosts.address("10.9.9.9"));
  }

  @Test
  void aZoneIsTheSameOnceWrittenAndReadAgain() {
    Content content =
        read(
            """
            $TTL 60
            @ 30 SOA ns1 people.who 7 100 200 300 400
            @ 90 NS ns1
            ns1 A 10.1.2.3
            * CNAME ns1
            x TXT "a \\"b\\"; (c) $d @"
            """);
    Zone.Primary zone = zone(content);
    String text = ImportedZone.text(zone, new Serial(zone.serial()));
    assertThat(text).startsWith("$ORIGIN mill.test.\n$TTL ");
    Content again = read(text);
    assertThat(again.leftOut()).isEmpty();
    assertThat(records(again)).containsExactlyInAnyOrderElementsOf(records(content));
    assertThat(zone(again).records()).containsExactlyInAnyOrderElementsOf(zone.records());
  }

  @Test
  void leavesOutWhatBindWouldNotServe() {
    Content content =
        read(
            """
            $TTL 60
            @ SOA ns1 h 7 100 200 300 400
            @ NS ns1
            @ NS ns2
            @ NS ns3
            ns2 A 10.1.2.3
            a A 10.1.2.3
            a CNAME ns2
            other.test. A 10.1.2.3
            a NSEC b A
            """);
    assertThat(zone(content).nameservers()).hasSize(2);
    assertThat(content.leftOut().stream().map(line -> line.split(":", -1)[1]))
        .containsExactlyInAnyOrder("5", "8", "9", "10");
  }

  @Test
  void warnsOfTypographicQuotesAroundAText() {
    assertThat(read("a TXT “v=spf1 mx -all”\nb TXT \"say “hi”\"\n").warnings())
        .singleElement()
        .asString()
        .startsWith("mill.zone:1: typographic quotes");
  }
}
