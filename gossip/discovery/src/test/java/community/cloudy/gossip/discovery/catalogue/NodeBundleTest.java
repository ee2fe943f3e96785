package community.cloudy.gossip.discovery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.catalogue.Village.House;
import community.cloudy.gossip.serf.wire.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class NodeBundleTest {
  private static final Offer TALLY = TestNode.offer("tally", Map.of("pages", "no"));
  private static final Offer WATCH = TestNode.offer("watch", Map.of("guests", "no"));

  private final Village village = new Village();
  private final House attic = village.add("attic");
  private final House barn = village.add("barn");

  @BeforeEach
  void announce() {
    attic.dads.announce("tally", TALLY);
    attic.dads.announce("watch", WATCH);
    village.passSeconds(1);
    passWithoutGap();
  }

  private void passWithoutGap() {
    for (int second = 0; second < 40; second++) {
      assertThat(barn.dads.knownOfTypes(Set.of("tally", "watch"))).hasSize(2);
      village.passSeconds(1);
    }
  }

  private static List<String> records(House house) {
    return house.dads.stored().stream()
        .map(it -> SignedAnnouncement.known(it.encoded()))
        .filter(it -> !it.isWithdrawn())
        .map(Announcement::id)
        .toList();
  }

  @Test
  void bookkeepingTravelsInOneRecordAndCountsAsNoService() {
    assertThat(records(barn)).containsExactly("cloudy-node");
    assertThat(barn.offerOf("attic", "watch")).isEqualTo(WATCH);
    assertThat(barn.metric("services")).isZero();
  }

  @Test
  void aPersonsServiceOfTheSameTypeStaysAService() {
    attic.dads.announce("photos", TestNode.offer("images", Map.of()));
    village.passSeconds(30);
    assertThat(records(barn)).containsExactly("cloudy-node", "photos");
    assertThat(barn.metric("services")).isOne();
  }

  @Test
  void aServiceWithTheBundlesIdGivesEachPartItsOwnRecord() {
    attic.dads.announce("cloudy-node", TestNode.offer("Garden"));
    attic.dads.announce("tally", TestNode.offer("tally", Map.of("pages", "no", "month", "1")));
    passWithoutGap();
    assertThat(records(barn)).containsExactly("cloudy-node", "tally", "watch");
    assertThat(barn.offerOf("attic", "cloudy-node")).isEqualTo(TestNode.offer("Garden"));
  }

  @Test
  void storedRecordsOfTheirOwnGiveWayToTheBundle() {
    House shed = village.add("shed");
    Bytes stored = shed.identity.signed("tally", 1, TALLY).encoded();
    for (House house : List.of(shed, barn)) {
      house.dads.restore(new Dads.Stored(stored, 1000));
    }
    shed.dads.announce("tally", TALLY);
    for (int second = 0; second < 40; second++) {
      assertThat(barn.services()).containsOnlyOnce("shed/tally");
      village.passSeconds(1);
    }
    assertThat(records(barn)).containsExactly("cloudy-node", "cloudy-node");
  }

  @Test
  void aPartThatOutgrowsTheBundleTravelsAlone() {
    Offer large =
        TestNode.offer("watch", Map.of("guests", "no", "a", "a".repeat(250), "b", "b".repeat(250)));
    attic.dads.announce("tally", TestNode.offer("tally", large.attributes()));
    attic.dads.announce("watch", large);
    passWithoutGap();
    assertThat(records(barn)).containsExactly("cloudy-node", "watch");
    assertThat(barn.offerOf("attic", "watch")).isEqualTo(large);
  }

  @Test
  void partsAreWithdrawnAndTheLastTakesTheBundleAlong() {
    attic.dads.withdraw("watch");
    village.passSeconds(1);
    assertThat(barn.services()).containsExactly("attic/tally");
    attic.dads.withdraw("tally");
    village.passSeconds(1);
    assertThat(records(barn)).isEmpty();
  }

  @Test
  void theBundleIsRepeatedBeforeItLapses() {
    village.passSeconds(Village.config().ttlSeconds() + 100L);
    assertThat(barn.services()).containsExactly("attic/tally", "attic/watch");
  }

  @Test
  void aDamagedBundleNeverBreaksAList() {
    Bytes whole = attic.dads.stored().iterator().next().encoded();
    for (int at = 0; at < whole.length(); at++) {
      byte[] damaged = whole.array().clone();
      damaged[at] ^= (byte) 0x81;
      Dads reader = new Village().add(barn.identity, Village.config(), Set.of()).dads;
      reader.restore(new Dads.Stored(Bytes.wrap(damaged), 1000));
      assertThat(reader.known()).allMatch(it -> !it.announcement().isWithdrawn());
    }
  }
}
