package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.FreePorts;
import community.cloudy.containers.data.Exchanges;
import community.cloudy.containers.data.Exclusions;
import community.cloudy.containers.data.FolderOwner;
import community.cloudy.containers.data.LinkedFolders;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.PublishedPort;
import community.cloudy.containers.engine.Volume;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.ImagePin;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.tenants.TenantSandbox;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One restoring of a backup that was found sound: its data are laid beside those that are there,
 * both are exchanged, and the stack is brought up on them. If that fails all goes back.
 */
final class Restoring {
  private static final Logger LOG = LoggerFactory.getLogger(Restoring.class);

  private final Engine engine;
  private final Stacks stacks;
  private final OwnImages images;
  private final Opened archive;
  private final String stack;
  private final boolean copy;
  private final Progress progress;
  private final DiskFloor floor;
  private boolean overwrite;
  private boolean trial;
  private boolean replaces;
  private Optional<StackFiles> otherFiles = Optional.empty();
  private Optional<List<String>> damaged = Optional.empty();
  private Optional<RestoreTargets> targets = Optional.empty();
  private OwnImages.Loaded loaded = OwnImages.Loaded.NONE;

  /** With {@code takeOver}, a tenant's backup becomes a stack of the node's own. */
  Restoring(
      Engine engine,
      Stacks stacks,
      DiskFloor floor,
      Opened archive,
      String stack,
      boolean copy,
      boolean takeOver,
      Progress progress) {
    new Ownership(stacks).check(archive.manifest(), stack, takeOver);
    this.floor = floor;
    this.engine = engine;
    this.stacks = stacks;
    images = new OwnImages(engine, stacks);
    this.archive = archive;
    this.stack = stack;
    this.copy = copy;
    this.progress = progress;
  }

  /** Has the data run with these files in place of the backup's. */
  void runWith(StackFiles files) {
    otherFiles = Optional.of(files);
  }

  /** Has shared places replaced too, even if they have files. */
  void overwriteShared() {
    overwrite = true;
  }

  /** Tells whether a place of the stack's own that exists gets other data. */
  boolean replacesFiles() {
    List<Place> own = stacks.dataPlan(stack).replicated();
    return targets.orElseThrow().written().stream().anyMatch(it -> own.contains(it.place()));
  }

  /** Has damaged files passed over and added to {@code list}; otherwise one fails it all. */
  Restoring passingOver(List<String> list) {
    damaged = Optional.of(list);
    return this;
  }

  /** Tells whether it has left the folder or volume of that name as it was. */
  boolean hasKept(String source) {
    return result().kept().contains(source)
        || (!overwrite
            && targets.orElseThrow().occupied().stream()
                .anyMatch(it -> it.source().equals(source)));
  }

  /** Returns what it has not brought back. */
  Restored result() {
    return new Restored(
        targets.map(RestoreTargets::kept).orElse(List.of()), archive.manifest().leftOut());
  }

  /**
   * Restores over a stack that is there.
   *
   * @param save saves it as it is, with the shared places that it is given, and leaves it stopped;
   *     returns that backup
   */
  void replace(boolean mayReplace, String by, Function<List<Place>, Optional<Manifest>> save) {
    replaces = true;
    if (!mayReplace) {
      throw conflict(Message.of("restore-name-taken"));
    }
    if (!stacks.keeps(stack)) {
      throw conflict(Message.of("restore-unmanaged"));
    }
    StackFiles files =
        stacks.queries().asRestored(stack, files(), archive.manifest().composeFile());
    try {
      restoreAccess();
      stacks.storage().prepareRestore(stack, files);
      stacks.forBackups().replace(stack, files, by, saving(save), progress);
    } catch (IOException e) {
      throw failed(e);
    } catch (RuntimeException e) {
      forgetImages();
      throw e;
    }
  }

