package community.cloudy.services.graphs.snmp;

import static community.cloudy.services.graphs.snmp.Registration.Columns.FIRST;
import static community.cloudy.services.graphs.snmp.Registration.Columns.LAST;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.snmp4j.smi.OID;

/** The tables in which makers let their radios tell of themselves, from the makers' MIBs. */
@SuppressWarnings("ImmutableEnumChecker") // Nobody changes these OIDs.
enum RadioTable {
  /** MIKROTIK-MIB, mtxrWlStatTable: an interface that is a station. */
  MIKROTIK_STATION(
      "1.3.6.1.4.1.14988.1.1.1.1.1", Rows.BY_INTERFACE, "4 SIGNAL, 2 SENT, 3 RECEIVED, 9 QUALITY"),
  /** mtxrWlApTable: one that is an access point. */
  MIKROTIK_ACCESS_POINT(
      "1.3.6.1.4.1.14988.1.1.1.3.1",
      Rows.BY_INTERFACE,
      "6 CLIENTS, 2 SENT, 3 RECEIVED, 9 NOISE, 10 QUALITY"),
  /** mtxrWlRtabTable: the stations of access points, by their addresses and the interface. */
  MIKROTIK_STATIONS(
      "1.3.6.1.4.1.14988.1.1.1.2.1",
      Rows.BY_INTERFACE,
      "3 SIGNAL, 19 FAR, 8 SENT, 9 RECEIVED",
      new Registration.Columns(FIRST, 20, 0, 5, 4, 0)),
  /** mtxrWlCMTable: interfaces that are managed together. */
  MIKROTIK_MANAGED("1.3.6.1.4.1.14988.1.1.1.7.1", Rows.BY_INTERFACE, "2 CLIENTS"),
  /** mtxrWlCMRtabTable: their stations. */
  MIKROTIK_MANAGED_STATIONS(
      "1.3.6.1.4.1.14988.1.1.1.5.1",
      Rows.BY_INTERFACE,
      "11 SIGNAL, 10 FAR, 8 SENT, 9 RECEIVED",
      new Registration.Columns(FIRST, 0, 0, 5, 4, 0)),
  /** mtxrWl60GTable: links at 60 GHz. */
  MIKROTIK_60_GHZ("1.3.6.1.4.1.14988.1.1.1.8.1", Rows.BY_INTERFACE, "12 SIGNAL, 8 QUALITY"),
  /** UBNT-AirMAX-MIB, ubntWlStatTable; some versions tell ubntWlStatIndex, which is an ifIndex. */
  AIROS(
      "1.3.6.1.4.1.41112.1.4.5.1",
      Rows.BY_RADIO,
      "5 SIGNAL, 8 NOISE, 7 QUALITY, 9 SENT, 10 RECEIVED, 15 CLIENTS"),
  /** ubntRadioTable. */
  AIROS_RADIO("1.3.6.1.4.1.41112.1.4.1.1", Rows.BY_RADIO, "7 DISTANCE"),
  /** ubntStaTable: the other ends, by the radio and their addresses. */
  AIROS_STATIONS(
      "1.3.6.1.4.1.41112.1.4.7.1",
      Rows.OF_ONE_RADIO,
      "3 SIGNAL, 11 SENT, 12 RECEIVED",
      new Registration.Columns(LAST, 2, 10, 14, 13, 0)),
  /** UBNT-UniFi-MIB, unifiVapTable: networks of an access point, which tells of no signal. */
  UNIFI("1.3.6.1.4.1.41112.1.6.1.2.1", Rows.NAMING_INTERFACE, "8 CLIENTS, 3 QUALITY 0.1"),
  /** UBNT-AirFIBER-MIB, airFiberStatus: two chains at each end. */
  AIRFIBER(
      "1.3.6.1.4.1.41112.1.3.2.1",
      Rows.BY_RADIO,
      "11 SIGNAL, 14 SIGNAL, 19 FAR, 22 FAR, 6 SENT, 5 RECEIVED, 4 DISTANCE"),
  /** UBNT-AFLTU-MIB, afLTUStationTable: the other ends, by their addresses. */
  AIRFIBER_LTU(
      "1.3.6.1.4.1.41112.1.10.1.4.1",
      Rows.OF_ONE_RADIO,
      "5 SIGNAL, 6 SIGNAL, 16 FAR, 17 FAR, 3 SENT 1000, 4 RECEIVED 1000, 23 DISTANCE 1000",
      new Registration.Columns(LAST, 0, 0, 0, 0, 0)),
  /** UI-AF60-MIB, af60StationTable. */
  AIRFIBER_60(
      "1.3.6.1.4.1.41112.1.11.1.3.1",
      Rows.OF_ONE_RADIO,
      "3 SIGNAL, 18 FAR, 7 SENT 1000, 8 RECEIVED 1000, 15 DISTANCE",
      new Registration.Columns(LAST, 0, 0, 0, 0, 0)),
  /** MIMOSA-NETWORKS-BFIVE-MIB, mimosaChainTable, in tenths. */
  MIMOSA("1.3.6.1.4.1.43356.2.1.2.6.1.1", Rows.OF_ONE_RADIO, "3 SIGNAL 0.1, 4 NOISE 0.1"),
  /** mimosaStreamTable: what all streams do together is the rate. */
  MIMOSA_STREAMS(
      "1.3.6.1.4.1.43356.2.1.2.6.2.1", Rows.SUMMED, "2 SENT 1000000, 5 RECEIVED 1000000"),
  /** CAMBIUM-PMP80211-MIB, single objects of ePMP; at an access point the signal is 0. */
  CAMBIUM("1.3.6.1.4.1.17713.21.1.2", Rows.OF_ONE_RADIO, "3 SIGNAL, 10 CLIENTS"),
  /** cambiumAPConnectedSTATable: its stations; up is what it receives itself. */
  CAMBIUM_STATIONS(
      "1.3.6.1.4.1.17713.21.1.2.30.1",
      Rows.OF_ONE_RADIO,
      "4 SIGNAL, 5 FAR",
      new Registration.Columns(1, 0, 10, 0, 0, 0)),
  /** WHISP-APS-MIB, whispLinkTable: the subscribers of a Cambium PMP; the signal is a text. */
  CAMBIUM_PMP_STATIONS(
      "1.3.6.1.4.1.161.19.3.1.4.1",
      Rows.OF_ONE_RADIO,
      "35 SIGNAL",
      new Registration.Columns(3, 33, 69, 7, 13, 19)),
  /** whispApsStatus, single objects. */
  CAMBIUM_PMP("1.3.6.1.4.1.161.19.3.1.7", Rows.OF_ONE_RADIO, "1 CLIENTS"),
  /** WHISP-SM-MIB, whispSmStatus: a subscriber. */
  CAMBIUM_PMP_SUBSCRIBER("1.3.6.1.4.1.161.19.3.2.2", Rows.OF_ONE_RADIO, "21 SIGNAL"),
  /** RADIO-BRIDGE-MIB, rbRfTable. */
  SIKLU("1.3.6.1.4.1.31926.2.1.1", Rows.OF_ONE_RADIO, "19 SIGNAL"),
  /** SAF-IPRADIO, radioTable of CFIP. */
  SAF_CFIP("1.3.6.1.4.1.7571.100.1.1.5.1.1.1.10.1", Rows.BY_END, "5 SIGNAL"),
  /** SAF-INTEGRAB-MIB, single objects of the radio. */
  SAF_INTEGRA("1.3.6.1.4.1.7571.100.1.1.7.1.2", Rows.OF_ONE_RADIO, "3 SIGNAL"),
  /** SAF-INTEGRAW-MIB, likewise. */
  SAF_INTEGRA_W("1.3.6.1.4.1.7571.100.1.1.7.2.2", Rows.OF_ONE_RADIO, "3 SIGNAL"),
  /** NET-SNMP-EXTEND-MIB, nsExtendOutput1Line, as the scripts for OpenWrt name what they say. */
  OPENWRT("1.3.6.1.4.1.8072.1.3.2.3.1", Rows.BY_NAME, "1 SIGNAL");

