package community.cloudy.services.watch;

import community.cloudy.services.spi.json.Doc;
import java.util.stream.Stream;

/** What became of a watcher's test message to the owner of a node. */
@Doc(name = "WatchDelivery")
enum Delivery {
  /** None was sent yet. */
  UNTESTED,
  /** The server of each address has accepted it. */
  ACCEPTED,
  /** It could not be sent. */
  FAILED;

  /** Returns its letter in an announcement. */
  String letter() {
    return name().substring(0, 1);
  }

  /** Returns the one at a place among such letters. */
  static Delivery at(String letters, int index) {
    return Stream.of(values())
        .filter(it -> letters.startsWith(it.letter(), index))
        .findFirst()
        .orElse(UNTESTED);
  }
}
