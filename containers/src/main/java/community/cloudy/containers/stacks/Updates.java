package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.DataEntry;
import community.cloudy.containers.data.DataPlan;
import community.cloudy.containers.data.DeclaredMounts;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.StackData;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.lifecycle.Hold;
import community.cloudy.containers.lifecycle.Operation;
import community.cloudy.containers.lifecycle.Operation.Flag;
import community.cloudy.containers.lifecycle.StackRecord;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.StackController.Request;
import community.cloudy.containers.stacks.deploy.StackImages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Turns a request's files into a version, and has the stack's controller apply it. */
final class Updates {

  private final StackStore store;
  private final Engine engine;
  private final AppliedStacks stacks;
  private final StackControllers controllers;
  private final NewVersions newVersions;
  private final AdoptedVersions adopted;
  private final InstantSource clock;

  Updates(
      StackStore store,
      Engine engine,
      Policy policy,
      AppliedStacks stacks,
      StackControllers controllers,
      InstantSource clock) {
    this.controllers = controllers;
    this.store = store;
    this.engine = engine;
    this.stacks = stacks;
    this.clock = clock;
    newVersions = new NewVersions(store, engine, policy, stacks, clock);
    adopted = new AdoptedVersions(newVersions, controllers);
  }

  NewVersions newVersions() {
    return newVersions;
  }

  AdoptedVersions adopted() {
    return adopted;
  }

  /** Makes a new stack; where the Swarm runs it that has its own way with ports and names. */
  void create(String name, StackFiles files, boolean swarm, String by, Progress progress) {
    progress.report(Message.of("step-judge"), 0, Progress.UNKNOWN);
    Journal journal = Journal.ofNew(files).up(true).inSwarm(swarm);
    Resolver.Resolved resolved = newVersions.resolve(name, journal, files);
    Optional<Journal> beside =
        resolved
            .run()
            .filter(run -> !swarm)
            .flatMap(run -> Neighbours.now(engine).beside(journal, run));
    if (beside.isPresent()) {
      Neighbours.told(beside.get().ports()).forEach(progress::note);
      resolved = newVersions.resolve(name, beside.get(), files);
    }
    warnOfKeptVolumes(name, progress);
    change(name, beside.orElse(journal), files, resolved, by, Saving.NONE, progress);
    new UploadedFiles(name, store).note(files);
  }

  /** A database in them knows only the passwords of the stack that was removed. */
  private void warnOfKeptVolumes(String name, Progress progress) {
    List<String> kept = StackData.volumes(engine, name).stream().map(Place::source).toList();
    if (!kept.isEmpty()) {
      progress.warn(
          Message.of(
              "volumes-of-earlier-stack",
              String.join(", ", kept),
              store.root().resolve(".removed")));
    }
  }

  /**
   * Makes a stack of files that were another's, or its own before.
   *
   * @param file the Compose file's name
   * @param free tells whether a port can be had; a copy has names and ports of its own
   */
  void create(
      String name,
      String file,
      StackFiles files,
      boolean swarm,
      Optional<IntPredicate> free,
      String by,
      Saving saving,
      Progress progress) {
    Journal journal = Journal.of(true, "", file).inSwarm(swarm);
    if (free.isPresent()) {
      Journal copy = journal.copied(Map.of());
      Yaml.Fields run =
          newVersions
              .resolveSaved(name, copy, files)
              .run()
              .orElseThrow(() -> refused(name, copy, files));
      journal = journal.copied(CopiedStack.ports(run, (address, port) -> free.get().test(port)));
    }
    change(name, journal, files, true, by, saving, progress);
  }

  /** Makes a stack of another's files that is cut off from all else. */
  void tryOut(
      String name,
      String file,
      StackFiles files,
      boolean shown,
      String by,
      Saving saving,
      Progress progress) {
    change(name, Journal.of(true, "", file).tried(shown), files, true, by, saving, progress);
  }

  /** Throws what the policy has against a copy of another's files; nothing is changed. */
  void judge(String name, String file, StackFiles files) {
    String unused =
        newVersions.resolveSaved(name, Journal.of(true, "", file).copied(Map.of()), files).text();
  }

  private RuntimeException refused(String name, Journal journal, StackFiles files) {
    return new PolicyException(newVersions.resolveSaved(name, journal, files).refusals());
  }

