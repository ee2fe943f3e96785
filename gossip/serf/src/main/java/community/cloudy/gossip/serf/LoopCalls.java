package community.cloudy.gossip.serf;

import community.cloudy.gossip.serf.SerfException.Code;
import community.cloudy.gossip.serf.transport.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs tasks on a node's event loop, for callers on any thread. */
final class LoopCalls {
  // How long callers wait for an event loop that is blocked.
  private static final long CALL_SECONDS = 10;

  private final EventLoop loop;

  LoopCalls(EventLoop loop) {
    this.loop = loop;
  }

  <T> CompletableFuture<T> later(Consumer<CompletableFuture<T>> task) {
    CompletableFuture<T> done = new CompletableFuture<>();
    Runnable guarded =
        () -> {
          try {
            task.accept(done);
          } catch (RuntimeException e) {
            done.completeExceptionally(e);
          }
        };
    try {
      loop.execute(guarded);
    } catch (RejectedExecutionException e) {
      done.completeExceptionally(closed(e));
    }
    return done;
  }

  <T> T call(Supplier<T> task) {
    if (loop.inLoop()) {
      return task.get();
    }
    CompletableFuture<T> result = later(done -> done.complete(task.get()));
    try {
      return await(result);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof SerfException cause ? cause : closed(e);
    } catch (TimeoutException e) {
      throw new SerfException(
          Code.TIMEOUT, "The event loop has not answered for " + CALL_SECONDS + " s.", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw closed(e);
    }
  }

  /** A slow board may work for minutes on its first thousands of members. That is no failure. */
  private <T> T await(CompletableFuture<T> result)
      throws ExecutionException, InterruptedException, TimeoutException {
    int blocked = 0;
    while (true) {
      try {
        return result.get(1, TimeUnit.SECONDS);
      } catch (TimeoutException e) {
        blocked = loop.isWorking() ? 0 : blocked + 1;
        if (blocked == CALL_SECONDS) {
          throw e;
        }
      }
    }
  }

  private static SerfException closed(Exception cause) {
    return new SerfException(Code.CLOSED, "The node is closed.", cause);
  }
}
