package community.cloudy.agent.pages;

import community.cloudy.agent.identity.Identity;
import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * The certificate of a node for which nobody else vouches yet: browsers warn of it once. Made by
 * Java's keytool, kept in PKCS#12 for this agent and in PEM for {@code api.tls}.
 *
 * @param folder where it lies, for the agent's user alone
 */
public record SelfSignedCertificate(Path folder) {
  private static final String ALIAS = "node";

  /** The store lies beside the bare key, so that this keeps no secret. */
  private static final String PASSWORD = "changeit";

  /** From long ago, for boxes whose clock starts anywhere, and longer than a box lasts. */
  private static final String FROM = "2020/01/01 00:00:00";

  private static final String DAYS = "10950";

  /** Returns the one in {@code folder}, which is made for these names where there is none. */
  public static SelfSignedCertificate in(
      Path folder, String node, Collection<InetAddress> addresses) throws IOException {
    SelfSignedCertificate own = new SelfSignedCertificate(folder);
    if (!Files.exists(own.key())) {
      SafeFile.createFolder(folder);
      Files.deleteIfExists(own.store());
      own.make(node, addresses);
    }
    return own;
  }

  public Path certificate() {
    return folder.resolve("node.pem");
  }

  public Path key() {
    return folder.resolve("node.key");
  }

  private Path store() {
    return folder.resolve("node.p12");
  }

  private void make(String node, Collection<InetAddress> addresses) throws IOException {
    String names =
        Stream.concat(
                Stream.of("dns:" + node, "dns:" + node + ".local"),
                addresses.stream().map(address -> "ip:" + address.getHostAddress()))
            .collect(Collectors.joining(","));
    keytool(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            // It ends before the optimizing compiler would pay.
            "-J-XX:TieredStopAtLevel=1",
            "-J-XX:+UseSerialGC",
            "-genkeypair",
            "-alias",
            ALIAS,
            "-keyalg",
            "EC",
            "-groupname",
            "secp256r1",
            "-startdate",
            FROM,
            "-validity",
            DAYS,
            "-dname",
            "CN=" + node,
            "-ext",
            "SAN=" + names,
            "-storetype",
            "PKCS12",
            "-keystore",
            store().toString(),
            "-storepass",
            PASSWORD));
    try {
      KeyStore made = load();
      byte[] key = made.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded();
      SafeFile.write(
          certificate(), pem("CERTIFICATE", made.getCertificate(ALIAS).getEncoded()), "rw-r-----");
      // Written last: where it is, all is.
      SafeFile.write(key(), pem("PRIVATE KEY", key), "rw-------");
    } catch (GeneralSecurityException e) {
      throw new IOException("could not read what keytool made", e);
    }
  }

  private static void keytool(List<String> command) throws IOException {
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      keytool.getOutputStream().close();
      String said = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (!keytool.waitFor(1, TimeUnit.MINUTES) || keytool.exitValue() != 0) {
        throw new IOException("keytool made no certificate: " + said.strip());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while keytool makes a certificate", e);
    } finally {
      keytool.destroyForcibly();
    }
  }

  private static byte[] pem(String label, byte[] der) {
    return Identity.pem(label, der).getBytes(StandardCharsets.US_ASCII);
  }

  private KeyStore load() throws IOException, GeneralSecurityException {
    return KeyStore.getInstance(store().toFile(), PASSWORD.toCharArray());
  }

  SSLContext context() throws IOException {
    try {
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(load(), PASSWORD.toCharArray());
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), null, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("could not use the certificate in " + folder, e);
    }
  }

  /** Returns its SHA-256 as browsers show it. */
  String fingerprint() throws IOException {
    try {
      return Sha256.fingerprint(load().getCertificate(ALIAS));
    } catch (GeneralSecurityException e) {
      throw new IOException("could not read the certificate in " + folder, e);
    }
  }
}
