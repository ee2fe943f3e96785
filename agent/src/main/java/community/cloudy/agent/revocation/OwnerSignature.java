package community.cloudy.agent.revocation;

import static java.nio.charset.StandardCharsets.UTF_8;

import community.cloudy.agent.identity.Identity;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.BoundedTar;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.services.spi.restore.Copies;
import community.cloudy.services.spi.restore.Copy;
import community.cloudy.services.spi.restore.Recovery;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Optional;
import java.util.function.Consumer;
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

  /** Tries each off-site copy of the node, because the thief may have added some. */
  public static Optional<String> from(
      Recovery.Found found, String node, String fingerprint, Consumer<String> notes)
      throws IOException {
    Path work = Files.createTempDirectory("cloudy-revoke");
    try (Copies copies = found.open(work)) {
      for (Copy copy : copies.snapshots()) {
        try {
          Optional<String> signed =
              copy.isNode()
                  ? copies.read(copy, tar -> from(tar, node, fingerprint))
                  : Optional.empty();
          if (signed.isPresent()) {
            return signed;
          }
        } catch (IOException e) {
          notes.accept("Skipped the copy of " + copy.made() + ": " + e.getMessage());
        }
      }
      return Optional.empty();
    } finally {
      SafeFile.deleteTree(work);
    }
  }

  static String sign(String node, KeyPair keys) {
    return Vote.sign(keys, new Vote.Motion(node, NodeKey.of(keys.getPublic()), Optional.empty()))
        .signed()
        .signature();
  }
}
