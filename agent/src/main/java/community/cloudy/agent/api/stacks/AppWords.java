package community.cloudy.agent.api.stacks;

import community.cloudy.agent.api.document.Document;
import community.cloudy.services.spi.json.Doc;

/** What the API's document says of apps, their catalogues, and backups. */
public final class AppWords {
  private AppWords() {}

  public static void describe(Document api) {
    api.does(
            "updateApp",
            "Updates a stack that was installed as an app to what its catalogue has by now.",
            AppsEndpoint.UpdatedApp.class)
        .asks(AppsEndpoint.AppUpdate.class)
        .more(
            "Its values and secrets are kept. The version before comes back if it does not become"
                + " well. The job's result has the version of the app, and the one that its program reports.");
    api.does(
        "closeAppPorts",
        "Closes the ports of an app's web sites to the network, so that people come through the reverse proxy alone.",
        Doc.Nothing.class);
    api.does(
        "openAppPorts", "Opens those ports again, unless the site is private.", Doc.Nothing.class);
    api.tells(
            "appSettings",
            "Shows an installed app's answers, actions and warnings.",
            AppSettingsEndpoint.AppSettings.class)
        .asks(InstalledEndpoint.Asked.class);
    api.does(
            "changeAppSettings",
            "Applies other answers to an installed app, at the same version.",
            Doc.Nothing.class)
        .asks(AppSettingsEndpoint.AppSettingsChange.class);
    api.tells(
            "runAppAction",
            "Runs one of an installed app's actions.",
            AppSettingsEndpoint.AppActionOutput.class)
        .asks(AppSettingsEndpoint.AppActionRun.class);
    api.does(
        "openApp",
        "Opens an app to visitors that was closed until it had its admin.",
        Doc.Nothing.class);
    api.tells("apps", "Lists the apps that can be installed.", AppsEndpoint.Apps.class)
        .asks(AppsEndpoint.ListAsked.class);
    api.tells("app", "Tells of an app and what it asks for.", AppJson.class)
        .asks(AppsEndpoint.OneAsked.class);
    api.sends("appIcon", "Sends an app's icon.", "image/svg+xml")
        .answers("image/png", String.class)
        .answers("image/jpeg", String.class)
        .answers("image/webp", String.class)
        .asks(AppsEndpoint.Place.class);
    api.does(
            "carryApp",
            "Writes an app with its images on a disk on USB, for boxes without Internet.",
            Doc.Nothing.class)
        .asks(AppsEndpoint.AppCarry.class)
        .more("Wherever that disk is plugged in, the app is in the catalogue usb.");
    api.does(
            "installApp",
            "Installs an app as a stack and brings it up.",
            AppsEndpoint.InstalledApp.class)
        .asks(AppsEndpoint.AppInstall.class)
        .more(
            "What is not filled in gets its default; secrets are made at random, and ports moved up"
                + " to free ones. The job's result names the stack, and says when it is backed up each"
                + " night, if it has data.");
    api.tells(
        "catalogues",
        "Lists the catalogues of this node, signed ones and stores.",
        AppsEndpoint.CatalogueList.class);
    api.does(
            "addCatalogue",
            "Takes over a signed catalogue, or a store of others.",
            CatalogueJson.class)
        .asks(AppsEndpoint.CatalogueAdd.class)
        .more(
            "Of a signed one signature, expiry, version and every file are checked before anything"
                + " is written. A store's apps become apps like ours; one that cannot be read is"
                + " left out and named.");
    api.tells(
        "catalogue",
        "Tells of a catalogue, and which apps of a store were left out.",
        CatalogueJson.class);
    api.tells(
        "removeCatalogue",
        "Forgets a catalogue; what was installed from it stays.",
        AppsEndpoint.CatalogueName.class);
    api.does(
        "refreshCatalogue",
        "Looks for a newer version where a catalogue came from.",
        CatalogueJson.class);
    api.tells("backups", "Lists the backups, the newest first.", BackupsEndpoint.BackupList.class);
    api.does("createBackup", "Saves a stack with its data.", BackupsEndpoint.Created.class)
        .asks(BackupsEndpoint.BackupCreate.class)
        .more(
            "It stands still, or does what its app says instead: while all of it is saved into an"
                + " archive, and for what changed since a first pass if that goes into the"
                + " repository.");
    api.tells(
        "backup",
        "Tells what a backup holds, by its manifest.",
        BackupsEndpoint.BackupContent.class);
    api.sends(
            "exportBackup",
            "Sends a backup as the archive that any node can restore, whatever its form here.",
            "application/octet-stream")
        .asks(BackupsEndpoint.ArchiveAsked.class)
        .resumable();
    api.sends("backupFile", "Sends one file of a backup.", "application/octet-stream")
        .asks(BackupsEndpoint.BackupFileAsked.class)
        .resumable();
    api.tells(
            "backupFiles",
            "Tells what is in a folder of a backup, or which files below it are called so.",
            BackupFilesEndpoint.BackupFolder.class)
        .asks(BackupFilesEndpoint.BackupFolderAsked.class);
    api.sends("backupFolder", "Sends a folder of a backup as a ZIP.", "application/octet-stream")
        .asks(BackupFilesEndpoint.BackupPathAsked.class)
        .resumable();
    api.tells(
            "backupVersions",
            "Tells how else a file was in other backups of the same stack, the newest first.",
            BackupFilesEndpoint.BackupVersions.class)
        .asks(BackupFilesEndpoint.BackupPathAsked.class)
        .more("Only of what is in the repository; none of a file in an archive.");
    api.tells("deleteBackup", "Deletes a backup.", BackupsEndpoint.BackupId.class);
    api.does(
            "restoreBackup",
            "Makes the stack of a backup anew, with its data.",
            BackupsEndpoint.RestoreResult.class)
        .asks(BackupsEndpoint.BackupRestore.class)
        .more(
            "All of it is read and checked, and its Compose file judged, before anything changes."
                + " What is replaced is saved first, and comes back if the stack does not become"
                + " well.");
    api.does(
            "putBackFile",
            "Puts a file or folder of a backup back among its stack's data.",
            BackupsEndpoint.FilePutBack.class)
        .asks(BackupFilesEndpoint.BackupPathAsked.class)
        .more(
            "The stack is stopped meanwhile. Nothing is replaced: if its name is taken, it gets another.");
    api.does(
        "checkBackup",
        "Reads a backup to its end, and tells whether all of it is as it was saved.",
        BackupsEndpoint.BackupContent.class);
    api.does(
            "checkBackups",
            "Reads all backups and repairs the repository.",
            BackupsEndpoint.Checked.class)
        .more("The job's result names in `incomplete` the backups that still lack something.");
    api.tells(
        "backupSchedules",
        "Lists when stacks are saved by themselves.",
        BackupsEndpoint.BackupSchedules.class);
    api.tells(
            "putBackupSchedule",
            "Sets when a stack is saved by itself.",
            BackupsEndpoint.BackupSchedule.class)
        .asks(BackupsEndpoint.BackupSchedulePut.class);
    api.tells(
        "removeBackupSchedule",
        "Ends the schedule of a stack; what was saved stays.",
        BackupsEndpoint.BackupStack.class);
    api.tells(
            "chooseBackupPlaces",
            "Says whether host folders and external volumes of a stack are backed up.",
            BackupChoicesEndpoint.BackupPlacesChosen.class)
        .asks(BackupChoicesEndpoint.BackupPlacesChoose.class);
    api.tells(
        "backupChoices",
        "Lists the stacks with data that are not backed up by themselves.",
        BackupChoicesEndpoint.BackupChoices.class);
    api.tells(
            "chooseBackups",
            "Says whether stacks are backed up each night, at a quiet hour that the node chooses.",
            BackupChoicesEndpoint.BackupChoices.class)
        .asks(BackupChoicesEndpoint.BackupChoose.class);
    api.tells(
            "installed",
            "Lists what is installed in containers, with where to open it.",
            InstalledEndpoint.InstalledList.class)
        .asks(InstalledEndpoint.Asked.class);
    api.tells(
            "appLogin",
            "Tells with which name and password one signs in to an installed app.",
            InstalledEndpoint.AppLogin.class)
        .asks(InstalledEndpoint.AppLoginAsked.class)
        .more("The audit log keeps who asked.");
  }
}
