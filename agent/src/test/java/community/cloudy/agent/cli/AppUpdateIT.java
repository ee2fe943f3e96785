package community.cloudy.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.agent.AppMetadata;
import community.cloudy.agent.FakeServices;
import community.cloudy.agent.api.ApiRig;
import community.cloudy.agent.api.RawHttp;
import community.cloudy.auth.Role;
import community.cloudy.containers.Dockerd;
import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.access.AccessStore;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Apps through the versions of their catalogues, on a real engine and from the shell. */
@Timeout(600)
final class AppUpdateIT {
  /** The node itself checks a container that starts, and each later check is a process. */
  private static final String WELL = "test: [CMD, 'true'], interval: 20s";

  private static final String ILL = "test: [CMD, 'false'], interval: 1s";

  @TempDir private static Path folder;
  private static Dockerd dockerd;
  private static ApiRig rig;

  private final Shell shell = new Shell(rig.socket());
  private int signed;

  @BeforeAll
  static void start() throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    dockerd = Dockerd.shared();
    Shell signer = new Shell(folder.resolve("none"));
    assertThat(signer.run("catalogue", "key", key())).isZero();
    rig =
        new ApiRig(
            folder,
            "",
            "containers: {engine: '%s', catalogues: {trusted_keys: ['%s']}}"
                .formatted(dockerd.host(), signer.out().strip()));
  }

  @AfterAll
  static void stop() throws IOException {
    if (rig != null) {
      rig.close();
    }
    if (dockerd != null) {
      dockerd.close();
    }
  }

  /** Their health checks would run for as long as the class. */
  @AfterEach
  void removeStacks() throws Exception {
    for (String stack :
        dockerd
            .docker("ps", "--format={{.Label \"com.docker.compose.project\"}}")
            .lines()
            .toList()) {
      done("stack", "rm", "--data", "--no-backup", stack);
    }
  }

  private static String key() {
    return folder.resolve("signer.pem").toString();
  }

  private String done(String... arguments) {
    assertThat(shell.run(arguments)).as(() -> shell.err()).isZero();
    return shell.takeOut();
  }

  private String refused(String... arguments) {
    Shell asking = new Shell(rig.socket());
    assertThat(asking.run(arguments)).isNotZero();
    return asking.err();
  }

  /** Signs a catalogue of one app, and has the node take it over. */
  private void publish(String catalogue, String app, String version, String field, String health)
      throws IOException {
    Path apps = folder.resolve(catalogue);
    Path files = Files.createDirectories(apps.resolve(app));
    Files.writeString(
        files.resolve("app.yaml"),
        """
        id: %s
        version: "%s"
        title: {en: Notes}
        fields:
          - {name: OWNER, type: string, label: {en: Owner}, required: true}
          - {name: KEY, type: secret, label: {en: Key}}
          %s
        """
            .formatted(app, version, field)
            .concat(AppMetadata.REQUIRED));
    Files.writeString(
        files.resolve("compose.yaml"),
        """
        services:
          app:
            image: %s
            network_mode: none
            environment: {SAYS: "%s of ${OWNER}, ${EMAIL:-no mail}"}
            command:
              - sh
              - -c
              - >-
                trap 'exit 0' TERM;
                [ -e /data/seed ] || echo "sown by %s" > /data/seed;
                echo "$$SAYS, $$(cat /data/seed), $$(cat /run/secrets/key)";
                sleep 1000 & wait
            healthcheck: {%s, timeout: 5s, retries: 2}
            secrets: [key]
            volumes: ["data:/data"]
        secrets: {key: {file: ./secrets/key}}
        volumes: {data: {}}
        """
            .formatted(Dockerd.BUSYBOX, version, version, health));
    signed++;
    done(
        "catalogue",
        "sign",
        apps.toString(),
        "--key",
        key(),
        "--name",
        catalogue,
        "--version",
        Integer.toString(signed));
    if (done("catalogue", "ls").contains(catalogue + " ")) {
      done("catalogue", "refresh", catalogue);
    } else {
      done("catalogue", "add", apps.toString());
    }
  }

  private JsonNode stack(String name) {
    String json = done("stack", "show", name, "-o", "json");
    return Json.read(json.getBytes(StandardCharsets.UTF_8));
  }

  private JsonNode app(String stack) {
    return stack(stack).path("app");
  }

  /** Returns what the app that runs says. */
  private String said(String stack) {
    return done("stack", "logs", "-n", "1", stack);
  }

  @Test
  void takesOverWhatItsOwnCatalogueHasAndKeepsWhatTheStackHas() throws IOException {
    publish("near", "notes", "1.0", "", WELL);
    publish("far", "notes", "9.0", "", WELL);
    done("app", "install", "notes", "--catalogue", "near", "--set", "OWNER=Anna's");
    String secret = said("notes").replaceAll("(?s).*sown by 1\\.0, (\\w+).*", "$1");
    assertThat(secret).hasSize(32);
    assertThat(app("notes").toString())
        .isEqualTo("{\"catalogue\":\"near\",\"id\":\"notes\",\"version\":\"1.0\"}");
    assertThat(refused("app", "update", "notes"))
        .contains("it is already at version 1.0, the newest in near");

    String mail = "- {name: EMAIL, type: string, label: {en: Email}, required: true}";
    publish("near", "notes", "1.1", mail, WELL);
    assertThat(done("stack", "ls")).contains("notes 1.0, 1.1 available");
    assertThat(app("notes").path("lacking").toString()).isEqualTo("[\"EMAIL\"]");
    assertThat(refused("app", "update", "notes")).contains("EMAIL: must be filled in");

    assertThat(done("app", "update", "notes", "--set", "EMAIL=anna@example.org"))
        .contains(
            "1.1 at neighbours: not tested yet.", "The app of the stack notes is at version 1.1.");
    assertThat(said("notes")).contains("1.1 of Anna's, anna@example.org, sown by 1.0, " + secret);
    assertThat(app("notes").path("version").asText()).isEqualTo("1.1");
    assertThat(app("notes").has("newest")).isFalse();
    assertThat(done("backup", "ls").lines().filter(line -> line.startsWith("notes_"))).hasSize(1);

    done("stack", "rollback", "--no-backup", "notes", "1");
    assertThat(app("notes").path("version").asText()).isEqualTo("1.0");
    done("catalogue", "rm", "near");
    assertThat(app("notes").has("newest")).isFalse();
    assertThat(refused("app", "update", "notes")).contains("in a catalogue near");
  }

  private String doctor() {
    Shell asking = new Shell(rig.socket());
    int unused = asking.run("doctor");
    return asking.out();
  }

  @Test
  void replacesNothingThatAPersonWroteUnlessTold() throws IOException {
    publish("garden", "diary", "1.0", "", WELL);
    done("app", "install", "diary", "--catalogue", "garden", "--set", "OWNER=Joan");
    Path compose = Path.of(stack("diary").path("folder").asText(), "compose.yaml");
    Files.writeString(compose, Files.readString(compose) + "# mine\n");
    publish("garden", "diary", "1.1", "", WELL);
    assertThat(app("diary").path("edited").toString()).isEqualTo("[\"compose.yaml\"]");

    assertThat(refused("app", "update", "--force", "diary")).contains("change was never applied");
    done("stack", "apply", "--no-backup", "diary");
    assertThat(refused("app", "update", "diary")).contains("changed by hand and would be replaced");
    done("app", "update", "--force", "--no-backup", "diary");
    assertThat(compose).content().doesNotContain("# mine");

    done("stack", "rollback", "--no-backup", "diary", "2");
    assertThat(compose).content().contains("# mine");
    assertThat(app("diary").path("version").asText()).isEqualTo("1.0");
  }

  @Test
  void whatIsBroughtBackFromABackupIsStillTheApp() throws IOException {
    publish("field", "list", "1.0", "", WELL);
    done("app", "install", "list", "--catalogue", "field", "--set", "OWNER=Joan");
    done("backup", "create", "list");
    String backup =
        done("backup", "ls")
            .lines()
            .filter(line -> line.startsWith("list_"))
            .findFirst()
            .orElse("");
    done("backup", "restore", backup.split(" ", 2)[0], "--as", "copy");
    publish("field", "list", "1.1", "", WELL);

    done("app", "update", "--no-backup", "copy");

    assertThat(said("copy")).contains("1.1 of Joan", "sown by 1.0");
    assertThat(app("list").path("version").asText()).isEqualTo("1.0");
  }

  @Test
  void aPictureIsNoTextThatAnEditorCouldGiveBack() throws Exception {
    Path icon = Files.createDirectories(folder.resolve("wood/tree")).resolve("icon.png");
    Files.write(icon, new byte[] {(byte) 0x89, 'P', 'N', 'G', 0, (byte) 0xff});
    publish("wood", "tree", "1.0", "", WELL);
    done("app", "install", "tree", "--catalogue", "wood", "--set", "OWNER=Joan");

    String request =
        "GET /v1/stacks/tree/files HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
            + "Authorization: Bearer %s\r\n\r\n".formatted(rig.token(Role.OPERATOR));
    JsonNode files = RawHttp.tcp(rig.port()).raw(request).json().path("files");

    assertThat(files.findValuesAsText("path")).contains("icon.png", "compose.yaml");
    for (JsonNode file : files) {
      assertThat(file.has("text"))
          .as(file.path("path").asText())
          .isNotEqualTo(file.path("path").asText().matches("icon.png|secrets/key"));
    }
  }

  @Test
  void aStackThatIsNoAppHasNoUpdate() throws IOException {
    Path compose =
        Files.writeString(
            folder.resolve("compose.yaml"),
            "services: {a: {image: '%s', network_mode: none, command: [sleep, '1000']}}"
                .formatted(Dockerd.BUSYBOX));
    done("stack", "create", "plain", "-f", compose.toString());

    assertThat(app("plain").isMissingNode()).isTrue();
    assertThat(refused("app", "update", "plain")).contains("it was not installed as an app");
  }

  @Test
  void isUpdatedByItselfAsItsOwnerChoseAndTellsWhatCameBack() throws IOException {
    FakeServices neighbours = rig.community().services();
    publish("own", "lists", "1.0", "", WELL);
    done("app", "install", "lists", "--catalogue", "own", "--set", "OWNER=Anna");
    publish("own", "lists", "1.1", "", WELL);
    rig.updates().look();
    String running = Sha256.of("own/lists 1.0".getBytes(StandardCharsets.UTF_8)).substring(0, 8);
    assertThat(neighbours.told.toString()).contains(running);
    AccessStore rules = rig.containers().orElseThrow().stacks().access();
    rules.change(all -> all.put("lists", StackAccess.of(AccessRule.CLOSED)));
    rig.updates().look();
    assertThat(neighbours.told.toString()).as("while it is private").doesNotContain(running);
    rules.change(all -> all.remove("lists"));
    done("updates", "set", "lists", "tried");
    String mark = Sha256.of("own/lists 1.1".getBytes(StandardCharsets.UTF_8)).substring(0, 8);
    neighbours.runs.addAll(
        List.of(
            Map.of("runs0", mark + ":7"),
            Map.of("runs0", mark + ":9"),
            Map.of("runs0", mark + "!")));
    rig.updates().look();
    assertThat(done("updates"))
        .containsPattern("lists +1.0 +1.1 +tried +healthy on 2, for a week on 2, failing on 1");

    neighbours.runs.remove(2);
    rig.updates().look();
    assertThat(said("lists")).contains("1.1 of Anna", "sown by 1.0");
    assertThat(done("backup", "ls")).contains("lists_");

    String before = said("lists").replaceAll("(?s).*(1\\.1 of Anna)", "$1");
    done("updates", "set", "lists", "now");
    publish("own", "lists", "1.2", "", ILL);
    rig.updates().look();
    String versions = done("stack", "versions", "lists");
    rig.updates().look();
    assertThat(done("stack", "versions", "lists"))
        .as("it is not tried again")
        .hasLineCount((int) versions.lines().count());
    assertThat(said("lists")).as("with its data and its secret").contains(before);
    assertThat(app("lists").path("version").asText()).isEqualTo("1.1");
    assertThat(app("lists").path("newest").asText()).isEqualTo("1.2");
    done("backup", "rm", doctor().replaceFirst("(?s).*is only in the backup (lists_\\w+).*", "$1"));
    assertThat(doctor()).doesNotContain("is only in the backup lists_");
    assertThat(neighbours.told.toString())
        .contains(
            mark + ":0",
            Sha256.of("own/lists 1.2".getBytes(StandardCharsets.UTF_8)).substring(0, 8) + "!");
    assertThat(refused("updates", "set", "nothing", "now")).contains("no such app");
  }
}
