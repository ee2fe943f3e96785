package community.cloudy.services.graphs.incident;

import community.cloudy.services.graphs.link.Trouble;
import java.util.Optional;

/**
 * A trouble from its begin to its end. Times are seconds since 1970.
 *
 * @param device its id; {@link #ALL} when no device answers, and so this node is cut off
 * @param port the port's number; {@link #WHOLE} if it is about the device
 * @param name what the device calls the port
 * @param to 0 while it lasts
 * @param cause the id of the device whose outage explains this one, or {@link #ALL}; empty if none
 * @param subject what an alert calls it; empty until it is worth one
 * @param message what that says
 */
public record Incident(
    String device,
    int port,
    String name,
    Trouble trouble,
    long from,
    long to,
    String cause,
    String subject,
    String message) {
  /** Stands for all devices; none has that id. */
  public static final String ALL = "*";

  /** Stands for no port. */
  public static final int WHOLE = -1;

  /** What tells those that last from each other. */
  record Key(String device, int port, Trouble trouble) {
    static Key down(String device) {
      return new Key(device, WHOLE, Trouble.DOWN);
    }
  }

  static Incident begun(Key key, String name, long from) {
    return new Incident(key.device(), key.port(), name, key.trouble(), from, 0, "", "", "");
  }

  /** Returns the id of the device whose outage explains this one, if that is a single one. */
  public Optional<String> behind() {
    return Optional.of(cause).filter(it -> !it.isEmpty() && !it.equals(ALL));
  }

  /** Tells whether another device was down for this outage. */
  public boolean explains(Incident other) {
    return port == WHOLE
        && other.port == WHOLE
        && other.cause.equals(device)
        && (to == 0 || other.from <= to)
        && (other.to == 0 || other.to >= from);
  }

  Key key() {
    return new Key(device, port, trouble);
  }

  boolean wasTold() {
    return !subject.isEmpty();
  }

  /** Tells whether nothing got through, as against getting through badly. */
  boolean wasOutage() {
    return trouble == Trouble.DOWN || trouble == Trouble.CUT;
  }

  Incident ended(long at) {
    return new Incident(device, port, name, trouble, from, Math.max(from, at), cause, "", "");
  }

  Incident causedBy(String other) {
    return new Incident(device, port, name, trouble, from, to, other, subject, message);
  }

  Incident told(String as, String words) {
    return new Incident(device, port, name, trouble, from, to, cause, as, words);
  }
}
