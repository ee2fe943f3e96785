package community.cloudy.containers.backup.archive;

import community.cloudy.gossip.discovery.store.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Finds repeated names by 64-bit hashes: a million take 10 MiB, however long they are. Of that
 * many, two share a hash in one of twenty million runs.
 */
final class NameSet {
  /** So that nobody can choose names that collide. */
  private static final String SALT = UUID.randomUUID().toString();

  private long[] slots = new long[5];
  private int size;

  /** Tells whether the name is new. */
  boolean add(String name) {
    if (size >= slots.length / 5 * 4) {
      long[] old = slots;
      slots = new long[old.length * 2];
      for (long hash : old) {
        if (hash != 0) {
          slots[slotOf(hash)] = hash;
        }
      }
    }
    // The lowest bit tells a hash from an empty slot.
    long hash =
        ByteBuffer.wrap(Sha256.begin().digest((SALT + name).getBytes(StandardCharsets.UTF_8)))
                .getLong()
            | 1;
    int slot = slotOf(hash);
    if (slots[slot] == hash) {
      return false;
    }
    slots[slot] = hash;
    size++;
    return true;
  }

  private int slotOf(long hash) {
    int slot = Math.floorMod(hash >> 1, slots.length);
    while (slots[slot] != 0 && slots[slot] != hash) {
      slot = (slot + 1) % slots.length;
    }
    return slot;
  }

  int size() {
    return size;
  }
}
