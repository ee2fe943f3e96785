package community.cloudy.gossip.discovery.catalogue;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.serf.wire.Bytes;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A key pair with a name, to sign with. */
final class TestNode {
  private final String name;
  private final KeyPair pair;

  TestNode(String name) {
    this.name = name;
    try {
      pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  String name() {
    return name;
  }

  NodeKey key() {
    return NodeKey.of(pair.getPublic());
  }

  byte[] sign(byte[] message) {
    try {
      Signature signature = Signature.getInstance("Ed25519");
      signature.initSign(pair.getPrivate());
      signature.update(message);
      return signature.sign();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  static boolean isGenuine(SignedAnnouncement record) {
    try {
      Signature signature = Signature.getInstance("Ed25519");
      signature.initVerify(record.announcement().key().toPublicKey());
      signature.update(record.message().array());
      return signature.verify(record.signature().array());
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** Returns a check that verifies each record once, for all nodes of a simulation. */
  static Predicate<SignedAnnouncement> checkingOnce() {
    Map<Bytes, Boolean> verdicts = new HashMap<>();
    return record -> verdicts.computeIfAbsent(record.encoded(), bytes -> isGenuine(record));
  }

  Announcement announcement(String as, String id, long sequence, Optional<Offer> offer) {
    return new Announcement(key(), as, id, sequence, 3600, offer);
  }

  SignedAnnouncement signed(String id, long sequence, Offer offer) {
    return SignedAnnouncement.sign(
        announcement(name, id, sequence, Optional.of(offer)), this::sign);
  }

  SignedAnnouncement withdrawn(String id, long sequence) {
    return SignedAnnouncement.sign(announcement(name, id, sequence, Optional.empty()), this::sign);
  }

  /**
   * Returns the record as a later version would write it: with another state, and one more text.
   */
  SignedAnnouncement ofLaterVersion(SignedAnnouncement record, int state) {
    byte[] message = record.message().array();
    int context = message.length - (record.encoded().length() - SignedAnnouncement.SIGNATURE);
    byte[] more = new RecordWriter().bytes(message).text("by bus 12").toBytes().array().clone();
    more[context + 1] = (byte) state;
    byte[] body = Arrays.copyOfRange(more, context, more.length);
    return new SignedAnnouncement(
        record.announcement(), new RecordWriter().bytes(body).bytes(sign(more)).toBytes());
  }

  static Offer offer(String type, Map<String, String> attributes) {
    Offer usual = offer(type);
    return new Offer(
        type, usual.name(), "", usual.endpoints(), new TreeMap<>(attributes), usual.health());
  }

  static Offer offer(String text) {
    return new Offer(
        "website",
        text,
        "about " + text,
        List.of(new ServiceEndpoint("http", "", 8080, "/")),
        new TreeMap<>(Map.of("language", "ca")),
        new Health(Health.State.OK, "HTTP 200"));
  }
}
