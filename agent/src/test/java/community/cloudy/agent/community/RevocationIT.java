package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.agent.PeerCaller;
import community.cloudy.agent.RunningAgent;
import community.cloudy.agent.cli.Shell;
import community.cloudy.agent.identity.Identity;
import community.cloudy.agent.identity.StateFolder;
import community.cloudy.agent.pages.SelfSignedCertificate;
import community.cloudy.agent.setup.FirstConfig;
import community.cloudy.gossip.serf.host.Exec;
import community.cloudy.services.copies.keys.RecoveryKey;
import community.cloudy.services.copies.keys.Sheet;
import community.cloudy.services.copies.neighbours.Session;
import community.cloudy.services.copies.settings.OwnSettings;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.restore.Copy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Five real nodes: one is off while another, which goes on running, is put out. */
@Timeout(900)
@Tag("bind")
@Tag("copies")
final class RevocationIT {
  private static final List<String> REVOKERS = List.of("barn", "cellar", "den");
  private static final List<String> STAYING = List.of("barn", "cellar", "den", "eaves");

  @TempDir private Path folder;
  private final Map<String, RunningAgent> nodes = new HashMap<>();
  private final Map<String, Integer> ports = new HashMap<>();
  private final List<String> revokers = new ArrayList<>();
  private final String firstKey = FirstConfig.newKey();

  @AfterEach
  void stopAll() throws IOException {
    nodes.values().parallelStream().forEach(RunningAgent::close);
    RunningAgent.endAll(state("den").resolve("services"));
  }

  private int port(String of) throws IOException {
    if (!ports.containsKey(of)) {
      ports.put(of, Ports.free());
    }
    return ports.get(of);
  }

  private Path state(String box) {
    return folder.resolve(box).resolve("state");
  }

  /** Starts a box; the one called thief is the old attic. */
  private void start(String box) throws Exception {
    Path etc = folder.resolve(box).resolve("etc");
    Files.writeString(
        Files.createDirectories(etc.resolve("conf.d")).resolve("10-test.yaml"),
        "node: {data: '%s'}\ndiscovery: {revokers: %s, lists: []}\n"
            .formatted(state(box), revokers));
    Path key = etc.resolve("gossip.key");
    if (!Files.exists(key)) {
      Files.writeString(key, firstKey);
    }
    String copies =
        switch (box) {
          case "barn" ->
              "services: {copies: {enabled: true, offer: {room: 1g, port: %d}}}\npeers: {port: %d}"
                  .formatted(port("store"), port("peers"));
          case "attic", "thief" -> "services: {copies: {enabled: true}}";
          case "den" ->
              "services: {bind: {enabled: true, listen: [127.0.0.1], recursion: false, dnssec: false, user: %s, port: %d, control_port: %d, statistics_port: %d}}"
                  .formatted(
                      System.getProperty("user.name"),
                      port("dns"),
                      port("rndc"),
                      port("statistics"));
          default -> "";
        };
    nodes.put(
        box,
        RunningAgent.embedded(
            box.equals("thief") ? "attic" : box,
            port(box),
            etc,
            ", profile: local, label: vall, join: ['127.0.0.1:%d'], encrypt_key_file: %s"
                .formatted(port("barn"), key),
            copies));
  }

  private void stop(String box) {
    nodes.remove(box).close();
  }

  private String run(String box, String... command) {
    RunningAgent.Result result = nodes.get(box).run(command);
    assertThat(result.exit()).as(result.output()).isZero();
    return result.output();
  }

  private String said(String box, String... command) {
    return nodes.get(box).run(command).output();
  }

  private void until(String box, String pattern, String... command) {
    await(box)
        .atMost(Duration.ofMinutes(3))
        .untilAsserted(() -> assertThat(said(box, command)).containsPattern(pattern));
  }

  private String lookUp(String node) throws Exception {
    return Exec.run(
        "dig",
        "+short",
        "-p",
        String.valueOf(port("dns")),
        "@127.0.0.1",
        node + ".cloudy.internal");
  }

  private String invitation() {
    return run("cellar", "invite").replaceFirst("(?s).*--invitation (\\S+).*", "$1");
  }

  private String fingerprint(String box) {
    return Identity.fingerprintIn(state(box)).orElseThrow();
  }

