package community.cloudy.gossip.discovery.witness;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Seen;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.health.Check;
import community.cloudy.gossip.discovery.health.CheckPlan;
import community.cloudy.gossip.discovery.witness.Street.Visit;
import community.cloudy.gossip.serf.MemberStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole streets of nodes that look at each other. */
final class WatcherTest {
  private static final ServiceSpec GARDEN = Street.spec("garden", "", 8080);

  private static Street street(int houses) {
    Street street = new Street().grow(houses);
    street.announce("n1", GARDEN);
    street.pass(180);
    return street;
  }

  private static Seen seen(Street street) {
    return street.seen("n1/garden").orElseThrow();
  }

  @Test
  void threeOthersLookATenthAsOftenAsTheOwner() {
    Street street = street(20);
    street.visits.clear();
    street.pass(1000);

    assertThat(seen(street).by()).hasSize(3).doesNotContain("n1");
    assertThat(street.visits)
        .extracting(Visit::from)
        .containsOnly(seen(street).by().toArray(String[]::new));
    assertThat(street.visits).hasSizeBetween(28, 31);
    assertThat(street.said).isEmpty();
  }

  @Test
  void nobodyIsSaidToReachItBeforeTheyHaveLooked() {
    Street street = new Street().grow(5);
    street.announce("n1", GARDEN);
    street.pass(100);

    assertThat(street.seen("n1/garden")).isEmpty();
  }

  /** Whatever part of their rounds the witnesses are in. */
  @ParameterizedTest
  @ValueSource(ints = {0, 9, 17, 25, 33, 41, 58, 66, 74, 83, 91, 99})
  void whatOnlyItsOwnerReachesIsKnownWithinAMinute(int later) {
    Street street = street(20);
    street.pass(later);
    assertThat(seen(street).isOutOfReach()).isFalse();

    street.reaches = (from, to) -> !to.equals("n1");
    street.pass(59);
    assertThat(seen(street).isOutOfReach()).isTrue();

    street.reaches = (from, to) -> true;
    street.pass(59);
    assertThat(seen(street).isOutOfReach()).isFalse();
  }

  @Test
  void oneBadPathIsNamedAndTurnsNothingRed() {
    Street street = street(20);
    String valley = seen(street).by().get(1);
    street.reaches = (from, to) -> !from.equals(valley);
    street.pass(200);

    assertThat(seen(street).notBy()).containsExactly(valley);
    assertThat(seen(street).text()).isEqualTo("reached by 2 of 3 neighbours, not by " + valley);
    assertThat(seen(street).isOutOfReach()).isFalse();
  }

  /** What the others see decides, whether the liar hides a fault or invents one. */
  @Test
  void oneLiarChangesNothing() {
    SplittableRandom random = new SplittableRandom(7);
    for (int i = 0; i < 100; i++) {
      Street street = street(4 + random.nextInt(30));
      boolean works = random.nextBoolean();
      street.reaches = (from, to) -> works;
      street.pass(200);
      List<String> all =
          street.houses.get(0).watcher.witnesses().of("n1").stream()
              .map(Witnesses.Place::node)
              .toList();
      String liar = all.get(random.nextInt(all.size()));
      Set<String> everything =
          street.announced.values().stream()
              .map(known -> known.announcement())
              .map(said -> Statement.reference(said.key(), said.id()))
              .collect(Collectors.toSet());
      street.hear(liar, works ? everything : Set.of());
      street.pass(20);

      assertThat(all).hasSize(3);
      assertThat(seen(street).isOutOfReach()).as("street %d, works %s", i, works).isEqualTo(!works);
    }
  }

  @Test
  void oneLostLookTellsNothing() {
    Street street = street(5);
    String first = seen(street).by().get(0);
    int[] lost = {1};
    street.reaches = (from, to) -> !from.equals(first) || lost[0]-- <= 0;
    street.pass(300);

    assertThat(lost[0]).isNegative();
    assertThat(street.said).isEmpty();
  }

  /** Nobody is flooded by what somebody announces. */
  @Test
  void anAddressIsSentOneRequestASecondByEachOfThree() {
    Street street = new Street().grow(30);
    CheckPlan often =
        new CheckPlan(new Check.Tcp(), Duration.ofSeconds(1), Duration.ofSeconds(1), 1, 1);
    for (int i = 0; i < 200; i++) {
      ServiceSpec one = Street.spec("s" + i, "", 1000 + i);
      street.announce("n1", new ServiceSpec(one.id(), one.offer(), Optional.of(often)));
    }
    street.reaches = (from, to) -> false;
    street.pass(600);

    assertThat(street.visits).extracting(Visit::from).hasSizeGreaterThan(1000);
    assertThat(street.visits.stream().map(Visit::from).distinct()).hasSize(3);
    for (String from : street.visits.stream().map(Visit::from).collect(Collectors.toSet())) {
      List<Visit> all = street.visits.stream().filter(v -> v.from().equals(from)).toList();
      for (int i = 1; i < all.size(); i++) {
        assertThat(all.get(i).at() - all.get(i - 1).at())
            .isGreaterThanOrEqualTo(SECONDS.toNanos(1));
      }
      assertThat(all.stream().map(Visit::port).distinct()).as("each has its turn").hasSize(200);
    }
  }

