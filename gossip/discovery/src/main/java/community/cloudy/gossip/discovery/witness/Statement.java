package community.cloudy.gossip.discovery.witness;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.catalogue.Digest;
import community.cloudy.gossip.discovery.catalogue.Statements;
import community.cloudy.gossip.serf.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a witness says: the services that it does not reach, or declines to probe. It is an
 * announcement like any other, there only while there is something to say.
 */
public final class Statement {
  /** Services that one names at most. */
  static final int MOST = 62;

  private static final int REFERENCE = 8;
  private static final int ON_LINE = 31;
  private static final ServiceEndpoint AGENT = new ServiceEndpoint("tcp", "", 7946, "");

  private Statement() {}

  /** Returns a service's short name in statements: 6 bytes of a hash, in base 64. */
  static String reference(NodeKey key, String id) {
    byte[] owner = key.raw().array();
    byte[] name = Bytes.utf8(id).array();
    return hashed(
        Bytes.wrap(ByteBuffer.allocate(owner.length + name.length).put(owner).put(name).array()));
  }

  /** Returns the reference that says that a service was not probed. */
  static String declined(String reference) {
    return hashed(Bytes.utf8(reference));
  }

  /** Returns what a witness that has stated these references says of one service. */
  static Health.State verdict(Set<String> stated, String reference) {
    if (stated.contains(reference)) {
      return Health.State.FAILING;
    }
    return stated.contains(declined(reference)) ? Health.State.UNKNOWN : Health.State.OK;
  }

  private static String hashed(Bytes bytes) {
    byte[] hash = ByteBuffer.allocate(8).putLong(Digest.of(bytes)).array();
    return Base64.getUrlEncoder().encodeToString(java.util.Arrays.copyOf(hash, 6));
  }

  /** Returns what is announced for {@code missed}, which holds 1 to {@link #MOST} references. */
  public static Offer offer(Collection<String> missed) {
    List<String> all = missed.stream().sorted().limit(MOST).toList();
    TreeMap<String, String> lines = new TreeMap<>();
    for (int i = 0; i < all.size(); i += ON_LINE) {
      List<String> line = all.subList(i, Math.min(all.size(), i + ON_LINE));
      lines.put("missed" + i / ON_LINE, line.stream().collect(Collectors.joining()));
    }
    return new Offer(
        Statements.TYPE,
        "Not reached from here",
        "",
        List.of(AGENT),
        lines,
        new Health(Health.State.UNKNOWN, ""));
  }

  /** Returns the references in a statement; none if it is withdrawn. */
  public static Set<String> missed(Announcement said) {
    Set<String> missed = new HashSet<>();
    said.offer()
        .ifPresent(
            offer ->
                offer
                    .attributes()
                    .values()
                    .forEach(
                        line -> {
                          for (int i = REFERENCE; i <= line.length(); i += REFERENCE) {
                            missed.add(line.substring(i - REFERENCE, i));
                          }
                        }));
    return missed;
  }
}
