package community.cloudy.agent.containers;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.FakeServices;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SharedContainersTest {
  @TempDir private Path folder;
  private final FakeServices services = new FakeServices();
  private final ServiceSpec wiki = spec(ServiceSpec.idOf("container", "wiki-web"), "wiki-web");
  private SharedContainers shared;
  private Optional<Message> siteFailure = Optional.empty();

  @BeforeEach
  void announce() {
    shared =
        new SharedContainers(
            services, folder.resolve("unshared"), at -> false, id -> false, id -> siteFailure);
    shared.announce(wiki);
  }

  private static ServiceSpec spec(String id, String container) {
    return ServiceSpec.of(
        id,
        "wiki",
        "Wiki",
        "",
        List.of(new ServiceEndpoint("http", "", 8080, "/")),
        new TreeMap<>(Map.of("container", container)));
  }

  @Test
  void whatAPersonWithdrewStaysSoWhenTheContainerIsSeenAgain() {
    assertThat(shared.unshare(wiki.id())).isTrue();
    shared.push(wiki.id(), new Health(Health.State.OK, "it runs"));
    shared.announce(wiki);

    assertThat(services.own()).isEmpty();
    assertThat(shared.unshared()).containsExactly(wiki);
    assertThat(shared.own()).as("the engine's side need not announce it").containsExactly(wiki);
  }

  @Test
  void aServiceFailsWhileItsSiteDoes() {
    siteFailure = Optional.of(Message.uncoded("status 502"));

    shared.push(wiki.id(), new Health(Health.State.OK, "connected"));

    assertThat(services.report(wiki.id()).orElseThrow().health())
        .isEqualTo(new Health(Health.State.FAILING, "status 502"));
  }

  @Test
  void whatIsSharedAgainIsAnnounced() {
    shared.unshare(wiki.id());

    assertThat(shared.share(wiki.id())).isTrue();

    assertThat(services.own()).containsExactly(wiki);
    assertThat(shared.unshared()).isEmpty();
    assertThat(shared.share(wiki.id())).isFalse();
  }

  @Test
  void remembersAfterARestartAndWhenTheContainerIsMadeAnew() {
    shared.unshare(wiki.id());
    shared.withdraw(wiki.id());

    SharedContainers later =
        new SharedContainers(
            services, folder.resolve("unshared"), at -> false, id -> false, id -> siteFailure);
    later.announce(wiki);

    assertThat(services.own()).isEmpty();
    assertThat(later.unshared()).containsExactly(wiki);
  }

  @Test
  void leavesAloneWhatNoContainerOffers() {
    ServiceSpec page = spec("page", "wiki-web");
    services.announce(page, false);

    assertThat(shared.unshare("page")).isFalse();

    assertThat(services.own()).contains(page);
  }
}
