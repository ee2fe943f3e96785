package community.cloudy.services.syncthing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service.Trust;
import community.cloudy.services.spi.BreaksSubject;
import community.cloudy.services.spi.People.Directory;
import community.cloudy.services.spi.Reported;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.StopsProbe;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.render.Rights;
import community.cloudy.services.spi.settings.Settings;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three real instances of Debian's Syncthing on loopback. */
@Timeout(120)
@Tag("every-day")
final class SyncthingIT {
  private static final TestCatalogue CATALOGUE = new TestCatalogue();

  @TempDir static Path temp;
  private static Node attic;
  private static Node cellar;
  private static Node roof;

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/syncthing")), "needs syncthing");
    attic = Node.start("attic", temp.resolve("attic"), CATALOGUE, "");
    cellar = Node.start("cellar", temp.resolve("cellar"), CATALOGUE, "");
    roof = Node.start("roof", temp.resolve("roof"), CATALOGUE, "");
    CATALOGUE.set(
        List.of(
            attic.announced(Trust.PINNED),
            cellar.announced(Trust.VERIFIED),
            roof.announced(Trust.UNVERIFIED)));
  }

  @AfterAll
  static void stop() {
    for (Node node : new Node[] {attic, cellar, roof}) {
      if (node != null) {
        node.close();
      }
    }
  }

  private static void await60(Callable<Boolean> condition) {
    await().atMost(Duration.ofSeconds(60)).until(condition);
  }

  @Test
  void twoNodesPairThroughTheCatalogueAndSynchroniseAfterTheOtherAccepts() throws Exception {
    JsonNode asked = attic.post("/sync", "{'node': 'cellar', 'folder': 'photos'}");
    assertThat(asked.path("device").asText()).isEqualTo(cellar.device());
    String id = asked.path("folder").asText();
    assertThat(Folders.isUnique(id)).as(id).isTrue();

    await60(() -> !cellar.get("/pending").path("devices").isEmpty());
    JsonNode pending = cellar.get("/pending").path("devices").get(0);
    assertThat(pending.path("node").asText()).isEqualTo("attic");
    assertThat(cellar.get("/devices").path("devices")).isEmpty();
    cellar.post("/pending/accept", "{'device': '%s'}".formatted(attic.device()));
    await60(() -> !cellar.get("/pending").path("folders").isEmpty());
    assertThat(cellar.get("/folders").path("folders")).isEmpty();
    cellar.post("/pending/accept", "{'folder': 'photos', 'versions': 3}");
    assertThat(cellar.get("/folders").at("/folders/0/id").asText()).isEqualTo(id);

    byte[] large = new byte[100_000_000];
    new Random(1).nextBytes(large);
    Files.write(attic.folder.resolve("data/photos/large"), large);
    attic.folder("POST", "/scan", "photos", "{}");
    Path copy = cellar.folder.resolve("data/photos/large");
    await60(() -> Files.exists(copy));
    assertThat(copy).hasBinaryContent(large);
    Files.writeString(cellar.folder.resolve("data/photos/back"), "and back");
    cellar.folder("POST", "/scan", "photos", "{}");
    await60(() -> Files.exists(attic.folder.resolve("data/photos/back")));

    JsonNode device = attic.get("/devices").path("devices").get(0);
    assertThat(device.path("connected").asBoolean()).isTrue();
    await60(() -> attic.get("/devices").at("/devices/0/completion/" + id).asDouble() == 100.0);
    JsonNode known = attic.syncthing().api().get("/rest/config/devices/" + cellar.device());
    assertThat(known.path("introducer").asBoolean()).isFalse();
    assertThat(known.path("autoAcceptFolders").asBoolean()).isFalse();
  }

  @Test
  void beginsAnewWhereAPowerCutLeftAnEmptyConfiguration() throws Exception {
    Path home = Files.createDirectories(temp.resolve("mill/home"));
    Files.createFile(home.resolve("config.xml"));

    try (Node mill = Node.start("mill", temp.resolve("mill"), CATALOGUE, "")) {
      assertThat(mill.device()).isNotEmpty();
    }
  }

  @Test
  void aDeviceKeepsItsAddressWhenRenamedAndGetsNoPlainFolderIfUntrusted() throws Exception {
    try (Node barn = Node.start("barn", temp.resolve("barn"), CATALOGUE, "")) {
      String named = "{'device': '%s', 'name': '%s'%s}";
      barn.post(
          "/devices", named.formatted(attic.device(), "a", ", 'address': 'tcp://127.0.0.1:1'"));
      barn.post("/devices", named.formatted(attic.device(), "b", ""));
      String path = "/rest/config/devices/" + attic.device();
      ObjectNode device = barn.syncthing().api().object(path);
      assertThat(device.path("addresses").toString()).contains("tcp://127.0.0.1:1");

      barn.syncthing().api().put(path, device.put("untrusted", true));

      assertThatThrownBy(() -> barn.syncthing().share("any", Sharing.device(attic.device())))
          .hasMessageContaining("untrusted");
    }
  }

  private static Node pair(String one) throws Exception {
    Node node = Node.start(one, temp.resolve(one), CATALOGUE, "");
    node.syncthing().sharing().device(Sharing.device(cellar.device()), "cellar", at(cellar));
    cellar.syncthing().sharing().device(Sharing.device(node.device()), one, at(node));
    await60(() -> node.get("/devices").at("/devices/0/connected").asBoolean());
    return node;
  }

  private static List<String> at(Node node) {
    return List.of("tcp://127.0.0.1:" + node.settings.port());
  }

  @Test
  void anotherFolderOfThatIdIsNotMixedWithTheOwn() throws Exception {
    try (Node barn = pair("barn")) {
      barn.post("/folders", "{'folder': 'music'}");
      cellar.post("/folders", "{'folder': 'music'}");
      Files.writeString(barn.folder.resolve("data/music/theirs"), "theirs");
      Path own = Files.writeString(cellar.folder.resolve("data/music/own"), "own");
      barn.syncthing().folders().share("music", Sharing.device(cellar.device()));
      await60(() -> cellar.get("/pending").toString().contains("music"));

      assertThatThrownBy(() -> cellar.post("/pending/accept", "{'folder': 'music'}"))
          .isInstanceOf(ServiceException.class)
          .hasMessageContaining("a folder with that id is already here")
          .hasMessageContaining("own");
      assertThat(own.resolveSibling("theirs")).doesNotExist();

      cellar.post("/pending/accept", "{'folder': 'music', 'merge': true}");
      await60(() -> Files.exists(own.resolveSibling("theirs")));
      await60(() -> Files.exists(barn.folder.resolve("data/music/own")));

      barn.post("/folders", "{'label': 'Cançons d’estiu'}");
      barn.syncthing().folders().share("Cançons d’estiu", Sharing.device(cellar.device()));
      await60(() -> cellar.get("/pending").toString().contains("estiu"));
      assertThatThrownBy(
              () ->
                  cellar.post(
                      "/pending/accept", "{'folder': 'Cançons d’estiu', 'path': 'music/new'}"))
          .hasMessageContaining("is already shared");
      cellar.post(
          "/pending/reject",
          "{'folder': 'Cançons d’estiu', 'device': '%s'}".formatted(barn.device()));
      assertThat(cellar.get("/pending").toString()).doesNotContain("estiu");
      barn.syncthing().sharing().connect(Sharing.device(cellar.device()));
      await60(() -> barn.get("/devices").at("/devices/0/connected").asBoolean());
      assertThat(cellar.get("/pending").toString()).doesNotContain("estiu");
    } finally {
      cellar.folder("DELETE", "", "music", "{}");
    }
  }

  @Test
  void aFileThatCannotBeSynchronisedIsNamed() throws Exception {
    roof.post("/folders", "{'label': 'Odd'}");
    Path odd = roof.folder.resolve("data/Odd");
    Files.writeString(odd.resolve("e\u0301"), "an accent of its own");
    Files.writeString(odd.resolve("\u00e9"), "one letter");
    roof.folder("POST", "/scan", "Odd", "{}");
    await60(() -> !roof.get("/folders").at("/folders/0/troubles").isEmpty());
    assertThat(roof.get("/folders").at("/folders/0/troubles/0/reason").asText())
        .contains("accents");
    await60(() -> roof.syncthing().status().health().state() == Health.State.FAILING);
    assertThat(roof.syncthing().status().health().evidence()).isEqualTo("a folder has an error");
    roof.folder("DELETE", "", "Odd", "{}");
  }

  @Test
  void aFolderWhoseDiskWasAwayGoesOnWhenItIsBack() throws Exception {
    roof.post("/folders", "{'label': 'Choir'}");
    Path choir = roof.folder.resolve("data/Choir");
    Path away = roof.folder.resolve("away");
    Files.move(choir, away);
    assertThatThrownBy(() -> roof.folder("POST", "/scan", "Choir", "{}"))
        .isInstanceOf(ServiceException.class);
    await60(() -> Reported.issues(roof.syncthing()).toString().contains("Choir"));

    Files.move(away, choir);

    await60(() -> Reported.issues(roof.syncthing()).isEmpty());
    roof.folder("DELETE", "", "Choir", "{}");
  }

  @Test
  void ofTwoCopiesOneIsKeptAndTheOtherIsAnOldVersion() throws Exception {
    roof.post("/folders", "{'label': 'Plans'}");
    Path file = Files.writeString(roof.folder.resolve("data/Plans/a.txt"), "mine");
    String copy = "a.sync-conflict-20261124-120000-ABCDEFG.txt";
    Files.writeString(file.resolveSibling(copy), "theirs");
    String choice = "{'copy': '%s', 'keep': 'copy'}";
    for (String bad : List.of("a.txt", "../" + copy, "/etc/" + copy)) {
      assertThatThrownBy(() -> roof.folder("POST", "/conflicts", "Plans", choice.formatted(bad)))
          .hasMessageContaining("no such conflict copy");
    }
    roof.folder("POST", "/conflicts", "Plans", choice.formatted(copy));
    assertThat(file).hasContent("theirs");
    assertThat(file.resolveSibling(copy)).doesNotExist();

    JsonNode old = roof.folder("GET", "/versions", "Plans", "{}").at("/files/0");
    assertThat(old.path("file").asText()).isEqualTo("a.txt");
    String version = old.at("/versions/0/version").asText();
    roof.folder(
        "POST", "/versions", "Plans", "{'file': 'a.txt', 'version': '%s'}".formatted(version));
    assertThat(file).hasContent("mine");
    roof.folder("DELETE", "", "Plans", "{}");
  }

  @Test
  void whoNamesALabelAsWellChoosesTheFoldersId() throws Exception {
    String body = "{'node': 'cellar', 'folder': 'minutes', 'label': 'Our minutes'}";
    assertThat(attic.post("/sync", body).path("folder").asText()).isEqualTo("minutes");
    assertThat(attic.post("/sync", body).path("folder").asText()).isEqualTo("minutes");
    assertThat(attic.get("/folders").path("folders"))
        .filteredOn(folder -> folder.path("label").asText().equals("Our minutes"))
        .singleElement()
        .extracting(folder -> folder.path("id").asText())
        .isEqualTo("minutes");
    attic.folder("DELETE", "", "minutes", "{}");
  }

  @Test
  void whatIsNotSignedIsNotPairedWith() {
    assertThatThrownBy(() -> attic.post("/sync", "{'node': 'attic', 'folder': 'music'}"))
        .hasMessageContaining("this is attic itself");
    assertThatThrownBy(() -> attic.post("/sync", "{'node': 'roof', 'folder': 'music'}"))
        .isInstanceOf(ServiceException.class)
        .hasMessageContaining("is not signed");
    assertThatThrownBy(() -> attic.post("/sync", "{'node': 'nobody', 'folder': 'music'}"))
        .hasMessageContaining("announces no Syncthing");
  }

  @Test
  void announcesItsDeviceAndOpensNothingBeyondTheCommunity() throws IOException {
    assertThat(attic.syncthing().status().services().get(0).offer().attributes())
        .containsEntry("node_id", attic.device());
    JsonNode options = attic.syncthing().api().get("/rest/config/options");
    for (String off :
        List.of("globalAnnounceEnabled", "relaysEnabled", "natEnabled", "crashReportingEnabled")) {
      assertThat(options.path(off).asBoolean(true)).as(off).isFalse();
    }
    assertThat(options.path("urAccepted").asInt()).isEqualTo(-1);
    assertThat(options.path("autoUpgradeIntervalH").asInt()).isZero();
    JsonNode gui = attic.syncthing().api().get("/rest/config/gui");
    assertThat(gui.path("address").asText()).startsWith("127.0.0.1:");
  }

  @Test
  void foldersLieWhereTheOwnerAllows() throws Exception {
    for (String path : List.of("/etc", "../out", "/", ".", "a/../../b")) {
      assertThatThrownBy(
              () -> roof.post("/folders", "{'folder': 'x', 'path': '%s'}".formatted(path)))
          .as(path)
          .isInstanceOf(ServiceException.class)
          .hasMessageContaining("must be inside");
    }
    Path data = Files.createDirectories(roof.folder.resolve("data"));
    Files.createSymbolicLink(data.resolve("link"), Path.of("/etc"));
    assertThatThrownBy(() -> roof.post("/folders", "{'folder': 'x', 'path': 'link/x'}"))
        .hasMessageContaining("link that leads to");
    Files.deleteIfExists(Path.of("/etc/x"));
    for (String id : List.of("a/b", "..%2f", "a\\nb", "", "a;b", "x".repeat(65))) {
      assertThatThrownBy(() -> roof.post("/folders", "{'folder': '%s'}".formatted(id)))
          .as(id)
          .isInstanceOf(ServiceException.class);
    }
    assertThat(roof.get("/folders").path("folders")).isEmpty();
  }

  @Test
  void aFolderIsPausedIgnoredAndForgottenWithItsFilesKept() throws Exception {
    roof.post("/folders", "{'folder': 'notes', 'label': 'Notes \\\" <b> & é', 'versions': 2}");
    JsonNode folder = roof.get("/folders").path("folders").get(0);
    assertThat(folder.path("label").asText()).isEqualTo("Notes \" <b> & é");
    Path kept = roof.folder.resolve("data/notes/kept");
    Files.writeString(kept, "kept");
    Files.writeString(
        kept.resolveSibling("a.sync-conflict-20261124-120000-ABCDEFG.txt"), "conflict");
    roof.folder("PUT", "/ignores", "notes", "{'ignore': ['*.tmp', '(?d)cache']}");
    JsonNode ignores = roof.folder("GET", "/ignores", "notes", "{}");
    assertThat(roof.folder("PUT", "/ignores", "notes", ignores.toString())).isEqualTo(ignores);
    assertThat(ignores.path("ignore"))
        .extracting(JsonNode::asText)
        .containsExactly("*.tmp", "(?d)cache");
    assertThat(roof.folder("GET", "/conflicts", "notes", "{}").path("conflicts")).hasSize(1);
    roof.folder("POST", "/pause", "notes", "{}");
    assertThat(roof.get("/folders").at("/folders/0/state").asText()).isEqualTo("paused");
    roof.folder("POST", "/resume", "notes", "{}");
    roof.folder("DELETE", "", "notes", "{}");
    assertThat(roof.get("/folders").path("folders")).isEmpty();
    assertThat(kept).hasContent("kept");
  }

  @Test
  void runsOnWithoutTheAgentAndComesBackAfterItWasKilled() throws Exception {
    long pid = pid(cellar);
    cellar.restartAgent();
    assertThat(pid(cellar)).isEqualTo(pid);
    String device = cellar.device();
    ProcessHandle.of(pid).orElseThrow().destroyForcibly();
    await60(() -> cellar.syncthing().status().metrics().get("restarts_total") == 1.0);
    cellar.awaitReady();
    assertThat(cellar.device()).isEqualTo(device);
  }

  private static long pid(Node node) throws IOException {
    String line = Files.readString(node.folder.resolve("run/syncthing.run"));
    return Long.parseLong(line.split(" ", 2)[0]);
  }

  @Test
  void aTakenPortIsSaidAndTheFormerSettingsRunOn() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      SyncthingSettings before = roof.settings;
      var json = Settings.json(before).put("gui_port", taken.getLocalPort());
      assertThatThrownBy(
              () -> roof.syncthing().reload(Settings.bind(SyncthingSettings.class, json)))
          .isInstanceOf(ServiceException.class)
          .hasMessageContaining("ended");
      roof.awaitReady();
      assertThat(roof.syncthing().status().health().state()).isEqualTo(Health.State.OK);
    }
  }

  @Test
  void aMissingProgramIsNamed() {
    assertThatThrownBy(
            () ->
                Node.start(
                    "none",
                    temp.resolve("none"),
                    CATALOGUE,
                    ", \"program\": \"/nowhere/syncthing\""))
        .isInstanceOf(ServiceException.class)
        .hasMessageContaining("/nowhere/syncthing is not installed. Install it");
  }

  private static int gui(Node node, String password) throws IOException {
    // Later versions show everybody a login form at the root.
    URL page = URI.create("http://127.0.0.1:%d/meta.js".formatted(node.settings.guiPort())).toURL();
    HttpURLConnection connection = (HttpURLConnection) page.openConnection();
    String login = Base64.getEncoder().encodeToString(("cloudy:" + password).getBytes(UTF_8));
    connection.setRequestProperty("Authorization", "Basic " + login);
    return connection.getResponseCode();
  }

  @Test
  void itsOwnPageIsForNobodyUnlessThereIsAPasswordOrADirectory() throws Exception {
    assertThat(gui(attic, "")).isIn(401, 403);
    assertThat(gui(attic, "cloudy")).isIn(401, 403);
    Path file = Files.writeString(temp.resolve("password"), "long enough\n");
    var json = Settings.json(attic.settings).put("gui_password_file", file.toString());
    attic.syncthing().reload(Settings.bind(SyncthingSettings.class, json));
    await60(() -> gui(attic, "long enough") == 200);
    assertThat(gui(attic, "wrong")).isIn(401, 403);

    var asks =
        Settings.bind(SyncthingSettings.class, Settings.json(attic.settings).put("ldap", true));
    assertThatThrownBy(() -> attic.syncthing().reload(asks))
        .hasMessageContaining("this node has no directory");
    attic
        .people()
        .directory(
            new Directory("ldap.example.org:636", Directory.Security.TLS, "uid={user},o=50%"));
    attic.syncthing().reload(asks);
    await60(() -> gui(attic, "long enough") != 200);
    JsonNode ldap = attic.syncthing().api().get("/rest/config/ldap");
    assertThat(ldap.path("bindDN").asText()).isEqualTo("uid=%s,o=50%%");
    assertThat(ldap.path("transport").asText()).isEqualTo("tls");
    assertThat(ldap.path("insecureSkipVerify").asBoolean()).isFalse();
    attic.syncthing().reload(attic.settings);
  }

  @Test
  void optionsChangeWhileItRuns() throws Exception {
    long pid = pid(attic);
    var json = Settings.json(attic.settings).put("crash_reports", true);
    attic.syncthing().reload(Settings.bind(SyncthingSettings.class, json));
    JsonNode options = attic.syncthing().api().get("/rest/config/options");
    assertThat(options.path("crashReportingEnabled").asBoolean()).isTrue();
    assertThat(pid(attic)).isEqualTo(pid);
    attic.syncthing().reload(attic.settings);
  }

  private static Node own(String name, String settings) throws IOException {
    return Node.start(name, temp.resolve(name), CATALOGUE, settings);
  }

  private static JsonNode option(Node node, String name) {
    return node.syncthing().api().get("/rest/config/options").path(name);
  }

  @Test
  void theRateIsLimitedAlsoOnPrivateAddressesUntilTheSettingIsRemoved() throws Exception {
    try (Node mast = own("mast", ", \"max_send_kbit\": 820")) {
      assertThat(option(mast, "maxSendKbps").asInt()).isEqualTo(100);
      assertThat(option(mast, "limitBandwidthInLan").asBoolean()).isTrue();

      var json = Settings.json(mast.settings).put("max_send_kbit", 0).put("max_receive_kbit", 1);
      mast.syncthing().reload(Settings.bind(SyncthingSettings.class, json));

      assertThat(option(mast, "maxSendKbps").asInt()).isZero();
      assertThat(option(mast, "maxRecvKbps").asInt()).isEqualTo(1);

      // Syncthing runs on, and the next agent has the first settings.
      mast.restartAgent();

      assertThat(option(mast, "maxSendKbps").asInt()).isEqualTo(100);
      assertThat(option(mast, "maxRecvKbps").asInt()).isZero();
    }
  }

  private static void connect(Node one, Node other) throws Exception {
    one.syncthing().sharing().device(Sharing.device(other.device()), other.name, at(other));
    other.syncthing().sharing().device(Sharing.device(one.device()), one.name, at(one));
    await60(() -> one.get("/devices").at("/devices/0/connected").asBoolean());
  }

  /** Shares the folder "disk" of the first node, and has the other accept it. */
  private static void shareDisk(Node one, Node other, String accept) throws Exception {
    connect(one, other);
    one.syncthing().share("disk", Sharing.device(other.device()));
    await60(() -> !other.get("/pending").path("folders").isEmpty());
    other.post("/pending/accept", accept);
  }

  private static List<String> issuesAfter(Node node, int days) {
    node.ahead(Duration.ofDays(days));
    node.syncthing().look();
    return Reported.issues(node.syncthing()).stream()
        .map(issue -> issue.evidence().toString())
        .toList();
  }

  @Test
  void aDeviceThatHasNotSynchronisedForAWeekIsAnIssue() throws Exception {
    try (Node home = own("home", "");
        Node hut = own("hut", "")) {
      home.post("/folders", "{'folder': 'disk'}");
      shareDisk(home, hut, "{'folder': 'disk'}");
      await60(() -> issuesAfter(home, 30).isEmpty());

      hut.stop();
      await60(() -> !home.get("/devices").at("/devices/0/connected").asBoolean());

      assertThat(issuesAfter(home, 36)).isEmpty();
      home.restartAgent();
      assertThat(issuesAfter(home, 38)).singleElement().asString().contains("hut", " 8 days");
      home.stop();
      home.startAgain();
      assertThat(issuesAfter(home, 38)).singleElement().asString().contains("hut", " 8 days");

      hut.startAgain();
      await60(() -> issuesAfter(home, 38).isEmpty());

      hut.folder("POST", "/pause", "disk", "{}");
      Files.writeString(home.folder.resolve("data/disk/new"), "never fetched");
      home.folder("POST", "/scan", "disk", "{}");
      await60(() -> home.get("/devices").at("/devices/0/bytes_needed/disk").asLong() > 0);
      assertThat(issuesAfter(home, 50)).singleElement().asString().contains("hut");

      home.syncthing().sharing().pause(Sharing.device(hut.device()), true);
      assertThat(issuesAfter(home, 50)).isEmpty();
    }
  }

  @Test
  void whatIsSetInSyncthingItselfSurvives() throws Exception {
    try (Node forge = own("forge", "")) {
      assertThat(option(forge, "reconnectionIntervalS").asInt()).isEqualTo(10);
      forge.post("/sync", "{'node': 'attic', 'folder': 'tools'}");
      SyncthingApi api = forge.syncthing().api();
      String path = "/rest/config/devices/" + attic.device();
      ObjectNode device = api.object(path).put("introducer", true).put("maxSendKbps", 7);
      device.withArrayProperty("addresses").add("tcp://localhost:1");
      api.put(path, device);
      ObjectNode options = api.object("/rest/config/options");
      options.put("reconnectionIntervalS", 30).put("maxRecvKbps", 50);
      options.withArrayProperty("listenAddresses").add("relay://127.0.0.1:1");
      api.put("/rest/config/options", options);

      forge.post("/sync", "{'node': 'attic', 'folder': 'more'}");
      var json = Settings.json(forge.settings).put("max_send_kbit", 100);
      forge.syncthing().reload(Settings.bind(SyncthingSettings.class, json));
      forge.stop();
      forge.startAgain();

      assertThat(option(forge, "reconnectionIntervalS").asInt()).isEqualTo(30);
      assertThat(option(forge, "maxRecvKbps").asInt()).isEqualTo(50);
      assertThat(Resources.texts(option(forge, "listenAddresses")))
          .containsExactlyInAnyOrder(at(forge).get(0), "relay://127.0.0.1:1");
      JsonNode kept = forge.syncthing().api().get(path);
      assertThat(kept.path("introducer").asBoolean()).isTrue();
      assertThat(kept.path("maxSendKbps").asInt()).isEqualTo(7);
      assertThat(Resources.texts(kept.path("addresses"))).contains("tcp://localhost:1");
    }
  }

  @Test
  void theLostAndFoundOfADiskIsLeftAlone() throws Exception {
    // Root could read it.
    for (Path each : List.of(temp, Files.createDirectories(temp.resolve("shed")))) {
      Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    try (Node loft = own("loft", "");
        Node shed = own("shed", ", \"user\": \"nobody\"")) {
      loft.post("/folders", "{'folder': 'disk'}");
      Files.writeString(loft.folder.resolve("data/disk/file"), "file");
      loft.folder("POST", "/scan", "disk", "{}");
      Path disk = Files.createDirectories(shed.folder.resolve("data/disk"));
      new Rights(shed.settings.runUser()).owned(disk);
      Files.createDirectory(
          disk.resolve("lost+found"), PosixFilePermissions.asFileAttribute(Set.of()));

      shareDisk(loft, shed, "{'folder': 'disk', 'path': 'disk'}");

      await60(() -> Files.exists(disk.resolve("file")));
      await60(() -> shed.folder("GET", "/ignores", "disk", "{}").toString().contains("lost+found"));
      await60(() -> shed.get("/folders").at("/folders/0/errors").asInt(1) == 0);

      shed.folder("PUT", "/ignores", "disk", "{'ignore': ['*.tmp']}");

      await60(() -> shed.folder("GET", "/ignores", "disk", "{}").path("ignore").size() == 2);
      await60(() -> shed.syncthing().status().health().state() == Health.State.OK);
    }
  }

  @Test
  void aFolderThatIsOfferedEncryptedIsKeptEncrypted() throws Exception {
    try (Node owner = own("owner", "");
        Node keeper = own("keeper", "")) {
      owner.post("/folders", "{'folder': 'diary'}");
      Files.writeString(owner.folder.resolve("data/diary/secret"), "secret");
      owner.folder("POST", "/scan", "diary", "{}");
      ObjectNode folder = owner.syncthing().folders().there("diary");
      connect(owner, keeper);
      folder
          .withArrayProperty("devices")
          .addObject()
          .put("deviceID", keeper.device())
          .put("encryptionPassword", "only the owner's");
      owner.syncthing().api().put("/rest/config/folders/diary", folder);
      await60(() -> !keeper.get("/pending").path("folders").isEmpty());

      keeper.post("/pending/accept", "{'folder': 'diary'}");

      assertThat(keeper.get("/folders").at("/folders/0/type").asText())
          .isEqualTo("receiveencrypted");
      Path kept = keeper.folder.resolve("data/diary");
      await60(() -> !Places.files(kept).isEmpty());
      assertThat(Places.files(kept)).allMatch(name -> name.endsWith(".syncthing-enc"));
      assertThatThrownBy(() -> keeper.post("/folders", "{'folder': 'diary', 'type': 'sendonly'}"))
          .hasMessageContaining("encrypted");
    }
  }

  @Test
  void aFolderGoesOneWayUntilItsDeviceIsRemoved() throws Exception {
    try (Node desk = Node.start("desk", temp.resolve("desk"), CATALOGUE, "");
        Node mirror = Node.start("mirror", temp.resolve("mirror"), CATALOGUE, "")) {
      desk.post("/folders", "{'folder': 'disk', 'type': 'sendonly'}");
      Path original = Files.writeString(desk.folder.resolve("data/disk/a"), "original");
      desk.folder("POST", "/scan", "disk", "{}");
      shareDisk(desk, mirror, "{'folder': 'disk', 'type': 'receiveonly'}");
      Path replica = mirror.folder.resolve("data/disk/a");
      await60(() -> Files.exists(replica));

      Files.writeString(replica, "changed");
      mirror.folder("POST", "/scan", "disk", "{}");

      SyncthingApi api = mirror.syncthing().api();
      await60(() -> api.get("/rest/db/localchanged?folder=disk").path("files").size() == 1);
      assertThat(desk.get("/folders").at("/folders/0/type").asText()).isEqualTo("sendonly");

      desk.call("DELETE", "/devices", "/devices/{device}", Map.of("device", mirror.device()), "{}");

      await60(() -> !mirror.get("/devices").at("/devices/0/connected").asBoolean());
      assertThat(desk.get("/devices").path("devices")).isEmpty();
      assertThat(desk.get("/folders").toString()).doesNotContain(mirror.device());
      assertThat(original).hasContent("original");
      assertThat(replica).hasContent("changed");
    }
  }

  @Test
  @BreaksSubject(Subject.Kind.FOLDER)
  @StopsProbe(Subject.Kind.FOLDER)
  void aFolderIsOkOnlyWhileItIsSeenToRun() throws Exception {
    try (Node shed = own("shed", "")) {
      Syncthing sync = shed.syncthing();
      shed.post("/folders", "{'folder': 'kept'}");
      shed.post("/folders", "{'folder': 'lost'}");
      await60(
          () -> sync.look().folders().values().stream().allMatch(it -> it.state().equals("idle")));
      assertThat(Reported.state(sync, "folder lost")).contains(Health.State.OK);

      Files.move(shed.folder.resolve("data/lost/.stfolder"), shed.folder.resolve("marker"));
      sync.probe();

      await60(() -> Reported.issues(sync).stream().anyMatch(it -> it.code().equals("folder-gone")));
      shed.folder("POST", "/pause", "lost", "{}");
      await60(() -> Reported.state(sync, "folder lost").isEmpty());

      sync.close();
      Reported.awaitExpiry(shed.context(), sync, "folder kept");
    }
  }
}
