package community.cloudy.agent.revocation;

import static java.nio.charset.StandardCharsets.UTF_8;

import community.cloudy.base.Printable;
import community.cloudy.gossip.discovery.NodeKey;
import java.security.KeyPair;
import java.util.Optional;

/**
 * One signature for revoking a node's key, or for giving the name of a revoked key to a new one.
 */
record Vote(Motion motion, SignedText signed) {
  private static final String PURPOSE = "vote";

  /** What is voted for: with a successor, that it gets the name; else that the key is revoked. */
  record Motion(String node, NodeKey key, Optional<NodeKey> successor) {
    Motion {
      if (node.isEmpty() || node.getBytes(UTF_8).length > 128 || !Printable.isPlain(node)) {
        throw new IllegalArgumentException("it names no node");
      }
    }
  }

  static Vote sign(KeyPair keys, Motion motion) {
    return new Vote(motion, SignedText.sign(keys, PURPOSE, "", body(motion)));
  }

  /** Puts together, unverified, the vote that a key has signed about itself. */
  static Vote byOwner(Motion motion, String signature) {
    return new Vote(motion, new SignedText(motion.key(), signature, "", body(motion)));
  }

  private static String body(Motion motion) {
    return String.join(
        "\n",
        SignedText.hex(motion.key()),
        motion.successor().map(SignedText::hex).orElse(""),
        motion.node());
  }

  /** Reads one without verifying it; throws {@code IllegalArgumentException} if it is none. */
  static Vote parse(String text) {
    SignedText signed = SignedText.parse(text);
    String[] lines = signed.body().split("\n", 3);
    if (lines.length < 3) {
      throw new IllegalArgumentException("it is not a vote");
    }
    Optional<NodeKey> successor =
        Optional.of(lines[1]).filter(it -> !it.isEmpty()).map(SignedText::key);
    return new Vote(new Motion(lines[2], SignedText.key(lines[0]), successor), signed);
  }

  boolean isGenuine() {
    return signed.isGenuine(PURPOSE);
  }

  /** A key may revoke itself. It may not name its successor, because a thief has it, too. */
  boolean isByOwner() {
    return signed.signer().equals(motion.key()) && motion.successor().isEmpty();
  }
}
