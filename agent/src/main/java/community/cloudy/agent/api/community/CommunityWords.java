package community.cloudy.agent.api.community;

import community.cloudy.agent.api.call.Problem;
import community.cloudy.agent.api.document.Document;
import community.cloudy.agent.api.jobs.Job;
import community.cloudy.agent.community.CommunityJson;
import community.cloudy.agent.events.Event;
import community.cloudy.agent.events.EventData;
import community.cloudy.agent.revocation.RevocationPlan;
import community.cloudy.agent.revocation.RevocationStatus;
import java.util.LinkedHashMap;
import java.util.Map;

/** What the API's document says of the community, its services and events, and of jobs. */
public final class CommunityWords {
  private CommunityWords() {}

  private static Map<Class<?>, String> eventData() {
    Map<Class<?>, String> data = new LinkedHashMap<>();
    data.put(CommunityJson.About.class, "Of member-join, -leave, -failed, -update and -reap.");
    data.put(EventData.User.class, "Of user.");
    data.put(EventData.Query.class, "Of query.");
    data.put(EventData.Name.class, "Of name-lost and resource.");
    data.put(EventData.Service.class, "Of service-announce, -change and -withdraw.");
    data.put(EventData.KeyAlarm.class, "Of key-alarm.");
    data.put(Job.class, "Of job.");
    data.put(EventData.Container.class, "Of container.");
    data.put(EventData.Engine.class, "Of engine.");
    data.put(EventData.ModulePhase.class, "Of module.");
    return data;
  }

