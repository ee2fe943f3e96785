package community.cloudy.services.web;

import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.web.certificates.CommunityRoot;
import community.cloudy.services.web.certificates.NodeChain;
import community.cloudy.services.web.certificates.Pem;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A certificate for an issuer whose name is another node's or no longer this one's, from a root
 * that only the apps with that issuer are given. So single sign-on keeps its issuer, and no browser
 * takes this node for another.
 *
 * @param served the chain and its key, in PEM
 */
record IssuerCertificate(String served, String root) {
  private static final Duration LIFE = Duration.ofDays(3650);

  /** Returns the one kept in {@code folder}; makes another before it expires. */
  static IssuerCertificate of(String host, Path folder, Instant now) {
    return new StateFile<>(
            folder.resolve(host + ".json"), IssuerCertificate.class, new IssuerCertificate("", ""))
        .change(it -> it.isValid(now) ? it : create(host, now));
  }

  private boolean isValid(Instant now) {
    return Pem.certificates(served).stream()
        .limit(1)
        .anyMatch(
            it ->
                it.getNotBefore().toInstant().isBefore(now)
                    && it.getNotAfter().toInstant().isAfter(now.plus(OwnCertificate.EARLY)));
  }

  private static IssuerCertificate create(String host, Instant now) {
    String[] name = host.split("\\.", 2);
    KeyPair keys = Pem.newKeys();
    NodeChain chain =
        CommunityRoot.create(name[1], "Cloudy standby", now)
            .sign(name[0], keys.getPublic(), now, LIFE);
    KeyPair site = Pem.newKeys();
    return new IssuerCertificate(
        new NodeChain.Site(
                chain.issue(keys.getPrivate(), now, List.of(host), site.getPublic()),
                site.getPrivate())
            .pem(),
        Pem.write(List.of(chain.root())));
  }

  @Override
  public String toString() {
    return "IssuerCertificate";
  }
}
