package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Noting;
import community.cloudy.containers.Progress;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.policy.PolicyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files as people publish them, brought up by the real engine and the real Compose. */
final class FoundFilesIT {
  private static final String NOTES =
      """
      name: notes
      version: "4"
      services:
        notes:
          image: %1$s
          container_name: notes
          entrypoint: [sh, -c, "echo $${DB_PASSWORD} > /data/word; httpd -f -p 8080 -h /data"]
          environment: {DB_PASSWORD: "${DB_PASSWORD}", DEBUG: true}
          depends_on: {migrate: {condition: service_completed_successfully, restart: true}}
          ports: [8080:8080]
          volumes:
            - /path/to/notes:/data
            - /etc/localtime:/etc/localtime
          configs: [{source: greeting, target: /etc/greeting}]
          develop: {watch: []}
        migrate:
          image: %1$s
          build: https://example.org/notes.git
          command: "true"
          env_file: [{path: more.env, required: false}]
      configs: {greeting: {content: "Hello ${WHO:-you}"}}
      """
          .formatted(Dockerd.BUSYBOX);

  private static Dockerd dockerd;

  @TempDir Path root;
  private StacksRig rig;

  @BeforeAll
  static void startEngine() throws Exception {
    dockerd = Dockerd.shared();
  }

  @AfterAll
  static void stopEngine() throws IOException {
    if (dockerd != null) {
      dockerd.close();
    }
  }

  @BeforeEach
  void open() {
    rig = new StacksRig(dockerd.socket(), root);
  }

  @AfterEach
  void close() {
    rig.removeAll();
    rig.close();
  }

  private String container(String stack) {
    return rig.stacks.get(stack).services().orElseThrow().stream()
        .filter(service -> service.name().equals("notes"))
        .findFirst()
        .orElseThrow()
        .containers()
        .get(0)
        .id();
  }

  @Test
  void twoCopiesOfAPublishedFileRunBesideEachOther() throws Exception {
    List<String> notes = new ArrayList<>();

    rig.stacks.create("one", StackFiles.of(NOTES), "ana", Progress.NONE);
    rig.stacks.create("two", StackFiles.of(NOTES), "ana", new Noting(notes));

    assertThat(notes).contains("Port 8080 is taken: it is 8081 here.");
    for (String name : List.of("one", "two")) {
      String word = Files.readString(root.resolve(name + "/folders/path/to/notes/word")).strip();
      assertThat(word).hasSizeGreaterThan(20);
      assertThat(Files.readString(root.resolve(name + "/.env"))).contains("'" + word + "'");
      assertThat(dockerd.docker("exec", container(name), "cat", "/etc/greeting"))
          .isEqualTo("Hello you");
    }
    assertThat(dockerd.inside("wget", "-qO-", "http://127.0.0.1:8080/word"))
        .isNotEqualTo(dockerd.inside("wget", "-qO-", "http://127.0.0.1:8081/word"));
    aPasswordThatWasMadeStays();
  }

  @Test
  void hashesAndFoldersWithinOthersAreTakenAsTheyAreMeant() throws Exception {
    String file =
        """
        services:
          notes:
            image: %1$s
            command: [sleep, "1000000"]
            environment: ["WORD=${WORD:-$2y$10$pepper}"]
            volumes: ["/srv/nowhere/notes:/data", "/srv/nowhere/notes/logs:/logs"]
        """
            .formatted(Dockerd.BUSYBOX);

    assertThatThrownBy(() -> rig.stacks.create("one", StackFiles.of(file), "ana", Progress.NONE))
        .hasMessageContaining("ask an admin for the exception nested");
    Wanted allowed = new Wanted(StackFiles.of(file), Map.of(), List.of(Grant.parse("nested")));
    rig.stacks.create("one", allowed, "ana", Progress.NONE);

    assertThat(dockerd.docker("exec", container("one"), "sh", "-c", "echo $WORD"))
        .isEqualTo("$2y$10$pepper");
    var unused = dockerd.docker("exec", container("one"), "touch", "/logs/seen");
    assertThat(dockerd.docker("exec", container("one"), "ls", "/data/logs")).isEqualTo("seen");
  }

