package community.cloudy.agent.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import community.cloudy.auth.Person;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Tokens;
import community.cloudy.containers.tenants.Tenancy;
import community.cloudy.containers.tenants.Tenant;
import community.cloudy.gossip.discovery.catalogue.Dads;
import community.cloudy.gossip.discovery.store.CatalogueFile;
import community.cloudy.gossip.serf.host.Exec;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens what nodes of each release stored, and looks for all of it. */
@Timeout(600)
@Tag("copies")
@Tag("standin")
@Tag("web")
final class StoredIT {
  private static final String NEIGHBOUR = "neighbour.tar.gz";
  private static final String RELEASES = "community.cloudy.agent.released.Releases#nodes";

  @TempDir private Path folder;

  private void unpack(Path release, String file) throws IOException, InterruptedException {
    Exec.run("tar", "-xzf", release.resolve(file).toString(), "-C", folder.toString());
  }

  @ParameterizedTest
  @MethodSource("withoutNeighbours")
  void anAgentGoesOnWhereTheOldOneEnded(Path release) throws Exception {
    unpack(release, "left.tar.gz");
    try (Box box = new Box(folder);
        Box.Agent agent = box.agent()) {
      isWhole(box, agent);
    }
  }

  @ParameterizedTest
  @MethodSource(RELEASES)
  void aBackupOfTheNodeBringsItBack(Path release) throws Exception {
    Files.copy(release.resolve("node.tar.gz"), folder.resolve("node.tar.gz"));
    Files.createDirectories(folder.resolve("etc"));
    Files.createDirectories(folder.resolve("lib"));

    try (Box box = new Box(folder)) {
      box.inside("restore", "/mnt/node.tar.gz", "--config", Box.CONFIG, "--data", "/mnt/lib/attic");
      try (Box.Agent agent = box.agent()) {
        isWhole(box, agent);
      }
    }
  }

  /** Looks for what the script had the node keep. */
  private void isWhole(Box box, Box.Agent agent) throws Exception {
    Files.writeString(folder.resolve("password"), "only for this record\n");
    assertThat(box.cloudy("user", "list"))
        .containsPattern("admin +admin +active")
        .containsPattern("marta +operator +active")
        .containsPattern("pau +viewer +locked");
    String web = "http://127.0.0.1:7000";
    assertThat(box.inside("login", "marta", "--api", web, "--password-file", "/mnt/password"))
        .contains("You are marta, operator");
    assertThat(box.cloudy("token", "list")).containsPattern("root +record +viewer");
    assertThat(box.cloudy("services", "-o", "json"))
        .contains("\"The garden\"", "\"What grows\"", ":8080/plants", "\"spring\"", "\"own\"");
    assertThat(box.cloudy("trust"))
        .containsPattern("attic +first seen +[0-9a-f]{64} *\n")
        .containsPattern("roof +first seen +[0-9a-f]{64} *\n");
    assertThat(box.cloudy("stack", "ls")).containsPattern("wiki +unknown +up +1 ");
    assertThat(box.cloudy("stack", "versions", "wiki")).containsPattern("1 .* root +applied");
    assertThat(box.cloudy("module", "config", "squid")).contains("\"port\" : 3129");
    assertThat(agent.log()).contains("damages=0").doesNotContain(" error ", "damaged");
  }

  static List<Path> withoutNeighbours() throws IOException {
    return Releases.nodes().stream().filter(it -> !Files.exists(it.resolve(NEIGHBOUR))).toList();
  }

  static List<Path> withNeighbours() throws IOException {
    return Releases.nodes().stream().filter(it -> Files.exists(it.resolve(NEIGHBOUR))).toList();
  }

  /** Later releases recorded more. The copies come last, because they add a backup. */
  @ParameterizedTest
  @MethodSource("withNeighbours")
  void twoNeighboursGoOnWithAllThatTheyHad(Path release) throws Exception {
    unpack(release, "left.tar.gz");
    unpack(release, NEIGHBOUR);
    Path homePorts = folder.resolve("lib/attic/services/web/own/home-ports.json");
    Optional<String> bookmark =
        Files.exists(homePorts)
            ? Optional.of(
                "http://127.0.0.1:"
                    + Json.read(Files.readAllBytes(homePorts))
                        .at("/ports/website-the-garden")
                        .asInt())
            : Optional.empty();

    try (Box box = new Box(folder);
        Box.Agent attic = box.agent()) {
      // Before the neighbour runs, which could tell it what it has lost.
      isWhole(box, attic);
      try (Box.Agent roof = box.agent("roof")) {
        frontDoorIsAsItWas(box);
        bookmark.ifPresent(
            url -> assertThat(box.cloudy("web", "sites", "-o", "json")).contains(url));
        if (Files.exists(release.resolve("totp-key"))) {
          failoverSecondFactorsAndTheRepositoryAreKept(box, release);
          if (!release.endsWith("d2b2f45")) {
            tenantsAgreementsAndStackRecordsAreKept(box);
          }
        }
        if (Files.exists(release.resolve(Releases.FIELDS))) {
          familyAndFriendsAreKept(box);
        }
        copiesAreFetchedAndGoOn(box);
        assertThat(attic.log() + roof.log()).doesNotContain(" error ", "damaged");
      }
    }
  }

