package community.cloudy.services.web.certificates;

import com.unboundid.asn1.ASN1OctetString;
import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.web.certificates.Wanted.Use;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What lets a node issue certificates for its own names.
 *
 * @param certificates the node's own, the community's authority, and the root that people install
 */
public record NodeChain(List<X509Certificate> certificates) {
  /** How long a site's certificate is good around the time at which it is issued. */
  static final Duration BEFORE = Duration.ofDays(200);

  private static final Duration AFTER = Duration.ofDays(400);
  private static final Duration LEAST = Duration.ofDays(200);
  private static final Duration MOST = Duration.ofDays(430);

  private static final String SITE_SUBJECT = "Cloudy sites";

  /** Checks the number. */
  public NodeChain {
    certificates = List.copyOf(certificates);
    if (certificates.size() != 3) {
      throw new InvalidValueException(Message.of("chain-incomplete"));
    }
  }

  /**
   * Reads one.
   *
   * @throws IllegalArgumentException if it is none; the message begins with "it"
   */
  public static NodeChain of(String pem) {
    return new NodeChain(Pem.certificates(pem));
  }

  /** Returns the text that {@link #of} reads. */
  public String pem() {
    return Pem.write(certificates);
  }

  /**
   * Checks that it is good for this node and has the name constraints.
   *
   * @param label the node's name below {@code zone}
   * @param key the node's own
   * @throws IllegalArgumentException if not; the message begins with "it"
   */
  public void check(String label, String zone, PublicKey key) {
    if (!certificates.get(0).getPublicKey().equals(key)) {
      throw new InvalidValueException(Message.of("certificate-other-key"));
    }
    String name = label + "." + zone;
    if (!isFor(certificates.get(0), Use.NODE, name)) {
      throw new InvalidValueException(Message.of("certificate-other-names", name));
    }
    // Also of what people install: whoever signs first must not get power over all their sites.
    boolean isLimited =
        isFor(certificates.get(1), Use.COMMUNITY, zone)
            || isFor(certificates.get(1), Use.RESTRICTED_COMMUNITY, zone);
    if (!isLimited || !isFor(root(), Use.COMMUNITY, zone)) {
      throw new InvalidValueException(Message.of("root-unconstrained", zone));
    }
    try {
      PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(root(), null)));
      parameters.setRevocationEnabled(false);
      // This node's clock may be wrong; the one that signed was looked at by a person.
      parameters.setDate(Date.from(certificates.get(0).getNotBefore().toInstant().plusSeconds(1)));
      CertPathValidator.getInstance("PKIX")
          .validate(
              CertificateFactory.getInstance("X.509").generateCertPath(certificates.subList(0, 2)),
              parameters);
      root().verify(root().getPublicKey());
    } catch (GeneralSecurityException e) {
      throw new InvalidValueException(Message.of("chain-not-signed", e), e);
    }
  }

  private static boolean isFor(X509Certificate certificate, Use use, String zone) {
    byte[] limits = Extensions.limits(use, zone).encode();
    byte[] own = certificate.getExtensionValue(Extensions.NAME_CONSTRAINTS);
    return Arrays.equals(own, new ASN1OctetString(limits).encode())
        && certificate.getCriticalExtensionOIDs().contains(Extensions.NAME_CONSTRAINTS);
  }

  /** Returns the node's name in DNS, below which stand its sites. */
  public String name() {
    return certificates.get(0).getSubjectX500Principal().getName().replaceFirst("^CN=", "");
  }

  /** Returns what people install. */
  public X509Certificate root() {
    return certificates.get(2);
  }

  /** Returns when the node must have been vouched for anew. */
  public Instant ends() {
    return certificates.stream()
        .map(each -> each.getNotAfter().toInstant())
        .min(Instant::compareTo)
        .orElseThrow();
  }

  /**
   * Issues what the node's sites show: good for its name and all one step below, long enough for a
   * clock that is months behind or ahead, and no longer than browsers take.
   *
   * @param key the node's own, which signs
   */
  public Site issue(PrivateKey key, Instant now) {
    var keys = Issuer.newKeys();
    List<String> hosts = List.of(name(), "*." + name());
    return new Site(issue(key, now, hosts, keys.getPublic()), keys.getPrivate());
  }

  /** Issues the same for some of those names and another's key; returns it without the root. */
  public List<X509Certificate> issue(
      PrivateKey key, Instant now, List<String> hosts, PublicKey holder) {
    X509Certificate own = certificates.get(0);
    Instant first = own.getNotBefore().toInstant();
    Instant last = ends();
    Instant from = now.minus(BEFORE).isBefore(first) ? first : now.minus(BEFORE);
    Instant until = now.plus(AFTER).isAfter(last) ? last : now.plus(AFTER);
    Instant begins = from.isBefore(until) ? from : until.minusSeconds(1);
    // Android takes a certificate with its issuer's subject for self-signed, and refuses it.
    Wanted wanted = new Wanted(SITE_SUBJECT, holder, Use.SITE, name(), begins, until, hosts);
    return List.of(new Issuer(own, key).issue(wanted), own, certificates.get(1));
  }

  /** Returns the names that a site's certificate is good for; none if they cannot be read. */
  public static Set<String> hosts(X509Certificate site) {
    try {
      return Optional.ofNullable(site.getSubjectAlternativeNames()).stream()
          .flatMap(Collection::stream)
          .map(name -> String.valueOf(name.get(1)))
          .collect(Collectors.toSet());
    } catch (GeneralSecurityException e) {
      return Set.of();
    }
  }

  /**
   * What a site shows, and the key to it.
   *
   * @param chain without the root
   */
  public record Site(List<X509Certificate> chain, PrivateKey key) {
    /** Returns the text that servers read. */
    public String pem() {
      return Pem.write(chain) + Pem.write(key);
    }
  }

  /**
   * Tells whether a site's certificate is to be issued again: by its age, a clock set right, or a
   * subject that Android refuses.
   */
  public boolean isDue(X509Certificate site, Instant now) {
    if (site.getSubjectX500Principal().equals(site.getIssuerX500Principal())) {
      return true;
    }
    Instant ends = site.getNotAfter().toInstant();
    boolean old = now.plus(LEAST).isAfter(ends) && ends.isBefore(ends());
    return old || now.plus(MOST).isBefore(ends) || now.isBefore(site.getNotBefore().toInstant());
  }

  /** Returns by what people compare certificates: SHA-256, in pairs of digits. */
  public static String fingerprint(X509Certificate certificate) {
    try {
      return Sha256.fingerprint(certificate);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
