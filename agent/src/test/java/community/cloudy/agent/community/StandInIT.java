package community.cloudy.agent.community;

import static community.cloudy.agent.community.Valley.APP;
import static community.cloudy.agent.community.Valley.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.agent.api.RawHttp;
import community.cloudy.containers.Dockerd;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The manual's page, typed line by line, with an app whose database is written all the time. With
 * {@code -Dcloudy.pace=1} it takes as long as in a village, and its figures count.
 */
@Timeout(value = 3, unit = TimeUnit.HOURS)
@Tag("bind")
@Tag("standin")
@Tag("web")
@Tag("long-lived")
final class StandInIT {
  private static final Path MANUAL = Path.of("../services/standin/README.md");
  private static final String COMPOSE =
      """
      services:
        web:
          image: %s
          restart: always
          ports: ["127.0.0.1:18080:8080"]
          volumes: [data:/data]
          environment: {SUPPLIED: "${CLOUDY_URL} ${CLOUDY_TRUSTED_PROXIES}"}
          labels: {cloudy.service.type: pad, cloudy.service.name: Pad, cloudy.service.path: /}
      volumes: {data: {}}
      """;

  @TempDir private Path folder;
  private final Set<String> typed = new TreeSet<>();
  private Valley valley;
  private Site.Cloudy attic;
  private Site.Cloudy cellar;
  private String owners;
  private String marias;

  @Test
  void aNeighbourCarriesOnAndNothingAcknowledgedIsLost() throws Exception {
    Dockerd.needed();
    for (String program :
        List.of(
            "sqlite3",
            "restic",
            "caddy",
            "certutil",
            "docker-compose",
            "../sbin/named",
            "chromium-headless-shell")) {
      assumeTrue(Files.isExecutable(Path.of("/usr/bin", program)), "needs " + program);
    }
    try (Dockerd one = Dockerd.start(Files.createDirectory(folder.resolve("1")));
        Dockerd two = Dockerd.start(Files.createDirectory(folder.resolve("2")));
        Valley all = new Valley(folder, one, two)) {
      valley = all;
      attic = all.attic;
      cellar = all.cellar;
      try {
        all.start();
        agree();
        dieAndBeShown();
        takeChangesAndComeBack();
        splitAndHeal();
        moveThereAndBack();
        beStolen();
      } catch (Exception | AssertionError e) {
        System.out.println(all.sh("tail -n 40 attic.log cellar.log || :"));
        throw e;
      }
    }
    assertThat(typed).containsExactlyInAnyOrderElementsOf(lines());
  }

  private static Set<String> lines() throws IOException {
    return Files.readAllLines(MANUAL).stream()
        .filter(it -> it.startsWith("cloudy "))
        .collect(Collectors.toSet());
  }

  private String type(Site.Cloudy node, String line, String... more) throws IOException {
    typed.add(line);
    return node.cloudy(
        Stream.concat(Stream.of(line.split(" ")).skip(1), Stream.of(more)).toArray(String[]::new));
  }

  /** Asked for hundreds of times, and a module's command builds those of all modules. */
  private static JsonNode standing(Site.Cloudy node) throws IOException {
    return RawHttp.unix(node.file(".sock"))
        .get("/v1/modules/standin/apps")
        .json()
        .required("apps")
        .path(0);
  }

  private static void is(Site.Cloudy node, String state) {
    await(node.name() + " says " + state)
        .atMost(Duration.ofMinutes(Valley.PACE == 1 ? 45 : 5))
        .ignoreExceptions()
        .untilAsserted(
            () -> assertThat(standing(node).toString()).contains("\"state\":\"" + state));
  }

  private static String found(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as(text).isTrue();
    return matcher.group(1);
  }

  private void sees(Site.Cloudy visitor, String notes, Site.Cloudy from) {
    await()
        .atMost(Duration.ofMinutes(Valley.PACE == 1 ? 45 : 5))
        .ignoreExceptions()
        .untilAsserted(
            () ->
                assertThat(valley.curl(visitor, APP))
                    .contains("[" + notes + "]", " 200 from " + from.address()));
  }

