package community.cloudy.services.graphs.model;

import java.time.Instant;
import java.util.stream.DoubleStream;

/** What was measured of a device at one moment. A value nobody knows is NaN, never zero. */
public sealed interface Sample {
  /** Returns the id of the device. */
  String device();

  /** Returns when it was measured; of a rate, the end of the time it holds for. */
  Instant at();

  /**
   * Echo requests.
   *
   * @param loss how many were not answered, in percent, 0 to 100
   * @param latency the mean time an answer took, in milliseconds; NaN if none came
   * @param best the shortest, likewise
   * @param worst the longest, likewise
   */
  record Ping(String device, Instant at, double loss, double latency, double best, double worst)
      implements Sample {}

  /**
   * Traffic of an interface, as a mean since the sample before.
   *
   * @param port the {@linkplain Port#number number} of the interface
   * @param in bytes a second that it received
   * @param out bytes a second that it sent
   */
  record Traffic(String device, int port, Instant at, double in, double out) implements Sample {}

  /**
   * Packets that an interface lost, in both directions, as a mean since the sample before.
   *
   * @param port the {@linkplain Port#number number} of the interface
   * @param errors packets a second that were damaged
   * @param discards packets a second that were whole and thrown away, mostly for a full queue
   */
  record Faults(String device, int port, Instant at, double errors, double discards)
      implements Sample {}

  /**
   * Radio facts of an interface.
   *
   * @param port the {@linkplain Port#number number} of the interface
   * @param signal the strength of what it receives, in dBm
   * @param clients how many stations are connected to it
   */
  record Wireless(String device, int port, Instant at, double signal, double clients)
      implements Sample {}

  /**
   * What a radio tells of a link beside its own signal.
   *
   * @param port the {@linkplain Port#number number} of the interface
   * @param far the strength of what the other end receives, in dBm
   * @param noise in dBm
   * @param quality how well what is sent arrives at once, in percent
   * @param sent the rate at which it sends, in bits a second
   * @param received the rate at which the other end does
   * @param distance to the other end, in metres
   */
  record Link(
      String device,
      int port,
      Instant at,
      double far,
      double noise,
      double quality,
      double sent,
      double received,
      double distance)
      implements Sample {
    /** Tells whether nothing of it is known. */
    public boolean isEmpty() {
      return DoubleStream.of(far, noise, quality, sent, received, distance).allMatch(Double::isNaN);
    }
  }
}
