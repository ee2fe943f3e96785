package community.cloudy.services.spi;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Keeps what a module notes, such as {@code gave BYTES attic 5}. */
public final class TestTally implements Tally {
  private final List<String> notes = new CopyOnWriteArrayList<>();

  @Override
  public void gave(Tally.Kind kind, String node, long amount) {
    notes.add("gave " + kind + " " + node + " " + amount);
  }

  @Override
  public void got(Tally.Kind kind, String node, long amount) {
    notes.add("got " + kind + " " + node + " " + amount);
  }

  /** Returns the notes in their order. */
  public List<String> notes() {
    return List.copyOf(notes);
  }
}
