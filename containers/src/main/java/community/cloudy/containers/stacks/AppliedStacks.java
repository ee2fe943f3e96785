package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Links;
import community.cloudy.containers.Mounted;
import community.cloudy.containers.compose.ProjectFile;
import community.cloudy.containers.data.Moved;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.ImageReference;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.policy.Scope;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.deploy.ServiceNames;
import community.cloudy.containers.stacks.deploy.StackImages;
import community.cloudy.containers.tenants.TenantSandbox;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads the applied versions of stacks, and the containers that are made of them. */
final class AppliedStacks {
  private final StackStore store;
  private final Engine engine;

  private final Disks disks;
  private final Moves moves;
  private final LayerData layers;

  private final Swarm swarm;
  private final Supplier<Optional<Compose>> compose;
  private final Function<Compose, Deployment> deployments;
  private final Function<StackFiles, Duration> patience;

  AppliedStacks(
      StackStore store,
      Engine engine,
      Swarm swarm,
      Supplier<Optional<Compose>> compose,
      Function<Compose, Deployment> deployments,
      Function<StackFiles, Duration> patience) {
    this.store = store;
    this.engine = engine;

    disks = new Disks(store, Mounted::all);
    moves = new Moves(store, engine);
    layers = new LayerData(store, engine);

    this.swarm = swarm;
    this.compose = compose;
    this.deployments = deployments;
    this.patience = patience;
  }

  Compose compose() {
    return needed(compose);
  }

  static Compose needed(Supplier<Optional<Compose>> compose) {
    return compose
        .get()
        .orElseThrow(() -> new StackException(Code.UNAVAILABLE, Message.of("compose-missing")));
  }

  Deployment deployment() {
    return deployments.apply(compose());
  }

  /**
   * Closes the ports of a private stack, also if restored or edited files would open them. A Swarm
   * cannot publish on loopback.
   */
  Yaml.Fields confined(String name, Journal journal, StackFiles files, Yaml.Fields run) {
    if (journal.swarm()) {
      return run;
    }
    return files.isUnclaimed()
        ? SitePorts.allOnLoopback(run)
        : store
            .access()
            .get(name)
            .map(access -> SitePorts.confined(PrivateSites.withSite(name, run, access), access))
            .orElse(run);
  }

  Optional<TenantSandbox> sandbox(String name) {
    return TenantSandbox.of(engine, store.tenancy(), name);
  }

  /**
   * Returns the scope of what Docker has made: the node itself binds a tenant's volumes to their
   * disk.
   */
  Scope madeScope(String name, Journal journal) {
    Scope scope = scope(name, journal);
    return store
        .tenancy()
        .volumes(name)
        .map(folder -> new Grant(Grant.Kind.BIND, folder.toString()))
        .map(grant -> scope.withExceptions(Exceptions.NONE.with(grant, "cloudy", Instant.EPOCH)))
        .orElse(scope);
  }

  Scope scope(String name, Journal journal) {
    return new Scope(
        name,
        Optional.of(store.folder(name, journal).path()),
        store.allowed(name),
        Set.of(),
        Links::follow,
        journal.swarm());
  }

  Compose.Project project(String name, Journal journal) {
    return project(name, journal, store.run(name));
  }

  Compose.Project project(String name, Journal journal, Path file) {
    return new Compose.Project(name, file, store.folder(name, journal).path(), store.noVariables());
  }

  /** Returns the files in the folder of which the applied version was made, as they are now. */
  StackFiles current(String name, Journal journal) {
    return current(name, journal, Set.of());
  }

  /** Returns the same with those files of the folder, too, that are named and no version has. */
  StackFiles current(String name, Journal journal, Set<String> more) {
    StackFolder folder = store.folder(name, journal);
    Set<String> names =
        new LinkedHashSet<>(List.of(journal.file(), ProjectFile.NAME, StackFiles.ENV));
    store
        .versions(name)
        .names(newest(name, journal))
        .ifPresentOrElse(names::addAll, () -> names.addAll(journal.sources()));
    names.addAll(more);
    names.removeAll(
        new WritableFiles(name, store).beyondVersions(folder, names, newest(name, journal)));
    TreeMap<String, byte[]> content = new TreeMap<>();
    names.forEach(file -> folder.read(file).ifPresent(bytes -> content.put(file, bytes)));
    return new StackFiles(content);
  }

  /** Returns the version that the folder's files are of: one that never came up counts, too. */
  int newest(String name, Journal journal) {
    int known = Math.max(journal.applied(), journal.state().intended());
    List<Integer> all = known == 0 ? store.versions(name).numbers() : List.of();
    return all.isEmpty() ? known : all.get(all.size() - 1);
  }