  /** What is meant to go through a tunnel must never go past it. */
  @Test
  void aServiceHasTheNetworkOfTheOneThatItNames() throws Exception {
    String file =
        """
        services:
          notes: {image: %1$s, command: [sleep, "1000000"], network_mode: "container:tunnel"}
          spy: {image: %1$s, command: [sleep, "1000000"], network_mode: "service:notes"}
          vpn: {image: %1$s, container_name: tunnel, command: [sleep, "%2$s"]}
        """;

    rig.stacks.create(
        "one", StackFiles.of(file.formatted(Dockerd.BUSYBOX, 9999)), "ana", Progress.NONE);
    assertThat(network("notes")).isEqualTo(network("spy")).isEqualTo(network("vpn"));

    rig.stacks.update(
        "one",
        StackFiles.of(file.formatted(Dockerd.BUSYBOX, 8888)),
        Optional.empty(),
        "ana",
        Progress.NONE);
    assertThat(network("notes")).isEqualTo(network("spy")).isEqualTo(network("vpn"));
  }

  private String network(String service) throws Exception {
    return dockerd.docker(
        "exec", dockerd.container("one", service), "readlink", "/proc/self/ns/net");
  }

  private void aPasswordThatWasMadeStays() throws Exception {
    String before = Files.readString(root.resolve("one/folders/path/to/notes/word"));

    Wanted changed = new Wanted(StackFiles.of(NOTES), Map.of("WHO", "Jo"), List.of());
    rig.stacks.update(
        "one", changed, java.util.Optional.empty(), "ana", Saving.NONE, Progress.NONE);

    assertThat(Files.readString(root.resolve("one/folders/path/to/notes/word"))).isEqualTo(before);
    assertThat(dockerd.docker("exec", container("one"), "cat", "/etc/greeting"))
        .isEqualTo("Hello Jo");
  }

  @Test
  void whatAnAdminAllowsWithTheFilesHoldsForThem() {
    String net = NOTES.replace("container_name: notes", "cap_add: [NET_ADMIN]");
    Wanted allowed =
        new Wanted(StackFiles.of(net), Map.of(), List.of(Grant.parse("cap:NET_ADMIN")));
    Wanted tooLittle =
        new Wanted(
            StackFiles.of(net.replace("NET_ADMIN]", "NET_ADMIN, SYS_TIME]")),
            Map.of(),
            List.of(Grant.parse("cap:NET_ADMIN")));

    assertThatThrownBy(() -> rig.stacks.create("one", tooLittle, "ana", Progress.NONE))
        .isInstanceOf(PolicyException.class)
        .hasMessageContaining("cap:SYS_TIME")
        .hasMessageNotContaining("cap:NET_ADMIN");
    assertThat(rig.stacks.exceptions("one").granted()).isEmpty();

    rig.stacks.create("one", allowed, "ana", Progress.NONE);

    assertThat(rig.stacks.exceptions("one").granted()).hasSize(1);
    assertThat(rig.stacks.get("one").problem()).isEmpty();
  }

  @Test
  void allStacksMayHaveAFolderThatWasNamedOnce() throws Exception {
    Path films = Files.createDirectories(root.resolve("media/films"));
    Files.writeString(films.resolve("one"), "a film");
    StackFiles files = StackFiles.of(NOTES.replace("/path/to/notes", films.toString()));

    assertThat(rig.stacks.queries().plan("one", Wanted.of(files)).refusals()).hasSize(1);
    assertThatThrownBy(() -> rig.stacks.grant("_all", Grant.parse("privileged"), "ana"))
        .isInstanceOf(StackException.class);
    rig.stacks.grant("_all", Grant.parse("bind:" + root.resolve("media")), "ana");

    rig.stacks.create("one", files, "ana", Progress.NONE);

    assertThat(dockerd.docker("exec", container("one"), "cat", "/data/one")).isEqualTo("a film");
  }
}
