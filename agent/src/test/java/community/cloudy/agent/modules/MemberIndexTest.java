package community.cloudy.agent.modules;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.FakeCommunity;
import community.cloudy.agent.community.Changes;
import community.cloudy.agent.community.Community;
import community.cloudy.gossip.serf.MemberStatus;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberIndexTest {
  private final Changes changes = new Changes();
  private final FakeCommunity community = new FakeCommunity("attic", changes);
  private final List<String> calls = new ArrayList<>();
  private final HostCatalogue catalogue = new HostCatalogue(counted(), changes, Runnable::run);

  private Community counted() {
    return (Community)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Community.class},
            (proxy, method, arguments) -> {
              calls.add(method.getName());
              return method.invoke(community, arguments);
            });
  }

  @Test
  void lookupsDoNotEachWalkTheMembers() {
    community.set("mill", MemberStatus.ALIVE, Map.of());
    for (int i = 0; i < 100; i++) {
      assertThat(catalogue.address("mill")).isPresent();
      assertThat(catalogue.distance("nobody")).isEmpty();
    }

    assertThat(calls).hasSizeLessThan(10);
  }

  @Test
  void aChangeIsSeenAtOnce() {
    community.set("mill", MemberStatus.ALIVE, Map.of());
    assertThat(catalogue.address("mill")).isPresent();

    community.set("mill", MemberStatus.FAILED, Map.of());
    assertThat(catalogue.address("mill")).isEmpty();
  }
}