  void update(
      String name, StackFiles given, boolean force, String by, Saving saving, Progress progress) {
    UploadedFiles uploaded = new UploadedFiles(name, store);
    UploadedFiles.Merge merge = uploaded.merge(given);
    StackFiles files = merge.written();
    requireNoData(name, files);
    if (!force) {
      merge.requireNoConflict();
    }
    if (!merge.kept().isEmpty()) {
      progress.note(Message.of("files-kept", String.join(", ", merge.kept())).toString());
    }
    store
        .journal(name)
        .adopted()
        .ifPresent(it -> new ProjectFolder(name, it).requireAccepts(files));
    int applied = store.journal(name).applied();
    // If only files that the app may write have changed, those are what the owner applies.
    if (!given.content().isEmpty()
        || !beyondVersions(name, applied).isEmpty()
        || new WritableFiles(name, store).areOthersChanged(applied)) {
      keepWhatTheAppWrote(name, files.content().keySet(), by);
    }
    Journal journal = store.journal(name);
    // One that never came up is to come up; one that was taken down stays so.
    change(
        name,
        journal.applied() == 0 ? journal.up(true) : journal,
        files,
        false,
        by,
        force ? saving : keepingData(name, saving),
        progress);
    uploaded.note(files);
  }

  /** Has an update taken back if a new image starts without the old data. */
  private Saving keepingData(String name, Saving saving) {
    Journal journal = store.journal(name);
    if (journal.applied() == 0 || journal.swarm()) {
      return saving;
    }
    // An adopted stack has run by other hands.
    Yaml.Fields last = store.lastRun(name);
    Yaml.Fields before = last.fields().isEmpty() ? stacks.placed(name, journal.applied()) : last;
    Runnable check =
        () -> {
          StackRecord now = store.journal(name).state();
          List<String> old =
              store.versions(name).images(now.applied()).stream().map(ImagePin::id).toList();
          new AbandonedData(engine, name, before, store.lastRun(name))
              .requireNone(
                  store.versions(name).images(now.intended()).stream()
                      .filter(it -> !old.contains(it.id()))
                      .map(ImagePin::service)
                      .collect(Collectors.toSet()));
        };
    return new CheckedSaving(saving, saving.keepsImages(), backup -> {}, check);
  }

  /** Changes it to files that are {@code saved} ones, of a backup or a replica, or new ones. */
  private void change(
      String name,
      Journal journal,
      StackFiles files,
      boolean saved,
      String by,
      Saving saving,
      Progress progress) {
    progress.report(Message.of("step-judge"), 0, Progress.UNKNOWN);
    Resolver.Resolved resolved =
        saved
            ? newVersions.resolveSaved(name, journal, files)
            : newVersions.resolve(name, journal, files);
    change(name, journal, files, resolved, by, saving, progress);
  }

  private void change(
      String name,
      Journal journal,
      StackFiles files,
      Resolver.Resolved resolved,
      String by,
      Saving saving,
      Progress progress) {
    run(
        name,
        progress,
        () -> {
          if (saving.restores()) {
            resolved.run().ifPresent(it -> new StackNetworks(engine, name, it).requireExternal());
          } else {
            resolved.run().ifPresent(it -> requireSameDevices(name, it));
          }
          resolved.run().ifPresent(saving::judged);
          // The app's own files come with its data.
          boolean getsFiles = resolved.run().isPresent() && saving.restoresFolder();
          List<String> notes = getsFiles ? resolved.otherNotes() : resolved.notes();
          notes.forEach(progress::note);
          Journal known = adopted.withWhatOthersMade(name, journal, by, progress);
          Yaml.Fields model = Deployment.model(resolved.text());
          StackFiles all = newVersions.whole(name, known, files, resolved);
          images(name).adopt();
          // Before the operation, whose backup stops the stack.
          List<ImagePin> pins = images(name).choose(known, model, all, saving, progress);
          return applying(
              name,
              known,
              newVersions.keep(name, known, all, resolved.text(), pins, by),
              files.content().keySet(),
              saving,
              progress);
        });
  }

  /** Compose 1 would advise deleting such a volume, and Compose 2 would go on using it. */
  private void requireSameDevices(String name, Yaml.Fields run) {
    for (DeclaredMounts.DeclaredVolume it : new DeclaredMounts(run).volumes(name)) {
      Optional<Path> wanted = DeclaredMounts.device(it.options());
      if (wanted.isPresent()
          && engine
              .volumes()
              .find(it.name())
              .filter(there -> !DeclaredMounts.device(there.options()).equals(wanted))
              .isPresent()) {
        throw new StackException(
            RefusedException.Code.CONFLICT,
            Message.of("volume-device-changed", it.key(), wanted.get()));
      }
    }
  }

