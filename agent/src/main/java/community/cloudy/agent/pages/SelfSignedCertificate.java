package community.cloudy.agent.pages;

import community.cloudy.agent.config.ApiConfig;
import community.cloudy.agent.config.TlsKeyPair;
import community.cloudy.agent.identity.Identity;
import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of a node's own {@link CertificateBundle}, in PEM for {@code api.tls}.
 *
 * @param folder where they are, for the agent's user alone
 */
public record SelfSignedCertificate(Path folder) {
  private static final Logger log = LoggerFactory.getLogger(SelfSignedCertificate.class);

  /** Returns the one in {@code folder}, which is made for these names where there is none. */
  public static SelfSignedCertificate in(
      Path folder, String node, Collection<InetAddress> addresses) throws IOException {
    SelfSignedCertificate own = new SelfSignedCertificate(folder);
    if (!Files.exists(own.key()) || !Files.exists(own.certificate())) {
      SafeFile.createFolder(folder);
      Files.deleteIfExists(own.key());
      // Earlier releases kept the key there too.
      Files.deleteIfExists(folder.resolve("node.p12"));
      try {
        CertificateBundle made = CertificateBundle.create(node, hosts(node, addresses));
        own.write(made);
        // Written last: where it is, all is.
        SafeFile.write(
            own.key(),
            Identity.pem("PRIVATE KEY", made.key().getEncoded())
                .getBytes(StandardCharsets.US_ASCII),
            "rw-------");
      } catch (GeneralSecurityException e) {
        throw new IOException("could not make a certificate", e);
      }
    }
    return own;
  }

  /** Returns the hosts by which a node with these addresses is called. */
  public static List<String> hosts(String node, Collection<InetAddress> addresses) {
    return Stream.concat(
            Stream.of(node, node + ".local"), addresses.stream().map(InetAddress::getHostAddress))
        .toList();
  }

  public Path certificate() {
    return folder.resolve("node.pem");
  }

  public Path key() {
    return folder.resolve("node.key");
  }

  /** Returns the value of {@code api.tls} that names it. */
  public ApiConfig.Tls files() {
    return new ApiConfig.Tls(certificate(), key());
  }

  /** Adds a certificate if a host has none. One that a CA has issued is left alone. */
  public void cover(Collection<String> hosts) throws IOException, GeneralSecurityException {
    Optional<CertificateBundle> old = read();
    if (old.isPresent()) {
      CertificateBundle next = old.get().covering(hosts);
      if (!next.equals(old.get())) {
        write(next);
        log.info(
            "Added a self-signed certificate for hosts={}. It has the SHA-256 {}",
            hosts.stream().filter(it -> old.get().forHost(it).isEmpty()).toList(),
            Sha256.fingerprint(next.certificates().get(next.certificates().size() - 1)));
      }
    }
  }

  /** Replaces the certificate unless it names all hosts: before setup, no client has saved it. */
  CertificateBundle forSetup(Collection<String> hosts) throws IOException {
    try {
      CertificateBundle old =
          read().orElseThrow(() -> new GeneralSecurityException("it is not self-signed"));
      CertificateBundle next = old.startingWith(hosts);
      if (!next.equals(old)) {
        write(next);
      }
      return next;
    } catch (GeneralSecurityException e) {
      throw new IOException("could not use the certificate in " + folder, e);
    }
  }

  private Optional<CertificateBundle> read() throws IOException, GeneralSecurityException {
    return CertificateBundle.of(new TlsKeyPair(files()).read());
  }

  private void write(CertificateBundle bundle) throws IOException, GeneralSecurityException {
    StringBuilder text = new StringBuilder();
    for (X509Certificate each : bundle.certificates()) {
      text.append(Identity.pem("CERTIFICATE", each.getEncoded()));
    }
    SafeFile.write(certificate(), text.toString().getBytes(StandardCharsets.US_ASCII), "rw-r-----");
  }
}