  /** The app keeps its URL wherever it runs, and trusts the proxy of that node alone. */
  private void assertSuppliedBy(Site.Cloudy node) throws Exception {
    boolean home = node.equals(attic);
    Dockerd engine = home ? valley.atticEngine : valley.cellarEngine;
    assertThat(
            engine.docker(
                "exec",
                engine.container(home ? "pad" : "pad-attic", "web"),
                "sh",
                "-c",
                "echo $SUPPLIED"))
        .startsWith(APP + " " + node.address() + ",")
        .doesNotContain((home ? cellar : attic).address());
  }

  private void write(Site.Cloudy visitor, String note) throws Exception {
    assertThat(valley.curl(visitor, "-d " + note + " " + APP)).contains(note + "]", " 200 from");
  }

  private static void tell(String what, Instant since) {
    System.out.printf(
        "stand-in: %s: %d s%n", what, Duration.between(since, Instant.now()).toSeconds());
  }

  private void agree() throws Exception {
    Path compose = Files.createDirectory(folder.resolve("stack")).resolve("compose.yaml");
    Files.writeString(compose, COMPOSE.formatted(Valley.IMAGE));
    attic.cloudy("stack", "create", "pad", "--file", compose.toString());
    type(attic, "cloudy module enable failover");
    type(cellar, "cloudy module enable failover");
    sees(valley.mill, "", attic);
    until(() -> attic.cloudy("services", "--type", "standin").contains("cellar"));

    String[] sooner = Valley.PACE == 1 ? new String[0] : new String[] {"--silence=5m"};
    String asked = type(attic, "cloudy failover ask pad cellar --deputy maria", sooner);
    assertThat(asked).contains("cellar's owner can read this app's data.");
    owners = found("you: (\\S+)", asked);
    marias = found("maria: (\\S+)", asked);
    is(cellar, "asked");
    assertThat(type(cellar, "cloudy failover")).contains("attic/pad", "waits for approval");
    assertThat(type(cellar, "cloudy failover allow attic/pad")).contains("pad-attic");
    is(attic, "ready");
    assertThat(attic.cloudy("-o", "json", "standin"))
        .containsPattern("\"restore_seconds\" : [1-9]");
    assertThat(standing(attic).path("restore_seconds"))
        .isEqualTo(standing(cellar).path("restore_seconds"));
    assertThat(cellar.cloudy("stack", "ls")).doesNotContain("pad");
  }

  /** Returns once the neighbour has a copy that was made after now. */
  private void copied() {
    Instant now = Instant.now().plusSeconds(30 / Valley.PACE + 5);
    until(() -> Instant.parse(standing(cellar).path("as_of").asText()).isAfter(now));
  }

  private String startedAt() throws Exception {
    Dockerd engine = valley.atticEngine;
    return engine.docker("inspect", "-f", "{{.State.StartedAt}}", engine.container("pad", "web"));
  }

  private void dieAndBeShown() throws Exception {
    String started = startedAt();
    write(valley.mill, "one");
    copied();
    assertThat(startedAt()).isEqualTo(started);
    write(valley.mill, "last");
    valley.killAttic();
    Instant killed = Instant.now();

    is(cellar, "shown");
    tell("from the kill until it is shown", killed);
    sees(valley.mill, "one", cellar);
    assertSuppliedBy(cellar);
    assertThat(valley.chromium(valley.mill, APP + "/?page=2"))
        .contains("Nothing that you change here is kept", "value=\"/?page=2\"");
    assertThat(
            valley.curl(
                valley.mill,
                "-L -b '' -H 'Sec-Fetch-Dest: document' -d seen=yes " + APP + "/.cloudy/copy"))
        .contains("notes [one]");
    tell("from the kill until Chromium has it", killed);
    until(() -> valley.curl(valley.mill, "http://attic.cloudy.internal").contains(APP));
    System.out.printf(
        "stand-in: the copy is %d s older than the kill, and came up in %s s%n",
        Duration.between(Instant.parse(standing(cellar).path("as_of").asText()), killed)
            .toSeconds(),
        standing(cellar).path("restore_seconds"));

    for (String change :
        List.of("-d no", "-X DELETE", "-H 'Upgrade: websocket' -H 'Connection: Upgrade'")) {
      assertThat(valley.curl(valley.mill, change + " " + APP))
          .contains("Your change was not saved", "attic", "cellar", "maria", " 503 from");
    }
    assertThat(valley.curl(valley.mill, "-d in " + APP + "/user/login")).doesNotContain(" 503 ");
    assertThat(valley.curl(valley.mill, "-H 'Accept-Language: ca' " + APP + "/.cloudy/copy"))
        .contains("una còpia de Pad");
    assertThatThrownBy(() -> wayOut()).isInstanceOf(IOException.class);
    String shots = System.getenv("CLOUDY_SHOTS");
    for (String size : shots == null ? List.<String>of() : List.of("390,760", "1280,760")) {
      valley.chromium(
          valley.mill,
          "--window-size=%s --screenshot=%s/copy-%1$s.png %s/.cloudy/copy"
              .formatted(size, shots, APP));
    }
  }

