package community.cloudy.services.copies.neighbours;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Mappers;
import community.cloudy.base.Printable;
import community.cloudy.services.copies.http.Caller;
import community.cloudy.services.copies.http.Caller.Answer;
import community.cloudy.services.copies.http.Caller.Sent;
import community.cloudy.services.copies.http.Wire;
import community.cloudy.services.copies.keys.AccessKey;
import community.cloudy.services.spi.peer.Peers;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** A neighbour's store, called by the owner of copies there. Thread-safe. */
final class Remote implements AutoCloseable {
  private static final int UNKNOWN_WORD = 401;
  private static final ObjectMapper MAPPER = Mappers.STRICT;

  private final String node;
  private final AccessKey access;
  private final Caller caller;
  private volatile String nonce = "";
  private volatile LongConsumer fetched = bytes -> {};

  /**
   * Makes one.
   *
   * @param node the neighbour's name, for which alone requests are signed
   * @param at where it answers
   */
  Remote(String node, AccessKey access, Supplier<InetSocketAddress> at, Peers peers) {
    this.node = node;
    this.access = access;
    caller = new Caller(peers, node, at);
  }

  Remote(String node, AccessKey access, Supplier<InetSocketAddress> at) {
    this(node, access, at, Peers.NONE);
  }

  void awaitUploads(Duration silence) {
    caller.awaitUploads(silence);
  }

  /** Asks for something of the caller's own; blocks until the answer begins. */
  Answer call(String method, String target, Map<String, String> fields, Optional<Sent> sent)
      throws IOException {
    Map<String, String> all = new HashMap<>(fields);
    all.put(Wire.ACCESS, access.id());
    return withNonce(
        sent,
        (word, content) -> {
          all.put(Wire.SIGNATURE, access.sign(Wire.signed(node, word, method, target)));
          return new Call(method, target, all, content);
        });
  }

  /** Has {@code listener} hear how many bytes of copies come back. */
  void onFetched(LongConsumer listener) {
    fetched = listener;
  }

  /** Notes what was read of an answer, which may be less than the neighbour says that it sent. */
  void came(String target, long bytes) {
    if (Wire.isContent(target)) {
      fetched.accept(bytes);
    }
  }

  private record Call(
      String method, String target, Map<String, String> fields, Optional<Sent> sent) {}

  /** The store may have started anew since: then it has another word, and takes nothing before. */
  private Answer withNonce(Optional<Sent> sent, BiFunction<String, Optional<Sent>, Call> make)
      throws IOException {
    Optional<Sent> large = sent.filter(one -> one.length() > Caller.SHORT);
    byte[] small =
        sent.isPresent() && large.isEmpty() ? sent.get().content().readAllBytes() : new byte[0];
    if (nonce.isEmpty()) {
      nonce = word();
    }
    for (boolean again = false; ; again = true) {
      Optional<Sent> content =
          sent.isEmpty()
              ? sent
              : large.or(
                  () -> Optional.of(new Sent(new ByteArrayInputStream(small), small.length)));
      Call call = make.apply(nonce, content);
      Answer answer = caller.call(call.method(), call.target(), call.fields(), call.sent());
      if (answer.status() != UNKNOWN_WORD || again) {
        return answer;
      }
      answer.close();
      nonce = word();
    }
  }

  private String word() throws IOException {
    try (Answer answer = caller.call("GET", Wire.NONCE, Map.of(), Optional.empty())) {
      String word = answer.text();
      if (answer.status() == 403) {
        throw new IOException(Printable.cut(Printable.of(word), 200));
      } else if (answer.status() != 200 || !word.matches("[0-9a-f]{32}")) {
        throw new IOException("it does not answer as a store of copies does");
      }
      return word;
    }
  }

  /** Asks how much room there is. */
  Terms terms() throws IOException {
    try (Answer answer = call("GET", Wire.STATE, Map.of(), Optional.empty())) {
      switch (answer.status()) {
        case 200 -> {
          JsonNode state = MAPPER.readTree(answer.text());
          return new Terms(
              Terms.Said.YES,
              state.path("room").asLong(),
              state.path("used").asLong(),
              state.path("open").asBoolean(),
              state.path("hours").asText(),
              state.path("removed").asLong(),
              leaving(state.path("leaving")));
        }
        case 202 -> {
          return Terms.ASKED;
        }
        case 404 -> {
          return Terms.of(Terms.Said.NO);
        }
        default -> throw new IOException("it answers " + answer.status());
      }
    }
  }

  private static Map<String, Long> leaving(JsonNode days) {
    Map<String, Long> leaving = new TreeMap<>();
    for (Map.Entry<String, JsonNode> day : days.properties()) {
      if (day.getKey().matches("[0-9]{4}-[0-9]{2}-[0-9]{2}")) {
        leaving.put(day.getKey(), day.getValue().asLong());
      }
    }
    return leaving;
  }

  @Override
  public void close() throws IOException {
    caller.close();
  }
}
