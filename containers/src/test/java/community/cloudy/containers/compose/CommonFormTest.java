package community.cloudy.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommonFormTest {
  private static final Path FOLDER = Path.of("/srv/stacks/s");
  private static final Set<Path> THERE =
      Set.of(
          Path.of("/dev/a"),
          Path.of("/srv/films"),
          Path.of("/etc/localtime"),
          Path.of("/srv/stacks/other"));
  private static final Set<String> FILES = Set.of("Caddyfile", "img/Dockerfile", "a.env");

  private Variables variables = variables(Map.of(), Map.of());
  private CommonForm form = form(Exceptions.NONE);

  private static Variables variables(Map<String, String> given, Map<String, String> before) {
    return new Variables("s", FOLDER, given, before, () -> "made");
  }

  private CommonForm form(Exceptions exceptions) {
    return new CommonForm(FOLDER, exceptions, variables, THERE::contains, FILES::contains, true);
  }

  private Yaml.Fields of(String text) {
    return form.read(
            "compose.yaml",
            file -> Optional.ofNullable(Map.of("compose.yaml", text, "a.env", "").get(file)))
        .model();
  }

  private String service(String keys) {
    Yaml.Fields whole = of("services: {db: {image: y}, a: {image: x, " + keys + "}}");
    return YamlWriter.write(whole.object("services").object("a"))
        .replace("\"image\": \"x\"\n", "")
        .replaceAll("\\s+", " ")
        .strip();
  }

  @Test
  void aPathInAFormerFolderOfTheStackIsInItsPresentOne() {
    Map<String, String> files =
        Map.of(
            "compose.yaml",
            "services: {a: {image: x, volumes: ['/opt/app/data:/d', '/opt/apps:/e']}}",
            FormerFolders.NAME,
            "/srv/first\n/opt/app\n");
    Variables none = new Variables("s", FOLDER, Map.of(), Map.of(), () -> "made");

    assertThat(
            new CommonForm(FOLDER, Exceptions.NONE, none, path -> false, file -> false, true)
                .read("compose.yaml", file -> Optional.ofNullable(files.get(file)))
                .model()
                .object("services")
                .object("a")
                .texts("volumes"))
        .containsExactly(FOLDER + "/data:/d", FOLDER + "/folders/opt/apps:/e");
  }

  @Test
  void aFolderIsNotedIfTheFilesNameItFromTheHomeFolder() {
    Map<String, byte[]> files = Map.of(".env", "DATA=~/app/data".getBytes(StandardCharsets.UTF_8));

    assertThat(FormerFolders.noting(Path.of("/root/app"), files)).contains("/root/app\n");
    assertThat(FormerFolders.noting(Path.of("/opt/app"), files)).isEmpty();
  }

  @Test
  void aVariableMaySetTheFlagOfANetwork() {
    Yaml.Fields whole =
        of("services: {}\nnetworks: {n: {enable_ipv6: '${SIX:-true}', name: 'true'}}");

    assertThat(YamlWriter.write(whole)).contains("\"enable_ipv6\": true", "\"name\": \"true\"");
  }

  @Test
  void aContainerThatTheFileNamesIsItsOwn() {
    Yaml.Fields services =
        of("""
                services:
                  vpn: {image: x, container_name: tunnel}
                  app: {image: x, network_mode: "container:tunnel", pid: "container:other"}
                """)
            .object("services");

    assertThat(services.object("app").text("network_mode")).contains("service:vpn");
    assertThat(services.object("app").text("pid")).contains("container:other");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "environment: {DEBUG: true, N: 1.10, E: } | `\"environment\": \"DEBUG\": \"true\" \"N\":"
            + " 1.10 \"E\": null`",
        "ports: [53:53] | `\"ports\": - \"53:53\"`",
        "ports: [{target: 80, published: 8080, host_ip: '::1', name: web}] | `\"ports\": -"
            + " \"[::1]:8080:80\"`",
        "depends_on: {db: {condition: service_healthy, restart: true}, no: {required: false}} |"
            + " `\"depends_on\": \"db\": \"condition\": \"service_healthy\"`",
        "env_file: [{path: a.env}, {path: b.env, required: false}] | `\"env_file\": - \"a.env\"`",
        "build: {context: ../..} | ``",
        "build: {context: 'https://example.org/x.git'} | ``",
        "build: {context: img, pull: true} | `\"build\": \"context\": \"img\"`",
        "environment: [A=1, A=2, A=1] | `\"environment\": - \"A=2\" - \"A=1\"`",
        "depends_on: [db, db] | `\"depends_on\": - \"db\"`",
        "networks: [n, n] | `\"networks\": - \"n\"`",
        "ports: ['${B:-}:443:443', '::80'] | `\"ports\": - \"443:443\" - \"80\"`",
        "ports: ['::1:80:80'] | `\"ports\": - \"::1:80:80\"`",
        "init: yes | `\"init\": true`",
        "user: 1000 | `\"user\": \"1000\"`",
        "cap_add: [KILL, KILL] | `\"cap_add\": - \"KILL\"`",
        "develop: {watch: []} | ``",
        "environment: | ``",
        "deploy: {resources: {limits: {pids: 5}}} | `\"deploy\": \"resources\": \"limits\": {}"
            + " \"pids_limit\": 5`",
        "healthcheck: {test: x, start_interval: 1s} | `\"healthcheck\": \"test\": \"x\"`",
        "devices: [{source: /dev/a, target: /dev/b}] | `\"devices\": - \"/dev/a:/dev/b\"`",
      })
  void saysTodaysKeysInOlderWords(String keys, String said) {
    assertThat(service(keys)).isEqualTo(said);
  }

  @ParameterizedTest
  @CsvSource({
    "/etc/localtime:/etc/localtime, /etc/localtime:/etc/localtime:ro",
    "/srv/films:/f, /srv/films:/f",
    "/path/to/films:/f:ro, /srv/stacks/s/folders/path/to/films:/f:ro",
    "~/x:/x, /srv/stacks/s/folders/root/x:/x",
    "../other:/x, /srv/stacks/other:/x",
    "../beside:/x, /srv/stacks/s/folders/srv/stacks/beside:/x",
    "/mnt/caddy/Caddyfile:/etc/caddy/Caddyfile, /srv/stacks/s/Caddyfile:/etc/caddy/Caddyfile",
    "/var/run/docker.sock:/s, /var/run/docker.sock:/s",
    "/etc/nothing:/x, /etc/nothing:/x",
    "/:/host, /:/host",
    "./d:/d, ./d:/d",
    "data:/d, data:/d",
  })
  void givesFoldersOfAnotherMachineAPlace(String written, String placed) {
    assertThat(service("volumes: ['" + written + "']")).contains("- \"" + placed + "\"");
  }

  @Test
  void leavesOutTheClockOfANodeThatHasNone() {
    assertThat(service("volumes: ['/etc/timezone:/etc/timezone:ro']")).doesNotContain("timezone");
  }

  @Test
  void leavesOutDevicesOfOtherBoxes() {
    assertThat(service("devices: ['/dev/a:/dev/a', '/dev/vchiq:/dev/vchiq', 'gpu.example/x=all']"))
        .isEqualTo("\"devices\": - \"/dev/a:/dev/a\" - \"gpu.example/x=all\"");

    assertThat(form.notes())
        .singleElement()
        .asString()
        .startsWith("/dev/vchiq is not on this node");
  }

  @Test
  void usesAFolderOfTheNodeThatAnAdminNamed() {
    form = form(Exceptions.NONE.with(Grant.parse("bind:/new"), "ana", Instant.EPOCH));

    assertThat(service("volumes: ['/new/films:/f']")).contains("\"/new/films:/f\"");
  }

  @Test
  void makesAFileThatIsMountedAndMissing() {
    assertThat(service("volumes: ['./app.conf:/etc/app.conf']")).contains("./app.conf");

    assertThat(form.made()).containsOnlyKeys("app.conf");
    assertThat(form.emptyFileNotes()).singleElement().asString().startsWith("app.conf is missing");
  }

  @Test
  void asksForWhatIsNotSetAndMakesPasswords() {
    service(
        "environment: ['DB=${DB}', 'P=${DB_PASSWORD}', 'M=${SMTP_PASSWORD:?ask Jo}', 'T=${T:-1}']");

    assertThat(variables.added()).containsExactly(Map.entry("DB_PASSWORD", "made"));
    assertThat(variables.refusals())
        .extracting(it -> it.why().toString())
        .containsExactly("needs a value for DB", "needs a value for SMTP_PASSWORD: ask Jo");
    assertThat(variables.seen())
        .extracting(v -> v.name() + " " + v.state() + " " + v.standard())
        .containsExactly(
            "DB MISSING ", "DB_PASSWORD MADE ", "SMTP_PASSWORD MISSING ", "T STANDARD 1");
  }

  @Test
  void keepsAPasswordThatAnUpdateForgets() {
    variables = variables(Map.of("A", "1"), Map.of("DB_PASSWORD", "old", "B", "2"));
    form = form(Exceptions.NONE);

    assertThat(service("command: '${A} ${DB_PASSWORD}'")).contains("1 old");
    assertThat(variables.added()).containsExactly(Map.entry("DB_PASSWORD", "old"));
  }

  @Test
  void writesWhatStandsInTheFileToFiles() {
    variables = variables(Map.of("TOKEN", "t"), Map.of());
    form = form(Exceptions.NONE);

    Yaml.Fields whole =
        of(
            """
            name: wiki
            version: 3.8
            services: {a: {image: x}}
            configs: {c: {content: "a=${TOKEN}"}}
            secrets: {s: {environment: TOKEN}, db_password: {file: ./pw.txt}, k: {file: ./k.pem}}
            """);

    assertThat(whole.fields()).containsOnlyKeys("services", "configs", "secrets");
    assertThat(form.made())
        .extractingByKeys("configs/c", "secrets/s", "pw.txt")
        .extracting(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .containsExactly("a=t", "t", "made");
    assertThat(whole.object("secrets").object("k").text("file")).contains("./k.pem");
  }

  @Test
  void startsTheProfilesThatAreWanted() {
    variables = variables(Map.of("COMPOSE_PROFILES", "debug, more"), Map.of());
    form = form(Exceptions.NONE);

    Yaml.Fields whole = of("services: {a: {profiles: [more]}, b: {profiles: [other]}, c: {}}");

    assertThat(whole.object("services").fields()).containsOnlyKeys("a", "c");
    assertThat(whole.object("services").object("a").fields()).isEmpty();
  }

  @Test
  void mergesWhatAnchorsStandFor() {
    Yaml.Fields whole =
        of("x-a: &a {image: x, restart: always}\nservices: {a: {<<: *a, restart: 'no'}}");

    assertThat(whole.object("services").object("a").text("image")).contains("x");
    assertThat(whole.object("services").object("a").text("restart")).contains("no");
  }
}
