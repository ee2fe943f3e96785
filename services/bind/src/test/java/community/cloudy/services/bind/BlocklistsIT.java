package community.cloudy.services.bind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.services.bind.settings.BindSettings;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.Reported;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blocklists with a real named; a second one has the names. -Dblocklist.names enlarges a list. */
final class BlocklistsIT {
  private static final String ZONE =
      """
      {'records': [{'name': '*', 'type': 'a', 'value': '10.1.2.3'},
        {'name': 'alias', 'type': 'cname', 'value': 'x.track.world.test.'}]}
      """;

  @TempDir private Path folder;
  private Bed bed;
  private Bed world;
  private Path ads;
  private Path trackers;

  @BeforeEach
  void open() throws IOException {
    assumeTrue(Bed.isInstalled(), "needs named (package bind9)");
    bed = new Bed("attic", Files.createDirectory(folder.resolve("attic")));
    world = new Bed("world", Files.createDirectory(folder.resolve("world")));
    world.ready("'zones': {'world.test': %s}".formatted(ZONE));
    ads = Files.writeString(folder.resolve("ads"), "0.0.0.0 ads.world.test garden.test\n");
    trackers =
        Files.write(
            folder.resolve("trackers"),
            List.of(
                "||track.world.test^",
                "8.0.0.0.127.rpz-client-ip",
                ("a".repeat(60) + ".").repeat(4) + "test"));
  }

  @AfterEach
  void close() {
    if (bed != null) {
      bed.close();
      world.close();
    }
  }

  private BindSettings settings(String exceptions) throws IOException {
    return bed.settings(
        """
        'forwarders': ['127.0.0.1@%d'], 'blocklists': ['%s', '%s'], 'blocklist_exceptions': [%s],
        'zones': {'garden.test': %s, 'world.test': {'type': 'forward', 'servers': ['127.0.0.1@%1$d']}},
        'include': {'internal': '%s'}
        """
            .formatted(world.port, ads, trackers, exceptions, ZONE, Bed.noRootServers(folder)));
  }

  private void becomes(String name, String answer) {
    await().untilAsserted(() -> assertThat(bed.dig(name, "A")).containsExactly(answer));
  }

  @Test
  void namesAreBlockedByTheLastGoodListsUnlessTheyAreExceptionsOrOurs() throws IOException {
    Bind bind = bed.start(settings(""));
    becomes("a.b.ADS.world.test", "NXDOMAIN");
    becomes("track.world.test", "NXDOMAIN");
    becomes("roads.world.test", "10.1.2.3");
    becomes("www.garden.test", "10.1.2.3");
    assertThat(Bed.lookup(bind, "ads.world.test").path("blocklist").asText())
        .isEqualTo(ads.toString());
    assertThat(Bed.lookup(bind, "alias.world.test").path("blocklist").asText())
        .isEqualTo(trackers.toString());
    assertThat(Bed.lookup(bind, "roads.world.test").has("blocklist")).isFalse();

    bind.reload(settings("'Shop.ads.world.test', '*.a.b.shop.ads.world.test'"));
    becomes("b.shop.ads.world.test", "10.1.2.3");
    becomes("ads.world.test", "NXDOMAIN");

    Files.writeString(ads, "<html>Sign in to this wifi</html>");
    bind.stop();
    Bind again = bed.start(settings(""));
    await().until(() -> Reported.issues(again).toString().contains("last good version"));
    becomes("ads.world.test", "NXDOMAIN");

    int count = Integer.getInteger("blocklist.names", 5000);
    try (Writer out = Files.newBufferedWriter(ads)) {
      for (int i = 0; i < count; i++) {
        out.write("n" + i + ".world.test\n");
      }
    }
    await()
        .atMost(Duration.ofSeconds(60 + count / 2000))
        .until(() -> bed.dig("n" + (count - 1) + ".world.test", "A").contains("NXDOMAIN"));
    becomes("ads.world.test", "10.1.2.3");
    await().until(() -> Reported.issues(again).isEmpty());
  }

  @Test
  void aListThatBindCannotLoadIsReported() throws IOException {
    Bind bind = bed.start(settings(""));
    becomes("ads.world.test", "NXDOMAIN");
    await().until(() -> bind.policies().lists().size() == 2);

    Files.writeString(bind.policies().lists().get(0).file(), "damaged (");
    ProcessHandle.of(Bed.pid(folder.resolve("attic"))).orElseThrow().destroy();

    await()
        .untilAsserted(
            () ->
                assertThat(Reported.issues(bind))
                    .extracting(Issue::code)
                    .contains("dns-blocklist-unloaded"));
  }
}
