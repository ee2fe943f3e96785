package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerHealth;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.EngineStream;
import community.cloudy.containers.engine.LogLine;
import community.cloudy.containers.engine.LogOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** What a container wrote last: its log goes with it, and with that the reason why it failed. */
final class LastWords {
  private static final int LINES = 12;
  private static final int MAX_LINE = 300;
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private LastWords() {}

  /** Returns a line each, led by a new line; empty if there are none. */
  static Message of(Engine engine, Container container) {
    return Message.of("part-joined", log(engine, container), healthCheck(engine, container));
  }

  private static Message healthCheck(Engine engine, Container container) {
    try {
      ContainerHealth health = engine.containers().inspect(container.id()).summary().health();
      return health.state() == ContainerHealth.State.HEALTHY || health.output().isBlank()
          ? Message.EMPTY
          : Message.of("quoted-health-check", Message.uncoded(health.output()));
    } catch (EngineException e) {
      return Message.EMPTY;
    }
  }

  private static Message log(Engine engine, Container container) {
    List<String> lines = Collections.synchronizedList(new ArrayList<>());
    EngineStream.Listener<LogLine> listener =
        line -> lines.add(line.text().substring(0, Math.min(MAX_LINE, line.text().length())));
    try (EngineStream log = engine.containers().logs(container, LogOptions.tail(LINES), listener)) {
      boolean unused = log.await(PATIENCE);
    } catch (EngineException e) {
      // The container is gone, or its log is kept elsewhere.
      return Message.EMPTY;
    }
    synchronized (lines) {
      return lines.isEmpty() ? Message.EMPTY : Message.of("quoted-log", String.join("\n", lines));
    }
  }
}