  private void wayOut() throws Exception {
    valley.cellarEngine.docker(
        "exec",
        valley.cellarEngine.container("pad-attic", "web"),
        "nc",
        "-w",
        "2",
        valley.mill.address(),
        "53",
        "-e",
        "true");
  }

  private void takeChangesAndComeBack() throws Exception {
    String page = APP + "/.cloudy/copy";
    assertThat(valley.curl(valley.mill, "-d password=0000 " + page))
        .contains("does not open it", " 403 ");
    String sloppy = marias.toLowerCase(Locale.ROOT).replace("-", "+");
    Instant said = Instant.now();
    assertThat(valley.curl(valley.mill, "-d password=" + sloppy + " " + page)).contains(" 303 ");
    is(cellar, "carried");
    sees(valley.mill, "one", cellar);
    tell("from the password until it takes changes", said);
    assertThat(standing(cellar).path("opened_by").asText()).isEqualTo("maria");
    assertSuppliedBy(cellar);
    write(valley.mill, "two");
    wayOut();

    valley.powerAttic();
    assertThat(valley.atticEngine.docker("ps", "-q"))
        .as("what the engine starts by itself")
        .isEmpty();
    attic.start();
    is(attic, "torn");
    assertThat(attic.cloudy("standin")).contains("at attic, last changed", "data/pad.db");
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> assertThat(attic.cloudy("module", "ls")).containsPattern("standin .*failing"));
    assertThatThrownBy(() -> attic.cloudy("doctor"))
        .hasMessageContaining("pad has diverged: it was written to here and at cellar");
    assertThatThrownBy(() -> attic.cloudy("stack", "up", "pad"))
        .hasMessageContaining("pad now runs on cellar");
    sees(valley.tower, "one,two", cellar);

