package community.cloudy.services.copies.neighbours;

import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.settings.Values;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a neighbour says of the room there.
 *
 * @param room how many bytes this node may have
 * @param open whether it takes copies now
 * @param hours when it does; empty for always
 * @param removed how many of the bytes used are of files that were given up, and count for a while
 * @param leaving how many of these go for good on which day; empty if the neighbour does not say
 */
public record Terms(
    Said said,
    long room,
    long used,
    boolean open,
    String hours,
    long removed,
    Map<String, Long> leaving) {
  /** What holds until the first answer. */
  static final Terms ASKED = of(Said.WAITS);

  /** Keeps the days in order. */
  public Terms {
    leaving = Collections.unmodifiableMap(new TreeMap<>(leaving));
  }

  static Terms of(Said said) {
    return new Terms(said, 0, 0, false, "", 0, Map.of());
  }

  /** Returns how many bytes can be brought now. */
  long free() {
    return Math.max(0, room - used);
  }

  /** Returns how many will be free when all that was given up is gone. */
  long freeSoon() {
    return Math.max(0, room - used + removed);
  }

  /** Returns the day on which there will be so much room, if that can be known. */
  Optional<LocalDate> day(long wanted) {
    long free = room - used;
    for (Map.Entry<String, Long> day : leaving.entrySet()) {
      free += day.getValue();
      if (free >= wanted) {
        return Optional.of(LocalDate.parse(day.getKey()));
      }
    }
    return Optional.empty();
  }

  /** Its owner's answer to the request. */
  public enum Said {
    /** There is room. */
    YES,
    /** Nobody has answered yet. */
    WAITS,
    /** There is none, or none any more. */
    NO,
    /** The agreement has ended: what is there can be read, and nothing is added. */
    ENDED;

    boolean hasCopies() {
      return this == YES || this == ENDED;
    }
  }

  Terms ended() {
    return said == Said.YES
        ? new Terms(Said.ENDED, room, used, open, hours, removed, leaving)
        : this;
  }

  /** Returns a request with this as its answer. */
  Agreement of(Agreement request) {
    if (said == Said.YES) {
      return request.with(Agreement.State.GRANTED).withTerms(Map.of("room", Values.size(room)));
    }
    return said == Said.WAITS ? request : request.with(Agreement.State.REFUSED);
  }
}
