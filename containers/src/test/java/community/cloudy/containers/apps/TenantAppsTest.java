package community.cloudy.containers.apps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.tenants.Quota;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TenantAppsTest {
  private AppShelf shelf;

  @BeforeEach
  void open(@TempDir Path folder) {
    InstantSource clock = InstantSource.fixed(Instant.EPOCH);
    shelf =
        new AppShelf(
            ShippedApps::all, new Catalogues(folder, List.of(), clock), OtherApps.NONE, clock);
  }

  private List<String> within(long memory, long disk) {
    return new TenantApps(shelf, 512L << 20)
        .within(new Quota(memory << 20, 1000, disk << 20)).stream()
            .map(it -> it.id().value())
            .toList();
  }

  private static ImportedApp nextcloud(String version, boolean edited) {
    return new ImportedApp(AppShelf.SHIPPED, new AppId("nextcloud"), version, edited);
  }

  @Test
  void anAppFitsByAllItsContainersAndItsDisk() {
    assertThat(within(895, 5000))
        .contains("dokuwiki")
        .doesNotContain("wordpress", "kiwix", "mosquitto");
    assertThat(within(896, 5000)).contains("wordpress");
    assertThat(within(896, 100)).isEmpty();
  }

  @Test
  void olderDataBeginWithTheNextUpgradeStep() {
    ImportedApp old = nextcloud("31.0.14-1", false);
    assertThat(old.firstStep(old.template(shelf, false).orElseThrow()).folder().images())
        .containsEntry("app", "nextcloud:32.0.14-apache");
  }

  @Test
  void onlyAHostOfComposeFilesRunsAnExportsOwnFiles() {
    assertThat(nextcloud("31", true).template(shelf, false)).isPresent();
    assertThat(nextcloud("31", true).template(shelf, true)).isEmpty();
    assertThat(nextcloud("31", false).template(shelf, true)).isPresent();
    assertThat(nextcloud("999", false).template(shelf, true)).isEmpty();
    assertThatThrownBy(() -> nextcloud("999", false).template(shelf, false))
        .hasMessageContaining("update the catalogue");
    assertThatThrownBy(
            () -> new ImportedApp("other", new AppId("notes"), "1", false).template(shelf, false))
        .hasMessageContaining("none of them");
  }
}
