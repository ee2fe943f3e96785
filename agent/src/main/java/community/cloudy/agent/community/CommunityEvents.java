package community.cloudy.agent.community;

import community.cloudy.agent.events.EventData;
import community.cloudy.agent.events.EventLog;
import community.cloudy.agent.events.EventType;
import community.cloudy.gossip.serf.SerfEvent;
import community.cloudy.gossip.serf.SerfListener;

/**
 * Tells the agent what happens in the community: in the event log and, where it is about members,
 * as a change. Whoever waits for a change has whole lists made anew, which user events must not
 * cause.
 */
final class CommunityEvents implements SerfListener {
  private final EventLog log;
  private final HeardQueries queries;
  private final Changes changes;
  private final MembershipLog membership = new MembershipLog();

  CommunityEvents(EventLog log, HeardQueries queries, Changes changes) {
    this.log = log;
    this.queries = queries;
    this.changes = changes;
  }

  @Override
  public void onEvent(SerfEvent event) {
    if (event instanceof SerfEvent.MemberEvent change) {
      // In this order: who hears of the event finds the lists changed.
      changes.signalMember(change.member().name());
      log.publish(type(change), CommunityJson.member(change.member()));
      membership.add(change);
    } else if (event instanceof SerfEvent.UserEvent user) {
      CommunityJson.Payload sent = CommunityJson.Payload.of(user.payload());
      log.publish(
          EventType.USER,
          new EventData.User(
              user.name(),
              sent.payload(),
              sent.payloadBase64(),
              user.coalesce(),
              user.lamportTime()));

    } else if (event instanceof SerfEvent.Query query
        && !query.name().equals(NeighbourTime.QUERY)) {
      CommunityJson.Payload sent = CommunityJson.Payload.of(query.payload());
      log.publish(
          EventType.QUERY,
          new EventData.Query(
              queries.add(query),
              query.name(),
              query.source(),
              sent.payload(),
              sent.payloadBase64(),
              query.lamportTime()));

    } else if (event instanceof SerfEvent.NameLost lost) {
      log.publish(EventType.NAME_LOST, new EventData.Name(lost.name()));
      changes.signal();
    }
  }

  private static EventType type(SerfEvent.MemberEvent change) {
    if (change instanceof SerfEvent.MemberJoined) {
      return EventType.MEMBER_JOIN;
    }
    if (change instanceof SerfEvent.MemberLeft) {
      return EventType.MEMBER_LEAVE;
    }
    if (change instanceof SerfEvent.MemberFailed) {
      return EventType.MEMBER_FAILED;
    }
    return change instanceof SerfEvent.MemberReaped
        ? EventType.MEMBER_REAP
        : EventType.MEMBER_UPDATE;
  }
}
