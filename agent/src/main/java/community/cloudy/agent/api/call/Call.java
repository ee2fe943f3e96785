package community.cloudy.agent.api.call;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A request that may be answered.
 *
 * @param caller who asks
 * @param path the values in its path, by name
 * @param query its parameters
 * @param body what it carries
 * @param knownEtag the tag of what the caller already has
 * @param wantsStream whether the caller asks for server-sent events
 * @param lastEventId the last event that a returning caller has heard of
 * @param language in which the caller would like to be answered, as {@code Accept-Language} has it
 * @param rest the part of a download that a returning browser asks for
 * @param gone completes when a caller who waits for a change has closed the connection
 */
public record Call(
    Caller caller,
    Map<String, String> path,
    Query query,
    Body body,
    Optional<String> knownEtag,
    boolean wantsStream,
    Optional<String> lastEventId,
    Optional<String> language,
    Optional<Rest> rest,
    CompletableFuture<Void> gone) {
  /** The content from an offset to its end, if it still has that tag (RFC 9110, If-Range). */
  public record Rest(long from, String etag) {
    /** Reads the two header fields. Any other range gets the whole content. */
    public static Optional<Rest> of(String range, String ifRange) {
      return Optional.of(range)
          .filter(it -> !it.isEmpty() && it.matches("bytes=[1-9][0-9]{0,17}-"))
          .map(it -> new Rest(Long.parseLong(it.replaceAll("\\D", "")), ifRange));
    }
  }

  public Call {
    path = Map.copyOf(path);
  }

  /** Returns the value at one of the places of the route's path. */
  public String at(String place) {
    return Objects.requireNonNull(path.get(place), place);
  }

  /** Returns the same with other parameters. */
  public Call with(Query other) {
    return new Call(
        caller, path, other, body, knownEtag, wantsStream, lastEventId, language, rest, gone);
  }
}
