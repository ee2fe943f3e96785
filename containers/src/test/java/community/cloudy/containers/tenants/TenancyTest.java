package community.cloudy.containers.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.base.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TenancyTest {
  private static final Quota EACH = new Quota(100, 100, 100);
  @TempDir private Path folder;
  private Tenancy tenancy;
  private Instant now = Instant.parse("2027-01-10T12:00:00Z");

  /** The real one needs root, and runs in HostingIT. */
  private record NoDisks(Path folder) implements Isolation {
    @Override
    public void check() {}

    @Override
    public Path disk(int tenant) {
      return folder.resolve("" + tenant);
    }

    @Override
    public void mount(int tenant, long bytes) {}

    @Override
    public void grow(int tenant, long bytes) {}

    @Override
    public void confine(int tenant, String container) {}

    @Override
    public void remove(int tenant) {}
  }

  @BeforeEach
  void offer() {
    tenancy = new Tenancy(folder.resolve("tenants.json"));
    tenancy.hostBy(new Tenancy.Host(new NoDisks(folder), () -> now, files -> files, false));
    tenancy.offer(new HostingOffer(true, new Quota(900, 900, 250), EACH, false));
  }

  @Test
  void aPrefixIsNobodyElses() {
    assertThat(tenancy.enrol("home", Set.of("home-assistant")).prefix()).isEqualTo("home2-");
    assertThat(tenancy.enrol("hòme.2", Set.of()).prefix()).isEqualTo("home22-");
  }

  @Test
  void aNewNameCountsAsAChangeAndMountingADiskDoesNot() {
    tenancy.enrol("maria", Set.of());
    assertThat(folder.resolve("tenants.json").toFile().setLastModified(1000)).isTrue();

    tenancy.mount("maria");
    assertThat(tenancy.changed()).contains(Instant.ofEpochSecond(1));
    tenancy.claim("maria", "maria-wiki", Set.of());
    assertThat(tenancy.changed().orElseThrow()).isAfter(Instant.ofEpochSecond(1));
  }

  @Test
  void theScarcestResourceBoundsThePlaces() {
    List.of("maria", "joan").forEach(it -> tenancy.enrol(it, Set.of()));
    assertThatThrownBy(() -> tenancy.enrol("anna", Set.of())).hasMessageContaining("no place");
    assertThatThrownBy(() -> tenancy.offer(new HostingOffer(true, EACH, EACH, false)))
        .hasMessageContaining("Raise the total");
    tenancy.remove("joan");
    assertThat(tenancy.enrol("anna", Set.of()).number()).isEqualTo(3);
  }

  @Test
  void aDiskThatIsLeftOverGoesToNobody() throws IOException {
    Files.createDirectory(folder.resolve("1"));
    assertThat(tenancy.enrol("maria", Set.of()).number()).isEqualTo(2);
  }

  @Test
  void onlyFreeNamesWithTheirPrefixBecomeTheirsAndStaySo() {
    tenancy.enrol("maria", Set.of());
    for (String name :
        List.of("wiki", "maria-", "maria-../x", "maria--x", "Maria-x", "maria-photos")) {
      assertThatThrownBy(() -> tenancy.claim("maria", name, Set.of("maria-photos")))
          .as(name)
          .hasMessageContaining("another name");
    }
    tenancy.claim("maria", "maria-wiki", Set.of());
    assertThat(new Tenancy(folder.resolve("tenants.json")).owner("maria-wiki"))
        .contains(tenancy.get("maria"));
  }

  @Test
  void stacksAreHeldFromTheDayOfTheNoticeAndWithoutIsolation() {
    tenancy.enrol("maria", Set.of());
    tenancy.claim("maria", "maria-wiki", Set.of());
    tenancy.change(
        "maria", it -> it.with(EACH, it.state(), tenancy.today().plusDays(1).toString(), ""));
    assertThat(tenancy.hold("maria-wiki")).isEmpty();
    tenancy.failure(Optional.of(Message.of("box-care-off")));
    assertThat(tenancy.hold("maria-wiki").map(Message::code)).contains("tenant-not-isolated");
    now = now.plus(Duration.ofDays(1));
    assertThat(tenancy.hold("maria-wiki").map(Message::code)).contains("tenant-ended");
    assertThat(tenancy.hold("wiki")).isEmpty();
  }

  @Test
  void aPlaceIsHandedOnlyToSomebodyWithoutOne() {
    List.of("maria", "joan").forEach(it -> tenancy.enrol(it, Set.of()));
    tenancy.claim("maria", "maria-wiki", Set.of());
    assertThatThrownBy(() -> tenancy.handOver("maria", "joan")).hasMessageContaining("had a place");
    tenancy.handOver("maria", "neus");
    Tenancy read = new Tenancy(folder.resolve("tenants.json"));
    assertThat(read.owner("maria-wiki").map(Tenant::login)).contains("neus");
    assertThat(read.get("neus").former()).containsExactly("maria");
    assertThat(read.find("maria")).isEmpty();
  }
}
