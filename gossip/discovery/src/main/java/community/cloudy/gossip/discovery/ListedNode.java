package community.cloudy.gossip.discovery;

import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A node whose services were listed when this agent stopped. Gossip forgets failed members at a
 * restart, and meets the others only after a while.
 *
 * @param age how long ago it failed, or else was last known to run
 */
record ListedNode(String name, Endpoint endpoint, boolean hasFailed, Duration age) {
  private static final HexFormat HEX = HexFormat.of();

  /** Returns its line in a file; {@code now} is in seconds since 1970. */
  String line(long now) {
    return String.join(
        " ",
        HEX.formatHex(name.getBytes(StandardCharsets.UTF_8)),
        HEX.formatHex(endpoint.address().array()),
        Integer.toString(endpoint.port()),
        hasFailed ? "failed" : "alive",
        Long.toString(now - age.toSeconds()));
  }

  /** Reads a line; empty if it is damaged, or if the clock has gone back. */
  static Optional<ListedNode> parse(String line, long now) {
    String[] words = line.split(" ", -1);
    try {
      return words.length != 5
          ? Optional.empty()
          : Optional.of(
                  new ListedNode(
                      new String(HEX.parseHex(words[0]), StandardCharsets.UTF_8),
                      new Endpoint(Bytes.wrap(HEX.parseHex(words[1])), Integer.parseInt(words[2])),
                      words[3].equals("failed"),
                      Duration.ofSeconds(now - Long.parseLong(words[4]))))
              .filter(it -> !it.age.isNegative());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
