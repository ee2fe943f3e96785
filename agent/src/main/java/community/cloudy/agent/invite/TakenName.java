package community.cloudy.agent.invite;

/**
 * A name that a node of the community has.
 *
 * @param key the beginning of its key's fingerprint; empty if that is not known
 */
public record TakenName(String node, String key, boolean alive) {
  /** Tells whether the node with this fingerprint would take {@code name} from another. */
  public boolean clashesWith(String name, String fingerprint) {
    // DNS ignores case.
    return node.equalsIgnoreCase(name) && (key.isEmpty() || !fingerprint.startsWith(key));
  }
}
