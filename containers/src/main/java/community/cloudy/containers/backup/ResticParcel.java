package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.apps.AppFailover;
import community.cloudy.containers.backup.Parcel.Copy;
import community.cloudy.containers.backup.Parcel.Piece;
import community.cloudy.containers.backup.archive.ImageTar;
import community.cloudy.containers.data.Changes;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.stacks.Quiesce;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** A parcel that is a restic repository, in a folder beside the node's backups. */
final class ResticParcel implements Parcel {
  private static final String RETAINED = "proven";
  private static final String BY = "cloudy";

  private final Path folder;
  private final String password;
  private final Backups backups;
  private final Engine engine;
  private final Stacks stacks;
  private final DiskFloor floor;
  private final InstantSource clock;
  private final Repository repository;
  private final Mirror mirror;
  private final Keeping keeping;
  private final UnpackedReplica unpacked;

  ResticParcel(
      Path folder,
      String password,
      Backups backups,
      Engine engine,
      Stacks stacks,
      DiskFloor floor,
      InstantSource clock) {
    this.folder = folder;
    this.password = password;
    this.backups = backups;
    this.engine = engine;
    this.stacks = stacks;
    this.floor = floor;
    this.clock = clock;
    keeping = new Keeping(Optional.of(Form.REPOSITORY), key(), backups.program());
    repository = new Repository(folder.resolve("repository"), keeping, clock);
    mirror = new Mirror(repository.restic().repository(), repository.restic().work(), floor);
    String hash = Sha256.of(folder.toString().getBytes(StandardCharsets.UTF_8));
    String volume = "cloudy_replica-" + hash.substring(0, 16);
    unpacked = new UnpackedReplica(engine, stacks.work(), floor, volume);
  }

  private Path key() {
    return folder.resolve("key");
  }

  private void make() throws IOException {
    backups.disk().check(Message.of("action-keep-copy"));
    SafeFile.createFolder(folder);
    if (!Files.exists(key())) {
      SafeFile.write(key(), password.getBytes(StandardCharsets.UTF_8), "rw-------");
    }
    repository.make(engine, stacks.work());
    repository.sweep(engine);
  }

  @Override
  public Copy pack(String stack, Progress progress) {
    stacks.tenancy().requireOwn(stack);
    return stacks
        .forBackups()
        .backUp(
            stack,
            () -> stacks.asJob("standin.replicate", stack, progress, job -> replicate(stack, job)));
  }

  private Copy replicate(String stack, Progress progress) {
    stacks.storage().requireVolumes(stack);
    try {
      make();
      Copy copy = store(stack, progress);
      awaitChecked(stack);
      return copy;
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-copy", stack), e);
    }
  }

  private Copy store(String stack, Progress progress) throws IOException {
    StackFiles files = stacks.appliedFiles(stack);
    List<Place> places = stacks.dataPlan(stack).replicated();
    // A command that dumps what backups leave out does not keep that still.
    Optional<App> app =
        App.among(files.content())
            .filter(it -> places.stream().map(Place::key).noneMatch(it.backup().skip()::contains));
    Content what = Content.of(stacks, stack, BackupKind.REPLICA.reason(), files, places, false);
    Progress watched = backups.watched(progress);
    watched.report(Message.of("step-copy", stack), 0, Progress.UNKNOWN);
    AtomicReference<Changes> then = new AtomicReference<>(Changes.NONE);
    try (var data = new Changes.Reader(engine, places, stacks.work())) {
      Quiescing silence =
          new Quiescing(
              stacks,
              stack,
              Quiescing.how(app, new Quiesce.Pause()),
              progress,
              () -> then.getAndSet(AppFailover.among(files.content()).changes(data, files.hash())));
      SavedStack made =
          new Storing(repository, engine, stacks, floor, clock)
              .run(what, silence, this::has, watched, progress);
      return new Copy(
          made.id(),
          Objects.requireNonNull(then.get()),
          files.hash(),
          new ImagePins(engine, stacks).of(stack),
          new ImagePins(engine, stacks).ids(stack));
    }
  }

