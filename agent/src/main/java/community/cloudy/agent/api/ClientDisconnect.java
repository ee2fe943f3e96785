package community.cloudy.agent.api;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Callback;

/**
 * Notices that a client closes its connection during a long poll. Jetty does not read an HTTP/1
 * connection while it handles a request, so it would learn that only from writing the answer.
 */
final class ClientDisconnect {
  private ClientDisconnect() {}

  /**
   * Completes {@code gone} if the connection becomes readable before the answer is there. Nothing
   * is read, so a client that has only sent its next request loses nothing: its wait ends early.
   *
   * @return the answer, once Jetty may use the connection again
   */
  static <T> CompletableFuture<T> watch(
      Request request, CompletableFuture<T> answer, CompletableFuture<Void> gone) {
    Runnable end = () -> gone.complete(null);
    if (!answer.isDone()
        && request.getConnectionMetaData().getConnection().getEndPoint()
            instanceof AbstractEndPoint connection
        && connection.tryFillInterested(Callback.from(end))) {
      return answer.whenComplete(
          (sent, failure) -> connection.getFillInterest().onFail(new CancellationException()));
    }
    return answer;
  }
}
