package community.cloudy.containers.stacks;

import community.cloudy.containers.Mounted;
import community.cloudy.containers.data.DataFacts;
import community.cloudy.containers.data.DataPlan;
import community.cloudy.containers.data.LinkedFolders;
import community.cloudy.containers.data.OtherWriters;
import community.cloudy.containers.data.PathFacts;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.policy.Yaml;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Observes what the {@link DataPlan} of a stack is made of. */
record DataPlans(StackStore store, AppliedStacks applied, Engine engine) {
  /** Returns the plan of a stack as it is. */
  DataPlan of(String name) {
    Journal journal = store.journal(name);
    StackFolder folder = store.folder(name, journal);
    Set<String> files = applied.current(name, journal).content().keySet();
    WritableFiles writable = new WritableFiles(name, store);
    int version = applied.newest(name, journal);
    boolean hasData =
        folder.holdsMoreThan(files)
            || writable.areWritten(version)
            || writable.haveOtherOwners(files, version);
    Map<String, List<Mount>> mounts =
        DataFacts.mountsOf(engine, engine.containers().list(Map.of(ComposeLabels.PROJECT, name)));
    Yaml.Fields run =
        mounts.isEmpty() ? applied.runOrAdopted(name, journal) : applied.run(name, journal);
    return DataPlan.of(name, run, facts(name, folder.path(), hasData, mounts, LinkedFolders.NONE));
  }

  /**
   * Returns the plan that it will have with another model and these links. The stack need not
   * exist.
   */
  DataPlan after(String name, Path home, Yaml.Fields run, LinkedFolders restored) {
    return DataPlan.of(name, run, facts(name, home, true, Map.of(), restored));
  }

  private DataFacts facts(
      String name,
      Path home,
      boolean hasData,
      Map<String, List<Mount>> mounts,
      LinkedFolders restored) {
    List<Mounted> mounted = Mounted.all();
    Map<Path, PathFacts> seen = new HashMap<>();
    return new DataFacts(
        home,
        hasData,
        engine.volumes().list(),
        mounts,
        restored,
        path -> seen.computeIfAbsent(path, it -> PathFacts.of(it, mounted)),
        () -> store.allowed(name),
        OtherWriters.observing(engine, name, () -> othersThan(name)));
  }

  private Map<String, Yaml.Fields> othersThan(String name) {
    Map<String, Yaml.Fields> models = new TreeMap<>();
    for (String other : store.names()) {
      if (!other.equals(name)) {
        StackStore.ifReadable(() -> store.lastRun(other)).ifPresent(it -> models.put(other, it));
      }
    }
    return models;
  }
}
