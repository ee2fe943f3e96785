package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.Exchanges;
import community.cloudy.containers.data.Moved;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.ScaledVolumes;
import community.cloudy.containers.data.StackData;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.lifecycle.Action;
import community.cloudy.containers.lifecycle.Hold;
import community.cloudy.containers.lifecycle.Operation;
import community.cloudy.containers.lifecycle.Operation.Flag;
import community.cloudy.containers.lifecycle.StackRecord;
import community.cloudy.containers.lifecycle.Undo;
import community.cloudy.containers.stacks.deploy.Kills;
import community.cloudy.containers.stacks.deploy.StalePort;
import community.cloudy.containers.tenants.TenantSandbox;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Performs a controller's actions on the real disk and Docker. */
final class EngineActions implements StackActions {
  private static final Logger log = LoggerFactory.getLogger(EngineActions.class);

  private final StackRuntime runtime;
  private final HoldCheck holds;
  private final InstantSource clock;
  private final String name;
  private final StackStore store;
  private final AppliedStacks applied;
  private final Engine engine;

  EngineActions(StackRuntime runtime, HoldCheck holds, InstantSource clock) {
    this.runtime = runtime;
    this.holds = holds;
    this.clock = clock;
    name = runtime.name();
    store = runtime.store();
    applied = runtime.applied();
    engine = runtime.engine();
  }

  @Override
  public Optional<StackRecord> load() {
    return store.unlessGone(name, () -> store.journal(name).state());
  }

  @Override
  public void save(StackRecord record, boolean required) {
    store.hooks().changing(name, record);
    store.change(name, required, journal -> journal.with(record));
  }

  @Override
  public void turnEnded() {
    store.hooks().turnEnded(name);
  }

  @Override
  public List<Hold> holds(StackRecord record) {
    return holds.of(name, record);
  }

  @Override
  public boolean isRunning() {
    return applied.isRunning(name);
  }

  @Override
  public boolean hasData() {
    return applied.plans().of(name).hasData();
  }

  @Override
  public void requireNoLayerData() {
    applied.layers().requireNone(name);
  }

  @Override
  public void pause() {
    runtime.pause();
  }

  @Override
  public void run(Undo.Hook hook) {
    runtime.run(hook);
    // Its backups stop nothing, so no later one would end the warning.
    runtime.noteKills(Kills.NONE);
  }

  @Override
  public boolean perform(Action action, Context context) {
    StackRecord record = context.record();
    Progress progress = context.progress();
    switch (action) {
      case START -> {
        return start(context);
      }
      case PUT_BACK -> {
        return putBack(context);
      }
      case APPLY -> apply(context);
      case STOP -> runtime.stop(progress);
      case DOWN -> runtime.down(progress);
      case UNPAUSE -> runtime.unpause();
      case RESUME -> runtime.resume(context.starting(), progress);
      case RECREATE -> recreate(context);
      case RUN_HOOK -> runtime.run(Objects.requireNonNull(record.undo().hook()));
      case UNDO_EXCHANGE -> undoExchange(record, progress);
      case CONFIRM_EXCHANGE -> exchange(note(record)).confirm();
      case REVERT -> revert(record);
      case SWITCH_VOLUMES -> switchVolumes(record.operation());
      case DELETE -> delete(record.operation(), progress);
      case FORGET -> forget();
      case NONE, WAIT, PREPARE, ABORT, SET_ASIDE ->
          throw new IllegalArgumentException(action + " is the loop's own");
    }
    return true;
  }

  @Override
  public String setAside(StackRecord record, Progress progress) {
    UpdateBackups backups = store.backups().orElseThrow();
    return record.operation().kind() == Operation.Kind.UPDATE
        ? backups.saveFailedUpdate(name, record.operation().backup(), progress)
        : backups.saveFailedRestore(name, note(record).places(), progress);
  }

  private boolean start(Context context) {
    try {
      return runtime.start(context.starting(), context.progress());
    } catch (StackException e) {
      StalePort port = StalePort.in(e, engine).orElseThrow(() -> e);
      runtime.down(context.progress());
      throw new StackException(Code.CONFLICT, port.told(), e);
    }
  }

  /** An undo leaves its cause as the stack's problem; {@code up} clears that. */
  private void recreate(Context context) {
    boolean undoes = !context.record().problem().isEmpty();
    Runnable starting =
        () -> {
          if (undoes) {
            fillContainers(() -> ReplacedContainers.undo(store, engine, name));
          }
          context.starting().run();
        };
    runtime.recreate(
        undoes ? LayerPolicy.DISCARD : LayerPolicy.PROTECT, starting, context.progress());
  }

