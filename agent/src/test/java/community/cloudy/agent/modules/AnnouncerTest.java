package community.cloudy.agent.modules;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.FakeServices;
import community.cloudy.agent.community.ServiceIds;
import community.cloudy.agent.config.ModulesConfig.ModuleConfig;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.Status;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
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

  @Test
  void anExitIsAnnouncedAlsoForAServiceWithItsOwnCheck(@TempDir Path folder) {
    FakeServices services = new FakeServices();
    Announcer announcer = new Announcer(services, folder.resolve("announced"));
    ServiceSpec web =
        ServiceSpec.of(
            "web",
            "web",
            "Web",
            "",
            List.of(new ServiceEndpoint("http", "", 80, "")),
            new TreeMap<>());
    Health ended = new Health(Health.State.FAILING, "ended");
    ModuleState state =
        new ModuleState(
            new EchoModule().descriptor(),
            Optional.of(
                new ModuleConfig(
                    true, RunMode.PROCESS, true, new EchoModule.Words("a", List.of()))),
            ModuleState.Phase.RUNNING,
            new Status(ended, List.of(), List.of(web), new TreeMap<>(), new TreeMap<>()),
            Instant.EPOCH,
            List.of(),
            false,
            List.of());
    announcer.update(List.of(state), true);
    services.push("web", new Health(Health.State.OK, "answers"));
    assertThat(announcer.needsChecks(state)).isFalse();

    announcer.exited(state, ended);

    assertThat(services.report("web").orElseThrow().last()).isEqualTo(ended);
    assertThat(announcer.needsChecks(state)).isTrue();
  }
}
