package community.cloudy.agent.api.stream;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.base.Message;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Tags answers with a hash of their content, and lets a caller who has the present content wait for
 * another. Nobody who waits holds a thread.
 */
public final class Watch {
  /** What the API's document says of the parameter. */
  public static final String WAIT = "How long to wait for a change, at most 10m.";

  public static final int MAX_WAITING = EventStreams.MAX;

  private final Executor executor;
  private final Set<Waiter<?>> waiting = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean checking = new AtomicBoolean();

  /** Looks again, on {@code executor}, whenever {@link #changed} is called. */
  public Watch(Executor executor) {
    this.executor = executor;
  }

  /**
   * Answers what {@code render} says: at once if it is not what the caller knows, else when it
   * changes, or with "not modified" after {@code wait}.
   */
  public CompletableFuture<Reply> answer(
      Supplier<CompletableFuture<Reply>> render, Call call, Duration wait) {
    Optional<String> knownEtag = call.knownEtag();
    return until(
        () -> render.get().thenApply(Watch::tagged),
        reply -> knownEtag.isEmpty() || !matches(knownEtag.get(), reply),
        Reply::notModified,
        call,
        wait);
  }

  /**
   * Finds what {@code look} sees, as soon as that is news; after {@code wait}, or when the caller
   * has gone, what {@code otherwise} makes of what was seen first.
   */
  public <T> CompletableFuture<T> until(
      Supplier<CompletableFuture<T>> look,
      Predicate<T> news,
      UnaryOperator<T> otherwise,
      Call call,
      Duration wait) {
    return look.get()
        .thenCompose(
            now ->
                news.test(now)
                    ? CompletableFuture.completedFuture(now)
                    : later(look, news, otherwise.apply(now), call, wait));
  }

  private <T> CompletableFuture<T> later(
      Supplier<CompletableFuture<T>> look,
      Predicate<T> news,
      T otherwise,
      Call call,
      Duration wait) {
    if (wait.isZero()) {
      return CompletableFuture.completedFuture(otherwise);
    }
    if (waiting.size() >= MAX_WAITING) {
      throw new ApiException(ProblemCode.BUSY, Message.of("too-many-watchers", MAX_WAITING));
    }
    Waiter<T> waiter = new Waiter<>(look, news, otherwise, new CompletableFuture<>());
    waiting.add(waiter);
    var unused = call.gone().thenRun(waiter::giveUp);
    // It may have changed between the first look and being listed.
    waiter.look();
    return waiter
        .found
        .completeOnTimeout(otherwise, wait.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((found, failure) -> waiting.remove(waiter));
  }

  /** Says that something may have changed; returns at once. Many calls cost one look. */
  public void changed() {
    if (!waiting.isEmpty() && checking.compareAndSet(false, true)) {
      executor.execute(
          () -> {
            checking.set(false);
            waiting.forEach(Waiter::look);
          });
    }
  }

  /** Answers everyone who waits, so that the server can stop. */
  public void close() {
    waiting.forEach(Waiter::giveUp);
  }

  public int waiting() {
    return waiting.size();
  }

  /** Tells whether an answer's tag is among {@code etags}, weak or not. */
  public static boolean matches(String etags, Reply reply) {
    return etags.strip().equals("*") || reply.etag().map(etags::contains).orElse(false);
  }

  /** Returns the answer with a tag: its own, or a hash of its content. */
  public static Reply tagged(Reply reply) {
    return reply.etag().isPresent() ? reply : reply.with("ETag", tag(reply.body().array()));
  }

  /** Returns the tag of a content. */
  public static String tag(byte[] content) {
    return new Tag().add(content, content.length).end();
  }

  private record Waiter<T>(
      Supplier<CompletableFuture<T>> sight,
      Predicate<T> news,
      T otherwise,
      CompletableFuture<T> found) {
    void look() {
      if (found.isDone()) {
        return;
      }
      var unused =
          sight
              .get()
              .whenComplete(
                  (now, failure) -> {
                    if (failure != null) {
                      found.completeExceptionally(failure);
                    } else if (news.test(now)) {
                      found.complete(now);
                    }
                  });
    }

    void giveUp() {
      found.complete(otherwise);
    }
  }
}
