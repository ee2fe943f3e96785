package community.cloudy.services.images.fetch;

import community.cloudy.base.Deadline;
import community.cloudy.services.images.store.Digest;
import community.cloudy.services.spi.peer.PeerClient;
import community.cloudy.services.spi.peer.PeerRequest;
import community.cloudy.services.spi.peer.PeerResponse;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;

/**
 * Another node that shares images.
 *
 * @param node its name
 */
public record Neighbour(String node) {
  /** What is added to a path to have the neighbour get it from the registry, if it has to. */
  public static final String FETCH = "fetch";

  /** With what a neighbour says that it has held a content against its digest. */
  public static final String HELD = "Cloudy-Held";

  static final Duration QUICK = Duration.ofSeconds(2);

  /** Whether a neighbour has something. */
  enum Has {
    /** All of it. */
    WHOLE,
    /** It comes from the registry just now. */
    COMING,
    /** Not, or not for us. */
    NOTHING
  }

  Has ask(PeerClient client, Wanted wanted) {
    try (PeerResponse response = head(client, wanted)) {
      return switch (response.status()) {
        case HttpURLConnection.HTTP_OK -> Has.WHOLE;
        case HttpURLConnection.HTTP_ACCEPTED -> Has.COMING;
        default -> Has.NOTHING;
      };
    } catch (IOException e) {
      return Has.NOTHING;
    }
  }

  /** Returns which content a tag has by this node's word. */
  Optional<Digest> tag(PeerClient client, Wanted manifest) {
    try (PeerResponse response = head(client, manifest)) {
      return response.field("Docker-Content-Digest").flatMap(Digest::parse);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private PeerResponse head(PeerClient client, Wanted wanted) throws IOException {
    return client.call(node, PeerRequest.of("HEAD", wanted.path()).within(QUICK));
  }

  /**
   * Begins to get something, after its first {@code from} bytes.
   *
   * @param fetch whether the neighbour is to get it from the registry
   */
  Incoming get(PeerClient client, Wanted wanted, long from, boolean fetch) throws IOException {
    return Incoming.of(
        client.call(
            node,
            PeerRequest.of("GET", wanted.path() + (fetch ? "?" + FETCH : ""))
                .withFields(Incoming.range(from))
                .withSilence(Deadline.STALL)));
  }
}