  private void apply(Context context) {
    int version = context.record().intended();
    Saving saving = context.saving().orElse(Saving.NONE);
    if (context.record().operation().has(Flag.STARTED) && context.record().previous() != 0) {
      keepWritten(context.record());
    }
    writeFiles(version, saving.restoresFolder());
    if (context.saving().isPresent()) {
      ReplacedContainers.noteForUndo(store, name, List.of());
    }
    if (context.record().up()) {
      saving.containerFiles().ifPresent(any -> runtime.down(context.progress()));
      runtime.bringUp(
          version,
          saving.builds() && !context.record().operation().has(Flag.STARTED),
          saving.isUrgent(),
          () -> {
            saving.containerFiles().ifPresent(this::fillContainers);
            context.starting().run();
          },
          context.progress());
      saving.verify();
      if (context.saving().isEmpty()
          && context.record().operation().kind() == Operation.Kind.UPDATE) {
        store.hooks().verifyResumed(name, version);
      }
    }
    ReplacedContainers.noteForUndo(store, name, List.of());
    noteOutcome(version, "applied");
  }

  /** A tenant's files count against their quota only once the layers are on their disk. */
  private void fillContainers(Runnable fill) {
    applied.sandbox(name).ifPresent(TenantSandbox::beforeStart);
    fill.run();
  }

  private void writeFiles(int version, boolean folderRestored) {
    WritableFiles files = new WritableFiles(name, store);
    store
        .folder(name, store.journal(name))
        .write(folderRestored ? files.toWriteAfterRestore(version) : files.toWrite(version));
    new StackStorage(store, applied, holds, engine).dropProjectFile(name, version);
  }

  private boolean putBack(Context context) {
    String backup = context.record().operation().backup();
    if (backup.isEmpty()) {
      return context.saving().map(Saving::putBack).orElse(false);
    }
    store.backups().orElseThrow().putBack(name, backup, context.present(), context.progress());
    return true;
  }

  private void undoExchange(StackRecord record, Progress progress) {
    Exchanges.Note note = note(record);
    Optional<Exchanges.Partial> recovery = record.recovery().map(any -> note.partial());
    exchange(note).undo(recovery.map(Exchanges.Partial::places).orElse(List.of()));
    recovery.ifPresent(it -> store.backups().orElseThrow().recover(name, it, progress));
  }

  private Exchanges.Note note(StackRecord record) {
    return ScaledVolumes.follow(
        engine, store.lastRun(name), Objects.requireNonNull(record.undo().exchange()));
  }

  private Exchanges exchange(Exchanges.Note note) {
    // The helper container of a killed agent may still be moving files.
    Carrier.sweep(engine);
    return Exchanges.of(engine, note);
  }

  private void revert(StackRecord record) {
    if (record.intended() != 0 && record.previous() != 0) {
      keepWritten(record);
      StackFiles files = new WritableFiles(name, store).toWrite(record.previous());
      StackStorage storage = new StackStorage(store, applied, holds, engine);
      storage.writeBack(name, files);
      storage.dropProjectFile(name, record.previous());
    }
  }

  /** A full disk must not keep the app down. */
  private void keepWritten(StackRecord record) {
    try {
      new WritableFiles(name, store).keepWritten(record.intended(), record.previous());
    } catch (StackException e) {
      log.warn("written files not kept name={} reason={}", name, e.getMessage());
    }
  }

  @Override
  public void failed(Action action, Operation operation, String reason) {
    log.warn("stack step failed name={} step={} reason={}", name, action, reason);
    if (operation.version() != 0 && operation.step() != Operation.Step.UNDO) {
      noteOutcome(operation.version(), reason);
    }
  }

  /** A failure to note it must not keep the stack from starting. */
  private void noteOutcome(int version, String outcome) {
    try {
      store.versions(name).outcome(version, outcome);
    } catch (StackException e) {
      log.warn("outcome not recorded name={} version={} reason={}", name, version, e.getMessage());
    }
  }

  private void switchVolumes(Operation move) {
    applied.moves().finish(name, move.places(), Path.of(move.folder()));
    store.writeRun(name, Moved.placed(engine, name, applied.run(name, store.journal(name))));
    applied.moves().dropOldGrants(name);
  }

  private void delete(Operation removal, Progress progress) {
    boolean keepsData = removal.has(Flag.KEEPS_DATA);
    if (!keepsData) {
      progress.report(Message.of("step-remove-data"), 0, Progress.UNKNOWN);
      List<Place> left = removal.places().stream().filter(this::exists).toList();
      new StackData(left, List.of()).remove(engine, store.journal(name).adopted().isEmpty());
    }
    store.remove(name, keepsData, clock.instant());
    applied.disks().forget(name);
    if (!keepsData) {
      store.access().removed(name);
    }
  }

  private boolean exists(Place place) {
    return place.kind() == Place.Kind.VOLUME
        ? engine.volumes().find(place.source()).isPresent()
        : Files.exists(Path.of(place.source()));
  }

  /** Its volumes stay, and its folder if anything but its own files is there. */
  private void forget() {
    Journal journal = store.journal(name);
    runtime.down(Progress.NONE);
    StackFolder folder = store.folder(name, journal);
    boolean plain = !folder.holdsMoreThan(applied.current(name, journal).content().keySet());
    store.forget(name);
    applied.disks().forget(name);
    if (plain && journal.adopted().isEmpty()) {
      folder.delete();
    }
  }
}