  public static void describe(Document api) {
    api.varies(Event.Told.class, "data", eventData());
    api.adds(Problem.ProblemJson.class, KeysEndpoint.Incomplete.class);
    api.tells("tags", "Tells this node's tags.", TagsEndpoint.Tags.class);
    api.tells("changeTags", "Changes this node's tags, until it restarts.", TagsEndpoint.Tags.class)
        .asks(TagsEndpoint.TagsChange.class);
    api.tells(
        "notices", "Lists the notices to everybody that stand.", NoticesEndpoint.NoticeList.class);
    api.tells(
            "postNotice",
            "Puts up this node's notice, in place of the one before.",
            NoticesEndpoint.NoticeList.class)
        .asks(NoticesEndpoint.NoticePost.class);
    api.tells("removeNotice", "Takes this node's notice down.", NoticesEndpoint.NoticeList.class);
    api.tells("members", "Lists the nodes of the community.", MembersEndpoint.Members.class)
        .asks(MembersEndpoint.Asked.class)
        .watched()
        .more(
            "With If-None-Match and wait, answers when the list is another one, or with 304 once"
                + " the time is up.");
    api.tells("join", "Joins the community of other nodes.", CommunityEndpoints.Joined.class)
        .asks(CommunityEndpoints.Join.class);
    api.tells(
        "leave",
        "Leaves the community gracefully; then the agent stops.",
        CommunityEndpoints.Left.class);
    api.tells("forceLeave", "Declares a failed node as left.", CommunityEndpoints.NodeName.class)
        .asks(CommunityEndpoints.ForceLeave.class);
    api.tells("events", "Tells what happens.", EventsEndpoint.Events.class)
        .asks(EventsEndpoint.Asked.class)
        .header(
            "Last-Event-ID", "The last event that a returning caller has heard of. For a stream.")
        .streams()
        .more(
            "With Accept: text/event-stream, sends events as they come (server-sent events): the"
                + " event's name is its type, its data an Event. It begins with what happens from"
                + " now on, or after the event in Last-Event-ID or, without that, in after. Where"
                + " that event is no longer kept, or was of another run of the agent, an event gap"
                + " comes first. A caller who does not read is cut off. Otherwise answers with the"
                + " events that are kept, the last thousand or fewer.");
    api.tells("sendEvent", "Sends a user event to every node.", EventsEndpoint.EventName.class)
        .asks(EventsEndpoint.UserEvent.class);
    api.tells(
            "ask",
            "Asks the nodes of the community a question.",
            CollectedAnswers.QueryAnswers.class)
        .asks(QueriesEndpoint.Question.class)
        .streams()
        .more(
            "Answers when the question's time is over. With Accept: text/event-stream, sends acks"
                + " and responses as they come (events ack and response, whose data have type, node"
                + " and for a response payload and payload_base64), then an event done with the"
                + " numbers of acks, responses and lost ones.");
    api.tells(
            "answer",
            "Answers a question that this node was asked.",
            QueriesEndpoint.Answered.class)
        .asks(QueriesEndpoint.QueryAnswer.class)
        .more("One of the last 64 that this node heard and nobody has answered for it.");
    api.tells("keys", "Lists the gossip keys of all nodes.", KeysEndpoint.Keys.class)
        .more("Keys are secrets, so this takes an admin.");
    api.tells("changeKey", "Changes a gossip key on all nodes.", KeysEndpoint.KeyReportJson.class)
        .asks(KeysEndpoint.KeyChange.class)
        .more(
            "To change keys without losing anybody: install the new one, use it, remove the old"
                + " one, each until it is complete.");
    api.tells(
            "coordinates",
            "Tells where nodes are in the space of round trips.",
            CoordinatesEndpoint.Coordinates.class)
        .asks(CoordinatesEndpoint.Asked.class)
        .more(
            "Vivaldi coordinates. Without the adjustments, a round trip is the distance of the"
                + " vectors plus both heights.");
    api.tells(
        "invitations", "Lists the open invitations.", InvitationsEndpoint.InvitationList.class);
    api.tells("invite", "Lets one new node into the community.", InvitationsEndpoint.Invited.class)
        .asks(InvitationsEndpoint.Invite.class)
        .more(
            "Whoever has the code gets the gossip key. It is good for one node; a restart of the"
                + " agent withdraws it.");
    api.tells(
        "withdrawInvitation", "Withdraws an invitation.", InvitationsEndpoint.InvitationId.class);
    api.tells(
            "services",
            "Lists what the community offers, the nearest first.",
            ServicesEndpoint.Services.class)
        .asks(ServicesEndpoint.Asked.class)
        .watched()
        .more(
            "Services of nodes that are gone are left out unless hidden is true. With If-None-Match"
                + " and wait, answers when the list is another one, or with 304 once the time is"
                + " up.");
    api.lists(
            "prometheusTargets",
            "Lists services for Prometheus's HTTP service discovery.",
            PrometheusTargets.ANSWER)
        .asks(ServiceFilter.class);
    api.tells("service", "Tells all of one service, with the reasons.", ServiceJson.class);
    api.tells(
        "announcements",
        "Lists what this node announces.",
        AnnouncementsEndpoint.Announcements.class);
    api.tells("announce", "Announces a service of this node, for good.", AnnouncementJson.class)
        .asks(AnnouncementsEndpoint.Announce.class);
    api.tells(
        "announcement",
        "Tells what this node announces of one service, and what checks have found.",
        AnnouncementJson.class);
    api.tells(
            "putAnnouncement",
            "Announces a service of this node, or changes it.",
            AnnouncementJson.class)
        .asks(AnnouncementsEndpoint.AnnouncePut.class);
    api.tells(
        "withdraw", "Withdraws a service of this node.", AnnouncementsEndpoint.Withdrawn.class);
    api.tells(
            "pushHealth",
            "Tells what was found of a service whose check is pushed.",
            AnnouncementJson.class)
        .asks(ServiceJson.HealthJson.class);
    api.tells(
        "shareAgain",
        "Announces the service of a container again that was withdrawn.",
        AnnouncementJson.class);
    api.tells(
        "trust",
        "Tells whose key each node's name belongs to, and who sent what was refused.",
        TrustEndpoint.Trust.class);
    api.tells(
            "acceptKey",
            "Gives a node's name to the key that claims it.",
            TrustEndpoint.TrustAccept.class)
        .asks(TrustEndpoint.TrustAccept.class);
    api.tells(
        "revocations",
        "Tells which node keys are revoked, and which votes are open.",
        RevocationStatus.class);
    api.tells(
        "revocationPlan",
        "Tells which nodes would follow if a node were revoked.",
        RevocationPlan.class);
    api.tells(
            "revokeNode",
            "Revokes a node's key or votes for that, and then changes the gossip key.",
            RevocationStatus.class)
        .asks(RevocationsEndpoint.RevokeNode.class);
    api.does(
            "revokeNodeBySheet",
            "Revokes a node as its owner, with the key in its off-site backup.",
            RevocationStatus.class)
        .asks(RevocationsEndpoint.RevokeBySheet.class);
  }
}
