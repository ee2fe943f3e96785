package community.cloudy.agent.config;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * How the node discovers others and what it announces.
 *
 * @param legacyTag whether services are also told in the tag of legacy Cloudy nodes
 * @param mdns whether nodes on the same link are found, and this node's services told, by multicast
 *     DNS
 * @param trustedKeys fingerprints of the node keys whose services are marked as verified
 * @param hideAfter how long the services of a failed node are still listed
 * @param witness whether this node looks at services of others, to tell whether it reaches them
 * @param tellRuns whether it tells how long its versions of Cloudy and of apps have run
 * @param lists what routers of other networks list: URLs, and files that need not be there
 * @param revokers fingerprints of the node keys that may vote to revoke a node
 */
public record DiscoveryConfig(
    boolean legacyTag,
    boolean mdns,
    Set<String> trustedKeys,
    Duration hideAfter,
    boolean witness,
    boolean tellRuns,
    List<String> lists,
    Set<String> revokers) {
  /** The list of an AREDN router, which is read only behind one. */
  public static final String AREDN =
      "http://localnode.local.mesh/cgi-bin/sysinfo.json?services=1&hosts=1";

  /** Copies the collections. */
  public DiscoveryConfig {
    trustedKeys = Set.copyOf(trustedKeys);
    lists = List.copyOf(lists);
    revokers = Set.copyOf(revokers);
  }
}