  private VersionImages images(String name) {
    return controllers.runtime(name).images();
  }

  /** Pulls the missing images of files that the policy allows; nothing else is changed. */
  void fetch(String name, StackFiles files, Progress progress) {
    StackImages.of(Deployment.model(newVersions.resolve(name, store.journal(name), files).text()))
        .forEach(image -> stacks.pulls(name).prefetch(image, progress));
  }

  /** Brings the applied files up with other images, as a new version. */
  void renew(String name, List<ImagePin> pins, String by, Saving saving, Progress progress) {
    run(
        name,
        progress,
        () -> {
          keepWhatTheAppWrote(name, Set.of(), by);
          Journal journal = store.journal(name).up(true);
          Versions versions = store.versions(name);
          int version =
              newVersions.keep(
                  name,
                  journal,
                  versions.files(journal.applied()),
                  versions.runText(journal.applied()),
                  pins,
                  by);
          controllers.runtime(name).fetch(version, progress);
          return applying(name, journal, version, Set.of(), keepingData(name, saving), progress);
        });
  }

  private void run(String name, Progress progress, Supplier<Request> planning) {
    controllers.of(name).run(LayerPolicy.PROTECT, planning, progress);
  }

  /** Plans to apply a version, whose files named {@code given} replace what the app has written. */
  private Request applying(
      String name,
      Journal journal,
      int version,
      Set<String> given,
      Saving saving,
      Progress progress) {
    Operation.Kind restore = journal.trial() ? Operation.Kind.RESTORE_TEST : Operation.Kind.RESTORE;
    boolean isSuspended = saving.restores() && store.tenancy().isSuspended(name);
    Optional<Instant> unconfirmed =
        saving.backupTime().filter(any -> controllers.holds().asksStandby(name, journal.state()));
    boolean staysStopped = isSuspended || unconfirmed.isPresent();
    Operation operation =
        Operation.of(saving.restores() ? restore : Operation.Kind.UPDATE, version)
            .with(Flag.BRINGS_UP, journal.up() && !staysStopped)
            .with(Flag.CREATES, !store.exists(name));
    if (operation.has(Flag.CREATES)) {
      store.write(name, journal.with(StackRecord.NEW.with(operation)));
    }
    Set<String> mounted = stacks.volumes().inUse(name);
    boolean updates = operation.kind() == Operation.Kind.UPDATE && journal.applied() != 0;
    Saving keeping =
        new CheckedSaving(
            saving,
            saving.keepsImages(),
            backup -> keepLateWrites(name, journal.applied(), version, given, progress),
            () -> {});
    Runnable succeeded =
        () -> {
          if (saving.restoresFolder()) {
            new UploadedFiles(name, store).restored(store.versions(name).files(version));
          }
          unconfirmed.ifPresent(
              made -> controllers.of(name).update(it -> HoldCheck.awaitingStandby(it, made)));
          if (staysStopped) {
            controllers.of(name).upAfterHold();
            progress.note(
                (isSuspended
                        ? Message.of("tenant-restored-stopped", name)
                        : Message.of("backup-awaits-standby", name))
                    .toString());
          }
          if (operation.kind() == Operation.Kind.UPDATE) {
            warnIfTied(name, progress);
            warnIfDataStayBehind(name, mounted, progress);
            saving
                .backup()
                .filter(any -> !journal.up())
                .ifPresent(id -> progress.warn(Message.of("update-not-tried", name, id)));
          }
        };
    return new Request(operation, updates ? keeping : saving, succeeded);
  }

  /** A renamed volume is a new and empty one to Compose. */
  private void warnIfDataStayBehind(String name, Set<String> before, Progress progress) {
    Set<String> now = stacks.volumes().mounted(name);
    List<String> left =
        before.stream()
            .filter(
                it -> !now.contains(it) && (!it.startsWith("/") || Files.isDirectory(Path.of(it))))
            .toList();
    if (!left.isEmpty() && !before.containsAll(now)) {
      progress.note(Message.of("data-stay-behind", name, String.join(", ", left)).toString());
    }
  }

  /** Tells who has changed a stack with a standby that it can now run on this box only. */
  private void warnIfTied(String name, Progress progress) {
    Journal journal = store.journal(name);
    if (journal.state().holds().containsKey(Hold.Kind.AWAITS_PEER)) {
      Obstacles.of(stacks.run(name, journal), stacks.plans().of(name), List.of()).stream()
          .filter(Obstacle::fatal)
          .map(it -> Message.of("update-breaks-failover", name, Message.uncoded(it.reason())))
          .forEach(it -> progress.note(it.toString()));
    }
  }

