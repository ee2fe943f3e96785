package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.data.WritableLayer;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.lifecycle.StackRecord;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which stacks have data in a container's {@link WritableLayer}, as {@code SERVICE:FOLDER},
 * and keeps those containers until the owner has decided. Thread-safe.
 */
public final class LayerData implements StackListener {
  private static final Logger log = LoggerFactory.getLogger(LayerData.class);
  private static final int MAX_PLACE = 200;

  private final StackStore store;
  private final Engine engine;

  public LayerData(StackStore store, Engine engine) {
    this.store = store;
    this.engine = engine;
  }

  /** Returns what the last check found, with what to do, without asking the engine. */
  public Optional<Message> problem(String stack) {
    return told(stack, found(stack).read());
  }

  private static Optional<Message> told(String stack, Set<String> places) {
    return places.isEmpty()
        ? Optional.empty()
        : Optional.of(Message.of("data-in-container", stack, String.join(", ", places), stack));
  }

  /** Checks a stack's containers now, which takes seconds with large images. */
  public void check(String stack) {
    Set<String> unused = places(stack);
  }

  /** Refuses if removing the stack's containers would delete data. */
  public void requireNone(String stack) {
    Optional<Message> problem = told(stack, places(stack));
    if (problem.isPresent()) {
      throw new StackException(Code.CONFLICT, problem.get());
    }
  }

  /**
   * Says that the services with such data may lose them, also in future; or takes all that back.
   * Returns the services that may.
   */
  public Set<String> setDisposable(String stack, boolean disposable) {
    StackNames.check(stack);
    if (!store.exists(stack)) {
      throw new StackException(Code.NOT_FOUND, Message.of("stack-not-found", stack));
    }
    Set<String> services = new TreeSet<>();
    if (disposable) {
      services.addAll(disposable(stack).read());
      places(stack).forEach(place -> services.add(place.split(":", 2)[0]));
      found(stack).write(Set.of());
    }
    disposable(stack).write(services);
    check(stack);
    return services;
  }

  @Override
  public void turnEnded(String stack, StackRecord record) {
    if (!record.up() && problem(stack).isPresent()) {
      check(stack);
    }
  }

  /** If the containers cannot be read, the last result stands. */
  private Set<String> places(String stack) {
    Set<String> places = found(stack).read();
    try {
      if (store.exists(stack) && !store.journal(stack).trial()) {
        places = search(stack);
        found(stack).write(places);
      }
    } catch (IOException | EngineException | StackException e) {
      log.debug("writable layers not checked name={} reason={}", stack, e.getMessage());
    }
    return places;
  }

  private Set<String> search(String stack) throws IOException {
    Set<String> disposable = disposable(stack).read();
    Set<String> places = new TreeSet<>();
    for (Container container : new Projects(engine).containers(stack)) {
      String service = container.service();
      if (!disposable.contains(service)) {
        new WritableLayer(engine, container.id(), store.work())
            .dataFolder()
            .ifPresent(
                folder ->
                    places.add(service + ":" + Printable.cut(Printable.plain(folder), MAX_PLACE)));
      }
    }
    return places;
  }

  private LineFile found(String stack) {
    return new LineFile(store.state(stack).resolve("layers"));
  }

  private LineFile disposable(String stack) {
    return new LineFile(store.state(stack).resolve("layers.disposable"));
  }
}
