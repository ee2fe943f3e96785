package community.cloudy.services.spi;

/**
 * Where modules note what this node gives to others and gets from them, for the community's monthly
 * totals. Each side notes its own count. From any thread; never waits and never throws.
 */
public interface Tally {
  /** Forgets what it is told. */
  Tally NONE =
      new Tally() {
        @Override
        public void gave(Kind kind, String node, long amount) {}

        @Override
        public void got(Kind kind, String node, long amount) {}
      };

  /**
   * What is given. Of a flow the month has the sum. Of a level it has the highest that was noted in
   * it: note one again and again while it lasts, say every ten minutes; its end needs no note.
   */
  enum Kind {
    /** A level: bytes that lie there now. */
    ROOM,
    /** A flow: bytes that were served since the last note. */
    BYTES,
    /** A level: apps that a node stands in for. */
    APPS
  }

  /** Notes what this node gave to the node of that name. */
  void gave(Kind kind, String node, long amount);

  /** Notes what this node got from the node of that name. */
  void got(Kind kind, String node, long amount);
}
