package community.cloudy.services.squid;

import static community.cloudy.services.squid.Announced.FEDERATED;
import static community.cloudy.services.squid.Announced.proxy;
import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.Availability;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.Service.Trust;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.squid.conf.Surroundings.Parent;
import community.cloudy.services.squid.settings.Parents;
import community.cloudy.services.squid.settings.SquidSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

final class NeighboursTest {
  private static final Parent NEAR = new Parent("near", "10.0.0.4", 3128);
  private static final Parent FAR = new Parent("far", "10.0.0.5", 3128);
  private static final Parents ONE = new Parents(1, List.of(), true, false);

  private final TestCatalogue catalogue = new TestCatalogue();
  private final Map<String, Duration> times = new ConcurrentHashMap<>();
  private final Neighbours neighbours =
      new Neighbours(catalogue, Set.of("10.0.0.1"), new Paces(proxy -> times.get(proxy.node())));

  private void announceAll() {
    catalogue.set(
        List.of(
            proxy("own", "10.0.0.9", Trust.OWN, Map.of()),
            proxy("loop", "127.0.0.1", Trust.VERIFIED, Map.of()),
            proxy("here", "10.0.0.1", Trust.VERIFIED, Map.of()),
            proxy("old", "10.0.0.2", Trust.UNVERIFIED, Map.of()),
            proxy("asks", "10.0.0.3", Trust.PINNED, FEDERATED),
            proxy("name", "proxy.example.org", Trust.PINNED, Map.of()),
            proxy("near", NEAR.host(), Trust.PINNED, Map.of()),
            proxy("far", FAR.host(), Trust.VERIFIED, Map.of())));
  }

  private List<Parent> choose(List<Parent> current) {
    return neighbours.choose(ONE, current);
  }

  private void measure(int looks) throws IOException {
    for (int i = 0; i < looks; i++) {
      neighbours.measure(SquidFixture.settings(3128, "{'parents':{'count':1}}"));
    }
  }

  @Test
  void choosesTheNearestItMayTrustAndNeverThisMachine() {
    announceAll();

    assertThat(neighbours.choose(new Parents(3, List.of(), true, false), List.of()))
        .containsExactly(NEAR, FAR);
    assertThat(choose(List.of())).containsExactly(NEAR);
    assertThat(neighbours.choose(new Parents(4, List.of("old", "asks"), true, true), List.of()))
        .extracting(Parent::node)
        .containsExactly("old", "asks");
    assertThat(choose(List.of(FAR))).containsExactly(FAR);

    catalogue.distance("near", Duration.ofMillis(2));
    catalogue.distance("far", Duration.ofMillis(9));
    assertThat(choose(List.of(FAR))).containsExactly(NEAR);
  }

  @Test
  void asksWhoAnswersFastRatherThanWhoIsNear() throws IOException {
    announceAll();
    catalogue.distance("near", Duration.ofMillis(2));
    catalogue.distance("far", Duration.ofMillis(9));
    times.putAll(Map.of("near", Duration.ofMillis(900), "far", Duration.ofMillis(30)));

    measure(2);
    assertThat(choose(List.of(NEAR))).as("seen once each").containsExactly(NEAR);
    measure(4);
    assertThat(choose(List.of(NEAR))).containsExactly(FAR);
    assertThat(neighbours.choose(new Parents(2, List.of(), true, false), List.of(NEAR, FAR)))
        .containsExactly(FAR, NEAR);
  }

  @Test
  void staysThroughTheUpsAndDownsOfARadioLink() throws IOException {
    announceAll();
    Random random = new Random(18);
    List<Parent> current = choose(List.of());
    Set<List<Parent>> seen = new HashSet<>(Set.of(current));
    for (int i = 0; i < 2000; i++) {
      for (String node : List.of("near", "far")) {
        boolean isLost = random.nextInt(100) == 0;
        times.put(node, Duration.ofMillis(isLost ? 3000 : 20 + random.nextInt(15)));
      }
      measure(1);
      current = choose(current);
      seen.add(current);
    }
    assertThat(seen).hasSize(1);
  }

  @Test
  void namesToBrowsersWhereTheirLoginIsGood() throws IOException {
    announceAll();

    assertThat(neighbours.forBrowsers(SquidFixture.settings(3128, "{}")))
        .extracting(Parent::node)
        .containsExactly("asks");
    assertThat(neighbours.forBrowsers(SquidFixture.settings(3128, "{'who':{'login':'none'}}")))
        .containsExactly(NEAR, FAR);
  }

  @Test
  void aFailedNodesProxyIsOnlyALastResort() throws IOException {
    Service it = proxy("near", NEAR.host(), Trust.PINNED, Map.of());
    Service dead =
        new Service(
            "near",
            it.key(),
            it.id(),
            it.offer(),
            it.age(),
            1,
            it.trust(),
            false,
            false,
            it.seen(),
            List.of(),
            Availability.NODE_FAILED);
    SquidSettings open = SquidFixture.settings(3128, "{'who':{'login':'none'}}");

    catalogue.set(List.of(dead, proxy("far", FAR.host(), Trust.PINNED, Map.of())));
    assertThat(choose(List.of(NEAR))).containsExactly(FAR);
    assertThat(neighbours.forBrowsers(open)).containsExactly(FAR);

    catalogue.set(List.of(dead, proxy("own", "10.0.0.9", Trust.OWN, Map.of())));
    assertThat(choose(List.of())).containsExactly(NEAR);
    assertThat(neighbours.forBrowsers(open)).isEmpty();
  }
}
