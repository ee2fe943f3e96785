package community.cloudy.agent.community;

import community.cloudy.agent.events.EventData;
import community.cloudy.agent.events.EventLog;
import community.cloudy.agent.events.EventType;
import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.DiscoveryEvent;
import community.cloudy.gossip.discovery.DiscoveryListener;

/** Logs what discovery learns, and says that the list of services has changed. */
final class ServiceEvents implements DiscoveryListener {
  private final EventLog log;
  private final Changes changes;

  ServiceEvents(EventLog log, Changes changes) {
    this.log = log;
    this.changes = changes;
  }

  @Override
  public void onEvent(DiscoveryEvent event) {
    // First: who hears of the event finds the list changed.
    changes.signal(event.node());
    if (event instanceof DiscoveryEvent.Announced announced) {
      boolean isNew = announced.before().isEmpty();
      log.publish(
          isNew ? EventType.SERVICE_ANNOUNCE : EventType.SERVICE_CHANGE,
          service(announced.announcement()));
    } else if (event instanceof DiscoveryEvent.Gone gone) {
      log.publish(EventType.SERVICE_WITHDRAW, service(gone.announcement()));
    } else if (event instanceof DiscoveryEvent.KeyAlarm alarm) {
      log.publish(
          EventType.KEY_ALARM,
          new EventData.KeyAlarm(
              alarm.node(),
              alarm.pinned().fingerprint(),
              alarm.claimed().fingerprint(),
              alarm.taken()));
    }
  }

  @Override
  public void onListingChange(String node) {
    changes.signal(node);
  }

  private static EventData.Service service(Announcement said) {
    return new EventData.Service(
        said.node(),
        said.id(),
        said.offer()
            .map(
                it ->
                    new EventData.Offer(
                        it.type(), it.name(), it.health().state(), it.health().evidence())));
  }
}
