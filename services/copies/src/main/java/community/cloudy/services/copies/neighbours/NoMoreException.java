package community.cloudy.services.copies.neighbours;

import java.io.IOException;

/** A neighbour takes nothing more; the message says why. */
final class NoMoreException extends IOException {
  private static final long serialVersionUID = 1;

  private final boolean full;

  NoMoreException(String reason, boolean full) {
    super(reason);
    this.full = full;
  }

  /** Tells whether it is for lack of room; then smaller things may still be taken. */
  boolean isFull() {
    return full;
  }
}