  /**
   * Makes part of the applied version what has changed in files that the app may write, unless they
   * are {@code given} anew. A rollback would otherwise overwrite it.
   */
  private void keepWhatTheAppWrote(String name, Set<String> given, String by) {
    Journal journal = store.journal(name);
    if (journal.applied() == 0) {
      return;
    }
    Versions versions = store.versions(name);
    Map<String, byte[]> written = new WritableFiles(name, store).changed(journal.applied());
    written.keySet().removeAll(given);
    StackFiles applied = versions.files(journal.applied());
    Set<String> dropped = new HashSet<>(beyondVersions(name, journal.applied()));
    dropped.addAll(
        applied.only(new WritableFiles(name, store).deleted(journal.applied())).content().keySet());
    if (!written.isEmpty() || !dropped.isEmpty()) {
      new WritableFiles(name, store).noteWritten(written.keySet());
      int version =
          newVersions.keep(
              name,
              journal,
              applied.with(written).only(it -> !dropped.contains(it)),
              versions.runText(journal.applied()),
              versions.images(journal.applied()),
              by);
      versions.outcome(version, "applied");
      controllers.of(name).update(it -> it.withApplied(version));
    }
  }

  private List<String> beyondVersions(String name, int version) {
    return version == 0 ? List.of() : beyondVersions(name, store.versions(name).files(version));
  }

  private List<String> beyondVersions(String name, StackFiles files) {
    return new WritableFiles(name, store).beyondVersions(files, store.journal(name));
  }

  /** An empty database that was uploaded once must not replace the app's, which no version has. */
  private void requireNoData(String name, StackFiles files) {
    List<String> data = beyondVersions(name, files);
    if (!data.isEmpty()) {
      throw new StackException(
          RefusedException.Code.CONFLICT, Message.of("files-are-data", String.join(", ", data)));
    }
  }

  /** The app has run on since the version was made: during the download, and until it stopped. */
  private void keepLateWrites(
      String name, int applied, int next, Set<String> given, Progress progress) {
    WritableFiles files = new WritableFiles(name, store);
    if (Collections.disjoint(files.changed(applied).keySet(), files.changed(next).keySet())) {
      return;
    }
    controllers.of(name).halt(progress);
    Map<String, byte[]> written = files.changed(next);
    written.keySet().retainAll(files.changed(applied).keySet());
    files.noteWritten(written.keySet());
    store.versions(name).amend(applied, written);
    written.keySet().removeAll(given);
    store.versions(name).amend(next, written);
  }

  void replace(String name, StackFiles files, String by, Saving saving, Progress progress) {
    keepWhatTheAppWrote(name, Set.of(), by);
    change(name, store.journal(name).up(true), files, true, by, saving, progress);
  }

  void apply(String name, String by, Saving saving, Progress progress) {
    update(name, StackFiles.NONE, false, by, saving, progress);
  }

  void rollback(String name, int version, Saving saving, Progress progress) {
    int applied = store.journal(name).applied();
    try {
      run(name, progress, () -> rollingBack(name, version, saving, progress));
      new UploadedFiles(name, store).forget();
    } catch (StackException e) {
      throw namingBackup(e, name, version, applied);
    }
  }

  /** Older images may have failed on data that newer ones migrated. */
  private StackException namingBackup(
      StackException failure, String name, int version, int applied) {
    boolean hasRun = failure.isUnwell() || store.journal(name).applied() != applied;
    List<ImagePin> older = store.versions(name).images(version);
    if (!hasRun || older.equals(store.versions(name).images(applied))) {
      return failure;
    }
    return store
        .backups()
        .flatMap(it -> it.newestWith(name, older))
        .map(id -> Message.of("rollback-needs-backup", failure, version, id))
        .map(it -> new StackException(failure.reason(), it, failure).unwell(failure.isUnwell()))
        .orElse(failure);
  }

