package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.FakeCommunity;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.SerfEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MembershipLogTest {
  private final List<String> lines = new ArrayList<>();
  private final List<Runnable> timers = new ArrayList<>();
  private final MembershipLog log = new MembershipLog(lines::add, timers::add);
  private final Member roof = new FakeCommunity("roof", new Changes()).localMember();

  @Test
  void namesEachJoinLeaveAndFailure() {
    log.add(new SerfEvent.MemberJoined(roof));
    log.add(new SerfEvent.MemberUpdated(roof));
    log.add(new SerfEvent.MemberFailed(roof));
    log.add(new SerfEvent.MemberLeft(roof));
    timers.remove(0).run();

    String who = " node=roof address=" + roof.endpoint();
    assertThat(lines)
        .containsExactly("Member joined" + who, "Member failed" + who, "Member left" + who);
  }

  @Test
  void countsHundredsAndThenNamesThemAgain() {
    for (int i = 0; i < 300; i++) {
      log.add(new SerfEvent.MemberJoined(roof));
      log.add(new SerfEvent.MemberFailed(roof));
    }
    timers.remove(0).run();
    assertThat(lines)
        .hasSize(21)
        .last()
        .isEqualTo("More members changed in 10 s failed=290 joined=290");
    assertThat(timers).isEmpty();

    log.add(new SerfEvent.MemberLeft(roof));
    assertThat(lines).last().asString().startsWith("Member left node=roof");
  }
}
