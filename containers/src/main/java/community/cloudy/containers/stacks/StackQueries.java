package community.cloudy.containers.stacks;

import community.cloudy.containers.engine.Container;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Questions about stacks, none of which changes one. Thread-safe. */
public final class StackQueries {
  private final Stacks stacks;
  private final StackStore store;
  private final AppliedStacks applied;
  private final StackControllers controllers;
  private final Wishes wishes;
  private final Overview overview;
  private final Supplier<Optional<Compose>> compose;

  StackQueries(
      Stacks stacks,
      StackStore store,
      AppliedStacks applied,
      StackControllers controllers,
      Wishes wishes,
      Overview overview,
      Supplier<Optional<Compose>> compose) {
    this.stacks = stacks;
    this.store = store;
    this.applied = applied;
    this.controllers = controllers;
    this.wishes = wishes;
    this.overview = overview;
    this.compose = compose;
  }

  /** Returns what executes now, if it is there. */
  public Optional<Compose> compose() {
    return compose.get();
  }

  /**
   * Says what would become of something wanted; nothing is changed.
   *
   * @throws community.cloudy.containers.policy.PolicyException if its files are no bounded YAML
   * @throws StackException if Compose does not understand them
   */
  public Plan plan(String name, Wanted wanted) {
    if (!stacks.keeps(name)) {
      StackNames.checkNew(name);
    }
    return stacks.alone(name, () -> wishes.plan(name, wanted));
  }

  /** Tells whether {@link BackupSteps#tryOut} made that stack. */
  public boolean isTrial(String name) {
    return stacks.keeps(name) && store.journal(name).trial();
  }

  /**
   * Returns the containers of those stacks that the Swarm runs: on this node and on others.
   *
   * @throws community.cloudy.containers.engine.EngineException if the Swarm cannot be asked
   */
  public List<Container> inSwarm() {
    return overview.inSwarm();
  }

  /** Returns the mount point of the disk that a stack which should be up waits for. */
  public Optional<Path> awaitedDisk(String name) {
    return ifUp(name, journal -> controllers.holds().missingDisk(name, journal.state()));
  }

  /** Returns the stacks with a folder on one of these disks, also if they are down. */
  public List<String> onDisks(Set<Path> disks) {
    return store.names().stream().filter(name -> applied.disks().isOn(name, disks)).toList();
  }

  /** Returns when each disk last dropped off under a running stack, and came back. */
  public Map<Path, Instant> droppedDisks() {
    return applied.disks().drops();
  }

  private Optional<Path> ifUp(String name, Function<Journal, Optional<Path>> find) {
    try {
      return Optional.of(store.journal(name)).filter(Journal::up).flatMap(find);
    } catch (StackException e) {
      // Others need not suffer from a stack whose files are damaged, or that is being removed.
      return Optional.empty();
    }
  }

  /**
   * Tells whether a stack's record can be read. Work on all stacks must go on past one that cannot.
   */
  public boolean isReadable(String name) {
    return StackStore.ifReadable(() -> store.journal(name)).isPresent();
  }

  /** Returns the folder of a stack; one that need not exist yet gets it. */
  public Path home(String name) {
    StackNames.check(name);
    return store.exists(name) ? store.folder(name, store.journal(name)).path() : store.home(name);
  }

  /** Returns the name of a stack's Compose file in its folder. */
  public String composeFile(String name) {
    return stacks.managed(name).file();
  }

  /** Returns a backup's files, of which {@code main} is the main one, as they replace its own. */
  public StackFiles asRestored(String name, StackFiles saved, String main) {
    Journal journal = stacks.managed(name);
    return ProjectLayout.ofRestore(
        saved, main, ProjectLayout.main(journal, store.folder(name, journal)::read));
  }

  /** Returns the files in its folder that Compose would merge, and that it ignores undecided. */
  public List<String> ignoredFiles(String name) {
    Journal journal = stacks.managed(name);
    return ProjectLayout.ignored(name, journal, store.folder(name, journal)::read);
  }

  /** Returns the names of the images that stacks need to come up, whether they are up or down. */
  public Set<String> images() {
    return store.names().stream()
        .flatMap(name -> applied.images(name).stream())
        .collect(Collectors.toSet());
  }

  /** Returns the images that a stack's services are made of, as far as they are here. */
  public List<NeededImage> neededImages(String name) {
    stacks.managed(name);
    return applied.imagesHere(name);
  }

  /** Returns the versions of a stack, oldest first. */
  public List<Version> versions(String name) {
    stacks.managed(name);
    return store.versions(name).list();
  }

  /**
   * Tells whether a stack that was here when this process began was seen to by {@link
   * Stacks#restore}: before, it may be down although it should be up.
   */
  public boolean isRestored(String name) {
    return controllers.isSeen(name);
  }

  /** Tells whether anything is being done to a stack now. */
  public boolean isBusy(String name) {
    return controllers.find(name).filter(it -> !it.queue().isFree()).isPresent();
  }
}
