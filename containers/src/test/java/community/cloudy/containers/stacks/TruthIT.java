package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.StackExits;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineConfig;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.Settings;
import community.cloudy.gossip.serf.host.Exec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is said of a stack is what is true of it, and what should run does. */
final class TruthIT {
  private static final String SERVER =
      "entrypoint: [sh, -c, \"trap 'exit 0' TERM; sleep 10000 & wait\"]";

  @TempDir static Path engineFolder;
  private static Dockerd dockerd;

  @TempDir Path root;
  private Engine engine;
  private Stacks stacks;

  @BeforeAll
  static void startEngine() throws Exception {
    dockerd = Dockerd.start(engineFolder);
  }

  @AfterAll
  static void stopEngine() throws IOException {
    if (dockerd != null) {
      dockerd.close();
    }
  }

  @BeforeEach
  void open() {
    open("127.0.0.1");
  }

  /** Starts what an agent has, which is patient for two seconds where nothing says more. */
  private void open(String address) {
    open(address, Duration.ofMillis(500));
  }

  private void open(String address, Duration steady) {
    InstantSource clock = InstantSource.system();
    engine = Engine.at(EngineConfig.of(dockerd.host()), clock, new Random(1));
    stacks =
        new Stacks(
            root,
            engine,
            new Policy(Settings.of(Settings.LIMITS, address, dockerd.socket())),
            dockerd.compose(),
            clock,
            new Times(Duration.ofSeconds(2), steady));
  }

  @AfterEach
  void removeAll() {
    stacks.list().stream()
        .filter(Stack::managed)
        .forEach(stack -> stacks.remove(stack.name(), false, Progress.NONE));
    engine.close();
  }

  private static String service(String name, String more) {
    return "  %s:\n    image: %s\n    %s\n".formatted(name, Dockerd.BUSYBOX, more);
  }

  private void create(String name, String... services) {
    StackFiles files = StackFiles.of("services:\n" + String.join("", services));
    stacks.create(name, files, "ana", Progress.NONE);
  }

  private List<String> states(String name) {
    return stacks.get(name).services().orElseThrow().stream()
        .map(service -> service.name() + " " + service.state())
        .toList();
  }

  @Test
  void whatIsStoppedHasTheTimeThatItsFileGives() {
    create(
        "s",
        service(
            "slow",
            "entrypoint: [sh, -c, \"trap 'sleep 4; exit 3' TERM; sleep 10000 & wait\"]"
                + "\n    stop_grace_period: 1s"));

    StacksRig.halt(stacks, "s");

    assertThat(stacks.get("s").services().orElseThrow().get(0).containers())
        .extracting(container -> container.status())
        .singleElement(STRING)
        .as("killed, for it did not end in its second")
        .startsWith("Exited (137)");
  }

  @Test
  void whatIsNeededIsStoppedAfterWhatNeedsIt() throws Exception {
    String slow = SERVER.replace("'exit 0'", "'sleep 1; exit 0'");
    create(
        "s",
        service("a-db", SERVER),
        service("b-app", slow + "\n    depends_on: [a-db]"),
        service("c-proxy", slow + "\n    network_mode: service:b-app"));
    List<String> ids =
        List.of(
            dockerd.container("s", "c-proxy"),
            dockerd.container("s", "b-app"),
            dockerd.container("s", "a-db"));

    StacksRig.halt(stacks, "s");

    List<Instant> ends = new ArrayList<>();
    for (String id : ids) {
      assertThat(dockerd.docker("inspect", "-f", "{{.State.Status}}", id)).isEqualTo("exited");
      ends.add(Instant.parse(dockerd.docker("inspect", "-f", "{{.State.FinishedAt}}", id)));
    }
    assertThat(ends).isSorted();
  }

  @Test
  void downLeavesOnlyTheNetworkThatAnotherUses() throws Exception {
    create(
        "s", service("web", SERVER + "\n    networks: [in, out]"), "networks: {in: {}, out: {}}\n");
    String guest = dockerd.docker("run", "-d", "--network=s_out", Dockerd.BUSYBOX, "sleep", "999");
    String once = "--label=com.docker.compose.oneoff=True";
    dockerd.docker("create", "--label=com.docker.compose.project=s", once, Dockerd.BUSYBOX);

    stacks.down("s", Progress.NONE);

    assertThat(dockerd.docker("ps", "-aq", "--filter=label=com.docker.compose.project=s"))
        .isEmpty();
    assertThat(dockerd.docker("network", "ls")).contains("s_out").doesNotContain("s_in");
    dockerd.docker("rm", "-f", guest);
    stacks.down("s", Progress.NONE);
    assertThat(dockerd.docker("network", "ls")).doesNotContain("s_out");
  }