  /** Returns the services of the applied version, as they are shown by {@code containers}. */
  List<ServiceState> services(String name, Journal journal, List<Container> containers) {
    if (journal.applied() == 0) {
      return journal.swarm()
          ? swarm.services(name, List.of(), service -> true)
          : Projects.services(containers, List.of());
    }
    Yaml.Fields run = Deployment.model(store.versions(name).runText(journal.applied()));
    Set<String> jobs = Deployment.jobs(run, journal.ended());
    return journal.swarm()
        ? swarm.services(name, ServiceNames.expected(run), jobs::contains)
        : Projects.services(containers, ServiceNames.all(run), jobs::contains);
  }

  /** Returns the containers that the Swarm has of a stack. */
  List<Container> inSwarm(String name) {
    return swarm.services(name, List.of(), service -> true).stream()
        .flatMap(service -> service.containers().stream())
        .toList();
  }

  /** Tells whether all that should run does; what a Swarm was given, it looks after by itself. */
  boolean isUp(String name, Journal journal, Yaml.Fields run) {
    return journal.swarm()
        ? swarm.services(name, ServiceNames.expected(run), service -> true).stream()
            .noneMatch(service -> service.state() == ServiceState.State.ABSENT)
        : deployment().isUp(name, run, journal.ended());
  }

  /** Returns the names of the images of the applied version. */
  Set<String> images(String name) {
    int applied = store.journal(name).applied();
    return applied == 0
        ? Set.of()
        : StackImages.of(Deployment.model(store.versions(name).runText(applied)));
  }

  /** Returns the images of the applied version that are here. */
  List<NeededImage> imagesHere(String name) {
    int applied = store.journal(name).applied();
    if (applied == 0) {
      // An adopted stack that was never applied has only its containers to say it.
      return containers(name).stream()
          .filter(it -> !ImageReference.isId(it.image()) && engine.images().isHere(it.image()))
          .map(it -> new NeededImage(it.service(), it.image(), false))
          .toList();
    }
    Deployment deployment = deployment();
    Yaml.Fields services =
        Deployment.model(store.versions(name).runText(applied)).object("services");
    List<NeededImage> here = new ArrayList<>();
    for (String service : services.fields().keySet()) {
      Yaml.Fields fields = services.object(service);
      boolean isBuilt = fields.get("build").isPresent();
      deployment
          .image(name, service, fields)
          .ifPresent(image -> here.add(new NeededImage(service, image, isBuilt)));
    }
    return here;
  }

  Swarm swarm() {
    return swarm;
  }

  /** Returns how long a version may take to become healthy. */
  Duration patience(String name, int version) {
    return patience.apply(store.versions(name).files(version));
  }

  /** Returns a version's model with the folders of its moved volumes. */
  Yaml.Fields placed(String name, int version) {
    return Moved.placed(engine, name, Deployment.model(store.versions(name).runText(version)));
  }

  DataPlans plans() {
    return new DataPlans(store, this, engine);
  }

  KnownVolumes volumes() {
    return new KnownVolumes(store, engine);
  }

  LayerData layers() {
    return layers;
  }

  /** Returns what moves volumes. */
  Moves moves() {
    return moves;
  }

  /** Returns the disks of what stacks mount. */
  Disks disks() {
    return disks;
  }

  /** Returns what its containers were made of; an object of nothing if there never were any. */
  Yaml.Fields run(String name, Journal journal) {
    Yaml.Fields run = store.lastRun(name);
    return run.fields().isEmpty() && journal.applied() != 0
        ? Deployment.model(store.versions(name).runText(journal.applied()))
        : run;
  }

  /** Returns the same, or the files' model if it was adopted and never applied. */
  Yaml.Fields runOrAdopted(String name, Journal journal) {
    Yaml.Fields run = run(name, journal);
    int version = newest(name, journal);
    return run.fields().isEmpty() && store.versions(name).numbers().contains(version)
        ? placed(name, version)
        : run;
  }

  static StackException neverApplied(String name) {
    return new StackException(Code.CONFLICT, Message.of("stack-never-applied", name));
  }

  static int applied(String name, Journal journal) {
    if (journal.applied() == 0) {
      throw neverApplied(name);
    }
    return journal.applied();
  }

  /** Tells whether its containers were made by us, and not by others before it was adopted. */
  boolean isMade(String name, Journal journal) {
    return journal.applied() != 0 || Files.exists(store.run(name));
  }

  /** Returns the project with the file that its containers were made of. */
  Compose.Project running(String name, Journal journal) {
    return Files.exists(store.run(name))
        ? project(name, journal)
        : project(name, journal, store.versions(name).run(journal.applied()));
  }

  /** Tells whether a container of it runs, or is about to again. */
  boolean isRunning(String name) {
    return containers(name).stream()
        .anyMatch(it -> it.state().isUp() || it.state() == ContainerState.RESTARTING);
  }

  List<Container> containers(String name) {
    return store.exists(name) && store.journal(name).swarm()
        ? inSwarm(name)
        : new Projects(engine).containers(name);
  }

  /** Returns what pulls a stack's images. */
  ImagePulls pulls(String name) {
    return new ImagePulls(name, store, engine);
  }
}