  /** It shows the same certificate, and knows whom its owner let in. */
  private static void frontDoorIsAsItWas(Box box) {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> box.cloudy("module", "ls").contains("Caddy answers on port 80 and 443"));
    assertThat(box.cloudy("web", "sites")).contains("https://the-garden.attic.cloudy.internal/");
    assertThat(box.cloudy("web", "allow", "the-garden")).contains("marta");
    assertThat(box.cloudy("web", "client", "ls")).contains("desk");
  }

  private void failoverSecondFactorsAndTheRepositoryAreKept(Box box, Path release)
      throws Exception {
    String key = Files.readString(release.resolve("totp-key")).strip();
    String login = "login nuria --api http://127.0.0.1:7000 --password-file /mnt/password";
    assertThatThrownBy(() -> box.inside(login.split(" "))).hasMessageContaining("code");
    String code = Exec.run("oathtool", "--totp", "-b", key).strip();
    assertThat(box.inside((login + " --code " + code).split(" "))).contains("You are nuria");
    for (String node : List.of("attic", "roof")) {
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(
              () ->
                  assertThat(box.at(node, "standin", "-o", "json"))
                      .contains("diary", "marta", "as_of"));
    }
    Matcher backup = Pattern.compile("idle_\\w+").matcher(box.cloudy("backup", "ls"));
    assertThat(backup.find()).isTrue();
    box.cloudy("backup", "check", backup.group());
  }

  private void tenantsAgreementsAndStackRecordsAreKept(Box box) {
    assertThat(box.cloudy("user", "list")).containsPattern("joana +tenant +active");
    Tenancy tenancy = new Tenancy(folder.resolve("lib/attic/stacks/.state/.tenants.json"));
    assertThat(tenancy.owner("joana-recipes").map(Tenant::until)).contains("2099-01-31");
    assertThat(tenancy.get("joana").quota().memory()).isEqualTo(128L << 20);
    assertThat(box.cloudy("stack", "ls")).containsPattern("joana-recipes +unknown +up +1 ");
    assertThat(box.cloudy("backup", "ls")).contains("joana-recipes_");
    for (String node : List.of("attic", "roof")) {
      assertThat(box.at(node, "agreements"))
          .containsPattern("backup .*granted")
          .containsPattern("copies .*granted")
          .containsPattern("standin .*granted");
    }
  }

  private static void familyAndFriendsAreKept(Box box) {
    assertThat(box.cloudy("user", "family"))
        .containsPattern("berta +guest +yes\n")
        .containsPattern("quim +guest +no\n");
    assertThat(box.cloudy("user", "profile", "berta")).contains("Berta Puig");
  }

  private static void copiesAreFetchedAndGoOn(Box box) {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> box.cloudy("services", "--type", "copies").contains("roof"));
    assertThat(box.cloudy("copies", "fetch", "roof", "wiki")).contains("backup restore wiki_");
    assertThat(box.cloudy("backup", "ls")).contains("wiki_");
    assertThat(box.cloudy("copies", "now")).contains("roof: has copies of all backups");
  }

  /** Both run out, so they are read as on the day when they were written. */
  @ParameterizedTest
  @MethodSource(RELEASES)
  void tokensAndWhatOthersAnnouncedAreRead(Path release) throws Exception {
    unpack(release, "left.tar.gz");
    Path state = folder.resolve("lib/attic");

    Tokens tokens =
        Tokens.open(state.resolve("auth/tokens"), () -> Instant.EPOCH, new SecureRandom());
    Secret secret =
        new Secret(
            Files.readString(release.resolve("token")).strip().getBytes(StandardCharsets.UTF_8));
    assertThat(tokens.verify(secret).map(Tokens.Token::person).map(Person::login)).contains("root");

    assertThat(new CatalogueFile(state.resolve("discovery/catalogue.bin")).read(Instant.EPOCH))
        .extracting(stored -> new Dads.Known(stored.encoded(), 0).announcement().node().toString())
        .containsOnly("attic", "roof");
  }
}
