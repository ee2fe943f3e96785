package community.cloudy.agent;

import community.cloudy.base.Workers;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts that have started; stops them in reverse, each of them whatever the others do. */
final class Parts implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Parts.class);

  private final Deque<AutoCloseable> parts = new ArrayDeque<>();

  <T extends AutoCloseable> T add(T part) {
    parts.push(part);
    return part;
  }

  @Override
  public void close() {
    Workers.underOneDeadline(this::closeEach);
  }

  private void closeEach() {
    while (!parts.isEmpty()) {
      AutoCloseable part = parts.pop();
      try {
        part.close();
      } catch (Exception e) {
        log.warn("Did not stop cleanly part={}", part.getClass().getSimpleName(), e);
      }
    }
  }
}
