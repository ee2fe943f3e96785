package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.model.Station;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.Variable;

/**
 * A row of a radio's table of stations.
 *
 * @param row what the row is called
 * @param station what it tells, without traffic
 * @param octets the station's counters, as the radio received and sent
 */
record Registration(OID row, Station station, Reading.Octets octets) {
  /**
   * Where a maker's table tells who a station is, by the numbers of columns; 0 where it does not.
   *
   * @param hardware or {@link #FIRST} or {@link #LAST}, where that is a part of the row's name
   * @param state is 1 for a station that is there; some radios list those that were
   */
  record Columns(int hardware, int name, int address, int in, int out, int state) {
    static final int FIRST = -1;
    static final int LAST = -2;

    List<OID> oids(OID entry) {
      return IntStream.of(hardware, name, address, in, out, state)
          .filter(column -> column > 0)
          .mapToObj(column -> Oids.at(entry, column))
          .toList();
    }

    boolean isThere(OID entry, Map<OID, Variable> values) {
      Variable said = values.get(Oids.at(entry, state));
      return said == null || Interface.number(said) == 1;
    }

    /** Reads a row, of which the facts are known already. */
    Registration read(OID entry, OID row, Map<OID, Variable> values, Map<Fact, Double> facts) {
      Variable received = values.get(Oids.at(entry, in));
      Variable sent = values.get(Oids.at(entry, out));
      String mac =
          hardware > 0
              ? Addresses.hardware(values.get(Oids.at(entry, hardware)))
              : Addresses.hardware(row, hardware == FIRST ? 0 : row.size() - Addresses.HARDWARE);
      return new Registration(
          row,
          new Station(
              mac,
              Interface.text(values.get(Oids.at(entry, name))),
              Addresses.ip(values.get(Oids.at(entry, address))),
              Facts.value(facts, Fact.SIGNAL),
              Facts.value(facts, Fact.FAR),
              Facts.value(facts, Fact.SENT),
              Facts.value(facts, Fact.RECEIVED),
              Double.NaN,
              Double.NaN),
          received == null || sent == null
              ? Reading.Octets.NONE
              : Reading.Octets.of(Interface.number(received), Interface.number(sent)));
    }
  }

  /** Tells it from the radio's others: rows with a number are given to another station later. */
  String key() {
    return station.hardware().isEmpty() ? row.toString() : station.hardware();
  }
}
