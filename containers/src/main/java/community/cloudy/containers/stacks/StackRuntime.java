package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.compose.CommonForm;
import community.cloudy.containers.data.DataEntry;
import community.cloudy.containers.data.Moved;
import community.cloudy.containers.data.ScaledVolumes;
import community.cloudy.containers.data.UnnamedVolumes;
import community.cloudy.containers.data.WritableLayer;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerApi;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.ExecResult;
import community.cloudy.containers.lifecycle.Operation;
import community.cloudy.containers.lifecycle.Undo;
import community.cloudy.containers.policy.Scope;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.deploy.Kills;
import community.cloudy.containers.stacks.deploy.ServiceNames;
import community.cloudy.containers.stacks.deploy.StackImages;
import community.cloudy.containers.tenants.TenantSandbox;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one class that starts, stops and pauses a stack's containers; {@link Deployment} and {@link
 * Swarm} are its steps. It decides nothing. Each {@code starting} is run just before containers
 * start, and throws if they must not.
 */
record StackRuntime(String name, StackStore store, AppliedStacks applied, Engine engine) {
  private static final Logger log = LoggerFactory.getLogger(StackRuntime.class);
  private static final Duration HOOK_TIMEOUT = Duration.ofMinutes(10);
  private static final int MAX_HOOK_OUTPUT = 4096;

  VersionImages images() {
    return new VersionImages(name, store, applied, engine.images());
  }

  /** Gets the images of a kept version, if the policy still allows it; what runs is not touched. */
  void fetch(int version, Progress progress) {
    List<ImagePin> unused =
        images().get(version, allowed(store.journal(name), version, Progress.NONE), true, progress);
  }

  /** Throws what the policy has against the applied version by now. */
  void requireAllowed() {
    Journal journal = store.journal(name);
    Yaml.Fields unused = allowed(journal, journal.applied(), Progress.NONE);
  }

  RestartPolicies policies() {
    return new RestartPolicies(name, store, applied, engine);
  }

  /**
   * Creates the containers of a version where they differ, starts them and waits until they are
   * healthy.
   */
  void bringUp(int version, boolean build, Runnable starting, Progress progress) {
    bringUp(version, build, false, starting, progress);
  }

  /** Does the same; if it is {@code urgent}, health checks are run ahead of Docker's. */
  void bringUp(int version, boolean build, boolean urgent, Runnable starting, Progress progress) {
    Journal journal = store.journal(name);
    Deployment deployment = startingDeployment();
    if (urgent) {
      deployment.probeEarly();
    }
    Scope scope = applied.madeScope(name, journal);
    Yaml.Fields run = writeRun(journal, version, build, progress);
    Duration patience = applied.patience(name, version);
    if (journal.swarm()) {
      starting.run();
      noteEnded(
          deployment.share(
              name,
              () ->
                  applied
                      .swarm()
                      .deploy(name, run, scope.folder().orElseThrow(), store.making(name)),
              () -> applied.swarm().services(name, ServiceNames.expected(run), service -> true),
              patience,
              progress));
      return;
    }
    if (journal.applied() == 0) {
      // After a power cut in its first start, it must wait for its disks like any other.
      applied.disks().note(name, run);
    }
    Runnable gate =
        () -> {
          starting.run();
          beforeStart();
        };
    noteEnded(
        deployment.up(
            applied.project(name, journal),
            applied.project(name, journal, store.making(name)),
            run,
            new Made(store.made(name), engine, run),
            scope,
            patience,
            () -> keepLayers(progress),
            gate,
            progress));
    healthy(run);
  }

  /** Comes before containers are removed or replaced, and stops them if they have such files. */
  private void keepLayers(Progress progress) {
    Journal journal = store.journal(name);
    Operation operation = journal.state().operation();
    boolean deletesData =
        operation.kind() == Operation.Kind.REMOVE && !operation.has(Operation.Flag.KEEPS_DATA);
    if (journal.trial() || journal.swarm() || deletesData) {
      return;
    }
    Map<String, WritableLayer> layers = applied.layers().layers(name);
    if (!layers.isEmpty() && applied.isRunning(name)) {
      stop(progress);
      layers = applied.layers().layers(name);
    }
    if (!layers.isEmpty()) {
      List<Path> tars = ReplacedContainers.save(store, name, layers, progress);
      if (journal.state().intended() != 0 && !operation.has(Operation.Flag.STARTED)) {
        ReplacedContainers.noteForUndo(store, name, tars);
      }
    }
  }

  private Deployment startingDeployment() {
    Deployment deployment = applied.deployment();
    deployment.restartIf(policies()::restarts);
    return deployment;
  }

