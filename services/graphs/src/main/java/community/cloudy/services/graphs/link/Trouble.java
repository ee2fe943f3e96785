package community.cloudy.services.graphs.link;

/** What can be wrong with a device or a link, the worst first. */
public enum Trouble {
  /** It answers nothing at all. */
  DOWN,
  /** A port that always received something receives nothing. */
  CUT,
  /** It answers pings, but not by SNMP. */
  SILENT,
  /** It answers, but this port has no values. */
  UNMEASURED,
  /** Many requests are lost. */
  LOSS,
  /** Packets are damaged on a cable. */
  ERRORS,
  /** Its signal becomes weaker from week to week. */
  FADING,
  /** Its signal is weak. */
  WEAK,
  /** It is nearly full. */
  BUSY,
  /** There is far more or less traffic than at this hour of other days. */
  UNUSUAL
}
