package community.cloudy.containers.backup.repository;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Where each tree of a repository is stored. Entries are in a file, and take eight bytes of heap
 * each: a photo library can have a million folders.
 */
final class TreeIndex implements AutoCloseable {
  private static final int HASH = 32;
  private static final int ENTRY = 2 * HASH + 2 * Long.BYTES + 1;

  /** A key's low bits are the entry's number, and the rest is the beginning of its hash. */
  private static final long NUMBER = (1 << 22) - 1;

  private final RandomAccessFile entries;
  private long[] keys = new long[256];
  private int count;
  private boolean sorted;

  /** A tree's bytes in a pack. */
  record Location(String pack, long offset, long length, boolean compressed) {}

  TreeIndex(Path file) throws IOException {
    entries = new RandomAccessFile(file.toFile(), "rw");
  }

  /** Adds the trees of a pack, as restic's index lists it. */
  void add(JsonNode pack) throws IOException {
    for (JsonNode blob : pack.path("blobs")) {
      if (blob.path("type").asText().equals("tree")) {
        if (count > NUMBER) {
          throw new IOException("the repository has more than " + NUMBER + " folders");
        }
        byte[] id = hash(blob.path("id").asText());
        entries.seek((long) count * ENTRY);
        entries.write(
            ByteBuffer.allocate(ENTRY)
                .put(id)
                .put(hash(pack.path("id").asText()))
                .putLong(blob.path("offset").asLong())
                .putLong(blob.path("length").asLong())
                .put((byte) (blob.path("uncompressed_length").asLong() > 0 ? 1 : 0))
                .array());
        keys = count < keys.length ? keys : Arrays.copyOf(keys, 2 * count);
        keys[count] = prefix(id) | count;
        count++;
        sorted = false;
      }
    }
  }

  Optional<Location> find(String tree) throws IOException {
    if (!sorted) {
      Arrays.sort(keys, 0, count);
      sorted = true;
    }
    byte[] id = hash(tree);
    byte[] entry = new byte[ENTRY];
    int found = Arrays.binarySearch(keys, 0, count, prefix(id));
    for (int at = found < 0 ? -found - 1 : found;
        at < count && (keys[at] & ~NUMBER) == prefix(id);
        at++) {
      entries.seek((keys[at] & NUMBER) * ENTRY);
      entries.readFully(entry);
      if (Arrays.equals(entry, 0, HASH, id, 0, HASH)) {
        ByteBuffer rest = ByteBuffer.wrap(entry).position(2 * HASH);
        return Optional.of(
            new Location(
                HexFormat.of().formatHex(entry, HASH, 2 * HASH),
                rest.getLong(),
                rest.getLong(),
                rest.get() != 0));
      }
    }
    return Optional.empty();
  }

  private static long prefix(byte[] id) {
    return ByteBuffer.wrap(id).getLong() & ~NUMBER;
  }

  private static byte[] hash(String hex) throws IOException {
    if (hex.length() != 2 * HASH || !hex.chars().allMatch(HexFormat::isHexDigit)) {
      throw new IOException("the repository has an invalid ID");
    }
    return HexFormat.of().parseHex(hex);
  }

  @Override
  public void close() throws IOException {
    entries.close();
  }
}
