package community.cloudy.agent.api.node;

import static community.cloudy.auth.Role.ADMIN;
import static community.cloudy.auth.Role.OPERATOR;
import static community.cloudy.auth.Role.VIEWER;

import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.call.Route;
import community.cloudy.agent.api.call.Route.Deed;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.api.stream.Waiting;
import community.cloudy.agent.health.Issues;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The part of the table that is about this node itself, and its long work. */
public final class NodeRoutes {
  private NodeRoutes() {}

  /** Returns what a supervisor asks, also of a node that nobody else does. */
  public static Route health(Node node) {
    return Route.open(
        "health",
        "GET",
        "/healthz",
        call -> CompletableFuture.completedFuture(AgentEndpoint.health(node)));
  }

  public static List<Route> of(
      Node node, Issues issues, Waiting waiting, Blocking blocking, Jobs jobs) {
    Metrics metrics = new Metrics(node);
    DoctorEndpoint doctor = new DoctorEndpoint(node, issues, blocking);
    RecoveryEndpoint recovery = new RecoveryEndpoint(node, blocking);
    UpdatesEndpoint updates = new UpdatesEndpoint(node, blocking);
    JobsEndpoint work = new JobsEndpoint(jobs, waiting.jobs());
    SettingsEndpoint settings = new SettingsEndpoint(node, blocking);
    LoneBoxEndpoint lone = new LoneBoxEndpoint(node, blocking);
    GuideEndpoint guide = new GuideEndpoint(node, blocking);
    AlertsEndpoint alerts = new AlertsEndpoint(node, blocking);
    return List.of(
        Route.get("agent", VIEWER, "/v1/agent", call -> Reply.now(AgentEndpoint.answer(node))),
        Route.get(
            "metrics",
            VIEWER,
            Metrics.PATH,
            call -> blocking.run(() -> metrics.answer(issues.recent()))),
        Route.get("jobs", VIEWER, "/v1/jobs", JobsEndpoint.LIST_PARAMETERS, work::list),
        Route.get("job", VIEWER, "/v1/jobs/{id}", JobsEndpoint.PARAMETERS, work::one),
        Route.delete("cancelJob", OPERATOR, "/v1/jobs/{id}", Deed.of("job.cancel"), work::cancel),
        Route.post("testAlerts", ADMIN, "/v1/alerts/test", Deed.of("alerts.test"), alerts::test),
        Route.get("alerts", ADMIN, "/v1/alerts", alerts::show),
        Route.put("changeAlerts", ADMIN, "/v1/alerts", Deed.of("alerts.change"), alerts::change),
        Route.post(
            "confirmAlerts",
            ADMIN,
            "/v1/alerts/confirm",
            Deed.of("alerts.confirm"),
            alerts::confirm),
        Route.get("guide", ADMIN, "/v1/guide", guide::show),
        Route.put("changeGuide", ADMIN, "/v1/guide", Deed.of("node.configure"), guide::change),
        Route.get("updates", VIEWER, "/v1/updates", updates::list),
        Route.put(
            "chooseUpdates",
            OPERATOR,
            "/v1/updates/{stack}",
            new Deed("app.auto-update", "when"),
            updates::choose),
        Route.get("disks", OPERATOR, "/v1/disks", new DisksEndpoint(node, blocking)::list),
        Route.get(
            "space",
            OPERATOR,
            "/v1/space",
            Set.of("disks"),
            new SpaceEndpoint(node, blocking)::answer),
        Route.post(
            "changeNode", ADMIN, "/v1/agent/settings", Deed.of("node.configure"), settings::change),
        Route.post(
            "restartAgent", ADMIN, "/v1/agent/restart", Deed.of("node.restart"), settings::restart),
        Route.post(
            "joinByInvitation", ADMIN, "/v1/agent/join", Deed.of("community.join"), lone::join),
        Route.post(
            "renameNode", ADMIN, "/v1/agent/rename", new Deed("node.rename", "name"), lone::rename),
        Route.post(
            "closeSecrets",
            ADMIN,
            "/v1/doctor/permissions",
            Deed.of("node.configure"),
            doctor::closeSecrets),
        Route.get("backupVerdicts", OPERATOR, "/v1/backup-verdicts", recovery::list),
        Route.post(
            "backupSheet", ADMIN, "/v1/backup-sheet", Deed.of("backup.sheet"), recovery::sheet),
        Route.post(
            "confirmBackupSheet",
            ADMIN,
            "/v1/backup-sheet/saved",
            Deed.of("backup.sheet-saved"),
            recovery::saved),
        Route.post(
            "unlockBackups",
            ADMIN,
            "/v1/backup-sheet/unlock",
            Deed.of("backup.unlock"),
            recovery::unlock),
        Route.get("issues", VIEWER, "/v1/issues", doctor::issues),
        Route.get("doctor", OPERATOR, "/v1/doctor", doctor::answer),
        Route.get("doctorSubjects", OPERATOR, "/v1/doctor/subjects", doctor::subjects),
        Route.post("probeNow", OPERATOR, "/v1/doctor/probe", Deed.of("node.probe"), doctor::probe),
        Route.get("supportBundle", ADMIN, "/v1/doctor/bundle", doctor::bundle));
  }
}