  private Yaml.Fields allowed(Journal journal, int version, Progress progress) {
    Versions versions = store.versions(name);
    StackFiles files = versions.files(version);
    Yaml.Fields written =
        applied
            .deployment()
            .allowed(
                Deployment.model(versions.runText(version)), files, applied.scope(name, journal));
    Optional<TenantSandbox> sandbox = applied.sandbox(name);
    if (sandbox.isPresent()) {
      return sandbox.get().confined(written);
    }
    Yaml.Fields allowed = applied.confined(name, journal, files, written);
    if (!allowed.equals(written) && !files.isUnclaimed()) {
      progress.note(Message.of("ports-stay-closed", name, name).toString());
    }
    return allowed;
  }

  /** Gets the images, and writes what Compose is given. */
  private Yaml.Fields writeRun(Journal journal, int version, boolean build, Progress progress) {
    Yaml.Fields allowed = allowed(journal, version, progress);
    Yaml.Fields before = store.lastRun(name);
    applied.moves().reattach(name);
    progress.report(Message.of("step-get-images"), 0, Progress.UNKNOWN);
    Yaml.Fields run =
        images().pinned(allowed, images().get(version, allowed, build, progress), journal.swarm());
    Yaml.Fields named = applied.deployment().named(name, run, before);
    applied.sandbox(name).ifPresent(it -> it.beforeCreate(named, StackImages.of(named)));
    Yaml.Fields placed = Moved.placed(engine, name, named);
    Yaml.Fields given = applied.compose().isClassic() ? CommonForm.forClassic(placed) : placed;
    store.writeRun(name, given);
    return given;
  }

  /** The plan has the containers' real mounts by now, whatever their files say. */
  private void requireConfined() {
    Journal journal = store.journal(name);
    Path home = store.folder(name, journal).path();
    List<String> live =
        applied.plans().of(name).unconfined(journal.shown()).stream()
            .map(DataEntry::name)
            .map(it -> (it.startsWith(home) ? home.relativize(it) : it).toString())
            .toList();
    if (!live.isEmpty()) {
      throw new StackException(
          Code.CONFLICT, Message.of("test-reaches-live-data", String.join(", ", live)));
    }
  }

  private void beforeStart() {
    ScaledVolumes.fill(engine, name, store.lastRun(name));
    if (store.journal(name).trial()) {
      requireConfined();
    }
    applied
        .sandbox(name)
        .ifPresentOrElse(TenantSandbox::beforeStart, () -> store.access().closeNetworks(name));
    policies().starting();
  }

  private void noteEnded(Set<String> services) {
    store.change(name, false, journal -> journal.ended(services));
  }

  /**
   * The next request may interrupt the wait just as it ends; that must not fail a healthy stack.
   */
  private void healthy(Yaml.Fields run) {
    boolean unused = Thread.interrupted();
    applied.disks().note(name, run);
    policies().healthy();
  }

  /** Tells whether the applied version runs as it should. */
  boolean isUp() {
    Journal journal = store.journal(name);
    return applied.isUp(name, journal, allowed(journal, journal.applied(), Progress.NONE));
  }

  /** Tells whether its ports are to be on other addresses than at its last start. */
  boolean hasMoved() {
    Journal journal = store.journal(name);
    return hasMoved(journal, allowed(journal, journal.applied(), Progress.NONE));
  }

  private boolean hasMoved(Journal journal, Yaml.Fields run) {
    Yaml.Fields before = applied.run(name, journal);
    return !DerivedAddresses.of(run).equals(DerivedAddresses.of(before))
        || !SitePorts.open(run).equals(SitePorts.open(before));
  }

  /** Brings the applied version up unless it is; tells whether it had to. */
  boolean start(Runnable starting, Progress progress) {
    images().adopt();
    Journal journal = store.journal(name);
    Yaml.Fields run = allowed(journal, journal.applied(), Progress.NONE);
    if (applied.isUp(name, journal, run)) {
      applied.disks().note(name, Moved.placed(engine, name, run));
      policies().running();
      return false;
    }
    recreate(LayerPolicy.PROTECT, starting, progress);
    return true;
  }

  /** Brings the applied version up, which needs new containers if its addresses have changed. */
  void recreate(LayerPolicy layers, Runnable starting, Progress progress) {
    if (layers == LayerPolicy.PROTECT && hasMoved()) {
      try {
        applied.layers().requireNone(name);
      } catch (StackException e) {
        // The old ports may have to close.
        stop(progress);
        throw e;
      }
    }
    bringUp(store.journal(name).applied(), false, starting, progress);
  }

  /**
   * Starts the containers as they are, and waits until they are healthy. Nothing is written, pulled
   * or checked against the policy: it must not fail for a full disk, or for a grant that was
   * revoked since.
   */
  void resume(Runnable starting, Progress progress) {
    Journal journal = store.journal(name);
    progress.report(Message.of("step-start-again"), 0, Progress.UNKNOWN);
    starting.run();
    beforeStart();
    if (journal.applied() == 0) {
      applied.deployment().start(name, journal.ended());
      return;
    }
    Yaml.Fields run = applied.run(name, journal);
    if (journal.swarm()
        || !startingDeployment()
            .goOn(
                applied.running(name, journal),
                run,
                journal.ended(),
                applied.patience(name, journal.applied()),
                progress)) {
      bringUp(journal.applied(), false, starting, progress);
    } else {
      healthy(run);
    }
  }

