package community.cloudy.containers.stacks;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.RestartPolicy;
import community.cloudy.containers.policy.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Keeps stacks from starting that may run on another node meanwhile. One that asks first is not
 * started by the engine, nor by this agent before somebody has let it go. Thread-safe.
 */
final class Holds {
  /** Who should let a stack go may be gone: then it must not stay down for ever. */
  private static final Duration LAPSE = Duration.ofMinutes(10);

  private final StackStore store;
  private final Engine engine;
  private final long begun = System.nanoTime();
  private final Set<String> free = ConcurrentHashMap.newKeySet();
  private final Set<String> answered = ConcurrentHashMap.newKeySet();
  private final Map<String, String> refusals = new ConcurrentHashMap<>();

  /** Containers that the engine was told not to start. */
  private final Map<String, Set<String>> told = new ConcurrentHashMap<>();

  Holds(StackStore store, Engine engine) {
    this.store = store;
    this.engine = engine;
  }

  boolean asks(String name) {
    return Files.exists(store.asks(name));
  }

  /** Tells whether it is not to be brought up by itself now. */
  boolean waits(String name) {
    return refusals.containsKey(name) || (asks(name) && !free.contains(name));
  }

  /** Returns those for which nobody has answered since long after this agent began. */
  List<String> lapsed() {
    return System.nanoTime() - begun < LAPSE.toNanos()
        ? List.of()
        : store.names().stream().filter(it -> !answered.contains(it) && asks(it)).toList();
  }

  /** Takes {@link #release} back, so that the next one is news again. */
  void holdAgain(String name) {
    free.remove(name);
  }

  /** Throws if nobody may start it. */
  void check(String name) {
    String reason = refusals.get(name);
    if (reason != null) {
      throw new StackException(StackException.Code.CONFLICT, reason);
    }
  }

  void refuse(String name, String reason) {
    answered.add(name);
    refusals.put(name, reason);
  }

  /** Lets it start; returns whether that is news. */
  boolean release(String name) {
    answered.add(name);
    boolean wasRefused = refusals.remove(name) != null;
    return free.add(name) || wasRefused;
  }

  /** Has it ask before each start from now on; containers that are made later need this again. */
  void askFirst(String name, List<Container> containers) {
    try {
      if (!asks(name)) {
        SafeFile.write(store.asks(name), new byte[0], "rw-------");
      }
    } catch (IOException e) {
      throw failed(name, e);
    }
    Set<String> before = told.getOrDefault(name, Set.of());
    Set<String> ids = containers.stream().map(Container::id).collect(Collectors.toSet());
    ids.stream()
        .filter(id -> !before.contains(id))
        .forEach(id -> engine.containers().restartWhen(id, RestartPolicy.NO.text()));
    told.put(name, ids);
  }

  /** Has it start as {@code run} says again. */
  void askNoMore(String name, Yaml.Fields run) {
    for (Container container : containers(name)) {
      String service = container.labels().getOrDefault(ComposeLabels.SERVICE, "");
      run.object("services")
          .object(service)
          .text("restart")
          .filter(policy -> !policy.equals("false"))
          .ifPresent(policy -> engine.containers().restartWhen(container.id(), policy));
    }
    told.remove(name);
    try {
      Files.deleteIfExists(store.asks(name));
    } catch (IOException e) {
      throw failed(name, e);
    }
  }

  List<Container> containers(String name) {
    return new Projects(engine).containers(name);
  }

  /** Holds all its programs where they are. */
  void freeze(String name) {
    containers(name).stream()
        .filter(it -> it.state() == ContainerState.RUNNING)
        .forEach(it -> engine.containers().pause(it.id()));
  }

  void thaw(String name) {
    containers(name).stream()
        .filter(it -> it.state() == ContainerState.PAUSED)
        .forEach(it -> engine.containers().unpause(it.id()));
  }

  /** Lets go on what an agent had frozen when it was killed. */
  void thawLeft(String name) {
    if (asks(name)) {
      thaw(name);
    }
  }

  private static StackException failed(String name, IOException e) {
    return new StackException(
        StackException.Code.FAILED,
        "Could not note when %s starts: %s".formatted(name, FileTrouble.of(e)),
        e);
  }
}
