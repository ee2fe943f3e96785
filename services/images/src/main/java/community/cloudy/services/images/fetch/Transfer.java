package community.cloudy.services.images.fetch;

import community.cloudy.base.Deadline;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A content that comes in, and who waits for it. Others may read along while it comes from the
 * registry, so that it need come from there once; nobody reads along with who reads along, or two
 * might wait for each other. Thread-safe.
 */
public final class Transfer {
  private static final long STALLED_NANOS = Deadline.STALL.toNanos();

  private final Wanted wanted;
  private final Path part;
  private State state = State.ASKING;
  private long done;
  private long total = -1;
  private @Nullable Path whole;
  private @Nullable IOException failure;

  private enum State {
    ASKING,
    FROM_REGISTRY,
    FROM_NEIGHBOUR,
    OVER
  }

  Transfer(Wanted wanted, Path part) {
    this.wanted = wanted;
    this.part = part;
  }

  Wanted wanted() {
    return wanted;
  }

  /** Notes that it comes, of which {@code here} bytes are here. */
  synchronized void comes(boolean fromRegistry, long here, long all) {
    state = fromRegistry ? State.FROM_REGISTRY : State.FROM_NEIGHBOUR;
    done = here;
    total = all;
    notifyAll();
  }

  synchronized void grows(long bytes) {
    done += bytes;
    notifyAll();
  }

  /** Ends it: {@code keep} moves the part to its place. */
  synchronized void ends(Keeping keep) throws IOException {
    whole = keep.keep();
    state = State.OVER;
    notifyAll();
  }

  interface Keeping {
    Path keep() throws IOException;
  }

  synchronized void fails(IOException reason) {
    failure = reason;
    state = State.OVER;
    notifyAll();
  }

  /** Tells whether it is over, well or not. */
  public synchronized boolean isOver() {
    return state == State.OVER;
  }

  /** Returns why it did not come; empty if it did, or may yet. */
  public synchronized Optional<String> problem() {
    return Optional.ofNullable(failure).map(reason -> String.valueOf(reason.getMessage()));
  }

  /** Returns of what it is. */
  public Repository repository() {
    return wanted.repository();
  }

  /** Returns the bytes that are here. */
  public synchronized long done() {
    return done;
  }

  /** Returns all bytes that it has; -1 while nobody knows. */
  public synchronized long total() {
    return total;
  }

  /** Tells whether others may read it now. */
  public synchronized boolean isOpen() {
    return state == State.FROM_REGISTRY && total >= 0;
  }

  /**
   * Waits until all of it is here.
   *
   * @throws IOException if it did not come, with the reasons
   */
  public synchronized Path await() throws IOException {
    until(() -> state == State.OVER);
    return file();
  }

  private Path file() throws IOException {
    if (failure != null) {
      throw new IOException(failure.getMessage(), failure);
    }
    return Optional.ofNullable(whole).orElse(part);
  }

  /**
   * Waits until it comes from the registry, and opens what there is.
   *
   * @throws IOException if it comes from elsewhere, or not at all
   */
  public synchronized FileChannel along() throws IOException {
    until(() -> state != State.ASKING);
    if (state == State.FROM_NEIGHBOUR || (total < 0 && state != State.OVER)) {
      throw new IOException("it comes from another node");
    }
    return FileChannel.open(file(), StandardOpenOption.READ);
  }

  /**
   * Waits until there is something after the first {@code from} bytes; returns how many are here.
   */
  public synchronized long awaitMore(long from) throws IOException {
    long before = System.nanoTime();
    until(() -> state == State.OVER || done > from || System.nanoTime() - before > STALLED_NANOS);
    Path unused = file();
    if (done <= from) {
      throw new IOException("nothing more comes");
    }
    return done;
  }

  private synchronized void until(BooleanSupplier there) throws IOException {
    try {
      while (!there.getAsBoolean()) {
        wait(TimeUnit.SECONDS.toMillis(10));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
