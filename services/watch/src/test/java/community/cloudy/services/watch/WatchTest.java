package community.cloudy.services.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.Messenger;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.Seal;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import community.cloudy.services.spi.settings.AlertAddress;
import community.cloudy.services.watch.Watch.State;
import community.cloudy.services.watch.Watch.WatchedNode;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several nodes whose looks the test makes; what they announce reaches the others at once. */
final class WatchTest {
  private static final String ANA = "ana@example.org";

  @TempDir private Path folder;
  private final TestCatalogue catalogue = new TestCatalogue();
  private final Map<String, TestContext> contexts = new TreeMap<>();
  private final Map<String, Watch> alive = new TreeMap<>();
  private final List<String> sent = new ArrayList<>();
  private final List<String> tests = new ArrayList<>();
  private final List<URI> owner = new ArrayList<>();
  private final Set<String> withoutUplink = new HashSet<>();
  private final Set<String> deadRouters = new HashSet<>();
  private final Set<String> off = new HashSet<>();

  @AfterEach
  void end() {
    contexts.values().forEach(TestContext::close);
  }

  private List<String> trace(String address) {
    return Stream.of("10.0.0.1", "10.0.0.2", address)
        .takeWhile(hop -> !deadRouters.contains(hop) && !off.contains(hop))
        .toList();
  }

  private TestContext context(String node) {
    TestContext context =
        new TestContext(node, "watch", folder.resolve(node), RunMode.PROCESS, catalogue);
    context.address(Hosts.address("10.0.1." + (contexts.size() + 1)));
    context.messenger(
        new Messenger() {
          @Override
          public List<URI> owner() {
            return owner;
          }

          @Override
          public void send(URI to, SortedMap<String, String> begun, SortedSet<String> over)
              throws IOException {
            if (withoutUplink.contains(node)) {
              throw new IOException("no route");
            }
            (begun.containsKey("test") ? tests : sent)
                .add(node + " " + to + " " + begun + " " + over);
          }
        });
    return context;
  }

  private static WatchSettings asking(String to, String... watchers) {
    return new WatchSettings(List.of(watchers), List.of(new AlertAddress(to)), false);
  }

  private Watch start(String node, WatchSettings settings) throws IOException {
    Files.createDirectories(folder.resolve(node));
    if (!contexts.containsKey(node)) {
      contexts.put(node, context(node));
    }
    TestContext context = contexts.get(node);
    off.remove(context.address().getHostAddress());
    catalogue.address(node, context.address());
    catalogue.tag(node, "cloudy", "1");
    alive.put(node, new Watch(settings, context, this::trace));
    return alive.get(node);
  }

  private Watch watcher(String node, boolean everybody) throws IOException {
    return start(node, new WatchSettings(List.of(), List.of(), everybody));
  }

  private void kill(String node) {
    alive.remove(node);
    off.add(contexts.get(node).address().getHostAddress());
    catalogue.gone(node);
  }

  private void look(int times) {
    for (int i = 0; i < times; i++) {
      List<Service> services = new ArrayList<>();
      alive.forEach(
          (node, watch) -> watch.status().services().forEach(it -> services.add(heard(node, it))));
      catalogue.set(services);
      alive.values().forEach(Watch::look);
    }
  }

  private Service heard(String node, ServiceSpec spec) {
    return new Service(
        node,
        Optional.of(contexts.get(node).key()),
        spec.id(),
        spec.offer(),
        Duration.ZERO,
        1,
        Service.Trust.PINNED,
        false,
        false,
        List.of());
  }

  private void atticIsWatchedBy(String... watchers) throws IOException {
    for (String watcher : watchers) {
      watcher(watcher, true);
    }
    start("attic", asking(ANA, watchers));
    look(3);
  }

  @Test
  void aNeighboursAlertIsNotSentIntoTheWatchersHome() throws IOException {
    watcher("cellar", true);
    start("attic", asking("http://192.168.1.1/reboot", "cellar"));
    look(3);
    kill("attic");
    look(10);

    assertThat(sent).isEmpty();
    assertThat(tests).isEmpty();
    owner.add(URI.create("http://192.168.1.1/alerts"));
    look(10);
    assertThat(sent).as("the owner's own alerts use that server").isNotEmpty();
  }

  @Test
  void aDeadBoxIsToldOfOnceAndOnceWhenItIsBack() throws IOException {
    atticIsWatchedBy("cellar");
    watcher("mill", false);
    kill("attic");

    look(Vigil.SILENT);
    assertThat(sent)
        .containsExactly(
            "cellar mailto:ana@example.org {attic is silent=cellar has not heard from attic for 6 minutes. The routers on the way to it answer.} []");
    watcher("cellar", true); // It restarts.
    look(50);
    assertThat(sent).hasSize(1);

    start("attic", asking(ANA, "cellar"));
    look(50);
    assertThat(sent).hasSize(2).endsWith("cellar mailto:ana@example.org {} [attic]");
  }

