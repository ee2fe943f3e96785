package community.cloudy.agent.revocation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.Seal;
import community.cloudy.services.spi.json.Json;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A new gossip key, sealed to each node that remains. Its proof is of the key that it replaces.
 *
 * @param epoch orders those that exclude the same keys
 * @param excluded all node keys that its issuer knew as revoked
 * @param sealed the gossip key, by the key of the node that can open it
 */
record Rekey(long epoch, Set<NodeKey> excluded, Map<NodeKey, String> sealed, SignedText signed) {
  private static final String PURPOSE = "rekey";
  private static final int KEY_BYTES = 32;

  /** Makes a new gossip key; {@code seals} are the public X25519 keys of its recipients. */
  static Rekey issue(
      KeyPair issuer,
      Bytes replaced,
      long epoch,
      Set<NodeKey> excluded,
      Map<NodeKey, String> seals) {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    NodeKey from = NodeKey.of(issuer.getPublic());
    ObjectNode json = Json.object().put("epoch", epoch);
    excluded.stream().map(SignedText::hex).forEach(json.putArray("excluded")::add);
    ObjectNode sealed = json.putObject("sealed");
    seals.forEach(
        (node, seal) ->
            Seal.to(seal, SignedText.hex(from), HexFormat.of().formatHex(key))
                .ifPresent(text -> sealed.put(SignedText.hex(node), text)));
    return of(SignedText.sign(issuer, PURPOSE, SignedText.proof(replaced, from), Json.text(json)));
  }

  /** Reads the field {@code rekey} of a message or file, without verifying it. */
  static Optional<Rekey> in(JsonNode json) {
    return Optional.ofNullable(json.get("rekey")).map(text -> of(SignedText.parse(text.asText())));
  }

  private static Rekey of(SignedText signed) {
    JsonNode json = signed.json();
    Map<NodeKey, String> sealed = new HashMap<>();
    json.path("sealed")
        .forEachEntry((node, text) -> sealed.put(SignedText.key(node), text.asText()));
    return new Rekey(
        json.path("epoch").asLong(),
        json.path("excluded")
            .valueStream()
            .map(it -> SignedText.key(it.asText()))
            .collect(Collectors.toSet()),
        sealed,
        signed);
  }

  boolean isGenuine() {
    return signed.isGenuine(PURPOSE);
  }

  /** Returns the gossip key, if it is sealed to this node. */
  Optional<Bytes> open(NodeKey self, Seal seal) {
    return Optional.ofNullable(sealed.get(self))
        .flatMap(text -> seal.read(SignedText.hex(signed.signer()), text))
        .map(hex -> Bytes.wrap(HexFormat.of().parseHex(hex)))
        .filter(key -> key.length() == KEY_BYTES);
  }

  /**
   * Tells whether this one wins over another; nodes that know the same revocations agree on that.
   */
  boolean outranks(Rekey other, Set<NodeKey> revoked) {
    return other.excluded.stream().filter(revoked::contains).allMatch(excluded::contains)
        && Comparator.comparingLong(
                    (Rekey it) -> it.excluded.stream().filter(revoked::contains).count())
                .thenComparingLong(Rekey::epoch)
                .thenComparing(it -> it.signed.signature())
                .compare(this, other)
            > 0;
  }
}
