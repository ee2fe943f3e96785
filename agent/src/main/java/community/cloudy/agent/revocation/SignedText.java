package community.cloudy.agent.revocation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Hmac;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.ModuleSignature;
import community.cloudy.services.spi.json.Json;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * A text signed with a node key. Its sender can be authenticated before the text is parsed.
 *
 * @param proof that the signer had a certain gossip key; empty where that does not matter
 */
record SignedText(NodeKey signer, String signature, String proof, String body) {
  /** Signs for one {@code purpose}; the signature is good for no other, and for no module. */
  static SignedText sign(KeyPair keys, String purpose, String proof, String body) {
    byte[] signature =
        ModuleSignature.sign(
            keys.getPrivate(), "revocation/" + purpose, (proof + "\n" + body).getBytes(UTF_8));
    return new SignedText(
        NodeKey.of(keys.getPublic()), HexFormat.of().formatHex(signature), proof, body);
  }

  /** Reads {@link #text}; throws {@code IllegalArgumentException} if it has another form. */
  static SignedText parse(String text) {
    String[] lines = text.split("\n", 4);
    if (lines.length < 4 || !lines[1].matches("[0-9a-f]{128}") || lines[2].length() > 64) {
      throw new IllegalArgumentException("it is not a signed text");
    }
    return new SignedText(key(lines[0]), lines[1], lines[2], lines[3]);
  }

  String text() {
    return String.join("\n", hex(signer), signature, proof, body);
  }

  JsonNode json() {
    return Json.read(body.getBytes(UTF_8));
  }

  boolean isGenuine(String purpose) {
    return ModuleSignature.isGenuine(
        signer,
        "revocation/" + purpose,
        (proof + "\n" + body).getBytes(UTF_8),
        HexFormat.of().parseHex(signature));
  }

  boolean proves(Bytes gossipKey) {
    return MessageDigest.isEqual(proof.getBytes(UTF_8), proof(gossipKey, signer).getBytes(UTF_8));
  }

  /** Returns what shows that {@code holder} has a gossip key. It is of no use to another node. */
  static String proof(Bytes gossipKey, NodeKey holder) {
    return HexFormat.of()
        .formatHex(
            Hmac.sha256(gossipKey.array(), ("cloudy member " + hex(holder)).getBytes(UTF_8)));
  }

  static String hex(NodeKey key) {
    return HexFormat.of().formatHex(key.raw().array());
  }

  static NodeKey key(String hex) {
    return new NodeKey(Bytes.wrap(HexFormat.of().parseHex(hex)));
  }
}
