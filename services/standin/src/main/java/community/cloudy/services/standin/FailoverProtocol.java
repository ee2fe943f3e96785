package community.cloudy.services.standin;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Hmac;
import community.cloudy.base.Mappers;
import community.cloudy.containers.access.ReadRules;
import community.cloudy.containers.backup.Parcel;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.carry.Doorway;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * The HTTP protocol between primary and standby. Everything is pulled and nothing is pushed, so
 * each answer is signed for the asker's fresh nonce and cannot be replayed. Paths and signed
 * strings keep their released names: "word" is the status, and a "piece" is a file of a replica.
 */
final class FailoverProtocol {
  /** The service type that each node with this module announces. */
  static final String TYPE = "standin";

  /** The attribute with the key for which status messages are encrypted. */
  static final String SEAL = "seal";

  /** The attribute without which the last release refuses a standby for single sign-on. */
  static final String LOGINS = "logins";

  /** Only notifies the peer that there is a new status to fetch. */
  static final String NEWS = "/1/news";

  static final String STATUS = "/1/word";
  static final String ENDED = "/1/ended";
  static final String PIECES = "/1/pieces";
  static final String PIECE = "/1/piece";

  static final int MAX_STATUS_BYTES = 2 << 20;

  /** The list is in memory several times. The default heap allows some 50,000 pieces. */
  static final int MAX_PIECE_LIST_BYTES =
      (int) Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 16);

  private static final ObjectMapper JSON =
      JsonMapper.builder(Mappers.withTokenLimit(200_000))
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
          .build();

  /** What the files of older releases lack. */
  private static final Map<String, Object> ADDED =
      Map.of(
          "/terms/names/logins",
          Doorway.Logins.NONE,
          "/terms/names/rules",
          ReadRules.NONE,
          "/held/copy/imageIds",
          Map.of(),
          "/proof/held",
          FailoverState.Replica.NONE,
          "/proof/names",
          "");

  private FailoverProtocol() {}

  static String write(Record record) {
    try {
      return JSON.writeValueAsString(record);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static <T extends Record> T read(String json, Class<T> type) throws IOException {
    JsonNode tree = JSON.readTree(json);
    ADDED.forEach(
        (pointer, value) -> {
          JsonPointer at = JsonPointer.compile(pointer);
          if (tree.at(at.head()) instanceof ObjectNode parent) {
            parent.putIfAbsent(at.last().getMatchingProperty(), JSON.valueToTree(value));
          }
        });
    return Optional.ofNullable(JSON.treeToValue(tree, type))
        .orElseThrow(() -> new IOException("it says nothing"));
  }

  /**
   * Returns the signed bytes of an answer; an empty {@code sealed} means that the app is unknown.
   */
  static byte[] signed(String nonce, String id, String asker, String sealed) {
    return String.join("\n", "word", nonce, id, asker, sealed).getBytes(StandardCharsets.UTF_8);
  }

  /** Returns an HMAC of a text, keyed with the password of the app's replicas. */
  static String mac(FailoverTerms terms, String text) {
    return HexFormat.of()
        .formatHex(
            Hmac.sha256(
                terms.password().getBytes(StandardCharsets.UTF_8),
                text.getBytes(StandardCharsets.UTF_8)));
  }

  /** Returns the token with which the peer gets pieces, which are encrypted anyway. */
  static String ticket(FailoverTerms terms) {
    return mac(terms, "ticket");
  }

  static boolean same(String one, String other) {
    return MessageDigest.isEqual(
        one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
  }

  static String line(Parcel.Piece piece) {
    return piece.path() + " " + piece.size() + " " + piece.sha256();
  }

  /** Parses a line of the list; throws {@code IllegalArgumentException} if it is malformed. */
  static Parcel.Piece piece(String line) {
    String[] parts = line.split(" ", -1);
    if (parts.length != 3) {
      throw new IllegalArgumentException("a piece has a path, a size and a hash");
    }
    return new Parcel.Piece(parts[0], Long.parseLong(parts[1]), parts[2]);
  }

  /** Returns a live node's announcement of this module. */
  static Optional<Service> announced(ModuleContext context, String node) {
    return context.catalogue().of(node).stream()
        .filter(it -> it.node().equals(node) && it.offer().type().equals(TYPE))
        .filter(it -> it.key().isPresent() && !it.elsewhere())
        .findFirst();
  }

  /** Returns the same, but only if the node still has the key that is in the terms. */
  static Optional<Service> announced(ModuleContext context, FailoverTerms.Party party) {
    return announced(context, party.node()).filter(it -> party(it).equals(party));
  }

  static FailoverTerms.Party party(Service announced) {
    return new FailoverTerms.Party(announced.node(), announced.key().orElseThrow());
  }
}
