package community.cloudy.agent.modules;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.FakeCommunity;
import community.cloudy.agent.community.Changes;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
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
}