  @Test
  void whatWaitsForWorkStartsWhenThatIsDone() {
    create(
        "s",
        service("job", "entrypoint: [sh, -c, \"sleep 1\"]"),
        service(
            "web",
            SERVER + "\n    depends_on: {job: {condition: service_completed_successfully}}"));

    assertThat(states("s")).containsExactly("job DONE", "web OK");
  }

  @Test
  void workThatFailsKeepsTheRestFromStartingAndSaysWhy() {
    assertThatThrownBy(
            () ->
                create(
                    "s",
                    service(
                        "job", "entrypoint: [sh, -c, \"echo the disk is upside down; exit 4\"]"),
                    service(
                        "web",
                        SERVER
                            + "\n    depends_on: {job: {condition: service_completed_successfully}}")))
        .hasMessageContaining("web waits for job, which is exited (4)")
        .hasMessageContaining("the disk is upside down");
  }

  @Test
  void afterARebootAllRunsButTheWorkThatIsDone() throws Exception {
    create("s", service("job", "entrypoint: [\"true\"]"), service("web", SERVER));
    String job = dockerd.container("s", "job");
    engine.close();
    dockerd.restart();
    open("127.0.0.1");
    assertThat(states("s")).containsExactly("job DONE", "web FAILING");

    stacks.restore();

    assertThat(states("s")).containsExactly("job DONE", "web OK");
    assertThat(dockerd.container("s", "job")).isEqualTo(job);
  }

  @Test
  void aPortThatTheEngineHoldsForNobodyIsNamedAndFreeAfterItsNextStart() throws Exception {
    create("s", service("web", SERVER + "\n    ports: [\"18080:80\"]"));
    engine.close();
    dockerd.killEngine();
    // As after a failure in the middle of a stop: only the bridge still knows of the container.
    Path notes = engineFolder.resolve("data/network/files/local-kv.db");
    String halved =
        Files.readString(notes, StandardCharsets.ISO_8859_1)
            .replace("v1.0/endpoint/", "v1.0/endpoint.")
            .replace("v1.0/sandbox/", "v1.0/sandbax/");
    Files.writeString(notes, halved, StandardCharsets.ISO_8859_1);
    dockerd.startEngine();
    open("127.0.0.1");

    stacks.restore();

    assumeFalse(states("s").contains("web OK"), "this engine forgets such ports by itself");
    assertThat(stacks.get("s").problem()).contains("reserves port 18080", "Restart this box");

    engine.close();
    dockerd.restart();
    open("127.0.0.1");
    stacks.restore();

    assertThat(states("s")).containsExactly("web OK");
    assertThat(stacks.get("s").problem()).isEmpty();
  }

  @Test
  void workThatEndsLaterIsDoneToo() {
    try (StackKeeper keeper = new StackKeeper(engine, stacks, List.of())) {
      keeper.lookAgain();
      create("s", service("job", "entrypoint: [sh, -c, \"sleep 3\"]"), service("web", SERVER));

      await().atMost(Duration.ofMinutes(2)).until(() -> states("s").contains("job DONE"));
    }
  }

  @Test
  void aFailedFirstStartSaysWhyAndIsTriedAgainInOneStep() {
    StackFiles files =
        StackFiles.of(
                "services:\n"
                    + service(
                        "web",
                        SERVER.replace(
                                "sleep", "test -e /there/word || { echo no word; exit 3; }; sleep")
                            + "\n    volumes: [\"./there:/there\"]"
                            + "\n    healthcheck: {test: [CMD, test, -e, /there/word], interval: 1s}"))
            .with("there/other", "x");

    assertThatThrownBy(() -> stacks.create("s", files, "ana", Progress.NONE))
        .hasMessageContaining("the service web is exited (3)")
        .hasMessageEndingWith("\nno word");

    Stack stack = stacks.get("s");
    assertThat(stack.up()).isFalse();
    assertThat(stack.problem()).endsWith("\nno word");
    assertThat(stacks.queries().versions("s").get(0).outcome()).endsWith("\nno word");
    assertThat(stacks.files("s").content()).containsKey("there/other");

    new StackFolder(root.resolve("s")).write(StackFiles.of("").with("there/word", "now"));
    new StackFolder(root.resolve("s")).write(files);
    stacks.up("s", Progress.NONE);

    assertThat(states("s")).containsExactly("web OK");
    assertThat(stacks.get("s").problem()).isEmpty();
  }

  @Test
  void aHealthCheckHasTheTimeThatItsFileGivesIt() {
    create(
        "s",
        service(
            "web",
            "entrypoint: [sh, -c, \"sleep 5; touch /well; sleep 10000 & wait\"]\n"
                + "    healthcheck: {test: [CMD, test, -e, /well], interval: 1s, retries: 1,"
                + " start_period: 60s}"));

    assertThat(states("s")).containsExactly("web OK");
  }

