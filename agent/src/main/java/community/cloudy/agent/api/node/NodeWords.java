package community.cloudy.agent.api.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.api.document.Document;
import community.cloudy.agent.api.jobs.Job;
import community.cloudy.services.spi.json.Doc;

/** What the API's document says of the node itself and of jobs. */
public final class NodeWords {
  private NodeWords() {}

  public static void describe(Document api) {
    api.tells("agent", "Tells what this node is.", AgentEndpoint.AgentJson.class);
    api.sends("metrics", "Counters and gauges in Prometheus's text format.", "text/plain")
        .more(
            "Addresses of api.metrics_from need not say who they are, unless a proxy stands between"
                + " that api.trusted_proxies does not name.");
    api.tells("health", "Tells whether the node is well.", AgentEndpoint.Well.class);
    api.tells("openApi", "This description.", ObjectNode.class);
    api.tells(
            "jobs",
            "Lists long work: what runs, what waits, and the last that ended.",
            JobsEndpoint.JobList.class)
        .asks(JobsEndpoint.Asked.class);
    api.tells("job", "Tells how far a job is.", Job.class)
        .asks(JobsEndpoint.Awaited.class)
        .watched()
        .more(
            "With If-None-Match and wait, answers when it has moved on, or with 304 once the time"
                + " is up.");
    api.tells("cancelJob", "Asks a job to stop.", Job.class)
        .more("What waits never begins; what runs ends where it can be ended in order.");
    api.tells(
        "testAlerts",
        "Sends an alert to each address in alerts.to, and tells whether it was taken.",
        AlertsEndpoint.TriedAlerts.class);
    api.tells("alerts", "Shows where alerts go.", AlertsEndpoint.AlertRecipients.class);
    api.tells(
            "changeAlerts",
            "Sets where alerts go, without a restart.",
            AlertsEndpoint.AlertRecipients.class)
        .asks(AlertsEndpoint.AlertChange.class);
    api.tells(
            "confirmAlerts",
            "Confirms that a test message has arrived.",
            AlertsEndpoint.AlertRecipients.class)
        .asks(AlertsEndpoint.AlertConfirmation.class);
    api.tells(
        "guide", "Tells whether the guide for a new box is open.", GuideEndpoint.GuideState.class);
    api.tells(
            "changeGuide",
            "Opens or dismisses the guide for a new box.",
            GuideEndpoint.GuideState.class)
        .asks(GuideEndpoint.GuideChange.class);
    api.tells(
        "updates",
        "Lists the versions of Cloudy and of installed apps, with what neighbours have found of the newest.",
        UpdatesEndpoint.UpdateList.class);
    api.tells(
            "chooseUpdates",
            "Says when the app of a stack is updated.",
            UpdatesEndpoint.UpdateChoice.class)
        .asks(UpdatesEndpoint.UpdateChoice.class);
    api.tells(
        "disks",
        "Lists disks on USB that are plugged in, and could have copies of backups.",
        DisksEndpoint.UsbDiskList.class);
    api.tells(
            "space",
            "Tells how full the disks are, and what backups and modules take.",
            SpaceEndpoint.Space.class)
        .asks(SpaceEndpoint.SpaceAsked.class);
    api.tells(
            "changeNode",
            "Changes settings of the node itself; what is left out stays.",
            SettingsEndpoint.NodeChanged.class)
        .asks(SettingsEndpoint.NodeChange.class)
        .more(
            "They are written to conf.d/50-node.yaml. An agent that cannot start with them takes them back.");
    api.tells(
        "restartAgent",
        "Has the agent start anew, unless its configuration has a mistake; apps and modules go on.",
        Doc.Nothing.class);
    api.tells(
            "joinByInvitation",
            "Joins a community by an invitation, and restarts the agent.",
            LoneBoxEndpoint.Restarting.class)
        .asks(LoneBoxEndpoint.JoinByInvitation.class)
        .more(
            "Only for a node without neighbours. If its name is taken, the problem is exists, and the invitation stays good.");
    api.tells(
            "renameNode",
            "Renames a node without neighbours, and restarts the agent.",
            LoneBoxEndpoint.Restarting.class)
        .asks(LoneBoxEndpoint.NewName.class);
    api.tells(
        "closeSecrets",
        "Takes from other users what they may do with the agent's secrets, and looks again.",
        DoctorEndpoint.Findings.class);
    api.tells(
        "backupVerdicts",
        "Tells for each stack whether it would come back on a new box, and as of when.",
        RecoveryEndpoint.BackupVerdicts.class);
    api.tells(
        "backupSheet",
        "Returns the recovery sheet, which is secret.",
        RecoveryEndpoint.BackupSheet.class);
    api.tells(
            "confirmBackupSheet",
            "Records that the recovery sheet is stored away from the box.",
            RecoveryEndpoint.BackupVerdicts.class)
        .asks(RecoveryEndpoint.BackupSheetSaved.class);
    api.tells(
            "unlockBackups",
            "Takes over the repository that an earlier box left in the folder of backups.",
            RecoveryEndpoint.BackupVerdicts.class)
        .asks(RecoveryEndpoint.BackupUnlock.class);
    api.tells(
            "issues",
            "Lists the doctor's checks that fail or warn.",
            DoctorEndpoint.IssueList.class)
        .more(
            "Those of backups and configuration may be a minute old. Viewers get the evidence only of modules, services and stacks.");
    api.tells("doctor", "Looks for what is wrong with the node.", DoctorEndpoint.Findings.class);
    api.tells(
        "doctorSubjects",
        "Lists each site, stack, zone and other subject with its last result.",
        DoctorEndpoint.SubjectList.class);
    api.tells(
        "probeNow",
        "Probes all subjects now, for up to 25 seconds, and then answers as the doctor does.",
        DoctorEndpoint.Findings.class);
    api.tells(
            "supportBundle",
            "Tells whoever helps from afar what they need.",
            SupportBundle.Bundle.class)
        .more(
            "Configuration without secrets, checks, members, announcements, the last events and"
                + " figures. Names and addresses of the community are in it: read it before you"
                + " send it.");
  }
}
