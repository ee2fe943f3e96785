package community.cloudy.services.web.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.conscrypt.TrustManagerImpl;
import org.junit.jupiter.api.Test;

/**
 * Asks Android's trust manager, which reads the real clock, with the community's root installed.
 */
class AndroidTrustTest {
  private static final String NODE = "attic.cloudy.internal";

  private final Instant now = Instant.now();
  private final CommunityRoot root =
      CommunityRoot.create("cloudy.internal", "The valley", now, true);
  private final KeyPair keys = Issuer.newKeys();
  private final NodeChain node = root.sign("attic", keys.getPublic(), now, Duration.ofDays(1800));

  private void verify(List<X509Certificate> chain) throws Exception {
    KeyStore installed = KeyStore.getInstance("PKCS12");
    installed.load(null, null);
    installed.setCertificateEntry("root", root.root());
    new TrustManagerImpl(installed)
        .checkServerTrusted(chain.toArray(X509Certificate[]::new), "ECDHE_ECDSA");
  }

  @Test
  void trustsTheSitesOfANodeAndOfItsStandby() {
    var standby =
        node.issue(keys.getPrivate(), now, List.of("pad." + NODE), Issuer.newKeys().getPublic());

    assertThatCode(() -> verify(node.issue(keys.getPrivate(), now).chain()))
        .doesNotThrowAnyException();
    assertThatCode(() -> verify(standby)).doesNotThrowAnyException();
  }

  @Test
  void aCertificateWithItsIssuersSubjectIsRefusedAndReissued() {
    var issuers = node.certificates();
    var wanted =
        new Wanted(
            NODE,
            Issuer.newKeys().getPublic(),
            Wanted.Use.SITE,
            NODE,
            now.minusSeconds(60),
            now.plus(Duration.ofDays(400)));
    X509Certificate old = new Issuer(issuers.get(0), keys.getPrivate()).issue(wanted);

    assertThatThrownBy(() -> verify(List.of(old, issuers.get(0), issuers.get(1))))
        .hasMessageContaining("Trust anchor");
    assertThat(node.isDue(old, now)).isTrue();
  }
}
