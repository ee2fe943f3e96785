package community.cloudy.containers.backup.repository;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.BufferedInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Writes one pack, in the format of restic's design document. Closing discards an unfinished one.
 */
final class PackWriter implements AutoCloseable {
  private static final int LONGEST_ENTRY = 41;

  private final Restic restic;
  private final ResticCipher cipher;
  private final Path file;
  private final FileOutputStream out;
  private final ArrayNode blobs = JsonNodeFactory.instance.arrayNode();

  /** Writes to {@code file} until it is finished. */
  PackWriter(Restic restic, ResticCipher cipher, Path file) throws IOException {
    this.restic = restic;
    this.cipher = cipher;
    this.file = file;
    out = new FileOutputStream(file.toFile());
  }

  /** Adds an encrypted blob that the index entry {@code blob} describes. */
  void add(JsonNode blob, byte[] sealed) throws IOException {
    blobs.add(blob.<ObjectNode>deepCopy().put("offset", Files.size(file)));
    out.write(sealed);
  }

  /** Encrypts and adds the tree in the file {@code json}, whose hash is {@code id}. */
  void addTree(String id, Path json) throws IOException {
    blobs
        .addObject()
        .put("id", id)
        .put("type", "tree")
        .put("offset", Files.size(file))
        .put("length", Files.size(json) + ResticCipher.OVERHEAD);
    try (InputStream in = new BufferedInputStream(Files.newInputStream(json))) {
      cipher.seal(in, out);
    }
  }

  int blobs() {
    return blobs.size();
  }

  /** Moves the pack into the repository, and returns its entry for an index. */
  JsonNode finish() throws IOException {
    ByteBuffer header =
        ByteBuffer.allocate(LONGEST_ENTRY * blobs.size()).order(ByteOrder.LITTLE_ENDIAN);
    blobs.forEach(blob -> describe(blob, header));
    byte[] sealed = cipher.seal(Arrays.copyOf(header.array(), header.position()));
    out.write(sealed);
    out.write(
        ByteBuffer.allocate(Integer.BYTES)
            .order(ByteOrder.LITTLE_ENDIAN)
            .putInt(sealed.length)
            .array());
    out.getFD().sync();
    String id = Sha256.of(file);
    Path target = Packs.pack(restic.repository(), id);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(Origin.SHARED));
    Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
    SafeFile.sync(target.resolveSibling("."));
    return JsonNodeFactory.instance.objectNode().put("id", id).set("blobs", blobs);
  }

  private static void describe(JsonNode blob, ByteBuffer header) {
    int uncompressed = blob.path("uncompressed_length").asInt();
    int type = (blob.path("type").asText().equals("tree") ? 1 : 0) + (uncompressed > 0 ? 2 : 0);
    header.put((byte) type).putInt(blob.path("length").asInt());
    if (uncompressed > 0) {
      header.putInt(uncompressed);
    }
    header.put(HexFormat.of().parseHex(blob.path("id").asText()));
  }

  @Override
  public void close() throws IOException {
    out.close();
    Files.deleteIfExists(file);
  }
}
