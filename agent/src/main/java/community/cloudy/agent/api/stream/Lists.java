package community.cloudy.agent.api.stream;

import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.base.Message;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Long answers, and those who wait for the lists of the community to change. They are made one
 * after the other on a thread of their own, so that they take the memory of one, however many ask,
 * and hold up nothing short.
 */
public final class Lists implements AutoCloseable {
  private final Blocking maker =
      new Blocking("api-lists", 1, 32, Message.of("lists-busy").toString());
  private final Recent recent;
  private final Watch watch;

  /** Looks for changes on {@code executor}. */
  public Lists(InstantSource clock, Executor executor) {
    recent = new Recent(clock, maker);
    watch = new Watch(executor);
  }

  /** Says that something may have changed; returns at once. */
  public void changed() {
    // In this order: who waits must not be given what is old.
    recent.changed();
    watch.changed();
  }

  /**
   * Answers the question {@code key} with what {@code render} makes: at once if it is not what the
   * caller knows, else when it changes, or with "not modified" after {@code wait}.
   */
  public CompletableFuture<Reply> answer(
      Object key, Supplier<Reply> render, Call call, Duration wait) {
    return watch.answer(() -> recent.answer(key, render, call.knownEtag()), call, wait);
  }

  /** Makes a long answer that nobody else asks for. */
  public CompletableFuture<Reply> make(Supplier<Reply> render) {
    return maker.run(render);
  }

  public int waiting() {
    return watch.waiting();
  }

  @Override
  public void close() {
    watch.close();
    maker.close();
  }
}
