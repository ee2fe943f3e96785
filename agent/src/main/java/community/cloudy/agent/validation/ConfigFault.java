package community.cloudy.agent.validation;

import community.cloudy.base.Message;
import community.cloudy.settings.Origin;
import community.cloudy.settings.Problem;

/**
 * Something that a configuration asks for, and that this machine does not allow.
 *
 * @param message names the key, the cause and the remedy
 */
public record ConfigFault(Severity severity, Origin origin, Message message) {
  /** What follows from it, the worst first. */
  public enum Severity {
    /** The agent does not start. */
    BLOCKS_START,
    /** A module refuses or leaves out a setting, which it may still serve until a restart. */
    DROPS_SETTING,
    /** The agent starts without that part. */
    NOT_SERVED,
    /** It is served, but perhaps not as intended. */
    WARNING
  }

  /** Tells whether it is that severe, or worse. */
  public boolean isAtLeast(Severity other) {
    return severity.compareTo(other) <= 0;
  }

  /** Returns it as errors of syntax are reported. */
  public Problem problem() {
    return new Problem(origin, message.toString());
  }
}