  private void restoreAccess() {
    Manifest saved = archive.manifest();
    // A replica's name is another node's, and says nothing about a stack of that name here.
    String from = saved.kind().isReplica() ? stack : saved.stack();
    try {
      stacks.access().restoring(stack, from, saved.access());
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** Forgets a stack that did not come up, with the volumes that would block the next try. */
  private void forget() {
    stacks.forBackups().forget(stack);
    try {
      targets.ifPresent(RestoreTargets::removeCreated);
    } catch (EngineException e) {
      LOG.warn("volume left behind stack={} reason={}", stack, e.getMessage());
    }
  }

  /**
   * Restores where there is no such stack.
   *
   * @param save saves volumes that one of that name left when it was removed
   */
  void create(boolean mayReplace, String by, Function<List<Place>, Optional<Manifest>> save) {
    replaces = mayReplace;
    String composeFile = archive.manifest().composeFile();
    if (composeFile.isEmpty()) {
      throw conflict(Message.of("backup-only-data-create"));
    }
    List<Place> left = left(mayReplace);
    Function<List<Place>, Optional<Manifest>> first =
        shared ->
            Optional.of(
                    Stream.concat(
                            left.stream()
                                .filter(
                                    it ->
                                        shared.stream()
                                            .noneMatch(other -> other.key().equals(it.key()))),
                            shared.stream())
                        .toList())
                .filter(it -> !it.isEmpty())
                .flatMap(save);
    try (FreePorts ports = FreePorts.beside(stacks)) {
      Optional<IntPredicate> free = copy ? Optional.of(unpublished().and(ports)) : Optional.empty();
      boolean swarm = archive.manifest().swarm() && !copy;
      restoreAccess();
      stacks
          .forBackups()
          .create(stack, composeFile, files(), swarm, free, by, saving(first), progress);
    } catch (RuntimeException e) {
      forget();
      if (left.isEmpty()) {
        stacks.access().removed(stack);
      }
      forgetImages();
      throw e;
    }
  }

  /**
   * Brings it up as a trial, cut off from every network. Whatever comes of it is to be removed.
   *
   * @param shown whether the node itself reaches it
   */
  void tryOut(String by, boolean shown) {
    trial = true;
    String composeFile = archive.manifest().composeFile();
    if (composeFile.isEmpty()) {
      throw conflict(Message.of("backup-only-data"));
    }
    try {
      stacks
          .forBackups()
          .tryOut(
              stack,
              composeFile,
              scratch().addTo(files()),
              shown,
              by,
              saving(shared -> Optional.empty()),
              progress);
    } catch (RuntimeException e) {
      if (!stacks.queries().isTrial(stack)) {
        forget();
      }
      throw e;
    }
  }

  /** The engine may lead a port into a container without listening to it. */
  private IntPredicate unpublished() {
    Set<Integer> published =
        engine.containers().list(Map.of()).stream()
            .flatMap(container -> container.ports().stream())
            .map(PublishedPort::port)
            .collect(Collectors.toSet());
    return port -> !published.contains(port);
  }

  /** Only a restore test keeps the list of links, by which it mounts copies instead. */
  private StackFiles files() {
    return trial ? savedFiles() : savedFiles().without(LinkedFolders.FILE);
  }

  private LinkedFolders savedLinks() {
    // A rollback reads none of the stack's files otherwise.
    return archive.manifest().files().stream()
            .anyMatch(it -> it.name().equals(Manifest.FILES + LinkedFolders.FILE))
        ? LinkedFolders.among(savedFiles()::read)
        : LinkedFolders.NONE;
  }

  private StackFiles savedFiles() {
    try {
      return otherFiles.isPresent() ? otherFiles.get() : archive.files();
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** Returns the volumes of those it needs that are there already. */
  private List<Place> left(boolean mayReplace) {
    Map<String, Volume> there = new TreeMap<>();
    engine.volumes().list().forEach(volume -> there.put(volume.name(), volume));
    List<Place> left = new ArrayList<>();
    for (Manifest.Data data : archive.manifest().data()) {
      Volume volume = there.get(RestoreTargets.name(stack, data, copy));
      if (volume != null) {
        if (!stack.equals(volume.labels().get(ComposeLabels.PROJECT))) {
          throw conflict(Message.of("restore-foreign-volume", volume.name()));
        }
        if (!mayReplace) {
          throw conflict(Message.of("restore-left-volume", volume.name()));
        }
        left.add(Place.volume(data.volume(), volume.name()));
      }
    }
    return left;
  }

  /** Finds where the data go by what will be executed. */
  RestoreTargets find(Yaml.Fields run) {
    TenantSandbox.of(engine, stacks.tenancy(), stack).ifPresent(TenantSandbox::mount);
    RestoreTargets found =
        new RestoreTargets(engine, stacks, stack, run, savedLinks(), copy, overwrite);
    targets = Optional.of(found);
    try {
      found.find(
          archive.manifest().data().stream()
              .filter(it -> !ContainerFiles.isPart(it) && (!trial || it.shared().isEmpty()))
              .toList());
      if (!archive.manifest().kind().isReplica()) {
        found.leaveReadOnly();
      }
      return found;
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** How much space a restore by difference takes is known only once the stack is stopped. */
  private void plan(Yaml.Fields run) {
    RestoreTargets found = find(run);
    found.links().requireGrants();
    found.requireWritable();
    if (copy && !trial) {
      found
          .occupied()
          .forEach(it -> progress.warn(Message.of("clone-shares-data", stack, found.label(it))));
    }
    List<RestoreTargets.Target> unpacked = new ArrayList<>(trial ? scratch().targets() : List.of());
    if (!replaces || archive instanceof Archive) {
      unpacked.addAll(found.written());
    }
    found.checkSpace(archive.manifest(), floor, unpacked);
  }

  private ScratchData scratch() {
    return new ScratchData(engine, archive, stacks.queries().home(stack));
  }

  /** Comes once the stack's folder is back, with its links. */
  private void finishFolder() {

    try {
      if (trial) {
        scratch().fill(stacks.work(), progress);

      } else {
        targets.orElseThrow().links().reconnect(engine);
      }
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private Saving saving(Function<List<Place>, Optional<Manifest>> first) {
    return new Saving() {
      @Override
      public void judged(Yaml.Fields run) {
        plan(run);
      }

      @Override
      public List<ImagePin> images() {
        try {
          loaded = images.load(archive, stack, progress);
        } catch (IOException e) {
          throw failed(e);
        }
        return new ImagePins(engine, stacks)
            .obtain(stack, archive.manifest(), loaded, trial, progress);
      }

      @Override
      public void before() {
        prepare();
        exchange(
            DataRestore.Purpose.RESTORE,
            first.apply(targets.orElseThrow().overwritten()),
            Optional.empty());
        finishFolder();
      }

      @Override
      public Optional<Runnable> containerFiles() {
        // With them, an upload could put any program into the containers of the host's template.
        return ContainerFiles.in(archive.manifest())
            .filter(any -> otherFiles.isEmpty())
            .map(any -> Restoring.this::fillContainers);
      }

      @Override
      public boolean builds() {
        return !loaded.whole();
      }

      @Override
      public boolean putBack() {
        return false;
      }

      @Override
      public boolean isUrgent() {
        return archive.manifest().kind().isReplica();
      }

      @Override
      public Optional<Instant> backupTime() {
        return Optional.of(archive.manifest().made()).filter(any -> !isUrgent());
      }

      @Override
      public boolean restores() {
        return true;
      }

      @Override
      public boolean restoresFolder() {
        return targets.orElseThrow().hasHome();
      }
    };
  }

  private void fillContainers() {
    try {
      ContainerFiles.restore(archive, engine, stack, stacks.work());
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private void prepare() {
    try {
      targets.orElseThrow().create();
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** Gives up the images that came with it: it came to nothing, or was a trial. */
  void forgetImages() {
    images.forget(loaded.names());
  }

  /**
   * Exchanges the data that are there for those of the archive, as {@link DataRestore#run} does.
   */
  void exchange(
      DataRestore.Purpose purpose, Optional<Manifest> fallback, Optional<Manifest> present) {
    List<RestoreTargets.Target> written = targets.orElseThrow().written();
    if (written.isEmpty()) {
      return;
    }
    List<Manifest.Data> data = written.stream().map(RestoreTargets.Target::data).toList();
    List<Place> places = written.stream().map(RestoreTargets.Target::place).toList();

    Exclusions excluded = targets.orElseThrow().leftAlone(archive.manifest());
    Exchanges made =
        stacks.forBackups().exchange(stack, places, archive.tools().excluding(excluded), progress);
    try {
      Optional<FolderOwner> owner =
          targets.orElseThrow().hasHome()
              ? Optional.of(FolderOwner.of(stacks.queries().home(stack)))
              : Optional.empty();
      new DataRestore(engine, stacks.work(), archive, data, places, excluded, damaged, progress)
          .run(
              made,
              purpose,
              fallback,
              present,
              () -> targets.orElseThrow().checkSpace(archive.manifest(), floor, written));
      if (owner.isPresent()) {
        stacks
            .storage()
            .folderRestored(stack, owner.get(), files(), targets.orElseThrow().links().run());
      }
    } catch (IOException e) {
      throw failed(e);
    } finally {
      made.close();
    }
  }

  private BackupException failed(IOException e) {
    return new BackupException(
        RefusedException.Code.FAILED,
        Message.of("not-brought-back", stack, FileTrouble.message(e)),
        e);
  }

  private BackupException conflict(Message reason) {
    return new BackupException(
        RefusedException.Code.CONFLICT, Message.of("not-restored", stack, reason));
  }
}