  @Test
  void cutsOfFiveMinutesAreNotToldOf() throws IOException {
    atticIsWatchedBy("cellar");
    for (int cut = 0; cut < 3; cut++) {
      kill("attic");
      look(12); // Five minutes, and one to find each other again.
      start("attic", asking(ANA, "cellar"));
      look(1);
    }
    assertThat(sent).isEmpty();
  }

  @Test
  void aWatcherThatStartsAfterTheBoxDiedStillTells() throws IOException {
    atticIsWatchedBy("cellar");
    kill("attic");
    watcher("cellar", true);
    look(Vigil.SILENT);
    assertThat(sent)
        .singleElement()
        .asString()
        .contains("attic is silent", "has no contact with any other node");
  }

  @Test
  void ofThreeWatchersOneSends() throws IOException {
    atticIsWatchedBy("tower", "cellar", "mill");
    kill("attic");
    look(Vigil.SILENT + 2 * Vigil.TURN);
    kill("tower");
    look(50);
    assertThat(sent).singleElement().asString().startsWith("tower");
  }

  @Test
  void theThirdSendsWithinNineMinutesWhenTheOthersCannot() throws IOException {
    atticIsWatchedBy("tower", "cellar", "mill");
    kill("attic");
    kill("tower");
    withoutUplink.add("cellar");
    look(18);
    assertThat(sent).singleElement().asString().startsWith("mill");
    assertThat(alive.get("cellar").log(5)).singleElement().asString().contains("attic", "no route");

    withoutUplink.clear();
    look(50);
    assertThat(sent).hasSize(1);
  }

  @Test
  void whatWasNotTakenIsSentWhenTheUplinkIsBack() throws IOException {
    atticIsWatchedBy("cellar");
    kill("attic");
    withoutUplink.add("cellar");
    look(40);
    withoutUplink.clear();
    look(Vigil.NEAR);
    assertThat(sent).hasSize(1);
  }

  @Test
  void twelveNodesBehindAMastAreOneMessageThatNamesIt() throws IOException {
    watcher("cellar", true);
    List<String> nodes = IntStream.range(10, 22).mapToObj(i -> "house" + i).toList();
    for (String node : nodes) {
      start(node, asking(ANA, "cellar"));
    }
    look(20);
    deadRouters.add("10.0.0.2");
    for (int i = 0; i < nodes.size(); i++) {
      kill(nodes.get(i));
      look(1); // Gossip misses them one after the other.
    }
    look(50);
    assertThat(sent)
        .singleElement()
        .asString()
        .contains(
            "12 nodes behind 10.0.0.2 are silent",
            "Nothing answers from the router 10.0.0.2 onwards.")
        .contains(nodes);

    for (int i = 0; i < nodes.size(); i++) {
      start(nodes.get(i), asking(ANA, "cellar"));
      look(i % 3 == 2 ? 1 : 0);
    }
    look(50);
    assertThat(sent).hasSize(2).last().asString().endsWith(nodes.toString());
  }

  @Test
  void aBoxThatIsOnWithoutItsAgentIsSaidToBe() throws IOException {
    atticIsWatchedBy("cellar");
    kill("attic");
    off.clear();
    look(Vigil.SILENT);
    assertThat(sent).singleElement().asString().contains("Its address still answers");
  }

  @Test
  void nobodyIsWatchedWithoutAYesOrAfterANo() throws IOException {
    Watch cellar = watcher("cellar", false);
    Watch attic = start("attic", asking(ANA, "cellar", "nowhere"));
    look(3);
    assertThat(cellar.watching().nodes()).containsExactly(new WatchedNode("attic", State.ASKS));
    assertThat(attic.status().health().state()).isEqualTo(Health.State.UNKNOWN);

    cellar.answer("attic", true);
    look(1);
    assertThat(attic.watching().watchers())
        .extracting(Requests.AskedWatcher::answer)
        .containsExactly(Requests.Answer.WATCHES, Requests.Answer.ABSENT);

    assertThat(cellar.answer("attic", false).nodes())
        .containsExactly(new WatchedNode("attic", State.REFUSED));
    look(1);
    kill("attic");
    look(50);
    assertThat(sent).isEmpty();
    assertThatThrownBy(() -> cellar.answer("barn", true)).hasMessageContaining("has not asked");
  }

