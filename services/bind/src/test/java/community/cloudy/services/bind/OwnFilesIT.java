package community.cloudy.services.bind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import community.cloudy.services.spi.Issue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The site's own files beside ours, with a real named. */
final class OwnFilesIT {
  private static final String ZONE =
      """
      $TTL 60
      @ SOA ns a %1$d 3600 600 86400 60
      @ NS ns
      ns A 127.0.0.1
      web A 10.1.2.%1$d
      """;

  @TempDir private Path folder;
  private Path zone;
  private Path own;
  private Bed bed;
  private String settings;

  @BeforeEach
  void open() throws IOException {
    assumeTrue(Bed.isInstalled(), "needs named (package bind9)");
    bed = new Bed("attic", Files.createDirectory(folder.resolve("attic")));
    zone = Files.writeString(folder.resolve("own.zone"), ZONE.formatted(1));
    own = folder.resolve("own.conf");
    Files.writeString(own, "zone \"own.test\" { type primary; file \"%s\"; };\n".formatted(zone));
    settings = "'include': {'internal': '%s'}, 'zones': {'garden.test': {}}".formatted(own);
  }

  @AfterEach
  void close() {
    if (bed != null) {
      bed.close();
    }
  }

  private void answers(int last) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> assertThat(bed.dig("web.own.test", "A")).containsExactly("10.1.2." + last));
  }

  @Test
  void areReadAgainAtAReloadThatChangesNoSetting() throws IOException {
    Bind bind = bed.ready(settings);
    answers(1);
    Files.writeString(zone, ZONE.formatted(2));
    bind.reload(bed.settings(settings));
    answers(2);
    for (String damaged : List.of("", "zone \"own.test\" { type")) {
      Files.writeString(own, damaged);
      bind.reload(bed.settings(settings));
      answers(2);
      assertThat(bind.issues()).singleElement().asString().contains("last good version");
    }
    Files.delete(own);
    bind.reload(bed.settings(settings));
    answers(2);

    Files.writeString(own, "// no zones\n");
    bind.reload(bed.settings(settings));
    assertThat(bed.dig("web.own.test", "A")).doesNotContain("10.1.2.2");
    assertThat(bind.issues()).isEmpty();
  }

  @Test
  void theirZonesAreInTheListAndCanBeLookedAt() {
    Bind bind = bed.ready(settings);
    JsonNode zones =
        Bed.call(bind, "GET", "/zones", Map.of(), MissingNode.getInstance()).path("zones");
    assertThat(zones)
        .extracting(z -> z.path("name").asText(), z -> z.path("origin").asText())
        .contains(tuple("own.test", "include"), tuple("garden.test", "settings"))
        .doesNotHaveDuplicates();
    assertThat(zones)
        .filteredOn(z -> z.path("name").asText().equals("own.test"))
        .allMatch(z -> z.path("serial").asLong() == 1);
    Map<String, String> ours = Map.of("zone", "own.test");
    JsonNode records =
        Bed.call(bind, "GET", "/zones/{zone}/records", ours, MissingNode.getInstance());
    assertThat(records.path("records").findValuesAsText("value")).contains("10.1.2.1");
  }

  @Test
  void oneThatBindRefusesCostsOnlyItself() throws IOException {
    Files.writeString(own, "zone \"own.test\" { type odd; };\n");
    Bind bind = bed.ready(settings);
    assertThat(bed.dig("garden.test", "NS")).containsExactly("ns1.garden.test.");
    assertThat(bind.status().facts().get("left_out")).contains("include.internal", "odd");
    assertThat(bind.issues()).extracting(Issue::code).containsExactly("dns-include-left-out");
  }

  @Test
  void aBadRecordOfTheirsCostsOnlyItself() throws IOException {
    Files.writeString(zone, ZONE.formatted(1) + "odd FOO bar\n");
    Bind bind = bed.ready(settings);
    answers(1);
    assertThat(bed.dig("garden.test", "NS")).containsExactly("ns1.garden.test.");
    assertThat(bind.status().facts().get("left_out")).contains("own.zone:6");
    Files.writeString(zone, ZONE.formatted(2));
    bind.reload(bed.settings(settings));
    answers(2);
    assertThat(bind.status().facts()).doesNotContainKey("left_out");
  }

  @Test
  void aZoneOfTheirsThatIsNotThereCostsOnlyItself() throws IOException {
    Files.delete(zone);
    Bind bind = bed.ready(settings);
    assertThat(bed.dig("garden.test", "NS")).containsExactly("ns1.garden.test.");
    assertThat(bind.status().facts().get("left_out")).contains("own.zone");
  }

  private static String key(String letter) {
    byte[] secret = letter.repeat(32).getBytes(StandardCharsets.US_ASCII);
    return "key \"t\" { algorithm hmac-sha256; secret \"%s\"; };\n"
        .formatted(Base64.getEncoder().encodeToString(secret));
  }

  @Test
  void aKeyThatWasReplacedCountsAfterAReload() throws IOException {
    Path file = Files.writeString(folder.resolve("transfer.key"), key("a"));
    String with = "'transfer_key_file': '%s', 'zones': {'garden.test': {}}".formatted(file);
    Bind bind = bed.ready(with);
    Files.writeString(file, key("b"));
    bind.reload(bed.settings(with));
    Map<String, String> ours = Map.of("zone", "garden.test");
    JsonNode records =
        Bed.call(bind, "GET", "/zones/{zone}/records", ours, MissingNode.getInstance());
    assertThat(records.path("total").asInt()).isEqualTo(3);
  }
}
