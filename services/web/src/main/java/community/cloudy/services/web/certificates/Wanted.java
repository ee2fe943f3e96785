package community.cloudy.services.web.certificates;

import java.security.PublicKey;
import java.time.Instant;
import java.util.List;

/**
 * What a certificate is to say.
 *
 * @param name whose it is, for people
 * @param key theirs
 * @param zone the name that it is for, and what is below
 * @param from when it is good
 * @param until when
 * @param hosts the names that a site's is good for
 */
record Wanted(
    String name,
    PublicKey key,
    Use use,
    String zone,
    Instant from,
    Instant until,
    List<String> hosts) {
  /** Makes one for a name, and all one step below it. */
  Wanted(String name, PublicKey key, Use use, String zone, Instant from, Instant until) {
    this(name, key, use, zone, from, until, List.of(zone, "*." + zone));
  }

  /** Who needs it. */
  enum Use {
    /** Issues certificates for nodes. */
    COMMUNITY,
    /** The same, with the {@link PublicDomains} excluded. */
    RESTRICTED_COMMUNITY,
    /** A node, which issues certificates for its sites. */
    NODE,
    /** The sites of a node. */
    SITE
  }
}
