package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.Dockerd;
import community.cloudy.services.spi.json.Json;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with many troubles, whose owner types each command that the doctor advises. */
@Timeout(1800)
@Tag("relay")
final class RemediesIT {
  private static final Duration SOON = Duration.ofMinutes(3);
  private static final Pattern COMMAND =
      Pattern.compile("cloudy ([a-z].*?)(?:[.:](?: |$)|$| to | and | reports )");
  private static final String TROUBLES =
      """
      auth: {ldap: {servers: ['ldaps://127.0.0.1:9'], base: 'dc=x'}, roles: {viewer: ['*']}}
      services: {relay: {enabled: true, program: /nowhere/haproxy}}
      """;

  @TempDir private Path folder;
  private RunningAgent node;

  private Optional<String> remedy(String code) {
    return Json.read(node.run("doctor", "-o", "json").output().getBytes(StandardCharsets.UTF_8))
        .path("checks")
        .valueStream()
        .filter(check -> check.path("code").asText().equals(code))
        .map(check -> check.path("remedy").asText())
        .findFirst();
  }

  /** Waits for the trouble, and types the command of that place in its remedy. */
  private String type(String code, int place, String... more) {
    String remedy =
        await(code).atMost(SOON).until(() -> remedy(code), Optional::isPresent).orElseThrow();
    String words = COMMAND.matcher(remedy).results().toList().get(place).group(1);
    return node.run(
            Stream.concat(Stream.of(words.split(" ")), Stream.of(more)).toArray(String[]::new))
        .output();
  }

  private void mends(String code, int place, String... more) {
    String said = type(code, place, more);
    assertThat(remedy(code)).as(said).isEmpty();
  }

  private void does(String command) {
    RunningAgent.Result result = node.run(command.split(" ", -1));
    assertThat(result.exit()).as(result.output()).isZero();
  }

  @Test
  void whatIsAdvisedMendsOrNamesTheCause() throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    try (Dockerd engine = Dockerd.start(Files.createDirectory(folder.resolve("engine")))) {
      Files.writeString(
          Files.createDirectory(folder.resolve("conf.d")).resolve("20-engine.yaml"),
          "containers: {engine: '%s'}\n".formatted(engine.host()));
      try (RunningAgent agent = RunningAgent.embedded(folder, "", TROUBLES)) {
        node = agent;
        ofTheNode();
        ofAStack(engine);
      }
      Bash bash = new Bash(folder);
      // As an upgraded box has it.
      bash.said(
          "find state -name backup-schedules.json -delete -o -name backup-choices.json -delete");
      try (RunningAgent agent = RunningAgent.embedded(folder)) {
        node = agent;
        mends("backups-open", 0);
      }
      // As a night leaves it in which the disk was full.
      bash.said(
          """
          file=state/backup-schedules.json
          jq '.notes += {last: (now | todate), problem: "No space left on device"}' $file > night
          cat night > $file
          """);
      try (RunningAgent agent = RunningAgent.embedded(folder)) {
        node = agent;
        mends("backup-missed", 0);
        aDamagedStackHidesNoOther(bash);
      }
    }
  }

  private void aDamagedStackHidesNoOther(Bash bash) throws Exception {
    bash.said("cd state/stacks/.state; mkdir album; echo '{' > album/stack.json");

    assertThat(remedy("check-failed")).isEmpty();
    assertThat(node.run("doctor").output()).contains("album/stack.json");

    bash.said("rm state/stacks/.state/notes/stack.json");
    assertThat(node.run("doctor").output())
        .containsIgnoringWhitespaces("state restore stacks/.state/notes/stack.json");
    assertThat(node.run("backup", "status").output()).contains("notes");
  }

  private void ofTheNode() throws Exception {
    Path word = Files.writeString(folder.resolve("word"), "bread and honey\n");
    mends("config-first-password", 0, "--password-file=" + word);
    assertThat(type("config-open-gossip", 0).strip()).isBase64().hasSize(44);
    assertThat(type("ldap-failing", 0)).contains("refuses connections");
    assertThat(type("module-ill", 0)).contains("/nowhere/haproxy");
    does("announce --type website --name gone --scheme http --port 9");
    assertThat(type("service-ill", 0)).containsIgnoringCase("refused");

    Bash bash = new Bash(folder);
    bash.said("chmod go+rx state/auth");
    assertThat(remedy("secrets-open").orElseThrow()).contains("chmod go-rwx");
    bash.said("chmod go-rwx state/auth");
    assertThat(remedy("secrets-open")).isEmpty();
    bash.said("cp cloudy.yaml good; echo 'gosip: {}' >> cloudy.yaml");
    assertThat(type("config-unreadable", 0, "--config", folder + "/cloudy.yaml")).contains("gosip");
    bash.said("cp good cloudy.yaml");
    assertThat(remedy("config-unreadable")).isEmpty();
  }

  private void ofAStack(Dockerd engine) throws Exception {
    Path file =
        Files.writeString(
            Files.createDirectory(folder.resolve("notes")).resolve("compose.yaml"),
            """
        services:
          app:
            image: %s
            init: true
            network_mode: none
            command: [sh, -c, "echo out of bread; exec sleep 1000"]
            healthcheck: {test: [CMD, test, "!", -e, /data/ill], interval: 5s, retries: 1}
            volumes: ["data:/data"]
        volumes: {data: {}}
        """
                .formatted(Dockerd.BUSYBOX));
    does("stack create notes -f " + file);
    does("backup unschedule notes");
    mends("backups-off", 0);
    does(
        "backup schedule notes --at "
            + LocalTime.now(ZoneId.systemDefault())
                .plusSeconds(70)
                .truncatedTo(ChronoUnit.MINUTES));

    // The run is over once it is noted.
    await()
        .atMost(SOON)
        .until(() -> node.run("backup", "schedules", "-o", "json").output().contains("\"last\""));
    await().atMost(SOON).until(() -> remedy("backups-only-here").isPresent());
    does("backup rm " + node.run("backup", "ls").output().replaceAll("(?s).*(notes_\\S+).*", "$1"));
    mends("backup-gone", 0);

    does(
        "exec %s touch /data/ill"
            .formatted(node.run("ps").output().replaceAll("(?s).*(notes.app.1).*", "$1")));
    assertThat(type("stack-ill", 0)).contains("out of bread");
    engine.killEngine();
    // Until the agent has tried to connect again, the cause is the broken stream of events.
    await()
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(type("stacks-unknown", 0))
                    .contains("Connection refused", "systemctl start docker"));
    engine.startEngine();
    await().atMost(SOON).until(() -> remedy("stacks-unknown").isEmpty());
  }
}
