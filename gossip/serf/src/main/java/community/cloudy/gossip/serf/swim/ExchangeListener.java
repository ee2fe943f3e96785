package community.cloudy.gossip.serf.swim;

import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Bytes;

/** Hears which exchanges succeed, and may move the node for them. On the event loop. */
public interface ExchangeListener {
  /** For a node that never moves by itself. */
  ExchangeListener NONE = new ExchangeListener() {};

  /** Tells whether an answer of {@code peer} would speak for another address of this host. */
  default boolean isOnOtherLink(Endpoint peer) {
    return false;
  }

  /** {@code peer} has given a valid answer on a connection from this host's {@code local}. */
  default void answered(Endpoint peer, Bytes local) {}

  /** {@code peer} has sent its state to this node, which is alone and is about to answer. */
  default void foundBy(Endpoint peer) {}
}