  void restart(Progress progress) {
    Journal journal = store.journal(name);
    progress.report(Message.of("step-restart"), 0, Progress.UNKNOWN);
    Duration patience = applied.patience(name, AppliedStacks.applied(name, journal));
    Deployment deployment = startingDeployment();
    if (journal.swarm()) {
      noteEnded(
          deployment.share(
              name,
              () -> applied.swarm().restart(name),
              () -> applied.swarm().services(name, List.of(), service -> true),
              patience,
              progress));
      return;
    }
    Yaml.Fields run = applied.run(name, journal);
    beforeStart();
    noteEnded(deployment.restart(applied.running(name, journal), run, patience, progress));
    healthy(run);
  }

  void stop(Progress progress) {
    Journal journal = store.journal(name);
    policies().stopping();
    if (!applied.isRunning(name)) {
      return;
    }
    progress.report(Message.of("step-stop"), 0, Progress.UNKNOWN);
    // One that somebody has started again is to be resumed, too.
    Set<String> ended = new HashSet<>(journal.ended());
    if (!ended.isEmpty() && ended.removeAll(Projects.running(applied.containers(name)))) {
      noteEnded(ended);
    }
    if (journal.swarm()) {
      applied.swarm().remove(name);
    } else {
      Kills earlier = Kills.file(store.state(name)).get();
      Kills kills =
          stoppingDeployment(journal).stop(name, applied.run(name, journal), earlier, progress);
      // A version that is being undone says nothing of the one that stays.
      if (journal.state().intended() == 0) {
        noteKills(kills);
      }
    }
  }

  void noteKills(Kills kills) {
    Kills.file(store.state(name)).change(any -> kills);
  }

  /** Only the containers know of an update by hand. A failure must not keep them running. */
  private void noteImages() {
    try {
      images().adopt();
    } catch (StackException | EngineException e) {
      log.warn("images not recorded stack={} reason={}", name, e.getMessage());
    }
  }

  void down(Progress progress) {
    noteImages();
    Journal journal = store.journal(name);
    progress.report(Message.of("step-stop"), 0, Progress.UNKNOWN);
    boolean isMade = applied.isMade(name, journal);
    if (!journal.swarm()) {
      UnnamedVolumes.declared(engine, name, applied.runOrAdopted(name, journal))
          .ifPresent(run -> store.writeRun(name, run));
      // A program may write its files only as it ends.
      stop(progress);
      keepLayers(progress);
    }
    if (journal.swarm()) {
      applied.swarm().remove(name);
    } else if (isMade) {
      stoppingDeployment(journal)
          .down(
              applied.running(name, journal),
              applied.run(name, journal),
              Kills.file(store.state(name)).get(),
              progress);
    } else {
      applied.deployment().down(name);
    }
  }

  /** A tenant must not hold the node up, and a restore test has no data to lose. */
  private Deployment stoppingDeployment(Journal journal) {
    Deployment deployment = applied.deployment();
    if (journal.trial() || store.tenancy().owner(name).isPresent()) {
      deployment.stopWithin(Duration.ofSeconds(30));
    }
    return deployment;
  }

  void pause() {
    inState(ContainerState.RUNNING).forEach(it -> engine.containers().pause(it.id()));
  }

  void unpause() {
    inState(ContainerState.PAUSED).forEach(it -> engine.containers().unpause(it.id()));
  }

  private Stream<Container> inState(ContainerState state) {
    return new Projects(engine).containers(name).stream().filter(it -> it.state() == state);
  }

  void run(Undo.Hook hook) {
    Container container =
        inState(ContainerState.RUNNING)
            .filter(it -> hook.service().equals(it.labels().get(ComposeLabels.SERVICE)))
            .findFirst()
            .orElseThrow(
                () ->
                    new StackException(
                        Code.FAILED,
                        Message.of("backup-needs-running-service", name, hook.service())));
    ExecResult result =
        engine.containers().exec(container.id(), hook.command(), HOOK_TIMEOUT, MAX_HOOK_OUTPUT);
    if (result.exitCode() != 0) {
      throw new StackException(
          Code.FAILED,
          Message.of(
              "backup-preparation-failed",
              name,
              hook.command().get(0),
              result.exitCode(),
              hook.service()));
    }
  }

  /** Does something to a single container, whether or not it is a stack's. */
  static void execute(Engine engine, String id, ContainerCommand command) {
    ContainerApi containers = engine.containers();
    switch (command.verb()) {
      case START -> containers.start(id);
      case STOP -> containers.stop(id, command.grace());
      case RESTART -> containers.restart(id, command.grace());
      case PAUSE -> containers.pause(id);
      case UNPAUSE -> containers.unpause(id);
    }
  }
}
