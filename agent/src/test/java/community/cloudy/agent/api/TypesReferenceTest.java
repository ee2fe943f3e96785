package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.api.document.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holds the dashboard's types to what the API answers; {@code -Dcloudy.docs.write=true} writes them
 * anew.
 */
final class TypesReferenceTest {
  private static final Path TYPES = Path.of("dashboard/src/answers.ts");

  /** What the dashboard reads, with all that is in it. */
  private static final List<String> READ =
      List.of(
          "AccountList",
          "AdoptedStack",
          "AccessList",
          "Agent",
          "AgreementList",
          "AlertRecipients",
          "Announcements",
          "App",
          "AppActionOutput",
          "AppLogin",
          "AppSettings",
          "Apps",
          "AuditEntries",
          "BackupChoices",
          "BackupContent",
          "BackupFolder",
          "BackupSchedules",
          "BackupSheet",
          "BackupVerdicts",
          "BackupVersions",
          "Backups",
          "Box",
          "Catalogues",
          "ContainerDetail",
          "ContainerStats",
          "Containers",
          "DeviceAdded",
          "DeviceList",
          "Doctor",
          "Engine",
          "EngineUsage",
          "FactorOffer",
          "GuideState",
          "HostingStatus",
          "OfferedApps",
          "OfferedHosts",
          "UserRemoved",
          "Images",
          "Installed",
          "Invitations",
          "Invited",
          "Jobs",
          "LoginDelays",
          "Members",
          "ModulePackages",
          "Modules",
          "NetworkStatus",
          "RecoveryCode",
          "RecoveryCodeState",
          "UserProfile",
          "OwnFactors",
          "OwnSites",
          "Refusals",
          "Reloaded",
          "RevocationPlan",
          "RevocationStatus",
          "Services",
          "Sessions",
          "TriedAlerts",
          "Space",
          "StackFiles",
          "StackPortList",
          "StackVersions",
          "Stacks",
          "Tokens",
          "UpdateList",
          "NoticeList",
          "UsbDisks",
          "UserInvitations",
          "UserInvited",
          "Users",
          "Volumes");

  @TempDir private Path folder;

  @Test
  void theDashboardReadsWhatTheApiAnswers() throws IOException {
    Schemas answers = Schemas.ofAnswers();
    try (ApiRig rig = new ApiRig(folder)) {
      OpenApi.described(rig.routes().all(), answers);
    }
    SortedMap<String, ObjectNode> read = new TreeMap<>();
    READ.forEach(name -> take(name, answers.all(), read));
    String types = TypeScript.of(read);
    if (Boolean.getBoolean("cloudy.docs.write")) {
      Files.writeString(TYPES, types);
    }

    assertThat(TYPES).content().isEqualTo(types);
  }

  private static void take(
      String name, Map<String, ObjectNode> all, SortedMap<String, ObjectNode> read) {
    ObjectNode schema = Objects.requireNonNull(all.get(name), name);
    if (read.put(name, schema) == null) {
      schema
          .findValuesAsText("$ref")
          .forEach(reference -> take(reference.replaceFirst(".*/", ""), all, read));
    }
  }
}
