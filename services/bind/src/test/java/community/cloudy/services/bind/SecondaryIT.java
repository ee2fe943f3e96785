package community.cloudy.services.bind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.gossip.discovery.Health.State;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.Reported;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Name;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/** Two real servers: a primary, and a secondary that knows only the primary's list of zones. */
final class SecondaryIT {
  private static final String GARDEN =
      "'garden.test': {'records': [{'name': 'www', 'type': 'a', 'value': '10.1.2.%d'}]}";

  @TempDir private Path folder;
  private Bed primary;
  private Bed secondary;

  @BeforeEach
  void open() throws IOException {
    assumeTrue(Bed.isInstalled(), "needs named (package bind9)");
    primary = new Bed("attic", Files.createDirectory(folder.resolve("primary")));
    secondary = new Bed("roof", Files.createDirectory(folder.resolve("secondary")));
  }

  @AfterEach
  void close() {
    if (secondary != null) {
      secondary.close();
      primary.close();
    }
  }

  private String primarySettings(int last, String moreZones) {
    return "'secondaries': ['127.0.0.1@%d'], 'zones': {%s%s}"
        .formatted(secondary.port, GARDEN.formatted(last), moreZones);
  }

  private static void ready(Bind bind) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(bind.status().health().state()).isEqualTo(State.OK));
  }

  private void secondaryAnswers(String name, String value) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(secondary.dig(name, "A")).containsExactly(value));
  }

  @Test
  void copiesAllZonesOfTheListAndFollowsTheirChanges() {
    Bind first = primary.start(primary.settings(primarySettings(1, "")));
    ready(first);
    primary.catalogue.set(List.of(Bed.service("hut", "files", "x", "10.9.8.7", State.OK)));
    Path key = folder.resolve("primary/keys/transfer.key");
    String follow =
        "'catalogue': {'enabled': false}, 'transfer_key_file': '%s',".formatted(key)
            + "'follow': [{'server': '127.0.0.1@%d'}]".formatted(primary.port);
    ready(secondary.start(secondary.settings(follow)));
    secondaryAnswers("www.garden.test", "10.1.2.1");
    secondaryAnswers("files.hut.cloudy.internal", "10.9.8.7");

    first.reload(
        primary.settings(primarySettings(2, ", " + GARDEN.formatted(3).replace("garden", "wood"))));
    secondaryAnswers("www.garden.test", "10.1.2.2");
    secondaryAnswers("www.wood.test", "10.1.2.3");
    primary.catalogue.set(List.of(Bed.service("hut", "files", "x", "10.9.8.6", State.OK)));
    secondaryAnswers("files.hut.cloudy.internal", "10.9.8.6");
  }

  @Test
  void letsOnlyHoldersOfTheKeyCopyAZone() throws IOException {
    Bind bind = primary.start(primary.settings(primarySettings(1, "")));
    ready(bind);
    Name zone = Name.fromString("garden.test.");
    InetSocketAddress server =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), primary.port);
    assertThatThrownBy(() -> ZoneTransferIn.newAXFR(zone, server, null).run())
        .isInstanceOf(ZoneTransferException.class);
    assertThat(bind.dns().transfer(zone, bind.inUse().keys().transfer())).hasSize(4);
  }

  @Test
  void aSecondaryOutsideFollowsTheExternalViewAndGetsNothingInternal() throws IOException {
    String settings =
        """
        'networks': ['10.0.0.0/8'], 'external_secondaries': ['127.0.0.1:%d'], 'zones': {'garden.test': {'records': [
          {'name': 'shop', 'type': 'a', 'value': '10.1.2.5', 'view': 'internal'},
          {'name': 'shop', 'type': 'a', 'value': '192.0.2.%d', 'view': 'external'}]}}
        """;
    Bind bind = primary.ready(settings.formatted(secondary.port, 5));
    secondary.ready(
        "'zones': {'garden.test': {'type': 'secondary', 'servers': ['127.0.0.1@%d']}}"
            .formatted(primary.port));
    secondaryAnswers("shop.garden.test", "192.0.2.5");
    bind.reload(primary.settings(settings.formatted(secondary.port, 6)));
    secondaryAnswers("shop.garden.test", "192.0.2.6");

    var server = new InetSocketAddress(InetAddress.getLoopbackAddress(), primary.port);
    assertThatThrownBy(
            () -> ZoneTransferIn.newAXFR(Name.fromString("cloudy.internal."), server, null).run())
        .isInstanceOf(ZoneTransferException.class);
    var stranger = ZoneTransferIn.newAXFR(Name.fromString("garden.test."), server, null);
    stranger.setLocalAddress(new InetSocketAddress("127.0.0.2", 0));
    assertThatThrownBy(stranger::run).isInstanceOf(ZoneTransferException.class);
  }

  @Test
  void aPlainSecondaryFollowsAfterTheNodeWasRestored() throws IOException {
    String open = "'secondaries': ['127.0.0.1@%d'], 'zones': {%s}";
    String garden = GARDEN.replace("'records'", "'open': true, 'records'");
    String settings = open.formatted(secondary.port, garden.formatted(1));
    Bind first = primary.ready(settings);
    secondary.ready(
        "'zones': {'garden.test': {'type': 'secondary', 'servers': ['127.0.0.1@%d']}}"
            .formatted(primary.port));
    secondaryAnswers("www.garden.test", "10.1.2.1");
    Path serials = folder.resolve("primary/serials.json");
    byte[] backup = Files.readAllBytes(serials);

    // Its notice is not signed with a key that the secondary would not know.
    first.reload(primary.settings(open.formatted(secondary.port, garden.formatted(2))));
    secondaryAnswers("www.garden.test", "10.1.2.2");

    first.stop();
    Files.write(serials, backup);
    primary.start(primary.settings(settings));
    secondaryAnswers("www.garden.test", "10.1.2.1");
  }

  @Test
  void aZoneWhosePrimaryIsAwayIsAnIssueUntilItIsBack() throws IOException {
    Bind bind =
        secondary.ready(
            "'zones': {'garden.test': {'type': 'secondary', 'servers': ['127.0.0.1@%d']}}"
                .formatted(primary.port));
    await().atMost(Duration.ofMinutes(1)).until(() -> !Reported.issues(bind).isEmpty());
    assertThat(Reported.issues(bind))
        .singleElement()
        .asString()
        .contains("FAILING", "garden.test", "127.0.0.1@" + primary.port);

    primary.ready(primarySettings(1, "").replace("'records'", "'open': true, 'records'"));

    await().atMost(Duration.ofMinutes(3)).until(() -> Reported.issues(bind).isEmpty());
    secondaryAnswers("www.garden.test", "10.1.2.1");

    Instant now = Instant.now();
    Instant late =
        now.plusSeconds(
            bind.dns().soa(Name.fromString("garden.test.")).orElseThrow().getExpire() * 3 / 4);
    assertThat(issuesAt(bind, now)).isEmpty();
    assertThat(issuesAt(bind, late)).containsExactly("dns-secondary-expires");
  }

  @ParameterizedTest
  @CsvSource({"internal, 640", "external, 500"})
  void shortTimersCountAsBindLengthensThem(String view, int quietSeconds) throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve("primary/imported/both")).resolve("mill.test.zone"),
        "@ 60 SOA ns1 dns 1 60 30 600 60\n@ NS ns1\nns1 A 127.0.0.1\n");
    primary.ready("");
    Instant before = Instant.now();
    Bind bind =
        secondary.ready(
            """
            'transfer_key_file': '%s', 'zones': {'mill.test':
              {'type': 'secondary', 'view': '%s', 'signed': true, 'servers': ['127.0.0.1@%d']}}
            """
                .formatted(folder.resolve("primary/keys/transfer.key"), view, primary.port));

    // BIND refreshes it after 225 to 300 s, and drops it after 800 s.
    await()
        .untilAsserted(
            () ->
                assertThat(issuesAt(bind, Instant.now().plusSeconds(660)))
                    .containsExactly("dns-secondary-expires"));
    assertThat(issuesAt(bind, before.plusSeconds(quietSeconds))).isEmpty();
  }

  private List<String> issuesAt(Bind bind, Instant time) {
    SecondaryZones zones = new SecondaryZones(secondary.context);
    List.of(time, time).forEach(at -> zones.check(bind.inUse(), bind.dns(), at));
    return zones.results().statuses().stream()
        .flatMap(it -> it.issue().stream())
        .map(Issue::code)
        .toList();
  }
}
