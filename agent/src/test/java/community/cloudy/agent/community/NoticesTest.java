package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.FakeServices;
import community.cloudy.base.Printable;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class NoticesTest {
  private final FakeServices services = new FakeServices();
  private Instant now = Instant.parse("2026-11-24T10:00:00Z");

  private Notices notices(boolean listedOnly) {
    return new Notices(services, listedOnly, () -> now);
  }

  private void heard(String node, Service.Trust trust, Duration stands) {
    FakeServices other = new FakeServices();
    new Notices(other, false, () -> now).post("from " + node, stands);
    ServiceSpec spec = other.own().get(0);
    services.add(
        new Service(
            node,
            Optional.empty(),
            spec.id(),
            spec.offer(),
            Duration.ZERO,
            1,
            trust,
            false,
            false,
            List.of()));
  }

  @Test
  void oneIsGoneWhenItIsOver() {
    heard("mill", Service.Trust.PINNED, Duration.ofHours(2));
    heard("forever", Service.Trust.PINNED, Duration.ofDays(31));
    notices(false).post("mine", Duration.ofHours(2));
    now = now.plusSeconds(7199);
    notices(false).removeIfOver();
    assertThat(notices(false).all()).extracting(Notices.Notice::text).containsExactly("from mill");
    assertThat(services.own()).hasSize(1);

    now = now.plusSeconds(1);
    notices(false).removeIfOver();
    assertThat(notices(false).all()).isEmpty();
    assertThat(services.own()).isEmpty();
  }

  @Test
  void keepsJoinersAndSendsReleasedNodesTheTextWithoutThem() {
    String text = "می\u200cخواهم 👨\u200d👩\u200d👧";
    notices(false).post(text, Duration.ofHours(1));
    ServiceSpec spec = services.own().get(0);
    services.add(
        new Service(
            "mill",
            Optional.empty(),
            spec.id(),
            spec.offer(),
            Duration.ZERO,
            1,
            Service.Trust.PINNED,
            false,
            false,
            List.of()));

    assertThat(spec.offer().description()).isEqualTo("میخواهم 👨👩👧");
    assertThat(notices(false).all()).extracting(Notices.Notice::text).containsExactly(text);
    assertThat(Printable.joined(text + " a\u200db")).isEqualTo(text + " a\ufffdb");
    assertThat(new JoinedText("abc", "1n999j1j").text()).isEqualTo("a\u200cbc");
    assertThat(new JoinedText("abc", "-1j").text()).isEqualTo("abc");
  }

  @Test
  void whoListsKeysSeesTheirNoticesAlone() {
    for (Service.Trust trust : Service.Trust.values()) {
      heard(trust.name(), trust, Duration.ofHours(1));
    }
    assertThat(notices(false).all())
        .extracting(Notices.Notice::node)
        .containsExactly("OWN", "VERIFIED", "PINNED");
    assertThat(notices(true).all())
        .extracting(Notices.Notice::node)
        .containsExactly("OWN", "VERIFIED");
  }

  @Test
  void fiveAreShownAndTheOwnIsAmongThem() {
    for (int i = 1; i < 9; i++) {
      heard("house" + i, Service.Trust.PINNED, Duration.ofHours(i));
    }
    heard("attic", Service.Trust.OWN, Duration.ofDays(30));
    assertThat(notices(false).all())
        .extracting(Notices.Notice::node)
        .containsExactly("attic", "house1", "house2", "house3", "house4");
  }
}
