package community.cloudy.gossip.serf.simulation;

import static community.cloudy.gossip.serf.simulation.Scenario.LAN;
import static community.cloudy.gossip.serf.simulation.Scenario.SEED;
import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.Profile;
import community.cloudy.gossip.serf.QueryListener;
import community.cloudy.gossip.serf.QueryRequest;
import community.cloudy.gossip.serf.swim.SwimConfig;
import community.cloudy.gossip.serf.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Most communities have some ten nodes, of which many are off. There an epidemic is no help: what
 * one node is not told, nobody else may be left to tell it.
 */
@Tag("every-day")
class SmallCommunitySimulation {
  private static final int RUNS = Integer.getInteger("simulation.runs", 20);
  private static final int LARGEST = 12;

  @BeforeAll
  static void quiet() {
    Scenario.quiet(true);
  }

  @AfterAll
  static void logAgain() {
    Scenario.quiet(false);
  }

  /** Grows a community in which every second node, from the third on, has been off for a while. */
  private static Community halved(long seed, int nodes, SwimConfig config) {
    Community community = new Community(seed, config);
    community.grow(nodes);
    assertThat(community.runUntilAllSee(nodes, 120)).as("seed %d: joined", seed).isNotNegative();
    for (int i = 2; i < nodes; i += 2) {
      community.node(i).crash();
    }
    int alive = nodes - (nodes - 1) / 2;
    assertThat(community.runUntilAllSee(alive, 600)).as("seed %d: half", seed).isNotNegative();
    return community;
  }

  @ParameterizedTest
  @EnumSource(Profile.class)
  void whoLeavesIsNotTakenForDead(Profile profile) {
    List<String> wrong = new ArrayList<>();
    for (int run = 0; run < RUNS; run++) {
      for (int nodes = 4; nodes <= LARGEST; nodes++) {
        long seed = SEED + run;
        Community community = halved(seed, nodes, SwimConfig.of(profile));
        Node leaver = community.node(1);
        leaver.cluster().leave(leaver::crash);
        double seconds = community.runUntil(10, node -> node.statusOf(1) == MemberStatus.LEFT);
        if (seconds < 0) {
          wrong.add("seed " + seed + ", " + nodes + " nodes");
        }
      }
    }
    assertThat(wrong).as("leaves taken for failures, or seen too late").isEmpty();
  }

  @Test
  void aQueryReachesAllWhoAreThere() {
    List<String> wrong = new ArrayList<>();
    for (int run = 0; run < RUNS; run++) {
      for (int nodes = 4; nodes <= LARGEST; nodes++) {
        long seed = SEED + run;
        Community community = halved(seed, nodes, LAN);
        int there = nodes - (nodes - 1) / 2;
        Set<String> answers = ask(community.node(1));
        community.run(10);
        if (answers.size() != there) {
          wrong.add("seed " + seed + ", " + nodes + " nodes: only " + answers);
        }
      }
    }
    assertThat(wrong).as("queries that missed somebody").isEmpty();
  }

  private static Set<String> ask(Node node) {
    Set<String> heard = new HashSet<>();
    QueryRequest request =
        new QueryRequest(
            "uptime",
            Bytes.EMPTY,
            List.of(),
            Map.of(),
            true,
            0,
            Optional.of(Duration.ofSeconds(5)));
    node.cluster()
        .query(
            request,
            new QueryListener() {
              @Override
              public void acknowledged(String from) {
                heard.add(from);
              }

              @Override
              public void answered(String from, Bytes payload) {}

              @Override
              public void finished() {}
            });
    return heard;
  }

  @Test
  void trafficEndsWhenOnlyTheDeadRemain() {
    Community community = new Community(SEED, LAN);
    community.grow(4);
    community.runUntilAllSee(4, 60);
    for (int i = 1; i < 4; i++) {
      community.node(i).crash();
    }
    assertThat(community.runUntilAllSee(1, 120)).isNotNegative();
    Node last = community.node(0);
    last.cluster().userEvent(Bytes.utf8("alone"), Bytes.EMPTY, false);
    long before = community.network().packets();
    community.run(10);
    long knocks = 10 * 3;
    assertThat(community.network().packets() - before).isLessThanOrEqualTo(knocks);
  }
}
