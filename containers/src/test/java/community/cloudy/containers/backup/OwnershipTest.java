package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.tenants.Tenancy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OwnershipTest {
  private static final String TENANTS =
      """
      {"offer": {"open": true, "total": %1$s, "each": %1$s, "compose": true},
       "tenants": [{"number": 1, "login": "pau", "prefix": "pau-", "quota": %1$s, "state": "ACTIVE",
                    "until": "", "note": "", "stacks": {"pau-wiki": 0, "pau-clone": 1}}]}
      """
          .formatted("{\"memory\": 1, \"millicpus\": 1, \"disk\": 1}");

  private Ownership host;
  private Ownership newBox;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("tenants.json"), TENANTS);
    host = new Ownership(new Tenancy(file), "my-tool"::equals);
    newBox = new Ownership(new Tenancy(folder.resolve("none.json")), any -> false);
  }

  /** Returns a manifest as it is read back, with a volume in each folder; port 0 is no site. */
  private static Manifest backup(String stack, Optional<String> tenant, int port, String... moved) {
    var part = new Manifest.Part("data/0.tar", "", 1);
    var access = StackAccess.of(AccessRule.OPEN).map((service, site) -> site.seenAt(port, false));
    return Manifest.read(
        new Manifest(
                stack,
                Instant.EPOCH,
                "asked",
                List.of(new Manifest.Part("files/compose.yaml", "", 1)),
                List.of(moved).stream()
                    .map(it -> new Manifest.Data(part, "data", "", "volume0", "", it))
                    .toList(),
                List.of(),
                "compose.yaml",
                List.of(),
                false,
                List.of(),
                Optional.of(access).filter(any -> port > 0),
                tenant)
            .write());
  }

  private static Manifest named(String stack, String tenant) {
    return backup(stack, Optional.of(tenant), 0);
  }

  private static Manifest older(String stack, int port, String... moved) {
    return backup(stack, Optional.empty(), port, moved);
  }

  @Test
  void aTenantsBackupRunsOnlyAsThatTenantsStack() {
    for (Manifest backup : List.of(named("pau-wiki", "pau"), older("pau-wiki", 0))) {
      host.check(backup, "pau-wiki", false);
      host.check(backup, "pau-clone", false);
      assertThatThrownBy(() -> host.check(backup, "trial", false))
          .hasMessageContaining("the tenant pau");
    }
    assertThatThrownBy(() -> newBox.check(named("pau-wiki", "pau"), "pau-wiki", false))
        .hasMessageContaining("the tenant pau");
  }

  @Test
  void takingOverNeedsANameThatIsNoTenants() {
    Manifest backup = named("pau-wiki", "pau");
    host.check(backup, "trial", true);
    newBox.check(backup, "pau-wiki", true);
    assertThatThrownBy(() -> host.check(backup, "pau-wiki", true))
        .hasMessageContaining("belongs to a tenant");
  }

  @Test
  void aTenantGetsNobodyElsesDataEvenOfTheSameName() {
    for (Manifest backup :
        List.of(named("pau-wiki", ""), named("pau-wiki", "joan"), older("diary", 0))) {
      assertThatThrownBy(() -> host.check(backup, "pau-wiki", false))
          .hasMessageContaining("belongs to a tenant");
    }
  }

  @Test
  void backupsFollowAHandOver() {
    host.tenancy().handOver("pau", "neus");
    host.check(named("pau-wiki", "pau"), "pau-wiki", false);
    assertThatThrownBy(() -> host.check(named("pau-wiki", "joan"), "pau-wiki", false))
        .hasMessageContaining("belongs to a tenant");
  }

  @Test
  void aReplicaThatNamesATenantRunsNowhere() {
    String text = new String(named("pau-wiki", "pau").write(), StandardCharsets.UTF_8);
    Manifest replica =
        Manifest.read(
            text.replace("asked", BackupKind.REPLICA.reason()).getBytes(StandardCharsets.UTF_8));
    for (Ownership node : List.of(host, newBox)) {
      assertThatThrownBy(() -> node.check(replica, "pau-wiki", false))
          .hasMessageContaining("tenant");
    }
  }

  @Test
  void aNeighboursReplicaIsNotKeptUnderATenantsName() {
    String id = "pau-wiki_20270110T030000Z";
    assertThat(host.idOfReplica(id)).isEqualTo("cloudy-" + id);
    assertThat(newBox.idOfReplica(id)).isEqualTo(id);
  }

  @Test
  void anOlderBackupIsKnownByItsDiskOrElseByItsPorts() {
    String volume = "/cloudy-data/joan-wiki.0/joan-wiki_data";
    assertThat(newBox.mayBeTenants(older("joan-wiki", 0, "/var/lib/cloudy-tenants/2" + volume)))
        .isTrue();
    assertThat(newBox.mayBeTenants(older("joan-wiki", 26_002, "/mnt/disk" + volume))).isFalse();
    assertThat(newBox.mayBeTenants(older("joan-wiki", 26_002))).isTrue();
    assertThat(newBox.mayBeTenants(older("joan-wiki", 8080))).isFalse();
    assertThat(newBox.mayBeTenants(older("wiki", 26_002))).isFalse();
  }

  @Test
  void oneWithNeitherIsInDoubtOnlyOnAHostThatDoesNotKnowTheStack() {
    assertThatThrownBy(() -> host.check(older("joan-bot", 0), "joan-bot", false))
        .hasMessageContainingAll("looks like a tenant's", "--take-over");
    assertThat(host.mayBeTenants(older("my-tool", 0))).isFalse();
    assertThat(newBox.mayBeTenants(older("joan-bot", 0))).isFalse();
    assertThat(host.mayBeTenants(named("joan-bot", ""))).isFalse();
  }

  @Test
  void tenantsPortsAreFrom26000To31999() {
    assertThat(List.of(25_999, 26_000, 31_999, 32_000))
        .map(port -> newBox.mayBeTenants(older("joan-wiki", port)))
        .containsExactly(false, true, true, false);
  }

  @Test
  void aSiteThatWasNeverPublishedLeavesTheDoubt() {
    String text = new String(older("joan-bot", 8080).write(), StandardCharsets.UTF_8);
    assertThat(
            host.mayBeTenants(
                Manifest.read(text.replace("8080", "0").getBytes(StandardCharsets.UTF_8))))
        .isTrue();
  }
}
