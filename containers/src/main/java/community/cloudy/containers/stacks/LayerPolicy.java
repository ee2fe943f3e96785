package community.cloudy.containers.stacks;

/** What a request does if the containers that it removes seem to hold the app's main data. */
enum LayerPolicy {
  /** It is refused. */
  PROTECT,
  /** It goes on, as a failover, an undo and a removal with the data must. */
  DISCARD
}
