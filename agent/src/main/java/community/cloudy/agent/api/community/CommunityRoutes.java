package community.cloudy.agent.api.community;

import static community.cloudy.auth.Role.ADMIN;
import static community.cloudy.auth.Role.OPERATOR;
import static community.cloudy.auth.Role.VIEWER;

import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.Route;
import community.cloudy.agent.api.call.Route.Deed;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.api.stream.Waiting;
import community.cloudy.containers.apps.FrontDoor;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The part of the table that is about members, their services and what they tell each other. */
public final class CommunityRoutes {
  private CommunityRoutes() {}

  /**
   * Returns them.
   *
   * @param address says why others are told the address of this node
   */
  public static List<Route> of(Node node, Waiting waiting, Supplier<String> address) {
    MembersEndpoint members = new MembersEndpoint(node.community(), waiting.lists(), address);
    EventsEndpoint events = new EventsEndpoint(node, waiting);
    QueriesEndpoint queries = new QueriesEndpoint(node.community(), waiting);
    CommunityEndpoints changes = new CommunityEndpoints(node);
    KeysEndpoint keys = new KeysEndpoint(node);
    InvitationsEndpoint invitations = new InvitationsEndpoint(node);
    NoticesEndpoint notices = new NoticesEndpoint(node);
    TagsEndpoint tags = new TagsEndpoint(node.community());
    ServicesEndpoint services =
        new ServicesEndpoint(
            node.community(),
            waiting.lists(),
            () -> node.modules().atWork(FrontDoor.class).map(FrontDoor::sites).orElse(Map.of()));
    AnnouncementsEndpoint own = new AnnouncementsEndpoint(node);
    TrustEndpoint trust =
        new TrustEndpoint(node.community(), () -> node.modules().agreements().all());
    return List.of(
        Route.get("members", VIEWER, "/v1/members", MembersEndpoint.PARAMETERS, members::answer),
        Route.post(
            "join", ADMIN, "/v1/join", new Deed("community.join", "addresses"), changes::join),
        Route.post("leave", ADMIN, "/v1/leave", Deed.of("community.leave"), changes::leave),
        Route.post(
            "forceLeave",
            ADMIN,
            "/v1/force-leave",
            new Deed("member.force-leave", "node"),
            changes::forceLeave),
        Route.get("invitations", ADMIN, "/v1/invitations", invitations::list),
        Route.post("invite", ADMIN, "/v1/invitations", Deed.of("node.invite"), invitations::make),
        Route.delete(
            "withdrawInvitation",
            ADMIN,
            "/v1/invitations/{id}",
            Deed.of("invitation.withdraw"),
            invitations::withdraw),
        Route.get("services", VIEWER, "/v1/services", ServicesEndpoint.PARAMETERS, services::list),
        Route.get(
            "prometheusTargets",
            VIEWER,
            "/v1/services/prometheus",
            ServiceFilter.PARAMETERS,
            new PrometheusTargets(node.community(), waiting.lists())::list),
        Route.get("service", VIEWER, "/v1/services/{node}/{id}", services::one),
        Route.get("announcements", VIEWER, "/v1/announcements", own::list),
        Route.post(
            "announce",
            OPERATOR,
            "/v1/announcements",
            new Deed("service.announce", "name"),
            own::announce),
        Route.get("announcement", VIEWER, "/v1/announcements/{id}", own::one),
        Route.put(
            "putAnnouncement",
            OPERATOR,
            "/v1/announcements/{id}",
            Deed.of("service.announce"),
            own::put),
        Route.delete(
            "withdraw",
            OPERATOR,
            "/v1/announcements/{id}",
            Deed.of("service.withdraw"),
            own::withdraw),
        Route.post(
            "shareAgain",
            OPERATOR,
            "/v1/announcements/{id}/share",
            Deed.of("service.announce"),
            own::share),
        Route.post(
            "pushHealth",
            OPERATOR,
            "/v1/announcements/{id}/health",
            Deed.of("service.health"),
            own::health),
        Route.get(
            "trust",
            VIEWER,
            "/v1/trust",
            call -> CompletableFuture.completedFuture(trust.answer())),
        Route.post("acceptKey", ADMIN, "/v1/trust", new Deed("key.trust", "node"), trust::accept),
        Route.get("notices", VIEWER, "/v1/notices", notices::list),
        Route.post("postNotice", OPERATOR, "/v1/notices", Deed.of("notice.post"), notices::post),
        Route.delete(
            "removeNotice", OPERATOR, "/v1/notices", Deed.of("notice.remove"), notices::remove),
        Route.get("events", VIEWER, "/v1/events", EventsEndpoint.PARAMETERS, events::get),
        Route.post(
            "sendEvent", OPERATOR, "/v1/events", new Deed("event.send", "name"), events::send),
        Route.post("ask", OPERATOR, "/v1/queries", new Deed("query.ask", "name"), queries::ask),
        Route.post(
            "answer", OPERATOR, "/v1/queries/{id}", Deed.of("query.answer"), queries::answer),
        Route.get("keys", ADMIN, "/v1/keys", keys::list),
        Route.post(
            "changeKey", ADMIN, "/v1/keys", new Deed("gossip-key.change", "action"), keys::change),
        Route.get(
            "coordinates",
            VIEWER,
            "/v1/coordinates",
            CoordinatesEndpoint.PARAMETERS,
            call ->
                CompletableFuture.completedFuture(
                    CoordinatesEndpoint.answer(node.community(), call.query()))),
        Route.get(
            "tags",
            VIEWER,
            "/v1/agent/tags",
            call -> CompletableFuture.completedFuture(tags.answer())),
        Route.put("changeTags", OPERATOR, "/v1/agent/tags", Deed.of("tags.change"), tags::change)
            .merging());
  }

  /** Returns the routes of revocations, which write to the disk on {@code blocking}. */
  public static List<Route> revocations(Node node, Blocking blocking, Jobs jobs) {
    RevocationsEndpoint revocations =
        new RevocationsEndpoint(node.community(), node.modules(), blocking, jobs);
    return List.of(
        Route.get("revocations", VIEWER, "/v1/revocations", revocations::status),
        Route.get("revocationPlan", ADMIN, "/v1/revocations/{node}/plan", revocations::plan),
        Route.post(
            "revokeNode",
            ADMIN,
            "/v1/revocations",
            new Deed("node.revoke", "node"),
            revocations::revoke),
        Route.post(
            "revokeNodeBySheet",
            ADMIN,
            "/v1/revocations/by-sheet",
            new Deed("node.revoke", "node"),
            revocations::revokeBySheet));
  }
}
