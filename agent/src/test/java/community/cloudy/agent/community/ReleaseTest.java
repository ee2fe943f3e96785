package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.FakeCommunity;
import community.cloudy.gossip.serf.MemberStatus;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ReleaseTest {
  private final FakeCommunity community = new FakeCommunity("self", new Changes());

  private void runs(String node, MemberStatus status, String version) {
    community.set(node, status, Map.of(Release.TAG, version));
  }

  @Test
  void findsTheNewestThatRuns() {
    community.set("without", MemberStatus.ALIVE, Map.of());
    runs("attic", MemberStatus.ALIVE, "0.2.0");
    runs("cellar", MemberStatus.ALIVE, "0.10.0");
    runs("gone", MemberStatus.FAILED, "0.11.0");
    runs("builder", MemberStatus.ALIVE, "0.12.0-SNAPSHOT");
    runs("joker", MemberStatus.ALIVE, "9 <b>");

    assertThat(Release.newerThan("0.1.0-SNAPSHOT", community.members()))
        .contains(new Release("cellar", "0.10.0"));
    assertThat(Release.newerThan("0.10.0", community.members())).isEmpty();
  }

  @Test
  void aReleaseIsNewerThanWhatLedToIt() {
    runs("attic", MemberStatus.ALIVE, "0.1.0");

    assertThat(Release.newerThan("0.1.0-SNAPSHOT", community.members())).isPresent();
    assertThat(Release.newerThan("0.1.0", community.members())).isEmpty();
  }

  @Test
  void versionsGrowWithTheMinuteAndAreCounted() {
    runs("morning", MemberStatus.ALIVE, "2027.01.09.0959");
    runs("later", MemberStatus.ALIVE, "2027.01.09.1000");
    runs("gone", MemberStatus.FAILED, "2027.01.09.1000");
    runs("odd", MemberStatus.ALIVE, "\"}");
    assertThat(Release.newerThan("2026.12.25.2224", community.members()))
        .map(Release::node)
        .contains("later");
    assertThat(Release.count(community.members()))
        .containsEntry("2027.01.09.1000", 1L)
        .containsOnlyKeys("2027.01.09.0959", "2027.01.09.1000", "unknown");
  }
}
