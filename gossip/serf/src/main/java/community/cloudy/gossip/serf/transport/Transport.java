package community.cloudy.gossip.serf.transport;

import community.cloudy.gossip.serf.wire.Bytes;

/**
 * How a core sends. Few assumptions are made: a packet may be lost, repeated or reordered, and a
 * stream may fail at any point. Called on the event loop only.
 */
public interface Transport {
  /** Sends one datagram, best effort. The bytes may be reused as soon as this returns. */
  void sendPacket(Endpoint to, byte[] data, int length);

  /**
   * Connects, writes one request and reads at most one reply, then closes. {@code handler} is
   * called exactly once, later, on the event loop.
   *
   * @param timeoutNanos bounds the whole exchange
   */
  void request(Endpoint to, byte[] request, long timeoutNanos, ReplyHandler handler);

  /** Receives the outcome of {@link Transport#request}. */
  interface ReplyHandler {
    /** Tells the local address of the connection before the reply, if the transport has one. */
    default void connected(Bytes local) {}

    /** The peer's whole reply, framed but not yet decrypted. */
    void reply(byte[] message);

    /** There was no reply; {@code reason} is for people. */
    void failed(String reason);

    /**
     * Called instead of {@link #failed} if the peer took the connection, and then not one byte came
     * of it in time.
     */
    default void stalled(String reason) {
      failed(reason);
    }
  }

  /** Receives what peers send, on the event loop. */
  interface Inbound {
    /** One datagram; {@code data} is only valid during the call. */
    void packet(Endpoint from, byte[] data, int length);

    /**
     * One complete stream request.
     *
     * @return the reply to write before closing; empty closes without one
     */
    byte[] stream(Endpoint from, byte[] request);
  }
}
