package community.cloudy.services.copies.store;

import community.cloudy.services.copies.http.Wire;
import community.cloudy.services.copies.keys.AccessKey;
import community.cloudy.services.spi.web.Exchange;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/**
 * What requests to a store are signed with. It is new at each start, which keeps anybody from using
 * a signature again later, or at another store.
 *
 * @param store the name of the node, or of the place
 */
record Nonce(String store, String word) {
  private static final int BYTES = 16;

  static Nonce next(String store, RandomGenerator random) {
    byte[] word = new byte[BYTES];
    random.nextBytes(word);
    return new Nonce(store, HexFormat.of().formatHex(word));
  }

  /** Tells whether the owner of a key signed a request with it. */
  boolean isIn(Exchange exchange, String access) {
    String signed = Wire.signed(store, word, exchange.method(), exchange.target());
    return AccessKey.isGenuine(access, signed, exchange.field(Wire.SIGNATURE).orElse(""));
  }
}
