package community.cloudy.containers.stacks;

import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.EngineException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** How all stacks are: what the agent keeps of them, beside what the engine has. */
final class Overview {
  private final StackStore store;
  private final Projects projects;
  private final AppliedStacks applied;
  private final StackControllers controllers;

  /** Whether there was no stack in a Swarm: most nodes never have one, and need not look again. */
  private volatile boolean alone;

  Overview(
      StackStore store, Projects projects, AppliedStacks applied, StackControllers controllers) {
    this.controllers = controllers;
    this.store = store;
    this.projects = projects;
    this.applied = applied;
  }

  /**
   * Returns all stacks but those that are only tried: nobody is to see to them. Without services
   * while no engine answers.
   */
  List<Stack> list() {
    Optional<Map<String, List<Container>>> running = running();
    List<Stack> stacks = new ArrayList<>();
    for (String name : store.names()) {
      if (!isTrial(name)) {
        listed(name, running.map(all -> all.getOrDefault(name, List.of()))).ifPresent(stacks::add);
      }
    }
    running.ifPresent(
        all ->
            all.forEach(
                (name, containers) -> {
                  if (!store.exists(name)) {
                    stacks.add(foreign(name, containers));
                  }
                }));
    return stacks;
  }

  /** One whose files cannot be read is listed with that problem, and hides no other. */
  private Optional<Stack> listed(String name, Optional<List<Container>> containers) {
    try {
      return store.unlessGone(name, () -> view(name, containers));
    } catch (StackException e) {
      return Optional.of(
          new Stack(
              name,
              true,
              Optional.empty(),
              true,
              0,
              "",
              false,
              String.valueOf(e.getMessage()),
              false,
              false,
              containers.map(it -> Projects.services(it, List.of()))));
    }
  }

  /** Returns one, if it is there. */
  Optional<Stack> get(String name) {
    Optional<List<Container>> containers = running().map(all -> all.getOrDefault(name, List.of()));
    if (StackNames.isOne(name) && store.exists(name)) {
      return store.unlessGone(name, () -> view(name, containers));
    }
    return containers.filter(made -> !made.isEmpty()).map(made -> foreign(name, made));
  }

  /** Is told that there may be another stack. */
  void lookAgain() {
    alone = false;
  }

  /** Returns the containers of stacks that the Swarm runs, on whichever node. */
  List<Container> inSwarm() {
    if (alone) {
      return List.of();
    }
    List<String> shared = store.names().stream().filter(this::isShared).toList();
    alone = shared.isEmpty();
    return shared.stream().flatMap(name -> applied.inSwarm(name).stream()).toList();
  }

  private boolean isShared(String name) {
    return tells(name, Journal::swarm);
  }

  private boolean isTrial(String name) {
    return tells(name, Journal::trial);
  }

  private boolean tells(String name, Predicate<Journal> what) {
    try {
      return what.test(store.journal(name));
    } catch (StackException e) {
      // Others need not suffer from a journal that is damaged.
      return false;
    }
  }

  private Optional<Map<String, List<Container>>> running() {
    try {
      return Optional.of(projects.all());
    } catch (EngineException e) {
      return Optional.empty();
    }
  }

  private Stack view(String name, Optional<List<Container>> containers) {
    Journal journal = store.journal(name);
    String hash = applied.current(name, journal).hash();
    int version = journal.applied();
    boolean changed = version == 0 || differs(name, journal, hash);
    Optional<List<ServiceState>> services = services(name, journal, containers);
    String now = journal.swarm() ? services.map(Swarm::problem).orElse("") : "";
    return new Stack(
        name,
        true,
        Optional.of(store.folder(name, journal).path()),
        journal.up(),
        version,
        hash,
        changed,
        Stream.of(
                controllers.find(name).map(StackController::obstacle).orElse(""),
                journal.state().problem())
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse(now),
        controllers.isQuiesced(name),
        journal.swarm(),
        services,
        store.hooks().siteProblem(name),
        version == 0 && journal.state().intended() != 0);
  }

  private Optional<List<ServiceState>> services(
      String name, Journal journal, Optional<List<Container>> containers) {
    try {
      return containers.map(all -> applied.services(name, journal, all));
    } catch (EngineException e) {
      // The engine manages the Swarm no more.
      return Optional.empty();
    }
  }

  private static Stack foreign(String name, List<Container> containers) {
    boolean up = containers.stream().anyMatch(container -> container.state().isUp());
    Optional<Path> folder = Projects.folder(containers);
    return new Stack(
        name,
        false,
        folder,
        up,
        0,
        "",
        false,
        "",
        false,
        false,
        Optional.of(Projects.services(containers, List.of())));
  }

  /** A file that has become the app's data is no edit. */
  private boolean differs(String name, Journal journal, String hash) {
    int version = journal.applied();
    if (store.versions(name).get(version).hash().equals(hash)) {
      return false;
    }
    return StackStore.ifReadable(
            () -> {
              StackFiles files = store.versions(name).files(version);
              List<String> data = new WritableFiles(name, store).beyondVersions(files, journal);
              return !files.only(it -> !data.contains(it)).hash().equals(hash);
            })
        .orElse(true);
  }
}