  private void awaitChecked(String stack) {
    try {
      stacks.relief().awaitChecked(stack);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public boolean has(Copy copy) {
    backups.disk().check(Message.of("action-find-copy"));
    return has(copy.id());
  }

  private boolean has(String id) {
    try {
      return repository.find(id).isPresent();
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-find-copy"), e);
    }
  }

  private Snapshot find(String id) throws IOException {
    return repository.find(id).orElseThrow(() -> new IOException("there is no copy " + id));
  }

  @Override
  public void keepOnly(Copy copy) {
    try {
      forgetOthers(copy);
      repository.tidy(floor.warning(folder, 0).isPresent());
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-remove-old-copies"), e);
    }
  }

  private void forgetOthers(Copy copy) throws IOException {
    Snapshot kept = find(copy.id());
    for (Snapshot one : repository.all()) {
      if (!one.equals(kept)) {
        repository.remove(one);
      }
    }
  }

  @Override
  public List<Piece> pieces(String id) throws IOException {
    return mirror.pieces(find(id).name());
  }

  @Override
  public InputStream open(Piece piece) throws IOException {
    return Files.newInputStream(mirror.repository().resolve(piece.path()));
  }

  @Override
  public void fetch(Copy copy, List<Piece> pieces, Source source, Runnable arrived)
      throws IOException {
    make();
    mirror.fetch(pieces, source);
    Snapshot newest = find(copy.id());
    arrived.run();
    for (Snapshot earlier : repository.all()) {
      if (earlier.manifest().isPresent() && !earlier.equals(newest)) {
        unpacked.follow(earlier, newest, () -> new Night(repository, newest));
      }
    }
    forgetOthers(copy);
    mirror.keepOnly(pieces);
  }

  @Override
  public void keepUnpacked(Copy copy) {
    try {
      Snapshot snapshot = find(copy.id());
      unpacked.keep(snapshot, () -> new Night(repository, snapshot));
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-keep-named-copy", copy.id()), e);
    }
  }

  @Override
  public void show(Copy copy, String stack, Progress progress) {
    boolean isThere =
        stacks.keeps(stack) || stacks.list().stream().anyMatch(it -> it.name().equals(stack));
    List<Place> left = isThere ? List.of() : backups.volumes(stack);
    if (!left.isEmpty()) {
      // A removed stack of that name left them, and they would go with what is shown.
      backups.saveLeft(stack, left, progress);
    }
    restore(copy, stack, progress, restoring -> restoring.tryOut(BY, true));
  }

  @Override
  public void start(Copy copy, String stack, Progress progress) {
    stacks.relief().release(stack);
    restore(
        copy,
        stack,
        progress,
        restoring -> {
          // A bound volume must not keep older data than the rest of the stack.
          restoring.overwriteShared();
          backups.restore(restoring, stack, true, BY, progress);
        });
    try {
      unpacked.drop();
    } catch (EngineException e) {
      // The app runs, and this goes with the parcel at the latest.
    }
  }

  private void restore(Copy copy, String stack, Progress progress, Consumer<Restoring> how) {
    String unused =
        stacks.asJob("backup.restore", stack, progress, job -> unpack(copy, stack, job, how));
  }

  private Night night(Copy copy) throws IOException {
    Repository proven = new Repository(folder.resolve(RETAINED), keeping, clock);
    Optional<Snapshot> old = has(copy.id()) ? Optional.empty() : proven.find(copy.id());
    return old.isPresent() ? new Night(proven, old.get()) : new Night(repository, find(copy.id()));
  }

  @Override
  public void retain(Copy copy) {
    try {
      Repository proven = new Repository(folder.resolve(RETAINED), keeping, clock);
      mirror.linkInto(proven.restic().repository(), pieces(copy.id()));
      proven.make(engine, stacks.work());
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-keep-named-copy", copy.id()), e);
    }
  }

  @Override
  public boolean isOutdated(Copy copy, String stack) {
    return !copy.files().equals(stacks.appliedFiles(stack).hash())
        || !copy.imageIds().equals(new ImagePins(engine, stacks).ids(stack));
  }

  @Override
  public boolean hasSameDatabase(Copy copy, String stack) {
    return new DatabaseComparison(this, backups, engine, stacks).isSame(copy, stack);
  }

  private String unpack(Copy copy, String stack, Progress progress, Consumer<Restoring> how) {
    try (Night opened = night(copy)) {
      stacks.relief().judge(stack, opened.manifest().composeFile(), opened.files());
      if (stacks.queries().isTrial(stack)) {
        backups.discard(stack);
      }
      opened.verify(progress);
      repository.find(copy.id()).ifPresent(it -> unpacked.offer(it, opened));
      for (Manifest.Image image : opened.manifest().savedImages()) {
        // It comes from another node, like an archive.
        try (InputStream tar = opened.image(image)) {
          ImageTar.check(tar, image.name());
        }
      }
      new ImagePins(engine, stacks).get(copy, opened, stack, progress);
      Restoring restoring =
          new Restoring(
              engine,
              stacks,
              floor,
              opened,
              stack,
              !stacks.keeps(stack),
              /* takeOver= */ false,
              progress);
      return stacks.alone(
          stack,
          () -> {
            how.accept(restoring);
            return stack;
          });
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-bring-back", stack), e);
    }
  }

  @Override
  public String keep(Copy copy) {
    try (Night night = new Night(repository, find(copy.id()))) {
      String id = new Ownership(stacks).idOfReplica(copy.id());
      backups.takeIn(id, new Laid(night, repository, floor, engine, stacks.work()));
      return id;
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-keep-named-copy", copy.id()), e);
    }
  }

  @Override
  public void delete() {
    try {
      repository.sweep(engine);
      unpacked.drop();
      SafeFile.deleteTree(folder);
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-remove-copies"), e);
    }
  }
}
