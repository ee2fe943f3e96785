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
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which stacks seem to have their main data in a container's {@link WritableLayer}, as {@code
 * SERVICE:FOLDER}, and keeps those containers until the owner has decided. Thread-safe.
 */
public final class LayerData implements StackListener {
  private static final Logger log = LoggerFactory.getLogger(LayerData.class);
  private static final int MAX_PLACE = 200;

  /** It names a file, and anybody may have written the label. */
  private static final String INSTANCE = "[\\w.-]{1,128}";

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
    ReplacedContainers.deleteExpired(store);
  }

  /** Checks them too, and writes each one's files into {@code folder}, unless it has none. */
  public void copy(String stack, Path folder) throws IOException {
    Map<String, WritableLayer> layers = layers(stack);
    found(stack).write(search(layers));
    for (Map.Entry<String, WritableLayer> it : layers.entrySet()) {
      ReplacedContainers.write(it.getValue(), folder.resolve(it.getKey() + ".tar"));
    }
  }

  /** Returns the layers that have files and are not disposable, by {@link Container#instance}. */
  Map<String, WritableLayer> layers(String stack) {
    Set<String> disposable = disposable(stack).read();
    Map<String, WritableLayer> layers = new TreeMap<>();
    for (Container container : new Projects(engine).containers(stack)) {
      try {
        if (!disposable.contains(container.service()) && container.instance().matches(INSTANCE)) {
          layers.put(container.instance(), WritableLayer.of(engine, container.id()));
        }
      } catch (EngineException e) {
        if (e.code() == EngineException.Code.UNAVAILABLE
            || e.code() == EngineException.Code.INTERRUPTED) {
          throw e;
        }
        // It is gone, or Docker has lost its layer: then only a new container helps.
        log.warn(
            "writable layer not read container={} reason={}", container.name(), e.getMessage());
      }
    }
    layers.values().removeIf(it -> it.paths().isEmpty());
    return layers;
  }

  /** Refuses if removing the stack's containers would delete data. */
  public void requireNone(String stack) {
    Optional<Message> problem = told(stack, places(stack));
    if (problem.isPresent()) {
      throw new StackException(Code.CONFLICT, problem.get());
    }
  }

  /**
   * Says that the services with such data, or all if none has any, may lose what they write outside
   * their mounts, also in future; or takes all that back. Returns the services that may.
   */
  public Set<String> setDisposable(String stack, boolean disposable) {
    StackNames.check(stack);
    if (!store.exists(stack)) {
      throw new StackException(Code.NOT_FOUND, Message.of("stack-not-found", stack));
    }
    Set<String> services = new TreeSet<>();
    if (disposable) {
      services.addAll(disposable(stack).read());
      Set<String> places = places(stack);
      new Projects(engine)
          .containers(stack).stream()
              .filter(
                  it ->
                      places.isEmpty()
                          || places.stream().anyMatch(at -> at.startsWith(it.instance() + ":")))
              .forEach(it -> services.add(it.service()));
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
        places = search(layers(stack));
        found(stack).write(places);
      }
    } catch (IOException | EngineException | StackException e) {
      log.debug("writable layers not checked name={} reason={}", stack, e.getMessage());
    }
    return places;
  }

  private Set<String> search(Map<String, WritableLayer> layers) throws IOException {
    Set<String> places = new TreeSet<>();
    for (Map.Entry<String, WritableLayer> it : layers.entrySet()) {
      it.getValue()
          .dataFolder(store.work())
          .map(folder -> Printable.cut(Printable.plain(folder), MAX_PLACE))
          .ifPresent(folder -> places.add(it.getKey() + ":" + folder));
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
