package community.cloudy.services.copies.store;

import community.cloudy.gossip.discovery.NodeKey;
import java.time.Instant;
import java.util.Map;

/**
 * Somebody who has room here.
 *
 * @param node the name of the node
 * @param access the key that shows that copies are its own
 * @param folder where they lie, below the store's
 * @param room the bytes of its last grant; only its agreement gives it a quota
 * @param since when it was given room
 * @param last when it last brought something; {@link Instant#EPOCH} if never
 * @param key the fingerprint of the node key that asked; empty if an older release noted the guest
 */
record Guest(
    String node, String access, String folder, long room, Instant since, Instant last, String key) {
  /** Tells whether its node is among the revoked ones, which are names by key. */
  boolean isAmong(Map<NodeKey, String> revoked) {
    return key.isEmpty()
        ? revoked.containsValue(node)
        : revoked.keySet().stream().anyMatch(it -> it.fingerprint().equals(key));
  }

  Guest room(long bytes) {
    return new Guest(node, access, folder, bytes, since, last, key);
  }

  Guest seen(Instant now) {
    return new Guest(node, access, folder, room, since, now, key);
  }
}
