package community.cloudy.gossip.discovery;

import community.cloudy.gossip.discovery.Announcement.Offer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A service of the community as this node sees it. Its texts come from others: encode them wherever
 * they are shown.
 *
 * @param node the name of the node that offers it
 * @param key the node's key; empty for a legacy node
 * @param id tells it from the node's other services
 * @param offer what is offered, with what is believed of its health here and now, and endpoints
 *     with the node's address where they named none
 * @param age how old the word of its health is
 * @param sequence of the announcement; 0 for a legacy node's
 * @param trust how sure it is who says so
 * @param hidden whether it is left out unless asked for
 * @param elsewhere whether an endpoint names a host that is not the node's own address
 * @param seen which of its witnesses reach it; empty if none looks, or none has yet
 * @param reasons why it is listed, hidden, unknown or not verified, one sentence each
 * @param availability whether it is offered to clients
 */
public record Service(
    String node,
    Optional<NodeKey> key,
    String id,
    Offer offer,
    Duration age,
    long sequence,
    Trust trust,
    boolean hidden,
    boolean elsewhere,
    Optional<Seen> seen,
    List<String> reasons,
    Availability availability) {
  /** Copies the list. */
  public Service {
    reasons = List.copyOf(reasons);
  }

  /** Makes one whose node has not failed. */
  public Service(
      String node,
      Optional<NodeKey> key,
      String id,
      Offer offer,
      Duration age,
      long sequence,
      Trust trust,
      boolean hidden,
      boolean elsewhere,
      Optional<Seen> seen,
      List<String> reasons) {
    this(
        node,
        key,
        id,
        offer,
        age,
        sequence,
        trust,
        hidden,
        elsewhere,
        seen,
        reasons,
        hidden && trust != Trust.OWN ? Availability.UNAVAILABLE : Availability.of(offer.health()));
  }

  /** Makes one at which no witness has looked. */
  public Service(
      String node,
      Optional<NodeKey> key,
      String id,
      Offer offer,
      Duration age,
      long sequence,
      Trust trust,
      boolean hidden,
      boolean elsewhere,
      List<String> reasons) {
    this(node, key, id, offer, age, sequence, trust, hidden, elsewhere, Optional.empty(), reasons);
  }

  /** Tells whether its type, in whatever case, is among those given in lower case. */
  public boolean hasType(Set<String> types) {
    return types.contains(offer.type().toLowerCase(Locale.ROOT));
  }

  /** How sure it is who announces a service. */
  public enum Trust {
    /** This node itself does. */
    OWN,
    /** A key that a person has listed signs it. */
    VERIFIED,
    /** The key first seen with the node's name signs it. */
    PINNED,
    /** Nobody signs it: a legacy node's. */
    UNVERIFIED
  }
}
