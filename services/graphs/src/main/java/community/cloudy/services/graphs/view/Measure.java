package community.cloudy.services.graphs.view;

import community.cloudy.services.graphs.store.FileName;
import java.util.Arrays;
import java.util.List;

/** What is measured, and what its values are called. */
public enum Measure {
  /** Echo requests of a device. */
  PING(FileName.Kind.PING, "loss %", "latency ms"),
  /** The shortest and longest answers to them. */
  SMOKE(FileName.Kind.SMOKE, "best ms", "worst ms"),
  /** Traffic of a port. */
  TRAFFIC(FileName.Kind.TRAF, "in B/s", "out B/s"),
  /** The signal and the stations of a port that is a radio. */
  WIRELESS(FileName.Kind.WIFI, "signal dBm", "clients "),
  /** Packets that a port lost; kept only of ports that lose some. */
  FAULTS(FileName.Kind.ERRS, "errors /s", "discards /s"),
  /** What else it tells of its link. */
  LINK(
      FileName.Kind.LINK,
      "far dBm",
      "noise dBm",
      "quality %",
      "sent b/s",
      "received b/s",
      "distance m");

  private final FileName.Kind kind;
  private final String values;

  Measure(FileName.Kind kind, String... values) {
    this.kind = kind;
    this.values = String.join(",", values);
  }

  /** Returns the file of a device's or, where it is about one, a port's. */
  FileName file(String device, int port) {
    boolean ofPort = this != PING && this != SMOKE;
    return new FileName(device, kind, ofPort ? port : 0);
  }

  /** Tells whether the highest of five minutes is worth showing beside means of hours. */
  boolean hasPeaks() {
    return this == PING || this == TRAFFIC;
  }

  List<String> names() {
    return part(0);
  }

  List<String> units() {
    return part(1);
  }

  private List<String> part(int place) {
    return Arrays.stream(values.split(",", -1))
        .map(value -> Arrays.asList(value.split(" ", -1)).get(place))
        .toList();
  }
}
