package community.cloudy.agent.api;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.base.Message;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Promise;

/** Takes the body of a request off its connection, without holding a thread. */
final class RequestBody {
  private RequestBody() {}

  /**
   * Returns how many bytes may come; {@code most} if the request does not say.
   *
   * @throws ApiException if it announces more, or something else than JSON
   */
  static long length(Request request, int most) {
    HttpFields headers = request.getHeaders();
    if (request.getLength() > most) {
      throw tooLarge(most);
    }
    boolean carriesNothing =
        request.getLength() == 0
            || !(headers.contains(HttpHeader.CONTENT_LENGTH)
                || headers.contains(HttpHeader.TRANSFER_ENCODING));
    if (carriesNothing) {
      return 0;
    }
    String type = headers.get(HttpHeader.CONTENT_TYPE);
    if (type == null || !type.matches("(?i)application/json\\s*(;.*)?")) {
      throw new ApiException(ProblemCode.NOT_JSON, Message.of("request-not-json"));
    }
    return request.getLength() < 0 ? most : request.getLength();
  }

  static CompletableFuture<byte[]> read(Request request, int most) {
    CompletableFuture<byte[]> body = new CompletableFuture<>();
    Content.Source.asByteArrayAsync(request, most, Promise.Invocable.toPromise(body));
    return body.exceptionally(
        failure -> {
          throw isCut(request, failure) ? cut() : tooLarge(most);
        });
  }

  /**
   * Discards a body of known length that is on its way. A client that is still sending would get a
   * broken connection instead of the refusal.
   */
  static CompletableFuture<Boolean> skip(Request request) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    if (request.getLength() < 0 || request.getHeaders().contains(HttpHeader.EXPECT)) {
      done.complete(false);
    } else {
      Content.Source.consumeAll(
          request, Callback.from(() -> done.complete(true), failure -> done.complete(false)));
    }
    return done;
  }

  /** What has told its length has been judged by it before. */
  private static boolean isCut(Request request, Throwable failure) {
    return request.getLength() >= 0
        || failure instanceof IOException
        || failure instanceof TimeoutException;
  }

  private static ApiException cut() {
    return new ApiException(ProblemCode.BAD_REQUEST, Message.of("request-broke-off"));
  }

  private static ApiException tooLarge(int most) {
    return new ApiException(ProblemCode.TOO_LARGE, Message.of("request-too-large", most));
  }
}
