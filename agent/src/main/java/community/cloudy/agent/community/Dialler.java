package community.cloudy.agent.community;

import community.cloudy.gossip.serf.DaemonThreads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Tries the addresses of one node in order, without waiting for each to fail (as RFC 8305). */
public final class Dialler {
  /** Includes a handshake, so that the others are seldom dialled while the first one works. */
  private static final long FIRST_MILLIS = 1000;

  private static final long NEXT_MILLIS = 250;

  private Dialler() {}

  /** Connects within a time limit, and throws unless the expected node answers. */
  public interface Attempt<A, T> {
    T at(A address) throws IOException;
  }

  /** The address that answered, and what the attempt returned. */
  public record Reached<A, T>(A address, T result) {}

  /**
   * Returns the first success; blocks.
   *
   * @param addresses a few, each of which may take a thread
   * @param main the one among them whose failure is thrown if all fail
   * @param discard gets the successes that come too late
   */
  public static <A, T> Reached<A, T> dial(
      List<A> addresses, A main, Attempt<A, T> attempt, Consumer<T> discard) throws IOException {
    if (addresses.size() == 1) {
      return new Reached<>(main, attempt.at(main));
    }
    CompletableFuture<Reached<A, T>> winner = new CompletableFuture<>();
    Map<A, Exception> failures = new ConcurrentHashMap<>();
    Semaphore ended = new Semaphore(0);
    try {
      int running = 0;
      for (int i = 0; i < addresses.size() && !winner.isDone(); i++) {
        A address = addresses.get(i);
        DaemonThreads.start(
            "dial",
            () -> {
              try {
                T result = attempt.at(address);
                if (!winner.complete(new Reached<>(address, result))) {
                  discard.accept(result);
                }
              } catch (IOException | RuntimeException e) {
                failures.put(address, e);
              } finally {
                ended.release();
              }
            });
        running +=
            ended.tryAcquire(i == 0 ? FIRST_MILLIS : NEXT_MILLIS, TimeUnit.MILLISECONDS) ? 0 : 1;
      }
      for (; running > 0 && !winner.isDone(); running--) {
        ended.acquire();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!winner.cancel(false)) {
      return winner.join();
    }
    Exception failure = failures.getOrDefault(main, new InterruptedIOException("it was stopped"));
    throw failure instanceof IOException known ? known : new IOException(failure);
  }
}
