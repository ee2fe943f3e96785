package community.cloudy.agent.revocation;

import community.cloudy.services.spi.json.Doc;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What revoking a node would mean for the others. */
public record RevocationPlan(
    String node,
    String keyFingerprint,
    @Doc("Whether the key is revoked already.") boolean revoked,
    @Doc("All other nodes that this one knows.") List<RemainingNode> others) {
  /** Whether a node gets the new gossip key. */
  public enum Follows {
    /** It is alive, and changes at once. */
    NOW,
    /** It is away, and changes when it returns. */
    ON_RETURN,
    /** Nothing can be sealed to it: stock Serf, or cut off already. */
    NEVER
  }

  /** One of the other nodes. */
  public record RemainingNode(
      String node,
      @Doc("When it gets the new gossip key.") Follows follows,
      @Doc("Whether it lists the same revokers; if not, it may refuse their votes.")
          boolean sameRevokers,
      @Doc("When this node first heard of it.") Optional<Instant> since) {}
}
