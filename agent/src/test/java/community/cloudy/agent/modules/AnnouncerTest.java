package community.cloudy.agent.modules;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.FakeServices;
import community.cloudy.agent.community.ServiceIds;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AnnouncerTest {
  @Test
  void whatWasOfferedBeforeAStartStaysUntilAllModulesHaveSpoken(@TempDir Path folder) {
    FakeServices services = new FakeServices();
    ServiceSpec door =
        ServiceSpec.of(
            "door",
            "door",
            "Door",
            "",
            List.of(new ServiceEndpoint("http", "", 80, "")),
            new TreeMap<>());
    services.announce(door, false);
    new ServiceIds(folder.resolve("announced")).write(Set.of("door"));
    Announcer announcer = new Announcer(services, folder.resolve("announced"));

    announcer.update(List.of(), false);
    assertThat(services.own()).containsExactly(door);

    announcer.update(List.of(), true);
    assertThat(services.own()).isEmpty();
  }
}