  private Request rollingBack(String name, int version, Saving saving, Progress progress) {
    images(name).adopt();
    if (store.journal(name).up()) {
      controllers.runtime(name).fetch(version, progress);
    }
    keepWhatTheAppWrote(name, Set.of(), "cloudy");
    store.versions(name).require(version);
    requireNoData(name, store.versions(name).files(version));
    WritableFiles files = new WritableFiles(name, store);
    int applied = store.journal(name).applied();
    Set<String> replaced = files.changed(version).keySet();
    if (!replaced.isEmpty() && files.areWritten(applied)) {
      progress.warn(Message.of("rollback-replaces-files", String.join(", ", replaced), applied));
    }
    return applying(
        name,
        store.journal(name),
        version,
        store.versions(name).files(version).content().keySet(),
        saving,
        progress);
  }

  void up(String name, Progress progress) {
    Journal journal = store.journal(name);
    if (journal.applied() != 0) {
      images(name).adopt();
      if (controllers.holds().missingDisk(name, journal.state()).isPresent()) {
        // The refusal below promises that it starts once its disk is there.
        controllers.of(name).upAfterHold();
      }
      controllers.refresh(controllers.of(name));
      controllers.of(name).up(progress);
      return;
    }
    int version = stacks.newest(name, journal);
    if (version == 0 || adopted.isAdopted(name, version)) {
      throw AppliedStacks.neverApplied(name);
    }
    // Its first start failed: try again, with what its tags mean by now.
    store.versions(name).images(version, List.of());
    run(
        name,
        progress,
        () -> applying(name, journal.up(true), version, Set.of(), Saving.NONE, progress));
  }

  /** Moves its volumes to a disk; {@code allow} lets the stack have their folder there. */
  void move(String name, Path disk, Consumer<Path> allow, Progress progress) {
    store.tenancy().requireOwn(name);
    Journal journal = store.journal(name);
    if (journal.swarm() || journal.applied() == 0) {
      throw Moves.refusal(name, Message.of("move-only-own"));
    }
    controllers.holds().requireDisks(name);
    run(name, progress, () -> moving(name, disk, allow, progress));
  }

  private Request moving(String name, Path disk, Consumer<Path> allow, Progress progress) {
    DataPlan plan = stacks.plans().of(name);
    List<Place> volumes = stacks.moves().volumes(name, plan, disk);
    Path folder = Moves.folder(disk, name, clock.instant());
    // It starts anew after the move, when its old volumes are gone.
    controllers.runtime(name).requireAllowed();
    StackController stack = controllers.of(name);
    Runnable copy =
        () -> {
          stack.halt(progress);
          stacks.moves().copy(name, volumes, disk, folder, progress);
          allow.accept(folder);
        };
    return new Request(
        Operation.of(Operation.Kind.MOVE, 0).withPlaces(volumes, folder.toString()),
        Saving.first(copy),
        () -> noteUnmoved(plan, progress));
  }

  private static void noteUnmoved(DataPlan plan, Progress progress) {
    plan.shown().stream()
        .filter(it -> !plan.movable().contains(it))
        .forEach(
            it ->
                progress.note(
                    it.label()
                        + (it.name().isAbsolute()
                            ? " is not a volume, and stays where it is."
                            : " stays where it is.")));
  }

  /** Removes it after {@code first}, which may back it up. */
  void remove(String name, boolean keepData, Runnable first, Progress progress) {
    LayerPolicy layers = keepData ? LayerPolicy.PROTECT : LayerPolicy.DISCARD;
    controllers.of(name).run(layers, () -> removing(name, keepData, first, progress), progress);
  }

  private Request removing(String name, boolean keepData, Runnable first, Progress progress) {
    controllers.of(name).admitRemoval(keepData, progress);
    DataPlan plan = stacks.plans().of(name);
    if (!keepData) {
      checkDeletion(name, plan, progress);
    }
    List<Place> own = plan.removed().stream().map(DataEntry::place).toList();
    return new Request(
        Operation.of(Operation.Kind.REMOVE, 0).with(Flag.KEEPS_DATA, keepData).withPlaces(own, ""),
        Saving.first(first));
  }

  /** A mount point cannot be deleted, and the removal would never end. */
  private void checkDeletion(String name, DataPlan plan, Progress progress) {
    boolean keepsHome = store.journal(name).adopted().isPresent();
    for (DataEntry entry : plan.removed()) {
      if (!entry.isShared() && !(entry.isHome() && keepsHome) && !entry.facts().disks().isEmpty()) {
        throw new StackException(
            RefusedException.Code.CONFLICT,
            Message.of("remove-disk-inside", name, entry.facts().disks().get(0)));
      }
    }
    plan.shown().stream()
        .filter(plan::isLent)
        .forEach(it -> progress.warn(Message.of("remove-keeps-volume", it.name())));
  }
}
