package community.cloudy.agent.modules;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.FakeCommunity;
import community.cloudy.agent.community.Changes;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Availability;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class HostCatalogueTest {
  private static Service hidden(String node, Service.Trust trust) {
    Offer offer =
        ServiceSpec.of(
                "shop",
                "website",
                "Shop",
                "",
                List.of(new ServiceEndpoint("http", "", 80, "")),
                new TreeMap<>())
            .offer();
    return new Service(
        node, Optional.empty(), "shop", offer, Duration.ZERO, 1, trust, true, false, List.of());
  }

  @Test
  void aNodeThatHasLeftStillHasItsOwnServices() {
    Changes changes = new Changes();
    FakeCommunity community = new FakeCommunity("attic", changes);
    community.services().add(hidden("attic", Service.Trust.OWN));
    community.services().add(hidden("cellar", Service.Trust.PINNED));

    assertThat(new HostCatalogue(community, changes, Runnable::run).services())
        .map(Service::node)
        .containsExactly("attic");
  }

  @Test
  void aLongListIsKeptAndOnlyAChangedNodeIsReadAgain() {
    Changes changes = new Changes();
    FakeCommunity community = new FakeCommunity("attic", changes);
    for (int i = 1000; i < 2000; i++) {
      community.services().add(hidden("n" + i, Service.Trust.OWN));
    }
    HostCatalogue catalogue = new HostCatalogue(community, changes, Runnable::run);
    List<Service> first = catalogue.ofTypes("website");
    assertThat(catalogue.ofTypes("website")).isSameAs(first);

    community.services().clear();
    community.services().add(hidden("n1001a", Service.Trust.OWN));
    changes.signal("n1000");
    changes.signal("n1001a");
    assertThat(catalogue.ofTypes("website"))
        .map(Service::node)
        .hasSize(1000)
        .startsWith("n1001", "n1001a", "n1002");
    assertThat(first.get(0).node()).isEqualTo("n1000");
  }

  @Test
  void theNearestAreFewAndAreRefilledInOrderAsTheyGo() {
    Changes changes = new Changes();
    FakeCommunity community = new FakeCommunity("attic", changes);
    HostCatalogue catalogue = new HostCatalogue(community, changes, Runnable::run);
    for (int first = 100; first < 160; first++) {
      List<String> nodes = IntStream.range(first, 200).mapToObj(it -> "n" + it).toList();
      community.services().clear();
      nodes.forEach(it -> community.services().add(hidden(it, Service.Trust.OWN)));
      changes.signal("n" + (first - 1));
      changes.signal("n199");

      List<String> nearest = catalogue.nearest("website").stream().map(Service::node).toList();

      assertThat(nearest).hasSizeBetween(16, 32).isEqualTo(nodes.subList(0, nearest.size()));
      assertThat(catalogue.withAttribute("website", "signs")).isEmpty();
    }
  }

  @Test
  void oneNodeWithManyServicesDisplacesNoOtherFromTheNearest() {
    Changes changes = new Changes();
    FakeCommunity community = new FakeCommunity("attic", changes);
    for (int i = 0; i < 50; i++) {
      community.services().add(hidden("barn", Service.Trust.OWN));
    }
    community.services().add(hidden("cellar", Service.Trust.OWN));

    assertThat(new HostCatalogue(community, changes, Runnable::run).nearest("website"))
        .map(Service::node)
        .hasSize(51)
        .endsWith("cellar");
  }

  @Test
  void failedNodesDisplaceNoLiveOneFromTheNearest() {
    Changes changes = new Changes();
    FakeCommunity community = new FakeCommunity("attic", changes);
    Service live = hidden("zenith", Service.Trust.OWN);
    for (int i = 0; i < 50; i++) {
      community
          .services()
          .add(
              new Service(
                  "n" + i,
                  live.key(),
                  live.id(),
                  live.offer(),
                  live.age(),
                  1,
                  Service.Trust.PINNED,
                  false,
                  false,
                  live.seen(),
                  List.of(),
                  Availability.NODE_FAILED));
    }
    HostCatalogue catalogue = new HostCatalogue(community, changes, Runnable::run);
    assertThat(catalogue.nearest("website")).isNotEmpty();

    community.services().add(live);
    changes.signal("zenith");

    assertThat(catalogue.nearest("website")).containsExactly(live);
  }
}