  @Test
  void theStolenBoxReadsNoGossipAndNoNewCopyAndTheOthersAreOneCommunity() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/restic")), "needs restic");
    assumeTrue(Files.isExecutable(Path.of("/usr/sbin/named")), "needs named");
    Path sheet = aCommunityWithCopies();
    stop("eaves");
    stop("attic");
    Files.move(folder.resolve("attic"), folder.resolve("thief"));
    ports.put("thief", ports.remove("attic"));
    start("thief");
    until("cellar", "attic .*alive", "members");

    assertThat(restore(sheet, invitation())).contains("does not know attic as revoked");
    await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptions()
        .until(() -> lookUp("attic").contains("127.0.0.1"));
    PeerCaller thief = new PeerCaller("attic", state("thief"), port("peers"));
    assertThat(thief.call("copies", "/", "")).startsWith("200");
    until("barn", "attic +copies +them +granted", "agreements");
    theOwnerRevokes(sheet);
    until("barn", "attic +copies +them +ended", "agreements");
    assertThat(thief.call("copies", "/", "")).isEqualTo("403 this node is revoked");
    await().atMost(Duration.ofMinutes(2)).until(() -> lookUp("attic").isBlank());
    assertThat(lookUp("barn")).contains("127.0.0.1");
    allRestartAndTheAbsentNodeReturns();
    aNewBoxTakesTheName(sheet);
    onlyTheNewSheetOpensNewCopies(sheet);
    twoRevokersPutOutAnother();
  }

  private Path aCommunityWithCopies() throws Exception {
    for (String box : REVOKERS) {
      try (StateFolder state = StateFolder.open(state(box))) {
        revokers.add(Identity.of(state, Optional.empty(), box).fingerprint());
      }
    }
    for (String box : STAYING) {
      start(box);
    }
    start("attic");
    SelfSignedCertificate.in(state("attic").resolve("tls"), "attic", List.of());
    run("attic", "notice", "post", "Pay your dues to attic");
    run("attic", "announce", "--type=website", "--name=Shop", "--port=80", "--check=none");
    copyToBarn();
    until("eaves", "dues", "notice");
    until("eaves", "(?s)(at once.*){3}", "revoke", "attic", "--dry-run");
    until("cellar", "(?s)(at once.*){3}", "revoke", "attic", "--dry-run");
    assertThat(run("cellar", "services")).doesNotContain("cloudy-keys");
    assertThat(said("eaves", "revoke", "attic", "--yes")).contains("not in discovery.revokers");
    return Files.writeString(folder.resolve("sheet.txt"), run("attic", "copies", "sheet"));
  }

  private void copyToBarn() {
    await("attic")
        .atMost(Duration.ofMinutes(3))
        .untilAsserted(() -> run("attic", "copies", "ask", "barn", "800m"));
    run("barn", "copies", "allow", "attic", "800m");
    assertThat(run("attic", "copies", "now")).contains("barn: has copies of all backups");
  }

  private void revokeOnAPhone(Path file) throws Exception {
    Sheet sheet = Sheet.read(Files.readString(file));
    RunningAgent cellar = nodes.get("cellar");
    Process browser =
        new ProcessBuilder(
                "node",
                "dashboard/e2e/revocation.mjs",
                cellar.url(),
                Files.readString(state("cellar").resolve("auth/first-admin-password")).strip(),
                sheet.key(),
                sheet.places().get(0).toString())
            .redirectErrorStream(true)
            .start();
    String said = new String(browser.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(browser.waitFor()).as(said).isZero();
    until("barn", "attic +revoked", "revoke");
  }

  private void theOwnerRevokes(Path sheet) throws Exception {
    assertThat(said("cellar", "revoke", "den", "--yes", "--from=barn", "--sheet=" + sheet))
        .contains("Could not sign as the owner of den");
    revokeOnAPhone(sheet);
    until("cellar", "new gossip key: eaves\\n", "revoke");
    // Revoking it again makes another gossip key.
    assertThat(run("cellar", "revoke", "attic", "--yes", "--from=barn", "--sheet=" + sheet))
        .containsPattern("eaves .*when it returns")
        .containsPattern("attic +revoked");
    until("cellar", "new gossip key: eaves\\n", "revoke");
    assertThat(run("den", "notice")).doesNotContain("dues");
  }

  private void allRestartAndTheAbsentNodeReturns() throws Exception {
    for (String box : List.of("barn", "cellar", "den", "thief")) {
      stop(box);
      start(box);
    }
    start("eaves");
    run("den", "notice", "post", "The mast has a new lock");
    for (String box : STAYING) {
      STAYING.forEach(other -> until(box, other + " .*alive", "members"));
      until(box, "new lock", "notice");
      assertThat(run(box, "notice")).doesNotContain("dues");
      assertThat(run(box, "trust")).containsPattern("attic +revoked");
      assertThat(said("thief", "join", "127.0.0.1:" + port(box))).contains("wrong gossip key");
    }
    assertThat(run("thief", "notice")).doesNotContain("new lock");
    until("barn", "4/4 +4/4", "keys", "list");
    assertThat(said("barn", "keys", "list")).doesNotContain(firstKey);
  }

  private String restore(Path sheet, String invitation) throws IOException {
    Path etc = Files.createDirectories(folder.resolve("attic/etc"));
    Shell shell = new Shell(etc.resolve("sock"));
    shell.run(
        "restore",
        "--from=barn",
        "--sheet=" + sheet,
        "--stolen=" + invitation,
        "--yes",
        "--config=" + etc.resolve("cloudy.yaml"),
        "--data=" + state("attic"));
    return shell.out() + shell.err();
  }

  private void aNewBoxTakesTheName(Path sheet) throws Exception {
    assertThat(restore(sheet, invitation())).contains("is back", "new recovery key");
    start("attic");
    String key = fingerprint("attic");
    assertThat(key).isNotEqualTo(fingerprint("thief"));
    assertThat(
            Files.mismatch(
                state("attic").resolve("tls/node.key"), state("thief").resolve("tls/node.key")))
        .isNotNegative();
    until("barn", key, "trust");
    until("den", key, "trust");
    run("barn", "trust", "accept", "attic", key);
    until("eaves", "1 of 2 votes to accept", "revoke");
    assertThat(run("eaves", "trust")).containsPattern("attic +revoked");
    run("den", "trust", "accept", "attic", key);
    until("eaves", "attic +first seen +" + key, "trust");
    until("eaves", "attic .*:" + port("attic") + " .*alive", "members");
  }

  private void onlyTheNewSheetOpensNewCopies(Path oldSheet) throws IOException {
    List<String> old = copies(oldSheet);
    copyToBarn();
    assertThat(said("thief", "copies", "now")).contains("this node is revoked");
    Path thiefs = Files.writeString(folder.resolve("thief.txt"), run("thief", "copies", "sheet"));
    Path owners = Files.writeString(folder.resolve("new.txt"), run("attic", "copies", "sheet"));
    assertThat(copies(thiefs)).isNotEmpty().isEqualTo(old);
    assertThat(copies(owners)).isNotEmpty().doesNotContainAnyElementsOf(old);
  }

  private List<String> copies(Path file) throws IOException {
    Sheet sheet = Sheet.read(Files.readString(file));
    InetSocketAddress at = new InetSocketAddress(InetAddress.getLoopbackAddress(), port("store"));
    OwnSettings settings =
        new OwnSettings(
            List.of(), Optional.empty(), Optional.empty(), false, Path.of("/usr/bin/restic"));
    try (Session session =
        new Session(
            RecoveryKey.read(sheet.key()),
            "barn",
            () -> at,
            settings,
            Files.createTempDirectory(folder, "read"),
            new SecureRandom())) {
      return session.snapshots().stream().map(Copy::id).toList();
    }
  }

  private void twoRevokersPutOutAnother() throws IOException {
    until("den", "attic .*at once", "revoke", "eaves", "--dry-run");
    assertThat(run("barn", "revoke", "eaves", "--yes")).contains("1 of 2 votes to revoke");
    until("den", "1 of 2 votes to revoke", "revoke");
    assertThat(run("den", "revoke", "eaves", "--yes")).containsPattern("eaves +revoked");
    until("attic", "eaves +revoked", "revoke");
    until("eaves", "wrong gossip key", "join", "127.0.0.1:" + port("attic"));
    run("attic", "join", "127.0.0.1:" + port("den"));
  }
}
