package community.cloudy.agent.pages;

import com.unboundid.asn1.ASN1BigInteger;
import com.unboundid.asn1.ASN1Element;
import com.unboundid.asn1.ASN1Exception;
import com.unboundid.asn1.ASN1OctetString;
import com.unboundid.asn1.ASN1Sequence;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;

/** Writes a self-signed certificate (RFC 5280) for an elliptic-curve key. */
final class CertificateEncoder {
  private static final String VERSION_3 = "a003020102";
  private static final String ECDSA_WITH_SHA256 = "300a06082a8648ce3d040302";
  private static final String SUBJECT_KEY_ID = "0603551d0e";
  private static final String AUTHORITY_KEY_ID = "0603551d23";
  private static final String ALTERNATIVE_NAMES = "0603551d11";
  private static final byte BIT_STRING = 0x03;
  private static final byte UTC_TIME = 0x17;
  private static final byte KEY_ID = (byte) 0x80;
  private static final byte DNS_NAME = (byte) 0x82;
  private static final byte IP_ADDRESS = (byte) 0x87;
  private static final byte EXTENSIONS = (byte) 0xa3;

  /** From long ago, for boxes whose clock starts anywhere, and longer than a box lasts. */
  private static final String FROM = "200101000000Z";

  private static final String UNTIL = "491224000000Z";

  private CertificateEncoder() {}

  /**
   * Each gets a key identifier of its own, by which OpenSSL tells apart those in one file. Neither
   * keytool nor our libraries' issuers let us choose it.
   */
  static X509Certificate sign(X500Principal subject, KeyPair keys, Collection<String> hosts)
      throws GeneralSecurityException {
    byte[] id = new byte[16];
    new SecureRandom().nextBytes(id);
    try {
      ASN1Element name = ASN1Element.decode(subject.getEncoded());
      ASN1Element extensions =
          new ASN1Sequence(
              extension(SUBJECT_KEY_ID, new ASN1OctetString(id)),
              extension(AUTHORITY_KEY_ID, new ASN1Sequence(new ASN1OctetString(KEY_ID, id))),
              extension(
                  ALTERNATIVE_NAMES,
                  new ASN1Sequence(hosts.stream().map(CertificateEncoder::host).toList())));
      ASN1Element body =
          new ASN1Sequence(
              hex(VERSION_3),
              new ASN1BigInteger(new BigInteger(1, id)),
              hex(ECDSA_WITH_SHA256),
              name,
              new ASN1Sequence(
                  new ASN1OctetString(UTC_TIME, FROM), new ASN1OctetString(UTC_TIME, UNTIL)),
              name,
              ASN1Element.decode(keys.getPublic().getEncoded()),
              new ASN1Sequence(EXTENSIONS, extensions));
      byte[] whole =
          new ASN1Sequence(body, hex(ECDSA_WITH_SHA256), signature(body, keys.getPrivate()))
              .encode();
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(whole));
    } catch (ASN1Exception e) {
      throw new GeneralSecurityException(e);
    }
  }

  private static ASN1Element signature(ASN1Element body, PrivateKey key)
      throws GeneralSecurityException {
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(key);
    signature.update(body.encode());
    byte[] signed = signature.sign();
    byte[] bits = new byte[signed.length + 1];
    System.arraycopy(signed, 0, bits, 1, signed.length);
    return new ASN1Element(BIT_STRING, bits);
  }

  private static ASN1Element host(String host) {
    return CertificateBundle.address(host)
        .map(it -> new ASN1OctetString(IP_ADDRESS, it.getAddress()))
        .orElseGet(() -> new ASN1OctetString(DNS_NAME, host));
  }

  private static ASN1Element extension(String oid, ASN1Element value) throws ASN1Exception {
    return new ASN1Sequence(hex(oid), new ASN1OctetString(value.encode()));
  }

  private static ASN1Element hex(String der) throws ASN1Exception {
    return ASN1Element.decode(HexFormat.of().parseHex(der));
  }
}
