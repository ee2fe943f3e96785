package community.cloudy.gossip.discovery.catalogue;

import community.cloudy.gossip.discovery.Announcement;

/** What nodes announce that is no service: what they see of others' services. */
public final class Statements {
  /** The id under which a node announces what it does not reach. */
  public static final String ID = "cloudy-witness";

  /** The type of that. */
  public static final String TYPE = "cloudy-witness";

  /** The id and type under which a node announces how its programs run. */
  public static final String RUNS = "cloudy-runs";

  /** The id and type under which a node announces how a new gossip key is sealed to it. */
  public static final String KEYS = "cloudy-keys";

  /** Nodes whose statements are kept, beside as many services as there may be. */
  static final int MOST = 1000;

  private Statements() {}

  /** Tells whether {@code said} tells how a node's programs run, or withdraws that. */
  public static boolean isRuns(Announcement said) {
    return said.id().equals(RUNS)
        && said.offer().map(offer -> offer.type().equals(RUNS)).orElse(true);
  }

  /** Tells whether {@code said} is about its node rather than a service: versions, or keys. */
  public static boolean isAboutNode(Announcement said) {
    return isRuns(said)
        || (said.id().equals(KEYS)
            && said.offer().map(offer -> offer.type().equals(KEYS)).orElse(true));
  }

  /** Tells whether {@code said} is one, or withdraws one. */
  public static boolean isOne(Announcement said) {
    return said.id().equals(ID)
        && said.offer().map(offer -> offer.type().equals(TYPE)).orElse(true);
  }
}
