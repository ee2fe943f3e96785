package community.cloudy.services.copies.neighbours;

import community.cloudy.containers.backup.ResticKey;
import community.cloudy.containers.backup.repository.ResticCipher;
import community.cloudy.gossip.discovery.store.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;

/**
 * What {@code restic init} takes two seconds to make. The polynomials are fixed: by them restic
 * cuts files into pieces, and so they decide how much a change costs.
 */
enum EmptyRepository {
  AWAY("3ab6330058e57d"),
  OWN("24632277599607"),
  BACK("3da3358b4dc173");

  private final String polynomial;

  EmptyRepository(String polynomial) {
    this.polynomial = polynomial;
  }

  private byte[] keys() {
    byte[] keys = new byte[ResticCipher.KEY_BYTES];
    new Random(polynomial.hashCode()).nextBytes(keys);
    return keys;
  }

  private String part(int from, int to) {
    return Base64.getEncoder().encodeToString(Arrays.copyOfRange(keys(), from, to));
  }

  byte[] config() {
    String config =
        "{\"version\": 2, \"id\": \"%s\", \"chunker_polynomial\": \"%s\"}"
            .formatted(Sha256.of(keys()), polynomial);
    return new ResticCipher(keys()).seal(config.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a key by which that password opens it at once. */
  ResticKey key(String password) {
    String master =
        "{\"encrypt\": \"%s\", \"mac\": {\"k\": \"%s\", \"r\": \"%s\"}}"
            .formatted(part(0, 32), part(32, 48), part(48, 64));
    return ResticKey.of(master, password);
  }
}
