package community.cloudy.gossip.discovery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.catalogue.Village.House;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * One node among 120 members with 100 services each. The lower a number, the nearer the address.
 */
final class RetentionTest {
  private static final int EACH = 100;

  private final Village village = new Village();
  private final List<House> others = new ArrayList<>();
  private House home;

  @BeforeEach
  void overflow() {
    village.signs = false;
    Dads.Settings usual = Village.config();
    Dads.Settings quiet =
        new Dads.Settings(usual.ttlSeconds(), usual.exchangeInterval(), true, false, true);
    home = village.add(new TestNode("home"), quiet, Set.of());
    home.tags.put(Dads.ZONE_TAG, "Osona");
    home.hearOf(home, MemberStatus.ALIVE);
    for (int i = 0; i < 120; i++) {
      House other = village.add(new TestNode("n" + i), quiet, Set.of());
      other.isPassive = true;
      other.tags.put(Dads.ZONE_TAG, i == 119 ? " osona" : "z" + i);
      others.add(other);
    }
    others.get(98).dads.announce("radio", TestNode.offer("radio", Map.of()));
    for (House other : others) {
      for (int s = 0; s < EACH; s++) {
        other.dads.announce("s" + s, TestNode.offer("Cançó " + s + " of " + other.identity.name()));
      }
      village.passSeconds(1);
    }
    village.passSeconds(320);
  }

  private int stored(int node) {
    return home.dads.knownOfNode("n" + node).size();
  }

  @Test
  void keepsItsZoneTheNearestAndEachTypeAndCountsTheRest() {
    assertThat(List.of(stored(0), stored(70), stored(119))).containsOnly(EACH);
    assertThat(List.of(stored(95), stored(118))).containsOnly(0);
    assertThat(home.dads.knownOfTypes(Set.of("radio"))).hasSize(1);
    assertThat(home.metric("distant_nodes")).isEqualTo(120 - home.metric("services") / EACH);
    assertThat(home.metric("distant_nodes_in_zone")).isZero();
  }

  @Test
  void keepsAgreedNodesAndThoseWithAShortRoundTrip() {
    home.dads.retention().require("agreements", Set.of("n117"));
    home.dads
        .retention()
        .connect(node -> Optional.of(Duration.ofMillis(node.equals("n116") ? 2 : 90)), node -> {});
    village.passSeconds(320);
    assertThat(List.of(stored(116), stored(117))).containsOnly(EACH);
  }

  @Test
  void findsDistantServicesByNodeAndByWords() {
    var byNode = home.dads.lookup().node("n110");
    var byWords = home.dads.lookup().search(List.of("Website"), List.of("CANÇÓ 7 of n111"));
    village.cutOff(others.get(112));
    var unreachable = home.dads.lookup().node("n112");
    village.passMillis(100);
    assertThat(List.of(byNode, byWords, unreachable)).allMatch(CompletableFuture::isDone);
    assertThat(List.of(stored(110), stored(111), stored(112))).containsExactly(EACH, 1, 0);
    assertThat(home.dads.retention().missing(List.of("n0", "n110", "n112")))
        .containsExactly("n112");
    assertThat(home.dads.retention().missing(List.of())).contains("n118").doesNotContain("n0");

    assertThat(findsAll("7 of n113")).isTrue();
    village.cutOff(others.get(114));
    assertThat(findsAll("7 of n115")).as("a zone is silent").isFalse();
  }

  @Test
  void knowsWhenALimitHasCutASearch() {
    assertThat(findsAll("of n113")).as("more matches than an answer takes").isFalse();
    for (int i = 0; i < 15; i++) {
      assertThat(findsAll("nothing " + i)).isTrue();
    }
    assertThat(findsAll("7 of n115")).as("the 17th in a minute").isFalse();
    village.passSeconds(60);
    assertThat(findsAll("7 of n115")).isTrue();
    assertThat(findsAll("ó 7 of")).as("more nodes than a search takes").isFalse();
  }

  private boolean findsAll(String words) {
    var search = home.dads.lookup().search(List.of(), List.of(words));
    village.passMillis(100);
    assertThat(search).isDone();
    return home.dads.lookup().foundAll(List.of(), List.of(words));
  }

  @Test
  void relaysDistantNewsOnceAndStoresOnlyWhatConcernsIt() {
    long sent = home.newsSent;
    House far = others.get(110);
    Bytes news = far.identity.signed("more", 500, TestNode.offer("More")).encoded();
    home.hear(far, news);
    home.hear(far, news);
    assertThat(home.newsSent).isEqualTo(sent + 1);
    assertThat(stored(110)).isZero();

    others.get(111).dads.announce(Statements.KEYS, TestNode.offer(Statements.KEYS, Map.of()));
    others.get(112).dads.announce("for", TestNode.offer("standin-for", Map.of("guests", "no")));
    others
        .get(113)
        .dads
        .announce(
            "watch-1", TestNode.offer("watch-request", Map.of("guests", "no", "watcher", "home")));
    others.get(114).dads.announce("tv", TestNode.offer("tv", Map.of()));
    village.passSeconds(10);
    assertThat(List.of(stored(111), stored(112), stored(113), stored(114)))
        .containsExactly(1, 1, EACH + 1, EACH + 1);
  }

  @Test
  void catchesUpAfterACutAndStoresEverybodyOnceAllFit() {
    village.cutOff(home);
    others.get(3).dads.withdraw("s0");
    village.passSeconds(10);
    village.reconnect(home);
    village.passSeconds(10);
    assertThat(stored(3)).isEqualTo(EACH - 1);

    for (House other : others.subList(0, 80)) {
      for (int s = 0; s < EACH / 2; s++) {
        other.dads.withdraw("s" + s);
      }
    }
    village.passSeconds(300);
    assertThat(home.metric("distant_nodes")).isZero();
  }
}