  @Test
  void whoAsksNoMoreIsWatchedNoMore() throws IOException {
    atticIsWatchedBy("cellar");
    watcher("attic", false);
    look(12);
    kill("attic");
    look(50);
    assertThat(sent).isEmpty();
  }

  @Test
  void aNeighbourCannotHaveTheWatcherCallItself() throws IOException {
    Watch cellar = watcher("cellar", true);
    start("attic", asking("http://127.0.0.1:9/v1/agent/leave", "cellar"));
    look(3);
    kill("attic");
    look(50);
    assertThat(sent).isEmpty();
    assertThat(cellar.log(5)).singleElement().asString().contains("one of this box");
  }

  @Test
  void addressesAreReadByTheirWatcherAlone() throws IOException {
    atticIsWatchedBy("cellar");
    assertThat(alive.get("attic").status().services().toString()).doesNotContain("example.org");
    assertThat(folder.resolve("cellar/wards.json")).content().doesNotContain("example.org");

    Seal seal = Seal.make();
    String sealed = Seal.to(seal.open(), "attic", ANA).orElseThrow();
    assertThat(seal.read("attic", sealed)).contains(ANA);
    assertThat(seal.read("barn", sealed)).isEmpty();
    assertThat(Seal.make().read("attic", sealed)).isEmpty();
    for (int length = 0; length < sealed.length(); length++) {
      assertThat(seal.read("attic", sealed.substring(0, length))).isEmpty();
    }
    assertThat(Seal.to("no key", "attic", ANA)).isEmpty();
  }

  @Test
  void theLimitsFitIntoAnnouncements() throws IOException {
    Watch cellar = watcher("cellar", true);
    String longest = "https://10.0.9.9/" + "a".repeat(Announced.MOST_BYTES - 17);
    for (int i = 0; i <= Announced.MOST_WARDS; i++) {
      start("house" + i, asking(longest, "cellar"));
    }
    look(3);
    assertThat(cellar.status().metrics())
        .containsEntry("watched", 50.0)
        .containsEntry("asking", 1.0);
    assertThatThrownBy(() -> cellar.answer("house9", true)).hasMessageContaining("50 others");
    assertThatThrownBy(() -> start("barn", asking(longest + "a", "cellar")))
        .hasMessageContaining("too long");
  }

  @Test
  void settingsByWhichNobodyWouldBeToldAreRefused() {
    assertThatThrownBy(() -> start("attic", asking(ANA, "attic"))).hasMessageContaining("itself");
    assertThatThrownBy(() -> start("attic", new WatchSettings(List.of("cellar"), List.of(), false)))
        .hasMessageContaining("Give an address");
    assertThatThrownBy(() -> asking(ANA, "a", "b", "c", "d")).hasMessageContaining("three");
  }

  @Test
  void aWatchIsOkOnlyOnceItsTestMessageWasAccepted() throws IOException {
    withoutUplink.add("cellar");
    atticIsWatchedBy("cellar");
    Watch attic = alive.get("attic");
    assertThat(attic.status().health().state()).isEqualTo(Health.State.UNKNOWN);
    assertThat(attic.issues())
        .extracting(it -> it.evidence().code())
        .containsExactly("watch-cannot-alert-you");
    assertThat(alive.get("cellar").issues()).singleElement().asString().contains("no route");

    withoutUplink.clear();
    look(5);
    assertThat(attic.status().health().state()).isEqualTo(Health.State.OK);
    assertThat(attic.issues()).isEmpty();

    atticIsWatchedBy("cellar"); // Both restart.
    assertThat(tests).singleElement().asString().contains(ANA, "cellar watches attic");
  }

  @Test
  void newAlertAddressesAreTestedButCannotFloodAnybody() throws IOException {
    watcher("cellar", true);
    owner.add(URI.create("mailto:" + ANA));
    start("attic", new WatchSettings(List.of("cellar"), List.of(), false));
    for (int i = 0; i < 100; i++) {
      owner.set(0, URI.create("mailto:ana" + i + "@example.org"));
      look(1);
    }
    look(120);
    assertThat(tests).hasSizeLessThan(10).last().asString().contains("ana99@");
  }

  @Test
  void removedAlertAddressesThatWatchersStillUseAreAnIssue() throws IOException {
    watcher("cellar", true);
    owner.add(URI.create("mailto:" + ANA));
    Watch attic = start("attic", new WatchSettings(List.of("cellar"), List.of(), false));
    owner.clear();
    look(3);
    assertThat(attic.issues()).extracting(it -> it.code()).containsExactly("watch-old-addresses");

    owner.add(URI.create("mailto:pere@example.org"));
    look(1);
    assertThat(attic.issues()).isEmpty();
  }
}
