package community.cloudy.containers.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * Lists what archives have. All of a volume must be read for it, so the list that was read last is
 * kept, compressed, as long as there is memory for it: who opens one folder soon opens another.
 */
final class ArchiveFiles {
  private static final int MOST = 4 << 20;

  private String last = "";
  private SoftReference<byte[]> list = new SoftReference<>(new byte[0]);

  /** Tells of all that a place has, with paths within it. */
  void list(Archive archive, Manifest.Data place, Consumer<SavedEntry> seen) throws IOException {
    String key = archive.manifest().stack() + archive.manifest().made() + place.part();
    Optional<byte[]> known = known(key);
    if (known.isPresent()) {
      read(known.get(), seen);
      return;
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(new DeflaterOutputStream(bytes))) {
      archive.list(
          place,
          entry -> {
            seen.accept(entry);
            if (bytes.size() <= MOST) {
              write(entry, out);
            }
          });
    }
    if (bytes.size() <= MOST) {
      keep(key, bytes.toByteArray());
    }
  }

  private synchronized Optional<byte[]> known(String key) {
    return key.equals(last) ? Optional.ofNullable(list.get()) : Optional.empty();
  }

  private synchronized void keep(String key, byte[] bytes) {
    last = key;
    list = new SoftReference<>(bytes);
  }

  private static void write(SavedEntry entry, DataOutputStream out) {
    try {
      out.writeByte(entry.kind().ordinal());
      out.writeLong(entry.size());
      out.writeLong(entry.modified().getEpochSecond());
      out.writeUTF(entry.path());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void read(byte[] list, Consumer<SavedEntry> seen) throws IOException {
    try (DataInputStream in =
        new DataInputStream(new InflaterInputStream(new ByteArrayInputStream(list)))) {
      for (int kind = in.read(); kind >= 0; kind = in.read()) {
        long size = in.readLong();
        Instant modified = Instant.ofEpochSecond(in.readLong());
        seen.accept(new SavedEntry(in.readUTF(), SavedEntry.Kind.values()[kind], size, modified));
      }
    }
  }
}
