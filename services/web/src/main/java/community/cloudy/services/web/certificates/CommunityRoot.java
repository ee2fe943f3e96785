package community.cloudy.services.web.certificates;

import community.cloudy.services.web.certificates.Wanted.Use;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What a community trusts, and the key by which it vouches for its nodes.
 *
 * <p>People install the root, whose key nobody has: it signed one authority, which is good for the
 * names of one zone alone, and was thrown away. For not every program heeds the limits of a root
 * itself, but all heed those of what it has signed.
 *
 * @param zone whose names it is good for
 * @param chain the authority that the key belongs to, and the root
 * @param key which signs for nodes
 */
public record CommunityRoot(String zone, List<X509Certificate> chain, PrivateKey key) {
  /** How many characters a passphrase must have that locks it. */
  public static final int SHORTEST = 12;

  private static final Duration LIFE = Duration.ofDays(20 * 365);

  /** Not all clocks are right: what is made now is good for as long before as a site's. */
  private static final Duration SINCE = NodeChain.BEFORE;

  private static final int MAX_FILE = 1 << 16;

  /** Copies the list. */
  public CommunityRoot {
    chain = List.copyOf(chain);
  }

  /**
   * Makes one that is good for twenty years.
   *
   * @param name for the lists of certificates that people see
   */
  public static CommunityRoot create(String zone, String name, Instant now) {
    return create(zone, name, now, false);
  }

  /** Makes one that may also exclude public domains. */
  public static CommunityRoot create(
      String zone, String name, Instant now, boolean excludesPublic) {
    Use use = excludesPublic ? Use.RESTRICTED_COMMUNITY : Use.COMMUNITY;
    KeyPair first = Issuer.newKeys();
    KeyPair keys = Issuer.newKeys();
    Instant from = now.minus(SINCE);
    Instant until = now.plus(LIFE);
    Issuer root =
        Issuer.root(new Wanted(name, first.getPublic(), Use.COMMUNITY, zone, from, until), first);
    X509Certificate authority =
        root.issue(new Wanted(name + ", nodes", keys.getPublic(), use, zone, from, until));
    return new CommunityRoot(zone, List.of(authority, root.certificate()), keys.getPrivate());
  }

  /**
   * Vouches for a node.
   *
   * @param label its name below the zone
   * @param key its own
   * @param life how long it is good, as long as the root at the most
   */
  public NodeChain sign(String label, PublicKey key, Instant now, Duration life) {
    Instant end = chain.get(0).getNotAfter().toInstant();
    Instant until = now.plus(life);
    String name = label + "." + zone;
    Wanted wanted =
        new Wanted(name, key, Use.NODE, name, now.minus(SINCE), until.isBefore(end) ? until : end);
    List<X509Certificate> whole = new ArrayList<>();
    whole.add(new Issuer(chain.get(0), this.key).issue(wanted));
    whole.addAll(chain);
    return new NodeChain(whole);
  }

  /** Returns it as a file, which the passphrase locks (PKCS #12). */
  public byte[] locked(char[] passphrase) throws IOException {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry(zone, key, passphrase, chain.toArray(Certificate[]::new));
      ByteArrayOutputStream content = new ByteArrayOutputStream();
      store.store(content, passphrase);
      return content.toByteArray();
    } catch (GeneralSecurityException e) {
      throw new IOException("this Java cannot lock it", e);
    }
  }

  /**
   * Keeps it in a new file, which the passphrase locks.
   *
   * @throws IOException if there is such a file already, among others
   */
  public void save(Path file, char[] passphrase) throws IOException {
    byte[] content = locked(passphrase);
    try (var channel =
        Files.newByteChannel(
            file,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
      channel.write(ByteBuffer.wrap(content));
    }
  }

  /**
   * Reads it again.
   *
   * @throws IOException if it cannot be read, or not with this passphrase
   */
  public static CommunityRoot open(Path file, char[] passphrase) throws IOException {
    try (var in = Files.newInputStream(file)) {
      return open(in.readNBytes(MAX_FILE), passphrase);
    }
  }

  /**
   * Reads it from what was in its file.
   *
   * @throws IOException if it cannot be read, or not with this passphrase
   */
  public static CommunityRoot open(byte[] content, char[] passphrase) throws IOException {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(new ByteArrayInputStream(content), passphrase);
      String zone = store.aliases().nextElement();
      List<X509Certificate> chain = new ArrayList<>();
      for (Certificate each : store.getCertificateChain(zone)) {
        chain.add((X509Certificate) each);
      }
      return new CommunityRoot(zone, chain, (PrivateKey) store.getKey(zone, passphrase));
    } catch (GeneralSecurityException | RuntimeException e) {
      throw new IOException("it is not a community's root certificate", e);
    }
  }

  /** Returns what people install. */
  public X509Certificate root() {
    return chain.get(chain.size() - 1);
  }

  /** Shows no key. */
  @Override
  public String toString() {
    return "CommunityRoot[zone=" + zone + "]";
  }
}
