package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.containers.Dockerd;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Takes Docker, the network and a data disk from a node, and reads what its owner is told. */
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OutagesIT {
  private static final String ADDRESS = "10.9.8.7";

  private final Deque<AutoCloseable> started = new ArrayDeque<>();
  private Path folder;
  private Bash bash;
  private Dockerd engine;
  private RunningAgent node;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    folder = temporary;
    bash = new Bash(folder);
    bash.said(
        "mkdir device disk; mount -t tmpfs none device; mount --bind device disk; touch alerts");
    started.push(() -> bash.said("umount -l disk; umount -l device"));
    engine = Dockerd.start(Files.createDirectory(folder.resolve("engine")));
    started.push(engine);
    connect();
    String network = "--net=" + engine.namespace().file();
    Process webhook =
        new ProcessBuilder(
                "nsenter",
                network,
                "python3",
                "../packaging/lab/post.py",
                "127.0.0.1",
                folder + "/alerts")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    started.push(webhook::destroy);
    String bound = "exec \"$@\" --set gossip.bind=" + ADDRESS + ":7946";
    node =
        RunningAgent.start(
            List.of("nsenter", network, "env", RunningAgent.paced(60), "sh", "-c", bound, "sh"),
            "engine: '%s'".formatted(engine.host()),
            "attic",
            7946,
            folder,
            "",
            "");
    started.push(node);
    setAlerts("");
    cloudy("stack grant _all bind:" + folder + "/disk");
    bash.said("mkdir disk/wiki disk/shop");
    String data = "volumes: ['" + folder + "/disk/%s:/data']";
    String check = "{test: [CMD, test, '!', -e, /data/broken], interval: 3s, retries: 1}";
    create("wiki", data.formatted("wiki") + ", healthcheck: " + check);
    create("shop", data.formatted("shop"));
  }

  @AfterAll
  void stop() throws Exception {
    for (AutoCloseable one : started) {
      one.close();
    }
  }

  @BeforeEach
  void forgetEarlierAlerts() throws IOException {
    Files.writeString(folder.resolve("alerts"), "");
  }

  private void connect() throws Exception {
    engine.inside(
        "sh",
        "-ec",
        "ip link add eth0 type veth peer name switch; ip addr add $0/24 dev eth0; ip link set switch up; ip link set eth0 up",
        ADDRESS);
  }

  private void cloudy(String line) {
    RunningAgent.Result result = node.run(line.split(" ", -1));
    assertThat(result.exit()).as(result.output()).isZero();
  }

  private void create(String stack, String keys) throws IOException {
    Path files = Files.createDirectory(folder.resolve(stack));
    Files.writeString(
        files.resolve("compose.yaml"),
        "services: {app: {image: '%s', init: true, network_mode: none, command: [sleep, 1h], %s}}"
            .formatted(Dockerd.BUSYBOX, keys));
    cloudy("stack create " + stack + " " + files);
  }

  private void setAlerts(String more) throws Exception {
    engine.inside(
        "curl",
        "-fsS",
        "--unix-socket",
        folder + "/sock",
        "-X",
        "PUT",
        "-H",
        "Content-Type: application/json",
        "-d",
        ("{'to': ['http://127.0.0.1:8025/']" + more + "}").replace('\'', '"'),
        "http://localhost/v1/alerts");
  }

  private static JsonNode json(String text) {
    return Json.read(text.getBytes(StandardCharsets.UTF_8));
  }

  private static void eventually(ThrowingRunnable check) {
    await().atMost(Duration.ofMinutes(2)).untilAsserted(check);
  }

  /** Returns the subjects in a state, except the settings that every test node has insecure. */
  private List<String> checks(String state) {
    return json(node.run("doctor", "-o", "json").output())
        .path("checks")
        .valueStream()
        .filter(it -> it.path("state").asText().equals(state))
        .map(it -> it.path("name").asText())
        .filter(name -> !name.equals("config"))
        .toList();
  }

  private String alerts() throws IOException {
    String all = Files.readString(folder.resolve("alerts"));
    return all.substring(0, all.lastIndexOf('\n') + 1)
        .lines()
        .map(it -> json(it).path("text").asText())
        .collect(Collectors.joining("\n"));
  }

  private void awaitAlerts(String... texts) {
    eventually(() -> assertThat(alerts()).contains(texts));
  }

  /** Another alert proves that the node has checked often enough to send a false recovery. */
  private void assertOnlyFailure(String subject) throws Exception {
    bash.said("chmod go+r state/auth");
    awaitAlerts("permissions: ");
    String told = alerts();
    bash.said("chmod go-r state/auth");
    awaitAlerts("permissions works again");
    assertThat(told).doesNotContain("works again", "no longer checked");
    assertThat(checks("failing")).containsExactly(subject);
  }

  private void breakWiki() throws Exception {
    bash.said("touch device/wiki/broken");
    awaitAlerts("stack wiki: not working: app", node.url() + "/#/doctor");
  }

  @Test
  void withoutDockerAFailedAppHasNotRecovered() throws Exception {
    breakWiki();
    engine.killEngine();
    try {
      awaitAlerts("stack: the container engine does not answer");
      assertOnlyFailure("stack");
    } finally {
      bash.said("rm device/wiki/broken");
      engine.startEngine();
    }
    awaitAlerts("stack works again", "stack wiki works again");
    awaitCalm();
  }

  @Test
  void aMissingDiskIsOneIssueForAllItsApps() throws Exception {
    breakWiki();
    bash.said("umount -l disk");
    String disk = "disk " + folder + "/disk";
    try {
      awaitAlerts(disk + ": ", "shop, wiki");
      assertOnlyFailure(disk);
      assertThat(checks("unknown")).contains("stack wiki");
    } finally {
      bash.said("rm device/wiki/broken; mount --bind device disk");
    }
    awaitAlerts(disk + " works again", "stack wiki works again");
    awaitCalm();
  }

  @Test
  void aLostNetworkIsOneIssueAndAWithdrawnServiceHasNotRecovered() throws Exception {
    cloudy("announce --type website --name closed --scheme http --port 9");
    awaitAlerts("service website-closed: ");
    engine.inside("ip", "link", "del", "eth0");
    try {
      awaitAlerts("network: this box has no network connection");
      assertOnlyFailure("network");
      assertThat(checks("unknown")).contains("address", "service website-closed");
    } finally {
      connect();
      cloudy("withdraw website-closed");
    }
    awaitAlerts("network works again", "service website-closed is no longer checked");
    assertThat(alerts()).doesNotContain("website-closed works again");
    awaitCalm();
  }

  @Test
  void alertsComeInTheOwnersLanguage() throws Exception {
    setAlerts(", 'language': 'ca'");
    try {
      bash.said("touch device/wiki/broken");
      awaitAlerts("Aplicació wiki: no funciona: app. Consulteu-ne el registre");
      setAlerts(", 'language': 'es'");
      bash.said("rm device/wiki/broken");
      awaitAlerts("Aplicación wiki vuelve a funcionar");
    } finally {
      setAlerts(", 'language': 'en'");
    }
  }

  @Test
  void appsStillInstallOnceMailHasLostItsSender() throws Exception {
    setAlerts(", 'mail_server': 'smtp://ana%40example.org@127.0.0.1'");
    create("letters", "environment: {SMTP: '${CLOUDY_SMTP_HOST}'}");
    setAlerts(", 'mail_server': 'smtp://ana@127.0.0.1'");

    create("clock", "environment: {TZ: '${CLOUDY_TZ}'}");

    assertThat(checks("warning")).contains("app mail");
    setAlerts(", 'mail_server': 'smtp://ana%40example.org@127.0.0.1'");
    assertThat(checks("warning")).doesNotContain("app mail");
    for (String stack : List.of("letters", "clock")) {
      eventually(() -> cloudy("stack down " + stack));
    }
    awaitCalm();
  }

  /** Leaves no alert for the next test. */
  private void awaitCalm() {
    Path told = folder.resolve("state/alerts.json");
    eventually(
        () -> {
          assertThat(checks("failing")).isEmpty();
          assertThat(json(Files.exists(told) ? Files.readString(told) : "{}").properties())
              .allMatch(it -> it.getValue().isEmpty() || it.getKey().startsWith("address:"));
        });
  }
}
