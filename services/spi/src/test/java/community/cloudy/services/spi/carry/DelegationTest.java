package community.cloudy.services.spi.carry;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DelegationTest {
  private static final Delegation PAD = new Delegation("attic", "cellar", List.of("pad"));

  private final TestCatalogue catalogue = new TestCatalogue();
  private TestContext attic;
  private TestContext cellar;
  private TestContext mill;

  @BeforeEach
  void meet(@TempDir Path folder) {
    attic =
        new TestContext(
            "attic", Delegation.MODULE, folder.resolve("a"), RunMode.PROCESS, catalogue);
    cellar =
        new TestContext(
            "cellar", Delegation.MODULE, folder.resolve("c"), RunMode.PROCESS, catalogue);
    mill =
        new TestContext("mill", Delegation.MODULE, folder.resolve("m"), RunMode.PROCESS, catalogue);
    catalogue.key("attic", attic.key());
  }

  @AfterEach
  void part() {
    List.of(attic, cellar, mill).forEach(TestContext::close);
  }

  private static Service said(
      String node, TestContext by, String type, Map<String, String> attributes) {
    Announcement.Offer offer =
        new Announcement.Offer(
            type,
            "x",
            "",
            List.of(new ServiceEndpoint("tcp", "10.0.0.2", 1, "")),
            new TreeMap<>(attributes),
            Health.unchecked());
    return new Service(
        node,
        Optional.of(by.key()),
        type,
        offer,
        Duration.ZERO,
        1,
        Service.Trust.PINNED,
        false,
        false,
        List.of());
  }

  private Map<String, String> permit(Delegation claimed, TestContext signer) {
    byte[] signature = signer.sign(PAD.permit(cellar.key()));
    return claimed.answers(signer.key(), Base64.getEncoder().encodeToString(signature));
  }

  private Service answers() {
    return said("cellar", cellar, Delegation.ANSWERS, permit(PAD, attic));
  }

  private Set<Delegation> among(Service... services) {
    return Delegation.among(List.of(services), catalogue).keySet();
  }

  @Test
  void holdsWhileTheNodeIsSilentAndElseOnlyByItsOwnWord() {
    assertThat(among(answers())).containsExactly(PAD);

    catalogue.address("attic", InetAddress.getLoopbackAddress());

    assertThat(among(answers())).isEmpty();
    assertThat(among(answers(), said("mill", mill, Delegation.AWAY, PAD.away()))).isEmpty();
    assertThat(among(answers(), said("attic", attic, Delegation.AWAY, PAD.away())))
        .containsExactly(PAD);
  }

  @Test
  void aPermitIsGoodForItsNamesItsNodeAndItsKeyAlone() {
    Delegation more = new Delegation("attic", "cellar", List.of("pad", "mail"));
    assertThat(among(said("cellar", cellar, Delegation.ANSWERS, permit(more, attic)))).isEmpty();
    assertThat(among(said("mill", mill, Delegation.ANSWERS, permit(PAD, attic)))).isEmpty();
    assertThat(among(said("cellar", mill, Delegation.ANSWERS, permit(PAD, attic)))).isEmpty();
    assertThat(among(said("cellar", cellar, Delegation.ANSWERS, permit(PAD, cellar)))).isEmpty();
  }

  @Test
  void aNameThatIsSpeltOtherwiseTakesNothingFromANodeThatIsThere() {
    Delegation other = new Delegation("Attic", "cellar", List.of("pad"));
    String signature = Base64.getEncoder().encodeToString(cellar.sign(other.permit(cellar.key())));
    Service claim =
        said("cellar", cellar, Delegation.ANSWERS, other.answers(cellar.key(), signature));

    assertThat(among(claim, said("attic", attic, "door", Map.of()))).isEmpty();
  }

  @Test
  void whatCannotBeReadIsLeftOut() {
    for (String attribute : List.of("for", "names", "key", "permit")) {
      for (String value : List.of("", "*", "a.b", "AAAA")) {
        Map<String, String> attributes = new TreeMap<>(permit(PAD, attic));
        attributes.put(attribute, value);
        assertThat(among(said("cellar", cellar, Delegation.ANSWERS, attributes))).isEmpty();
      }
    }
  }

  @Test
  void thePermitOfARevokedKeyLeadsNoName() {
    catalogue.revoke("attic", attic.key());

    assertThat(among(answers())).isEmpty();
  }
}
