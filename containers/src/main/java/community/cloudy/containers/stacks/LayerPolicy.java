package community.cloudy.containers.stacks;

/** What a request does about data that are inside the containers which it removes or replaces. */
enum LayerPolicy {
  /** It is refused if there are any. */
  PROTECT,
  /** They are lost: by a failover, an undo, or a removal with the data. */
  DISCARD
}
