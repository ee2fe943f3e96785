package community.cloudy.agent.identity;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;

/**
 * Who this node is: a name and an Ed25519 key pair, made at the first start. Only a node without
 * neighbours gets another name.
 *
 * @param name unique in the community
 * @param privateKey never leaves the node
 * @param publicKey what others know it by
 */
public record Identity(String name, PrivateKey privateKey, PublicKey publicKey) {
  private static final int MAX_FILE = 4096;
  private static final String ALGORITHM = "Ed25519";

  /**
   * Reads the identity kept in {@code state}, or makes it there.
   *
   * @param wantedName the configured name; empty takes what there is
   * @param machineName the name at the first start, where none is configured
   * @throws StateException if the files are damaged or {@link NodeName} refuses the wanted name
   */
  public static Identity of(StateFolder state, Optional<String> wantedName, String machineName) {
    Path folder = state.file("identity");
    try {
      SafeFile.createFolder(folder);
      String name = name(state, wantedName, machineName);
      Path keyFile = folder.resolve("node.key");
      if (!Files.exists(folder.resolve("node.pub"))) {
        if (Files.notExists(keyFile)) {
          create(folder);
        } else {
          return recover(name, keyFile, folder.resolve("node.pub"));
        }
      }
      return read(name, keyFile, folder.resolve("node.pub"));
    } catch (IOException e) {
      throw new StateException(
          "Could not read or write the node's identity in %s: %s. Check the folder's owner."
              .formatted(folder, e.getMessage()),
          e);
    }
  }

  /**
   * Stores a new name. Until then, a start that fails leaves the node its former one.
   *
   * @throws StateException if that fails
   */
  public void keepName(StateFolder state) {
    if (new NodeName(state.path()).stored().equals(Optional.of(name))) {
      return;
    }
    try {
      SafeFile.write(state.file("identity/node.name"), utf8(name + "\n"), "rw-r--r--");
    } catch (IOException e) {
      throw new StateException("Could not store the node's new name: " + e.getMessage(), e);
    }
  }

  private static String name(StateFolder state, Optional<String> wanted, String machineName)
      throws IOException {
    Path file = state.file("identity/node.name");
    if (!Files.exists(file)) {
      String name = wanted.orElse(machineName);
      SafeFile.write(file, utf8(name + "\n"), "rw-r--r--");
      return name;
    }
    String kept = read(file).strip();
    Optional<Message> refusal = wanted.flatMap(new NodeName(state.path())::refusal);
    if (refusal.isPresent()) {
      throw new StateException(refusal.get().toString());
    }
    return wanted.orElse(kept);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static void create(Path folder) throws IOException {
    try {
      KeyPair pair = KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
      SafeFile.write(
          folder.resolve("node.key"),
          utf8(pem("PRIVATE KEY", pair.getPrivate().getEncoded())),
          "rw-------");
      SafeFile.write(
          folder.resolve("node.pub"),
          utf8(pem("PUBLIC KEY", pair.getPublic().getEncoded())),
          "rw-r--r--");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java cannot make Ed25519 keys", e);
    }
  }

  /** Java derives a public key only while it generates a pair, so it is given the old seed. */
  private static Identity recover(String name, Path keyFile, Path publicFile) throws IOException {
    try {
      PrivateKey key =
          KeyFactory.getInstance(ALGORITHM)
              .generatePrivate(new PKCS8EncodedKeySpec(der("PRIVATE KEY", read(keyFile))));
      byte[] seed = ((EdECPrivateKey) key).getBytes().orElseThrow();
      KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
      generator.initialize(
          NamedParameterSpec.ED25519,
          new SecureRandom() {
            @Override
            public void nextBytes(byte[] bytes) {
              System.arraycopy(seed, 0, bytes, 0, bytes.length);
            }
          });
      String pub = pem("PUBLIC KEY", generator.generateKeyPair().getPublic().getEncoded());
      Identity identity = parse(name, read(keyFile), pub);
      SafeFile.write(publicFile, utf8(pub), "rw-r--r--");
      return identity;
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException("node.key: " + e.getMessage(), e);
    }
  }

  private static Identity read(String name, Path keyFile, Path publicFile) throws IOException {
    try {
      return parse(name, read(keyFile), read(publicFile));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new StateException(
          "Could not use the node's key in %s: %s. Put back a copy of node.key and node.pub."
              .formatted(keyFile, e.getMessage()),
          e);
    }
  }

  /**
   * Reads the contents of {@code node.key} and {@code node.pub}.
   *
   * @throws IllegalArgumentException if one is not PEM
   */
  public static Identity parse(String name, String privatePem, String publicPem)
      throws GeneralSecurityException {
    KeyFactory factory = KeyFactory.getInstance(ALGORITHM);
    PrivateKey key =
        factory.generatePrivate(new PKCS8EncodedKeySpec(der("PRIVATE KEY", privatePem)));
    PublicKey pub = factory.generatePublic(new X509EncodedKeySpec(der("PUBLIC KEY", publicPem)));
    if (!belongTogether(key, pub)) {
      throw new GeneralSecurityException("the two keys do not belong together");
    }
    return new Identity(name, key, pub);
  }

  private static boolean belongTogether(PrivateKey key, PublicKey pub)
      throws GeneralSecurityException {
    byte[] sample = "cloudy".getBytes(StandardCharsets.US_ASCII);
    Signature signature = Signature.getInstance(ALGORITHM);
    signature.initSign(key);
    signature.update(sample);
    byte[] signed = signature.sign();
    signature.initVerify(pub);
    signature.update(sample);
    return signature.verify(signed);
  }

  private static String read(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_FILE), StandardCharsets.UTF_8);
    }
  }

  /** Returns what is encoded in {@code der} as PEM (RFC 7468). */
  public static String pem(String label, byte[] der) {
    String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
    return "-----BEGIN " + label + "-----\n" + base64 + "\n-----END " + label + "-----\n";
  }

  private static byte[] der(String label, String pem) {
    String begin = "-----BEGIN " + label + "-----";
    int from = pem.indexOf(begin);
    int to = pem.indexOf("-----END " + label + "-----");
    if (from < 0 || to < from) {
      throw new IllegalArgumentException(
          "it is not a PEM file of a " + label.toLowerCase(java.util.Locale.ROOT));
    }
    return Base64.getMimeDecoder().decode(pem.substring(from + begin.length(), to));
  }

  /** Returns the fingerprint of the node whose state is in a folder; empty if it cannot be read. */
  public static Optional<String> fingerprintIn(Path state) {
    try {
      return Optional.of(Sha256.of(der("PUBLIC KEY", read(state.resolve("identity/node.pub")))));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns SHA-256 of the public key's X.509 encoding, in lower-case hexadecimal. */
  public String fingerprint() {
    return Sha256.of(publicKey.getEncoded());
  }

  @Override
  public String toString() {
    return "Identity[name=" + name + ", fingerprint=" + fingerprint() + "]";
  }
}