    said = Instant.now();
    type(attic, "cloudy failover choose pad cellar");
    sees(valley.tower, "one,two", attic);
    tell("from the choice until it is at home", said);
    assertThat(notesIn(backupSince(said))).isEqualTo("one,two");
    assertThat(notesIn(standing(attic).path("kept").path(0).asText())).isEqualTo("one,last");
    is(attic, "ready");
    until(() -> !cellar.cloudy("stack", "ls").contains("pad"));
  }

  /** Waits for the backup that follows a failback, which stops the app for a moment. */
  private String backupSince(Instant since) {
    return await("the backup after a failback")
        .atMost(Duration.ofMinutes(Valley.PACE == 1 ? 45 : 5))
        .until(
            () ->
                Json.read(
                        attic.cloudy("-o", "json", "backup", "ls").getBytes(StandardCharsets.UTF_8))
                    .path("backups")
                    .valueStream()
                    .filter(
                        it ->
                            it.path("stack").asText().equals("pad")
                                && it.path("reason").asText().equals("scheduled"))
                    .filter(it -> Instant.parse(it.path("made").asText()).isAfter(since))
                    .map(it -> it.path("id").asText())
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  /** Restores a backup beside the app, and returns what that has. */
  private String notesIn(String backup) throws Exception {
    attic.cloudy("backup", "restore", backup, "--as", "aside");
    String notes =
        valley.atticEngine.docker(
            "exec",
            valley.atticEngine.container("aside", "web"),
            "sqlite3",
            "-cmd",
            ".timeout 9000",
            "/data/pad.db",
            "select group_concat(text) from notes");
    attic.cloudy("stack", "rm", "--data", "--no-backup", "aside");
    return notes;
  }

  private void splitAndHeal() throws Exception {
    valley.link(false);
    sees(valley.mill, "one,two", cellar);
    Path password = Files.writeString(folder.resolve("password"), owners + "\n");
    type(cellar, "cloudy failover open attic/pad", "--password-file=" + password);
    sees(valley.mill, "one,two", cellar);
    until(() -> valley.curl(valley.mill, APP + "/.cloudy/copy").contains("is open for writing"));
    write(valley.mill, "right");
    write(valley.tower, "left");

    valley.link(true);
    is(attic, "torn");
    sees(valley.tower, "one,two,right", cellar);
    Instant said = Instant.now();
    type(attic, "cloudy failover choose pad attic");
    String unused = backupSince(said);

    sees(valley.mill, "one,two,left", attic);
    is(attic, "ready");
    JsonNode kept = standing(attic).path("kept");
    assertThat(notesIn(kept.path(kept.size() - 1).asText())).isEqualTo("one,two,right");
  }

  private void moveThereAndBack() throws Exception {
    Instant said = Instant.now();
    assertThat(type(attic, "cloudy stack move pad --to cellar")).contains("runs at cellar now");
    sees(valley.tower, "one,two,left", cellar);
    tell("a move, until its name answers", said);
    assertSuppliedBy(cellar);
    write(valley.tower, "moved");
    until(() -> valley.tower.cloudy("services", "--type", "pad").contains("cellar"));
    is(attic, "moved");

    said = Instant.now();
    type(cellar, "cloudy stack move pad-attic --to attic");
    String unused = backupSince(said);
    sees(valley.tower, "one,two,left,moved", attic);
    assertSuppliedBy(attic);
  }

  private void beStolen() throws Exception {
    String family = found("(?m)^(\\S{20,})$", attic.cloudy("device", "add", "admin", "phone"));
    attic.cloudy("module", "config", "web", "standby_admins=admin");
    attic.cloudy("web", "allow", "pad", "--people");
    until(
        () ->
            valley
                .sh("cat cellar.data/services/standin/pacts/*.json")
                .contains("\"guarded\":true"));
    valley.killAttic();
    type(cellar, "cloudy failover keep attic/pad");
    String own = "https://pad-attic.cellar.cloudy.internal";
    for (String name : List.of(APP, own)) {
      until(() -> valley.curl(valley.mill, name).contains(" 401 from " + cellar.address()));
    }
    String device = found("(?m)^(\\S{20,})$", cellar.cloudy("device", "add", "admin", "phone"));
    for (String name : List.of(APP, own)) {
      assertThat(valley.curl(valley.mill, "-u x:" + device + " " + name))
          .as("a namesake")
          .contains(" 403 from");
      until(() -> valley.curl(valley.mill, "-u x:" + family + " " + name).contains(" 200 from"));
    }
    cellar.cloudy("web", "allow", "pad-attic", "admin");
    assertThat(valley.curl(valley.mill, "-u x:" + device + " -d kept " + APP))
        .contains("moved,kept]");

    valley.powerAttic();
    attic.start();
    is(attic, "kept");
    type(attic, "cloudy failover end pad");
    until(() -> standing(attic).isMissingNode());
    attic.cloudy("stack", "up", "pad");
    assertThat(
            valley.atticEngine.docker(
                "inspect",
                "-f",
                "{{.HostConfig.RestartPolicy.Name}}",
                valley.atticEngine.container("pad", "web")))
        .isEqualTo("always");
    until(
        () ->
            valley
                .atticEngine
                .inside("curl", "-s", "http://127.0.0.1:18080/")
                .contains("left,moved]"));
    assertThat(valley.curl(valley.mill, own)).contains(" 401 ");
  }
}
