package community.cloudy.services.syncthing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.Service.Trust;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.Reported;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.TestCatalogue;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two real Syncthings: what one has of a folder when the other takes it, or comes back. */
@Timeout(600)
final class ComingBackIT {
  private final Instant yesterday = Instant.now().minus(Duration.ofDays(1));

  private final TestCatalogue catalogue = new TestCatalogue();

  @TempDir private Path temp;
  private Node attic;
  private Node barn;

  @BeforeEach
  void pair() throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/syncthing")), "needs syncthing");
    attic = Node.start("attic", temp.resolve("attic"), catalogue, "");
    barn = Node.start("barn", temp.resolve("barn"), catalogue, "");
    know(attic, barn);
    know(barn, attic);
    until(() -> barn.get("/devices").at("/devices/0/connected").asBoolean());
  }

  private static void know(Node one, Node other) {
    String address = "tcp://127.0.0.1:" + other.settings.port();
    DeviceId id = Sharing.device(other.device());
    one.syncthing().sharing().device(id, other.name, List.of(address));
    one.syncthing().sharing().connect(id);
  }

  @AfterEach
  void stop() {
    for (Node node : Stream.of(attic, barn).filter(it -> it != null).toList()) {
      node.stop();
      node.close();
    }
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(3)).until(condition);
  }

  private static Path data(Node node, String file) {
    return node.folder.resolve("data").resolve(file);
  }

  private static void write(Node node, String file, String text, Instant when) throws IOException {
    Path path = data(node, file);
    Files.writeString(path, text);
    Files.setLastModifiedTime(path, FileTime.from(when));
    node.folder("POST", "/scan", file.split("/", 2)[0], "{}");
  }

  private static void awaitText(Node node, String file, String text) {
    until(() -> Files.exists(data(node, file)) && Files.readString(data(node, file)).equals(text));
  }

  private void offer(String name) throws Exception {
    attic.post("/folders", "{'label': '%s'}".formatted(name));
    attic.folder("POST", "/share", name, "{'device': '%s'}".formatted(barn.device()));
    until(() -> barn.get("/pending").path("folders").toString().contains(name));
  }

  /** Has attic offer a folder, which barn takes. */
  private void share(String name) throws Exception {
    offer(name);
    barn.post("/pending/accept", "{'folder': '%s'}".formatted(name));
  }

  private static JsonNode folder(Node node) throws IOException {
    return node.get("/folders").at("/folders/0");
  }

  @Test
  void aBoxThatGotAnotherAddressIsFoundThere() throws Exception {
    Sharing sharing = attic.syncthing().sharing();
    DeviceId device = Sharing.device(barn.device());
    barn.syncthing().sharing().device(Sharing.device(attic.device()), "attic", List.of());
    sharing.device(device, "barn", List.of("tcp://127.0.0.9:1", "tcp://localhost:1"));
    sharing.connect(device);
    until(() -> !attic.get("/devices").at("/devices/0/connected").asBoolean());

    catalogue.set(List.of(barn.announced(Trust.PINNED)));

    until(() -> attic.get("/devices").at("/devices/0/connected").asBoolean());
    assertThat(attic.syncthing().look().devices().get(barn.device()).addresses())
        .containsExactly("tcp://127.0.0.1:" + barn.settings.port(), "tcp://localhost:1", "dynamic");
  }

  @Test
  void whoTakesSeveralFoldersIsHeardInAll() throws Exception {
    attic.post("/folders", "{'label': 'waits'}");
    attic.folder("POST", "/share", "waits", "{'device': '%s'}".formatted(barn.device()));
    assertThat(folder(attic).path("silent")).extracting(JsonNode::asText).containsExactly("barn");
    List<String> names = IntStream.range(0, 5).mapToObj(i -> "album" + i).toList();
    for (String name : names) {
      share(name);
    }
    for (String name : names) {
      write(barn, name + "/from-barn", name, Instant.now());
    }
    for (String name : names) {
      awaitText(attic, name + "/from-barn", name);
    }
  }

  /** Returns when attic met barn last, once a later time would be another one. */
  private String metBefore() {
    String time = metAt();
    until(() -> Instant.now().isAfter(Instant.parse(time).plusSeconds(1)));
    return time;
  }

  private String metAt() {
    return attic
        .syncthing()
        .api()
        .get("/rest/system/connections")
        .path("connections")
        .path(barn.device())
        .path("startedAt")
        .asText();
  }

  @Test
  void whoHasToldOfNoFileIsMetAnewByANewAgent() throws Exception {
    offer("empty");
    assertThat(folder(attic).path("silent")).extracting(JsonNode::asText).containsExactly("barn");
    until(() -> attic.syncthing().look().devices().get(barn.device()).connected());
    String before = metBefore();

    attic.restartAgent();

    until(() -> attic.syncthing().look().devices().get(barn.device()).connected());
    until(() -> !metAt().equals(before));
  }

  @Test
  void whoGetsAnotherAddressWaitsForNobodyAtTheOldOne() throws Exception {
    String before = metBefore();

    barn.move(InetAddress.getByName("127.0.0.2"));

    until(() -> !metAt().equals(before));
    until(() -> attic.syncthing().look().devices().get(barn.device()).connected());
  }

  private static void copyTree(Path from, Path to) throws Exception {
    SafeFile.deleteTree(to);
    assertThat(new ProcessBuilder("cp", "-a", from.toString(), to.toString()).start().waitFor())
        .isZero();
  }

  @Test
  void aFileIsHeardOfThoughAPowerCutTookTheEndOfTheIndex() throws Exception {
    share("photos");
    write(barn, "photos/first.txt", "first", yesterday);
    awaitText(attic, "photos/first.txt", "first");
    copyTree(barn.folder.resolve("home"), temp.resolve("on-the-disk"));
    write(barn, "photos/second.txt", "second", yesterday);
    awaitText(attic, "photos/second.txt", "second");
    attic.stop();
    barn.stop();
    copyTree(temp.resolve("on-the-disk"), barn.folder.resolve("home"));
    // So the next file gets the number of one that attic knows.
    Files.delete(data(barn, "photos/second.txt"));

    barn.startAgain();
    write(barn, "photos/third.txt", "third", yesterday);
    attic.startAgain();

    awaitText(attic, "photos/third.txt", "third");
    awaitText(barn, "photos/second.txt", "second");
  }

  /** Leaves barn with its settings and other files, as a new box with an old copy has them. */
  private void lose(Path copy) throws IOException {
    barn.stop();
    try (Stream<Path> home = Files.list(barn.folder.resolve("home"))) {
      for (Path index : home.filter(it -> it.toString().contains("/index-")).toList()) {
        SafeFile.deleteTree(index);
      }
    }
    SafeFile.deleteTree(data(barn, "photos"));
    Files.move(copy, data(barn, "photos"));
  }

  private Path copied(String... files) throws IOException {
    Path copy = Files.createDirectories(temp.resolve("usb"));
    for (String file : files) {
      Files.copy(
          data(barn, "photos/" + file), copy.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
    }
    return copy;
  }

  @Test
  void anOldCopyReplacesNothingAndWhatIsNewIsSent() throws Exception {
    share("photos");
    write(barn, "photos/letter.txt", "first", yesterday);
    write(barn, "photos/plan.txt", "old plan", yesterday);
    write(barn, "photos/same.txt", "same", yesterday);
    awaitText(attic, "photos/same.txt", "same");
    Path copy = copied("letter.txt", "plan.txt", "same.txt");
    write(barn, "photos/letter.txt", "second", yesterday.plusSeconds(60));
    write(barn, "photos/plan.txt", "new plan", yesterday.plusSeconds(60));
    awaitText(attic, "photos/letter.txt", "second");
    awaitText(attic, "photos/plan.txt", "new plan");
    lose(copy);
    attic.stop();

    barn.startAgain();
    assertThat(folder(barn).path("receives_first").asBoolean()).isTrue();
    write(barn, "photos/plan.txt", "old plan, changed", Instant.now());
    write(barn, "photos/only-here.txt", "only here", yesterday);
    attic.startAgain();

    awaitText(barn, "photos/letter.txt", "second");
    awaitText(attic, "photos/only-here.txt", "only here");
    awaitText(attic, "photos/plan.txt", "old plan, changed");
    assertThat(data(attic, "photos/letter.txt")).hasContent("second");
    assertThat(folder(barn).path("type").asText()).isEqualTo("sendreceive");
    assertThat(folder(barn).path("receives_first").asBoolean()).isFalse();
    List<String> conflicts = Conflicts.in(data(barn, "photos").toString());
    assertThat(conflicts).singleElement().asString().startsWith("plan.sync-conflict-");
    assertThat(data(barn, "photos/" + conflicts.get(0))).hasContent("new plan");
    assertThat(barn.folder("GET", "/versions", "photos", "{}").toString()).contains("letter.txt");
  }

  @Test
  void aFolderThatOnlySendsIsThatAgainAndAnOwnerNeedNotWait() throws Exception {
    share("photos");
    write(barn, "photos/letter.txt", "first", yesterday);
    awaitText(attic, "photos/letter.txt", "first");
    barn.syncthing()
        .folders()
        .set(
            folder(barn).path("id").asText(),
            new Folders.Wanted(
                Optional.empty(), Optional.empty(), Optional.of("sendonly"), Optional.empty()));
    lose(copied("letter.txt"));
    attic.stop();

    barn.startAgain();
    assertThat(folder(barn).path("type").asText()).isEqualTo("receiveonly");
    barn.folder("POST", "/resume", "photos", "{}");
    assertThat(folder(barn).path("type").asText()).isEqualTo("sendonly");
    assertThat(folder(barn).path("receives_first").asBoolean()).isFalse();
    attic.startAgain();
  }

  @Test
  void anEmptyConfigurationLosesNoFolder() throws Exception {
    share("choir");
    barn.stop();
    Files.writeString(barn.folder.resolve("home/config.xml"), "");

    barn.startAgain();

    assertThat(folder(barn).path("label").asText()).isEqualTo("choir");
    assertThat(Reported.issues(barn.syncthing()))
        .extracting(Issue::code)
        .containsExactly("input-stale");

    barn.stop();
    Files.writeString(barn.folder.resolve("home/config.xml"), "");
    Files.delete(barn.folder.resolve("home/config.xml.last-good"));
    barn.startAgain();
    assertThat(Reported.issues(barn.syncthing()))
        .extracting(Issue::code)
        .containsExactly("sync-config-lost");
  }

  @Test
  void aFolderOnANewDiskIsNamedAndFetchedAgain() throws Exception {
    share("choir");
    write(barn, "choir/song", "la", yesterday);
    awaitText(attic, "choir/song", "la");
    assertThatThrownBy(() -> barn.folder("POST", "/resume", "choir", "{'fetch': true}"))
        .hasMessageContaining("only if it is empty");
    Files.move(data(barn, "choir"), temp.resolve("old-disk"));
    Files.createDirectories(data(barn, "choir"));
    assertThatThrownBy(() -> barn.folder("POST", "/scan", "choir", "{}"))
        .isInstanceOf(ServiceException.class);
    until(() -> !Reported.issues(barn.syncthing()).isEmpty());
    assertThat(Reported.issues(barn.syncthing()))
        .singleElement()
        .asString()
        .contains("choir", "--fetch");

    barn.folder("POST", "/resume", "choir", "{'fetch': true}");

    awaitText(barn, "choir/song", "la");
    until(() -> Reported.issues(barn.syncthing()).isEmpty());
    write(barn, "choir/new", "do", yesterday);
    awaitText(attic, "choir/new", "do");
    assertThat(data(attic, "choir/song")).hasContent("la");
  }
}