  @Test
  void aRestartThatFailsIsNotCalledDone() {
    create(
        "s",
        service(
            "web",
            "entrypoint: [sh, -c, \"test ! -e /again || exit 5; touch /again;"
                + " trap 'exit 0' TERM; sleep 10000 & wait\"]"));

    Progress untilExit =
        (step, done, total) -> {
          if (step.equals("wait until it is healthy")) {
            StackExits.awaitExit(engine, "s");
          }
        };

    assertThatThrownBy(() -> stacks.restart("s", untilExit)).hasMessageContaining("exited (5)");
  }

  @Test
  void aStartThatIsStuckCanBeStopped() {
    AtomicBoolean waits = new AtomicBoolean();
    Progress watch =
        (step, done, total) -> {
          if (step.equals("wait until it is healthy")) {
            waits.set(true);
          }
        };
    StackFiles files =
        StackFiles.of(
            "services:\n"
                + service(
                    "web",
                    SERVER
                        + "\n    healthcheck: {test: [CMD, \"false\"], interval: 1s, start_period: 1h}"));
    CompletableFuture<Void> start =
        CompletableFuture.runAsync(() -> stacks.create("s", files, "ana", watch));
    await().atMost(Duration.ofMinutes(2)).untilTrue(waits);

    stacks.down("s", Progress.NONE);

    assertThat(start).isCompletedExceptionally();
    assertThat(states("s")).isEmpty();
  }

  @Test
  void whatIsOnlyWatchedKeepsNobodyWaiting() {
    AtomicBoolean ready = new AtomicBoolean();
    Progress watch =
        new Progress() {
          @Override
          public void report(String step, long done, long total) {}

          @Override
          public void ready() {
            ready.set(true);
          }
        };
    create("s", service("web", SERVER));
    engine.close();
    open("127.0.0.1", Duration.ofHours(1));
    CompletableFuture<Void> up = CompletableFuture.runAsync(() -> stacks.up("s", watch));
    await().atMost(Duration.ofMinutes(2)).untilTrue(ready);

    stacks.down("s", Progress.NONE);

    assertThat(up).succeedsWithin(Duration.ofMinutes(1));
    assertThat(stacks.get("s").problem()).isEmpty();
    assertThat(states("s")).containsExactly("web ABSENT");
  }

  @Test
  void portsFollowTheNodesAddress() throws Exception {
    create("s", service("web", SERVER + "\n    ports: [\"18081:80\"]"));
    assertThat(dockerd.docker("port", dockerd.container("s", "web"))).contains("127.0.0.1:18081");
    engine.close();
    open("127.0.0.2");

    stacks.restore();

    assertThat(dockerd.docker("port", dockerd.container("s", "web"))).contains("127.0.0.2:18081");
  }

  @Test
  void whatIsBuiltIsBuiltAgainWhenItsFilesChange() throws Exception {
    StackFiles files =
        StackFiles.of("services:\n  web:\n    build: ./built\n    " + SERVER + "\n")
            .with("built/Dockerfile", "FROM " + Dockerd.BUSYBOX + "\nCOPY page /page\n")
            .with("built/page", "one");
    stacks.create("s", files, "ana", Progress.NONE);

    stacks.update("s", files.with("built/page", "two"), Optional.empty(), "ana", Progress.NONE);

    assertThat(dockerd.docker("exec", dockerd.container("s", "web"), "cat", "/page"))
        .isEqualTo("two");
  }

  @Test
  void aVolumeThatOthersLeftWithoutANameIsUsedOn() throws Exception {
    Path theirs = engineFolder.resolve("old");
    java.nio.file.Files.createDirectories(theirs);
    java.nio.file.Files.writeString(
        theirs.resolve("compose.yaml"),
        "services:\n" + service("db", SERVER + "\n    volumes: [/data]"));
    Exec.run(
        "env",
        "-C",
        theirs.toString(),
        "DOCKER_HOST=" + dockerd.host(),
        "docker-compose",
        "-p",
        "old",
        "up",
        "-d");
    dockerd.docker(
        "exec", dockerd.container("old", "db"), "sh", "-c", "echo precious > /data/word");

    stacks.adopt("old", false, "ana");
    stacks.apply("old", "ana", Progress.NONE);
    stacks.down("old", Progress.NONE);
    stacks.up("old", Progress.NONE);

    assertThat(dockerd.docker("exec", dockerd.container("old", "db"), "cat", "/data/word"))
        .isEqualTo("precious");
  }
}
