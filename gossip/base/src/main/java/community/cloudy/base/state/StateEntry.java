package community.cloudy.base.state;

/**
 * Declares a file of the node's state, or a folder with all that is in it.
 *
 * @param path relative, with slashes. One {@code *} in a name stands for any part of it but a
 *     leading dot.
 * @param saved whether the node backup has it; if not, {@code path} is taken literally
 * @param required whether it counts as damaged when it is gone after it was written
 */
public record StateEntry(String path, Kind kind, Form form, boolean saved, boolean required) {
  /** What it is, and so what its damage means. */
  public enum Kind {
    /** Who the node is in its community. The agent does not start without it. */
    IDENTITY,
    /** What cannot be made again. Damage closes its part and raises an issue. */
    DECISION,
    /** What is made again. A damaged one is deleted when the agent starts. */
    CACHE,
    /** What belongs to apps or other nodes. It is neither checked nor in the node backup. */
    DATA
  }

  /** What an intact file looks like. */
  public enum Form {
    /** A complete JSON object or array. */
    JSON,
    /** Text with a complete PEM block. */
    PEM,
    /** Text that its writer never empties, nor shortens within a line. */
    LINES,
    /** Any text without zero bytes. */
    TEXT,
    /** Only its reader can tell. Folders have this form. */
    UNCHECKED
  }

  /** Declares a part of the node's identity. */
  public static StateEntry identity(String path, Form form) {
    return new StateEntry(path, Kind.IDENTITY, form, true, false);
  }

  /** Declares what cannot be made again. */
  public static StateEntry decision(String path, Form form) {
    return new StateEntry(path, Kind.DECISION, form, true, false);
  }

  /** Declares what is made again. It is saved, so that a restored node works at once. */
  public static StateEntry cache(String path, Form form) {
    return new StateEntry(path, Kind.CACHE, form, true, false);
  }

  /** Declares data, which a restore of the node leaves in place. */
  public static StateEntry data(String path) {
    return new StateEntry(path, Kind.DATA, Form.UNCHECKED, false, false);
  }

  /** Returns it left out of the node backup. */
  public StateEntry notSaved() {
    return new StateEntry(path, kind, form, false, required);
  }

  /**
   * Returns it for a file whose loss would open access or lose data. Only {@link
   * WatchedFolder#delete} may delete it.
   */
  public StateEntry asRequired() {
    return new StateEntry(path, kind, form, saved, true);
  }

  /** Returns it as seen from above {@code folder}. */
  public StateEntry in(String folder) {
    return new StateEntry(folder + "/" + path, kind, form, saved, required);
  }
}
