package community.cloudy.containers.data;

import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.engine.Volume;
import community.cloudy.containers.policy.Exceptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * All that a {@link DataPlan} knows beside the Compose model. What is costly to observe is asked
 * only when an answer depends on it.
 *
 * @param home the stack's folder
 * @param homeHasData whether it holds more than the stack's versions do
 * @param volumes all of the engine
 * @param mounts what the stack's containers really mount, by {@link Container#instance}
 * @param restored links that a restore is about to bring back, which count as if they were there
 */
public record DataFacts(
    Path home,
    boolean homeHasData,
    List<Volume> volumes,
    Map<String, List<Mount>> mounts,
    LinkedFolders restored,
    Function<Path, PathFacts> paths,
    Supplier<Exceptions> granted,
    OtherWriters others) {

  /** Returns the real mounts of containers, by instance. */
  public static Map<String, List<Mount>> mountsOf(Engine engine, List<Container> containers) {
    Map<String, List<Mount>> mounts = new TreeMap<>();
    for (Container container : containers) {
      mounts
          .computeIfAbsent(container.instance(), any -> new ArrayList<>())
          .addAll(StackData.mounts(engine, container));
    }
    return mounts;
  }
}
