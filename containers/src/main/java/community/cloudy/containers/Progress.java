package community.cloudy.containers;

import community.cloudy.base.Message;

/** Hears how far long work has come. Called from any thread, often: it must be quick. */
@FunctionalInterface
public interface Progress {
  /** Hears nothing. */
  Progress NONE = (step, done, total) -> {};

  /** The total of work whose extent is not known. */
  long UNKNOWN = -1;

  /**
   * Takes a report.
   *
   * @param step what is being done, for people
   * @param done how much of it, in any unit: 0 or more
   * @param total how much there is, or {@link #UNKNOWN}
   */
  void report(String step, long done, long total);

  /** Takes a report whose step can be translated. */
  default void report(Message step, long done, long total) {
    report(step.toString(), done, total);
  }

  /**
   * Is called when what was asked for is there, and only its staying so is still watched. May be
   * called several times.
   */
  default void ready() {}

  /** Is told what a person should know of it afterwards, a whole sentence. */
  default void note(String sentence) {}

  /** Is told what a person should know at once, while they can still cancel. */
  default void warn(Message sentence) {
    note(sentence.toString());
  }
}
