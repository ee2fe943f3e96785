package community.cloudy.services.web.certificates;

import com.unboundid.asn1.ASN1BitString;
import com.unboundid.asn1.ASN1Boolean;
import com.unboundid.asn1.ASN1Element;
import com.unboundid.asn1.ASN1Exception;
import com.unboundid.asn1.ASN1Integer;
import com.unboundid.asn1.ASN1ObjectIdentifier;
import com.unboundid.asn1.ASN1OctetString;
import com.unboundid.asn1.ASN1Sequence;
import com.unboundid.util.OID;
import com.unboundid.util.ssl.cert.X509CertificateExtension;
import community.cloudy.services.web.certificates.Wanted.Use;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;

/** What a certificate says beside whose key it is (RFC 5280, 4.2). */
final class Extensions {
  static final String NAME_CONSTRAINTS = "2.5.29.30";

  private static final String SERVERS = "1.3.6.1.5.5.7.3.1";
  private static final byte DNS = (byte) 0x82;
  private static final byte ADDRESS = (byte) 0x87;

  private Extensions() {}

  static X509CertificateExtension[] of(Wanted wanted, PublicKey issuer) throws ASN1Exception {
    List<X509CertificateExtension> all = new ArrayList<>();
    all.add(of("2.5.29.14", false, new ASN1OctetString(id(wanted.key()))));
    all.add(of("2.5.29.35", false, new ASN1Sequence(new ASN1OctetString((byte) 0x80, id(issuer)))));
    // Only servers: nobody is to be logged in, and no program or mail signed, by these.
    all.add(of("2.5.29.37", false, new ASN1Sequence(new ASN1ObjectIdentifier(new OID(SERVERS)))));
    all.add(of("2.5.29.15", true, wanted.use() == Use.SITE ? bits(0) : bits(5, 6)));
    if (wanted.use() == Use.SITE) {
      ASN1Element names = new ASN1Sequence(names(wanted.hosts()));
      all.add(of("2.5.29.17", false, names));
    } else {
      // How many CAs may follow: the root has the community's and a node's below it.
      int below = wanted.use() == Use.NODE ? 0 : wanted.key().equals(issuer) ? 2 : 1;
      all.add(
          of("2.5.29.19", true, new ASN1Sequence(new ASN1Boolean(true), new ASN1Integer(below))));
      all.add(of(NAME_CONSTRAINTS, true, limits(wanted.use(), wanted.zone())));
    }
    return all.toArray(X509CertificateExtension[]::new);
  }

  private static X509CertificateExtension of(String oid, boolean critical, ASN1Element value) {
    return new X509CertificateExtension(new OID(oid), critical, value.encode());
  }

  /**
   * Names of {@code zone} and below, and no address: an address may be anybody's. A node's
   * certificate excludes nothing: Java and Android crash where it and its issuer's both do.
   */
  static ASN1Element limits(Use use, String zone) {
    ASN1Element names = new ASN1Sequence((byte) 0xa0, new ASN1Sequence(names(List.of(zone))));
    if (use == Use.NODE) {
      return new ASN1Sequence(names);
    }
    List<ASN1Element> excluded = new ArrayList<>();
    excluded.add(new ASN1OctetString(ADDRESS, new byte[8]));
    excluded.add(new ASN1OctetString(ADDRESS, new byte[32]));
    if (use == Use.RESTRICTED_COMMUNITY) {
      excluded.addAll(names(PublicDomains.outside(zone)));
    }
    return new ASN1Sequence(
        names, new ASN1Sequence((byte) 0xa1, excluded.stream().map(ASN1Sequence::new).toList()));
  }

  private static List<ASN1Element> names(List<String> names) {
    return names.stream().<ASN1Element>map(name -> new ASN1OctetString(DNS, name)).toList();
  }

  private static ASN1BitString bits(int... set) {
    boolean[] bits = new boolean[set[set.length - 1] + 1];
    for (int bit : set) {
      bits[bit] = true;
    }
    return new ASN1BitString(bits);
  }

  /** The usual way (RFC 5280, 4.2.1.2), for the library names a root's key so by itself. */
  private static byte[] id(PublicKey key) throws ASN1Exception {
    try {
      ASN1Element bits = ASN1Sequence.decodeAsSequence(key.getEncoded()).elements()[1];
      return MessageDigest.getInstance("SHA-1")
          .digest(ASN1BitString.decodeAsBitString(bits).getBytes());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
