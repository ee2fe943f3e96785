package community.cloudy.agent.pages;

import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.settings.Hosts;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * Self-signed certificates with one key and one subject, oldest first. Browsers and OpenSSL trust
 * exactly the certificate that they saved, so a host keeps the first that names it. The command
 * line trusts the key, so any of them is enough for it.
 */
public record CertificateBundle(PrivateKey key, List<X509Certificate> certificates) {
  /** Temporary IPv6 addresses would add one each day. */
  private static final int MOST = 16;

  static CertificateBundle create(String node, Collection<String> hosts)
      throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    KeyPair keys = generator.generateKeyPair();
    Set<String> named = normalized(hosts);
    X509Certificate first =
        CertificateEncoder.sign(
            new X500Principal("CN=" + Rdn.escapeValue(node)),
            keys,
            named.isEmpty() ? Set.of("localhost") : named);
    return new CertificateBundle(keys.getPrivate(), List.of(first));
  }

  /** Returns a store's only entry, unless that is of another kind, such as a CA's chain. */
  public static Optional<CertificateBundle> of(KeyStore store) throws GeneralSecurityException {
    String alias = store.aliases().nextElement();
    PrivateKey key = (PrivateKey) store.getKey(alias, new char[0]);
    List<X509Certificate> all =
        Stream.of(store.getCertificateChain(alias)).map(X509Certificate.class::cast).toList();
    boolean isSelfSigned =
        all.stream()
            .allMatch(
                it ->
                    it.getIssuerX500Principal().equals(it.getSubjectX500Principal())
                        && it.getPublicKey().equals(all.get(0).getPublicKey()));
    return isSelfSigned && key.getAlgorithm().equals("EC")
        ? Optional.of(new CertificateBundle(key, all))
        : Optional.empty();
  }

  X509Certificate first() {
    return certificates.get(0);
  }

  /** Returns the SHA-256 of the first, as browsers show it. */
  String fingerprint() {
    try {
      return Sha256.fingerprint(first());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("a certificate that was read has an encoding", e);
    }
  }

  /** Returns the one to show to a client that called this name or address. */
  Optional<X509Certificate> forHost(String host) {
    return normalized(List.of(host)).stream()
        .flatMap(name -> certificates.stream().filter(it -> hosts(it).contains(name)))
        .findFirst();
  }

  /** Returns it with one more certificate, if a host has none yet. */
  CertificateBundle covering(Collection<String> hosts) throws GeneralSecurityException {
    Set<String> wanted = normalized(hosts);
    List<X509Certificate> used = wanted.stream().flatMap(it -> forHost(it).stream()).toList();
    if (used.size() == wanted.size()) {
      return this;
    }
    List<X509Certificate> next = new ArrayList<>(certificates);
    if (next.size() >= MOST) {
      certificates.stream()
          .skip(1)
          .filter(it -> !used.contains(it))
          .findFirst()
          .ifPresent(next::remove);
    }
    // The first may name a router that forwards to the new address.
    wanted.addAll(hosts(first()));
    next.add(sign(wanted));
    return new CertificateBundle(key, List.copyOf(next));
  }

  /** Returns one whose first certificate names all hosts; a new one replaces the others. */
  CertificateBundle startingWith(Collection<String> hosts) throws GeneralSecurityException {
    Set<String> wanted = normalized(hosts);
    return hosts(first()).containsAll(wanted)
        ? this
        : new CertificateBundle(key, List.of(sign(wanted)));
  }

  private X509Certificate sign(Set<String> hosts) throws GeneralSecurityException {
    return CertificateEncoder.sign(
        first().getSubjectX500Principal(), new KeyPair(first().getPublicKey(), key), hosts);
  }

  private static Set<String> hosts(X509Certificate certificate) {
    try {
      return normalized(
          Stream.ofNullable(certificate.getSubjectAlternativeNames())
              .flatMap(Collection::stream)
              .map(it -> String.valueOf(it.get(1)))
              .toList());
    } catch (CertificateParsingException e) {
      return Set.of();
    }
  }

  /** Leaves out what is neither an address nor a host name, as a node's name may be. */
  private static Set<String> normalized(Collection<String> hosts) {
    Set<String> all = new TreeSet<>();
    for (String host : hosts) {
      address(host)
          .map(InetAddress::getHostAddress)
          .or(
              () ->
                  Optional.of(host.toLowerCase(Locale.ROOT))
                      .filter(it -> it.matches("[a-z0-9][a-z0-9._-]{0,252}")))
          .ifPresent(all::add);
    }
    return all;
  }

  static Optional<InetAddress> address(String host) {
    try {
      return Optional.of(Hosts.address(host.replaceAll("^\\[|%.*|]$", "")));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