  @Test
  void oneNodeSendsTenRequestsASecondAtMost() {
    Street street = new Street().grow(40);
    Street.House busy = street.add("busy", 10, 99, 0, 1);
    street.houses.stream()
        .filter(house -> house != busy)
        .forEach(
            house -> {
              for (int i = 0; i < 30; i++) {
                street.announce(house.name, Street.spec("s" + i, "", 1000 + i));
              }
            });
    street.pass(300);

    long before = -SECONDS.toNanos(1);
    for (Visit visit : street.visits) {
      if (visit.from().equals("busy")) {
        assertThat(visit.at() - before).isGreaterThanOrEqualTo(MILLISECONDS.toNanos(100));
        before = visit.at();
      }
    }
    assertThat(before).isPositive();
  }

  @Test
  void nobodyIsSentWhereTheNodeIsNot() {
    Street street = new Street().grow(5);
    street.announce("n1", Street.spec("elsewhere", "192.168.1.1", 80));
    street.announce("n1", Street.spec("name", "intranet.example", 80));
    ServiceSpec pushed = Street.spec("pushed", "", 81);
    street.announce(
        "n1",
        new ServiceSpec("pushed", pushed.offer(), Optional.of(CheckPlan.of(new Check.Pushed()))));
    street.announce("n1", new ServiceSpec("unchecked", pushed.offer(), Optional.empty()));
    street.announce("n1", Street.spec("broken", "", 82), Health.State.FAILING);
    street.pass(600);

    assertThat(street.visits).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "127, 0, 0, 1",
    "0, 0, 0, 0",
    "169, 254, 169, 254",
    "224, 0, 0, 1",
    "255, 255, 255, 255",
    "100, 100, 100, 200",
    "168, 63, 129, 16",
    "192, 0, 0, 192"
  })
  void nobodyIsSentToAddressesThatAreNoMembers(int a, int b, int c, int d) {
    Street street = new Street().grow(5);
    street.add("liar", a, b, c, d);
    street.add("mapped", 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255, a, b, c, d);
    street.announce("liar", Street.spec("trap", "", 80));
    street.announce("mapped", Street.spec("trap", "", 80));
    street.pass(600);

    assertThat(street.visits).isEmpty();
  }

  @Test
  void aNodeThatIsGoneIsNeitherVisitedNorHeard() {
    Street street = street(6);
    String gone = seen(street).by().get(0);
    for (Street.House house : street.houses) {
      for (Street.House other : street.houses) {
        if (other.name.equals(gone)) {
          house.watcher.member(Street.member(other, MemberStatus.FAILED), false);
        }
      }
    }
    street.pass(200);

    assertThat(seen(street).by()).hasSize(3).doesNotContain(gone);
  }

  @Test
  void aRestartedNodeStandsByWhatItSaid() {
    Street street = street(5);
    String valley = seen(street).by().get(0);
    street.reaches = (from, to) -> !from.equals(valley);
    street.pass(200);
    Set<String> before = street.said.get(valley);

    Street.House again =
        street.houses.stream().filter(house -> house.name.equals(valley)).findFirst().orElseThrow();
    again.watcher.stop();
    street.houses.remove(again);
    Street.House fresh = street.new House(valley, again.endpoint);
    fresh.watcher.resume(before);
    street.houses.add(fresh);
    street.houses.forEach(
        other -> fresh.watcher.member(Street.member(other, MemberStatus.ALIVE), false));
    street.pass(20);
    assertThat(street.said.get(valley)).isEqualTo(before).hasSize(1);

    street.reaches = (from, to) -> true;
    street.pass(200);
    assertThat(street.said.get(valley)).isEmpty();
  }

  @Test
  void aWitnessThatMakesNoProbeHasNoOpinion() {
    Street street = street(20);
    List<String> witnesses = seen(street).by();

    street.declining.addAll(witnesses.subList(0, 2));
    street.pass(200);
    assertThat(seen(street)).isEqualTo(new Seen(witnesses.subList(2, 3), List.of()));

    street.declining.addAll(witnesses);
    street.pass(200);
    assertThat(street.seen("n1/garden")).isEmpty();

    street.declining.clear();
    street.pass(200);
    assertThat(seen(street).by()).isEqualTo(witnesses);
    assertThat(street.said.values()).allMatch(Set::isEmpty);
  }
}
