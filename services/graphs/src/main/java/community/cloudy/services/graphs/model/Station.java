package community.cloudy.services.graphs.model;

import java.net.InetAddress;
import java.util.Optional;

/**
 * The other end of a radio, as that radio sees it. A value nobody knows is NaN.
 *
 * @param hardware its MAC address; empty if the radio does not tell
 * @param name what it calls itself; likewise
 * @param signal the strength of what is received from it, in dBm
 * @param far the strength of what it receives, in dBm
 * @param sent the rate at which it is sent to, in bits a second
 * @param received the rate at which it sends
 * @param in bytes a second that came from it since the visit before
 * @param out bytes a second that went to it
 */
public record Station(
    String hardware,
    String name,
    Optional<InetAddress> address,
    double signal,
    double far,
    double sent,
    double received,
    double in,
    double out) {
  /** Returns it with its traffic. */
  public Station carrying(double from, double to) {
    return new Station(hardware, name, address, signal, far, sent, received, from, to);
  }
}
