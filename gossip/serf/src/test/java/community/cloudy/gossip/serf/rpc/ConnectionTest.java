package community.cloudy.gossip.serf.rpc;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.gossip.serf.transport.EventLoop;
import community.cloudy.gossip.serf.wire.MsgpackWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ConnectionTest {
  private static final int REQUESTS = 1000;

  private final List<Long> served = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Integer> servedAtClose = new CompletableFuture<>();

  @Test
  void aClientWithManyRequestsLeavesTheLoopToOthersAndHasAllServedInOrder() throws Exception {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    CompletableFuture<Integer> servedBeforeOthers = new CompletableFuture<>();
    try (EventLoop loop = EventLoop.start("test");
        ServerSocketChannel listener = ServerSocketChannel.open().bind(any);
        SocketChannel client = SocketChannel.open(listener.getLocalAddress())) {
      MsgpackWriter out = MsgpackWriter.rpc();
      for (int i = 0; i < REQUESTS; i++) {
        out.map(2).key("Command").string("stats").key("Seq").integer(i);
      }
      client.write(ByteBuffer.wrap(out.toByteArray()));
      client.shutdownOutput();
      SocketChannel accepted = listener.accept();

      Runnable others = () -> servedBeforeOthers.complete(served.size());
      loop.execute(() -> serve(loop, accepted, others));

      assertThat(servedBeforeOthers.get(1, MINUTES)).isLessThan(REQUESTS / 10);
      await().atMost(1, MINUTES).until(servedAtClose::isDone);
      assertThat(servedAtClose).isCompletedWithValue(REQUESTS);
      assertThat(served).isEqualTo(LongStream.range(0, REQUESTS).boxed().toList());
    }
  }

  /** The first request leaves {@code others} waiting for the loop. */
  private void serve(EventLoop loop, SocketChannel channel, Runnable others) {
    Connection.Handler handler =
        new Connection.Handler() {
          @Override
          public void request(Request request) {
            if (served.isEmpty()) {
              loop.execute(others);
            }
            served.add(request.seq());
          }

          @Override
          public void closed() {
            servedAtClose.complete(served.size());
          }
        };
    Connection connection =
        new Connection(loop, channel, ByteBuffer.allocate(65_536), it -> handler);
    try {
      channel.configureBlocking(false);
      connection.registered(loop.register(channel, SelectionKey.OP_READ, connection));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
