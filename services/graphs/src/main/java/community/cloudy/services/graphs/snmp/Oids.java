package community.cloudy.services.graphs.snmp;

import org.snmp4j.smi.OID;

/** The objects that all devices are asked for; those of radios are in {@link RadioTable}. */
final class Oids {
  // SNMPv2-MIB, RFC 3418.
  static final OID UPTIME = new OID("1.3.6.1.2.1.1.3.0");
  static final OID SYSTEM_NAME = new OID("1.3.6.1.2.1.1.5.0");

  // IF-MIB, RFC 2863: ifNumber, the columns of ifTable, then those of ifXTable.
  static final OID IF_NUMBER = new OID("1.3.6.1.2.1.2.1.0");
  static final OID IF_DESCRIPTION = new OID("1.3.6.1.2.1.2.2.1.2");
  static final OID IF_TYPE = new OID("1.3.6.1.2.1.2.2.1.3");
  static final OID IF_SPEED = new OID("1.3.6.1.2.1.2.2.1.5");
  static final OID IF_HARDWARE = new OID("1.3.6.1.2.1.2.2.1.6");
  static final OID IF_STATUS = new OID("1.3.6.1.2.1.2.2.1.8");
  static final OID IF_IN = new OID("1.3.6.1.2.1.2.2.1.10");
  static final OID IF_IN_DISCARDS = new OID("1.3.6.1.2.1.2.2.1.13");
  static final OID IF_IN_ERRORS = new OID("1.3.6.1.2.1.2.2.1.14");
  static final OID IF_OUT = new OID("1.3.6.1.2.1.2.2.1.16");
  static final OID IF_OUT_DISCARDS = new OID("1.3.6.1.2.1.2.2.1.19");
  static final OID IF_OUT_ERRORS = new OID("1.3.6.1.2.1.2.2.1.20");
  static final OID IF_NAME = new OID("1.3.6.1.2.1.31.1.1.1.1");
  static final OID IF_WIDE_IN = new OID("1.3.6.1.2.1.31.1.1.1.6");
  static final OID IF_WIDE_OUT = new OID("1.3.6.1.2.1.31.1.1.1.10");
  static final OID IF_HIGH_SPEED = new OID("1.3.6.1.2.1.31.1.1.1.15");
  static final OID IF_ALIAS = new OID("1.3.6.1.2.1.31.1.1.1.18");

  private Oids() {}

  static OID at(OID column, int index) {
    return new OID(column).append(index);
  }
}
