package community.cloudy.gossip.discovery.catalogue;

import static java.util.concurrent.TimeUnit.SECONDS;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.catalogue.Dads.Stored;
import community.cloudy.gossip.serf.transport.Scheduler;
import java.util.Collection;

/** Carries the catalogue over a restart. */
final class SavedRecords {

  private final Catalogue catalogue;
  private final Scheduler scheduler;
  private final NodeKey ownKey;
  private final OwnServices own;

  SavedRecords(Catalogue catalogue, Scheduler scheduler, NodeKey ownKey, OwnServices own) {
    this.catalogue = catalogue;
    this.scheduler = scheduler;
    this.ownKey = ownKey;
    this.own = own;
  }

  Collection<Stored> stored() {
    long now = scheduler.nanoTime();
    return catalogue.owners().stream()
        .flatMap(owner -> owner.entries().stream())
        .map(
            entry ->
                new Stored(
                    entry.encoded(),
                    (int) Math.max(0, (entry.expiresAt() - now) / SECONDS.toNanos(1))))
        .toList();
  }

  boolean restore(Stored stored) {
    try {
      SignedAnnouncement record = SignedAnnouncement.read(stored.encoded());
      Announcement said = record.announcement();
      boolean isNews = !catalogue.has(said.key(), said.id(), said.sequence());
      if (isNews && catalogue.hasRoomFor(record) && stored.remaining() > 0) {
        long now = scheduler.nanoTime();
        catalogue.put(
            record, now, now + SECONDS.toNanos(Math.min(stored.remaining(), said.ttlSeconds())));
        if (said.key().equals(ownKey)) {
          own.resume();
        }
      }
      return true;
    } catch (RecordException e) {
      return false;
    }
  }
}
