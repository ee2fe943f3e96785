package community.cloudy.gossip.discovery.catalogue;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.serf.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A node's {@link Bookkeeping} in one signed record (docs/wire-formats.md). */
final class NodeBundle {
  /** The record's id and type. */
  static final String ID = "cloudy-node";

  /** The ids that no part may have. */
  static final Set<String> NO_PARTS = Set.of(ID, Statements.ID, Statements.KEYS);

  /** The record's own offer, by which readers know a bundle. */
  static final Offer ENVELOPE =
      new Offer(
          ID,
          "Node",
          "",
          List.of(new ServiceEndpoint("udp", "", 7946, "")),
          new TreeMap<>(Map.of("guests", "no")),
          new Health(Health.State.UNKNOWN, ""));

  /** Where the node's name begins in a record: after version, state, key, sequence and ttl. */
  private static final int NODE_AT = 46;

  private NodeBundle() {}

  /**
   * One bundled announcement, as an ordinary record with a blank signature. It never travels so.
   */
  record Part(String id, String type, Bytes encoded) {}

  /** Returns the unsigned record, which may be too long. */
  static RecordWriter pack(Announcement envelope, SortedMap<String, Offer> offers) {
    RecordWriter parts = new RecordWriter();
    offers.forEach(
        (id, offer) -> {
          RecordWriter part = new RecordWriter().text(id);
          SignedAnnouncement.write(offer, part);
          parts.u8(offer.health().state().ordinal()).u16(part.length()).bytes(part.toByteArray());
        });
    return SignedAnnouncement.written(envelope)
        .u8(0)
        .bytes(parts.toByteArray())
        .u16(parts.length());
  }

  /** Tells whether a record is a bundle whose parts are all valid announcements. */
  static boolean isValid(SignedAnnouncement record) {
    Announcement said = record.announcement();
    if (!said.id().equals(ID) || !said.offer().equals(Optional.of(ENVELOPE))) {
      return false;
    }
    try {
      Set<String> ids = new HashSet<>(NO_PARTS);
      for (Part part : read(record.encoded())) {
        if (!ids.add(part.id())
            || SignedAnnouncement.read(part.encoded()).announcement().isWithdrawn()) {
          return false;
        }
      }
      return true;
    } catch (RecordException e) {
      return false;
    }
  }

  /** Returns the parts of a valid bundle. */
  static List<Part> unpack(Bytes bundle) {
    try {
      return read(bundle);
    } catch (RecordException e) {
      throw new IllegalStateException("a record in the catalogue is damaged", e);
    }
  }

  private static List<Part> read(Bytes bundle) throws RecordException {
    byte[] all = bundle.array();
    int head = NODE_AT + 1 + (all[NODE_AT] & 0xff);
    int end = all.length - SignedAnnouncement.SIGNATURE - Short.BYTES;
    int length = ByteBuffer.wrap(all).getChar(end);
    if (length > end - head) {
      throw new RecordException("cut short");
    }
    RecordReader in = new RecordReader(Bytes.copyOf(all, end - length, length));
    List<Part> parts = new ArrayList<>();
    while (in.remaining() > 0) {
      byte state = (byte) in.u8();
      Bytes body = in.bytes(in.u16());
      ByteBuffer record =
          ByteBuffer.allocate(head + body.length() + SignedAnnouncement.SIGNATURE)
              .put(all, 0, head)
              .put(body.array())
              .put(1, state);
      RecordReader texts = new RecordReader(body);
      parts.add(
          new Part(
              texts.text(), texts.text().toLowerCase(Locale.ROOT), Bytes.wrap(record.array())));
    }
    return parts;
  }
}
