package community.cloudy.agent.revocation;

import static java.nio.charset.StandardCharsets.UTF_8;

import community.cloudy.agent.identity.Identity;
import community.cloudy.containers.BoundedTar;
import community.cloudy.gossip.discovery.NodeKey;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Signs a revocation with the node's own key, which its owner has in every backup of the node. */
public final class OwnerSignature {
  private static final int MOST_PEM = 4096;

  private OwnerSignature() {}

  /**
   * Signs with the key in a backup, if that has this fingerprint. The key is written nowhere.
   *
   * @param backup an uncompressed tar
   */
  public static Optional<String> from(InputStream backup, String node, String fingerprint)
      throws IOException {
    TarArchiveInputStream tar = new BoundedTar(backup);
    String secret = "";
    String open = "";
    for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
      if (entry.getName().equals("state/identity/node.key")) {
        secret = new String(tar.readNBytes(MOST_PEM), UTF_8);
      } else if (entry.getName().equals("state/identity/node.pub")) {
        open = new String(tar.readNBytes(MOST_PEM), UTF_8);
      }
    }
    try {
      return Optional.of(Identity.parse(node, secret, open))
          .filter(it -> it.fingerprint().equals(fingerprint))
          .map(it -> sign(node, new KeyPair(it.publicKey(), it.privateKey())));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  static String sign(String node, KeyPair keys) {
    return Vote.sign(keys, new Vote.Motion(node, NodeKey.of(keys.getPublic()), Optional.empty()))
        .signed()
        .signature();
  }
}
