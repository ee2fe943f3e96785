package community.cloudy.services.copies.compat;

import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.copies.http.Wire;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ModuleSignature;
import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * A request for room from a node that does not exchange this agreement.
 *
 * @param room in bytes; 0 if it does not say
 */
public record SignedRequest(String nonce, String node, NodeKey key, String access, long room) {
  private static final int MOST = 4096;

  /** Reads one; empty unless it is for this node, and signed by a key that is not revoked. */
  public static Optional<SignedRequest> read(
      Exchange exchange, String module, ModuleContext context) throws IOException {
    byte[] content = exchange.content().readNBytes(MOST);
    String[] words = new String(content, StandardCharsets.UTF_8).split("\n", -1);
    try {
      byte[] raw = HexFormat.of().parseHex(exchange.field(Wire.NODE_KEY).orElse(""));
      byte[] signature = Base64.getDecoder().decode(exchange.field(Wire.SIGNATURE).orElse(""));
      NodeKey key = new NodeKey(Bytes.wrap(raw));
      boolean sound =
          words.length == 5
              && words[0].equals(context.node())
              && words[2].matches("[^\\p{Cntrl}]{1,128}")
              && words[3].matches("[0-9a-f]{64}")
              && !context.catalogue().revoked().containsKey(key)
              && ModuleSignature.isGenuine(key, module, content, signature);
      return sound
          ? Optional.of(
              new SignedRequest(
                  words[1], words[2], key, words[3], Math.max(0, Long.parseLong(words[4]))))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns the header fields that prove that a request is this node's. */
  public static Map<String, String> sign(byte[] request, ModuleContext context) {
    return Map.of(
        Wire.NODE_KEY,
        HexFormat.of().formatHex(context.key().raw().array()),
        Wire.SIGNATURE,
        Base64.getEncoder().encodeToString(context.sign(request)));
  }
}