  /** What the rows of a table are called by. */
  enum Rows {
    /** Their last number is an ifIndex. */
    BY_INTERFACE,
    /** The number of the radio, of which a device has one or two. */
    BY_RADIO,
    /** Something else: chains or stations of the device's one radio. */
    OF_ONE_RADIO,
    /** The same, and what they do is one sum. */
    SUMMED,
    /** 1 for this end of the device's one radio, 2 for the other. */
    BY_END,
    /** A number; a column has the name of the interface. */
    NAMING_INTERFACE,
    /** A text that says which fact of which interface it is. */
    BY_NAME
  }

  /**
   * A column.
   *
   * @param unit of its values, of which a fact is so many
   */
  record Column(OID oid, Fact fact, double unit) {}

  private final OID entry;
  private final Rows rows;
  private final List<Column> columns;
  private final Optional<Registration.Columns> stations;

  RadioTable(String entry, Rows rows, String columns) {
    this(entry, rows, columns, null);
  }

  RadioTable(String entry, Rows rows, String columns, Registration.@Nullable Columns stations) {
    this.stations = Optional.ofNullable(stations);
    this.entry = new OID(entry);
    this.rows = rows;
    this.columns =
        Arrays.stream(columns.split(", ", -1))
            .map(
                column -> {
                  String[] words = column.split(" ", -1);
                  return new Column(
                      new OID(entry + "." + words[0]),
                      Fact.valueOf(words[1]),
                      words.length > 2 ? Double.parseDouble(words[2]) : 1);
                })
            .toList();
  }

  /** Returns where each begins. */
  static List<OID> entries() {
    return Arrays.stream(values()).map(RadioTable::entry).toList();
  }

  /** Returns those that begin at one of these places. */
  static List<RadioTable> among(Set<OID> entries) {
    return Arrays.stream(values()).filter(table -> entries.contains(table.entry)).toList();
  }

  /** Returns where it tells who a station is, if its rows are stations. */
  Optional<Registration.Columns> stations() {
    return stations;
  }

  /** Tells whether an interface is the radio, on a device that gives that the type of a cable. */
  boolean isRadio(String name) {
    return name.matches(
        this == SIKLU ? "(?i)eth0|radio" : "(?i).*(multipoint|backhaul|\\bwan\\b).*");
  }

  OID entry() {
    return entry;
  }

  Rows rows() {
    return rows;
  }

  List<Column> columns() {
    return columns;
  }

  /** Returns the columns to ask for, with one in which some devices name the interface. */
  List<OID> oids() {
    List<OID> oids = new ArrayList<>(columns.stream().map(Column::oid).toList());
    if (this == AIROS || this == UNIFI) {
      oids.add(index());
    }
    stations.ifPresent(more -> oids.addAll(more.oids(entry)));
    return oids;
  }

  /** Returns the column that names the interface; that of airOS should not be readable. */
  OID index() {
    return new OID(entry).append(this == UNIFI ? 7 : 1);
  }
}
