package community.cloudy.agent.api.stacks;

import static community.cloudy.auth.Role.ADMIN;
import static community.cloudy.auth.Role.OPERATOR;
import static community.cloudy.auth.Role.VIEWER;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.Route;
import community.cloudy.agent.api.call.Route.Deed;
import community.cloudy.agent.api.containers.EngineCalls;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.modules.HostPeople;
import java.util.List;
import java.util.Set;

/** The part of the table that is about apps, their catalogues, and backups. */
public final class AppRoutes {
  private AppRoutes() {}

  public static List<Route> of(Node node, EngineCalls calls, Jobs jobs) {
    InstalledEndpoint installed =
        new InstalledEndpoint(node.containers(), calls, node.community()::address);
    AppsEndpoint apps =
        new AppsEndpoint(
            calls,
            jobs,
            node.updates(),
            new HostPeople(node.people(), node.config().auth().ldap()));
    AppSettingsEndpoint settings = new AppSettingsEndpoint(calls, jobs);
    BackupsEndpoint backups = new BackupsEndpoint(calls, jobs);
    BackupFilesEndpoint files = new BackupFilesEndpoint(calls);
    BackupChoicesEndpoint choices = new BackupChoicesEndpoint(calls);
    return List.of(
        Route.get(
            "installed", VIEWER, "/v1/installed", InstalledEndpoint.PARAMETERS, installed::list),
        // A change by its method, so that it is written down who has seen a password.
        Route.post(
            "appLogin",
            OPERATOR,
            "/v1/installed/{name}/login",
            Deed.of("app.login"),
            installed::login),
        Route.get(
            "appSettings",
            OPERATOR,
            "/v1/installed/{name}/settings",
            InstalledEndpoint.PARAMETERS,
            settings::show),
        Route.post(
            "changeAppSettings",
            OPERATOR,
            "/v1/installed/{name}/settings",
            Deed.of("stack.update"),
            settings::change),
        Route.post(
            "runAppAction",
            OPERATOR,
            "/v1/installed/{name}/actions/{action}",
            Deed.of("app.action"),
            settings::act),
        Route.post(
            "openApp",
            OPERATOR,
            "/v1/installed/{name}/open",
            Deed.of("stack.update"),
            settings::open),
        Route.get("apps", VIEWER, "/v1/apps", AppsEndpoint.LIST_PARAMETERS, apps::list),
        Route.get("app", VIEWER, "/v1/apps/{id}", AppsEndpoint.ONE_PARAMETERS, apps::one),
        Route.get(
            "appIcon", VIEWER, "/v1/apps/{id}/icon", AppsEndpoint.ICON_PARAMETERS, apps::icon),
        Route.post(
            "installApp",
            OPERATOR,
            "/v1/apps/{id}/install",
            new Deed("app.install", "name"),
            apps::install),
        Route.post(
            "carryApp", OPERATOR, "/v1/apps/{id}/carry", new Deed("app.carry", "to"), apps::carry),
        Route.post(
            "updateApp", OPERATOR, "/v1/stacks/{name}/update", Deed.of("app.update"), apps::update),
        Route.post(
            "closeAppPorts",
            OPERATOR,
            "/v1/stacks/{name}/by-door",
            Deed.of("stack.update"),
            call -> apps.setPorts(call, false)),
        Route.delete(
            "openAppPorts",
            OPERATOR,
            "/v1/stacks/{name}/by-door",
            Deed.of("stack.update"),
            call -> apps.setPorts(call, true)),
        Route.get("catalogues", VIEWER, "/v1/catalogues", apps::catalogues),
        Route.get("catalogue", VIEWER, "/v1/catalogues/{name}", apps::catalogue),
        // A catalogue, though signed, says what this node fetches, and from where.
        Route.post(
            "addCatalogue",
            ADMIN,
            "/v1/catalogues",
            new Deed("catalogue.add", "source"),
            apps::addCatalogue),
        Route.post(
            "refreshCatalogue",
            OPERATOR,
            "/v1/catalogues/{name}/refresh",
            Deed.of("catalogue.refresh"),
            apps::refreshCatalogue),
        Route.delete(
            "removeCatalogue",
            ADMIN,
            "/v1/catalogues/{name}",
            Deed.of("catalogue.remove"),
            apps::removeCatalogue),
        Route.get("backups", VIEWER, "/v1/backups", backups::list),
        Route.post(
            "createBackup",
            OPERATOR,
            "/v1/backups",
            new Deed("backup.create", "stack"),
            backups::create),
        Route.get("backup", VIEWER, "/v1/backups/{id}", backups::one),
        // They hold passwords.
        Route.get(
            "exportBackup", OPERATOR, "/v1/backups/{id}/archive", Set.of("after"), backups::export),
        Route.get(
            "backupFile",
            OPERATOR,
            "/v1/backups/{id}/file",
            Set.of("path", "after"),
            backups::file),
        // What files are called tells of the people who have them.
        Route.get(
            "backupFiles",
            OPERATOR,
            "/v1/backups/{id}/files",
            BackupFilesEndpoint.PARAMETERS,
            files::list),
        Route.get(
            "backupFolder", OPERATOR, "/v1/backups/{id}/folder", Set.of("path"), files::folder),
        Route.get(
            "backupVersions",
            OPERATOR,
            "/v1/backups/{id}/versions",
            Set.of("path"),
            files::versions),
        Route.post(
            "restoreBackup",
            OPERATOR,
            "/v1/backups/{id}/restore",
            new Deed("backup.restore", "as"),
            backups::restore),
        Route.post(
            "putBackFile",
            OPERATOR,
            "/v1/backups/{id}/put-back",
            new Deed("backup.put-back", "path"),
            backups::putBack),
        Route.post(
            "checkBackup",
            OPERATOR,
            "/v1/backups/{id}/check",
            Deed.of("backup.check"),
            backups::check),
        Route.delete(
            "deleteBackup",
            OPERATOR,
            "/v1/backups/{id}",
            Deed.of("backup.delete"),
            backups::delete),
        Route.post(
            "checkBackups",
            OPERATOR,
            "/v1/backup-check",
            Deed.of("backup.check"),
            backups::checkAll),
        Route.get("backupSchedules", VIEWER, "/v1/backup-schedules", backups::schedules),
        Route.put(
            "putBackupSchedule",
            OPERATOR,
            "/v1/backup-schedules/{stack}",
            new Deed("backup.schedule", "at"),
            backups::schedule),
        Route.delete(
            "removeBackupSchedule",
            OPERATOR,
            "/v1/backup-schedules/{stack}",
            Deed.of("backup.unschedule"),
            backups::unschedule),
        Route.post(
            "chooseBackupPlaces",
            OPERATOR,
            "/v1/backup-places/{stack}",
            new Deed("backup.choose", "off"),
            choices::choosePlaces),
        Route.get("backupChoices", VIEWER, "/v1/backup-choices", choices::list),
        Route.post(
            "chooseBackups",
            OPERATOR,
            "/v1/backup-choices",
            new Deed("backup.choose", "off"),
            choices::choose));
  }
}
