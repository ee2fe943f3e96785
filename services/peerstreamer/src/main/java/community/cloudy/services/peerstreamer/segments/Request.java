package community.cloudy.services.peerstreamer.segments;

import community.cloudy.services.spi.peer.PeerClient;
import community.cloudy.services.spi.peer.PeerRequest;
import community.cloudy.services.spi.peer.PeerResponse;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Asks another node for a segment. */
final class Request {
  private static final Duration SILENCE = Door.WAIT.plusMillis(1500);
  private static final Duration LONGEST = Duration.ofSeconds(15);
  private static final int MAX_TEXT = 16 << 10;
  private static final int OK = 200;
  private static final int NOTHING = 204;
  private static final int FULL = 503;

  private Request() {}

  /** Blocks until there is an answer, or throws. */
  static Answer ask(PeerClient client, String node, String channel, Question question)
      throws IOException {
    try (PeerResponse response =
        client.call(
            node,
            PeerRequest.of("GET", "/" + channel + "?" + question.query())
                .withSilence(SILENCE)
                .within(LONGEST))) {
      return answer(response, channel);
    } catch (IllegalArgumentException e) {
      throw new IOException("it does not answer as a node does", e);
    }
  }

  private static Answer answer(PeerResponse response, String channel) throws IOException {
    List<String> via =
        Arrays.stream(response.field(Door.VIA).orElse("").split(",", -1))
            .map(Neighbour::decoded)
            .toList();
    return switch (response.status()) {
      case OK -> {
        Segment segment = Segment.read(channel, response.field(Door.SEGMENT).orElse(""));
        byte[] content = new byte[segment.length()];
        if (response.readNBytes(content, 0, content.length) < content.length) {
          throw new EOFException("it ended in the middle");
        }
        yield new Answer.Piece(segment, content, via);
      }
      case NOTHING -> new Answer.Nothing(via);
      case FULL ->
          new Answer.Full(
              Long.parseLong(response.field(Door.NEWEST).orElse("")),
              response
                  .text(MAX_TEXT)
                  .lines()
                  .filter(line -> !line.isEmpty())
                  .map(Neighbour::read)
                  .toList());
      default -> throw new IOException("it answered " + response.status());
    };
  }
}
