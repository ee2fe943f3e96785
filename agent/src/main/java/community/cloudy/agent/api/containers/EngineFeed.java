package community.cloudy.agent.api.containers;

import community.cloudy.agent.api.stream.EventStream;
import community.cloudy.agent.api.stream.StreamSource;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.EngineStream;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.json.RecordJson;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * A stream of the engine told as server-sent events. A client that does not keep up makes the
 * engine wait, and so loses nothing.
 *
 * @param <T> what the engine tells
 */
final class EngineFeed<T extends Record> implements StreamSource {
  /** Characters that wait for the client. */
  private static final int ROOM = 32 * 1024;

  private static final String BEGIN = ":\n\n";

  private final String type;
  private final Runnable wake;
  private final Queue<String> frames = new ConcurrentLinkedQueue<>();
  private final Semaphore room = new Semaphore(ROOM - BEGIN.length());
  private @Nullable EngineStream stream;
  private boolean closed;
  private volatile String last = "";
  private volatile boolean ended;

  EngineFeed(String type, Runnable wake) {
    this.type = type;
    this.wake = wake;
    frames.add(BEGIN);
  }

  /** Says which stream this is told by, so that it ends with the client. */
  void feeds(EngineStream opened) {
    boolean late;
    synchronized (this) {
      stream = opened;
      late = closed;
    }
    if (late) {
      opened.close();
    }
  }

  /** Returns what the engine is to tell. */
  EngineStream.Listener<T> listener() {
    return new EngineStream.Listener<>() {
      @Override
      public void next(T item) {
        tell(item);
      }

      @Override
      public void ended() {
        end(Optional.empty());
      }

      @Override
      public void failed(EngineException reason) {
        end(Optional.of(reason.getMessage()));
      }
    };
  }

  private void tell(T item) {
    try {
      String frame = EventStream.event(type, Json.text(RecordJson.of(item)));
      room.acquire(taken(frame));
      frames.add(frame);
      wake.run();
    } catch (InterruptedException e) {
      // The stream is closed: its thread ends.
      Thread.currentThread().interrupt();
    }
  }

  private static int taken(String frame) {
    return Math.min(frame.length(), ROOM);
  }

  private record End(Optional<String> reason) {}

  private void end(Optional<String> reason) {
    last = EventStream.event("end", Json.text(RecordJson.of(new End(reason))));
    ended = true;
    wake.run();
  }

  @Override
  public byte[] next() {
    String frame = frames.poll();
    if (frame != null) {
      room.release(taken(frame));
    } else if (ended) {
      frame = last;
      last = "";
    }
    return (frame == null ? "" : frame).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public boolean ended() {
    return ended;
  }

  @Override
  public void over() {
    EngineStream open;
    synchronized (this) {
      closed = true;
      open = stream;
    }
    if (open != null) {
      open.close();
    }
  }
}
