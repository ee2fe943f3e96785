package community.cloudy.gossip.serf;

import community.cloudy.gossip.serf.swim.Swim;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.transport.Transport;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.gossip.serf.wire.MessageType;
import community.cloudy.gossip.serf.wire.StreamCodec;
import community.cloudy.gossip.serf.wire.UserMessage;
import community.cloudy.gossip.serf.wire.WireException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The application's one-way messages between nodes that may share no key: memberlist user messages
 * by stream, never encrypted, and never seen by the protocol. On the event loop.
 */
final class PlainStreams {
  /** Follows the type of the encrypted channel. */
  private static final byte TYPE = (byte) 0xC2;

  private final Transport transport;
  private final StreamCodec codec;
  private final Networks networks;
  private final int labelLength;
  private final long timeout;
  private Consumer<Bytes> receiver = message -> {};

  PlainStreams(Swim.Parts parts, Bytes label) {
    transport = parts.transport();
    networks = parts.networks();
    timeout = parts.config().tcpTimeout();
    codec = new StreamCodec(Optional.empty(), label, false);
    labelLength = label.isEmpty() ? 0 : 2 + label.length();
  }

  void receiveBy(Consumer<Bytes> handler) {
    receiver = handler;
  }

  /**
   * Sends a message; {@code done} runs when the peer has closed the connection, or cannot be
   * reached.
   */
  void send(Endpoint to, Bytes message, Runnable done) {
    byte[] payload =
        ByteBuffer.allocate(1 + message.length()).put(TYPE).put(message.array()).array();
    transport.request(
        to,
        codec.encode(new UserMessage(Bytes.wrap(payload)), true),
        timeout,
        new Transport.ReplyHandler() {
          @Override
          public void reply(byte[] refusal) {
            done.run();
          }

          @Override
          public void failed(String reason) {
            done.run();
          }
        });
  }

  /** Returns a receiver that takes these messages, and leaves all else to {@code protocol}. */
  Transport.Inbound before(Transport.Inbound protocol) {
    return new Transport.Inbound() {
      @Override
      public void packet(Endpoint from, byte[] data, int length) {
        protocol.packet(from, data, length);
      }

      @Override
      public byte[] stream(Endpoint from, byte[] request) {
        Optional<Bytes> message = networks.admit(from.address()) ? read(request) : Optional.empty();
        message.ifPresent(receiver);
        return message.isPresent() ? new byte[0] : protocol.stream(from, request);
      }
    };
  }

  private Optional<Bytes> read(byte[] request) {
    try {
      // The type is checked first, so that nothing is decompressed for a stranger.
      if (request.length > labelLength
          && request[labelLength] == MessageType.USER
          && codec.decode(request, true) instanceof UserMessage user
          && !user.payload().isEmpty()
          && user.payload().at(0) == TYPE) {
        return Optional.of(Bytes.copyOf(user.payload().array(), 1, user.payload().length() - 1));
      }
      return Optional.empty();
    } catch (WireException e) {
      return Optional.empty();
    }
  }
}
