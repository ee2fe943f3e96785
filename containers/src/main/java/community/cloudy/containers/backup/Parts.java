package community.cloudy.containers.backup;

import community.cloudy.containers.SavedImage;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Takes the parts of a backup that is being made. */
@FunctionalInterface
interface Parts {
  /**
   * Adds one.
   *
   * @param written hears how many bytes of it are in
   */
  Manifest.Part add(String name, InputStream content, LongConsumer written) throws IOException;

  /**
   * Adds the tar of an image, unless it is incomplete. A part cannot be taken back, so it is read
   * twice.
   */
  default Optional<Manifest.Part> addImage(
      String name, Supplier<InputStream> image, LongConsumer written) throws IOException {
    try (InputStream tar = image.get()) {
      if (!SavedImage.isComplete(tar)) {
        return Optional.empty();
      }
    }
    try (InputStream tar = image.get()) {
      return Optional.of(add(name, tar, written));
    }
  }

  /** Copies a part to where it goes, and returns what a manifest says of it. */
  static Manifest.Part copy(
      String name, InputStream content, OutputStream out, LongConsumer written) throws IOException {
    MessageDigest digest = Sha256.begin();
    byte[] buffer = new byte[64 * 1024];
    long size = 0;
    for (int read = content.read(buffer); read >= 0; read = content.read(buffer)) {
      digest.update(buffer, 0, read);
      out.write(buffer, 0, read);
      size += read;
      written.accept(size);
    }
    return new Manifest.Part(name, Sha256.end(digest), size);
  }
}
