package community.cloudy.agent.containers;

import community.cloudy.agent.config.AppsConfig;
import community.cloudy.agent.config.ContainersConfig;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.TaskQueue;
import community.cloudy.base.Workers;
import community.cloudy.containers.Mounted;
import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.apps.AppAge;
import community.cloudy.containers.apps.AppException;
import community.cloudy.containers.apps.AppInstaller;
import community.cloudy.containers.apps.AppShelf;
import community.cloudy.containers.apps.CatalogueSource;
import community.cloudy.containers.apps.Catalogues;
import community.cloudy.containers.apps.FrontDoor;
import community.cloudy.containers.apps.InstalledApp;
import community.cloudy.containers.apps.Reach;
import community.cloudy.containers.apps.RunningApps;
import community.cloudy.containers.apps.ShippedApps;
import community.cloudy.containers.apps.StickApps;
import community.cloudy.containers.apps.TenantApps;
import community.cloudy.containers.apps.WebSource;
import community.cloudy.containers.backup.Backups;
import community.cloudy.containers.backup.DiskFloor;
import community.cloudy.containers.backup.Keeping;
import community.cloudy.containers.backup.Schedules;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stores.KeptStore;
import community.cloudy.containers.stores.KeptStores;
import community.cloudy.containers.stores.StoreNode;
import community.cloudy.containers.stores.StoreOrigin;
import community.cloudy.services.spi.Issue;
import community.cloudy.settings.Identifiers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Apps and backups of this node. May be used from any thread; what asks the engine blocks. */
public final class AppsHost implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(AppsHost.class);

  private final AppsConfig config;
  private final Engine engine;
  private final Catalogues catalogues;
  private final KeptStores stores;
  private final Map<String, Issue> staleStores = new ConcurrentSkipListMap<>();
  private final StickApps sticks;
  private final AppShelf shelf;
  private final TenantApps tenantApps;
  private final AppInstaller installer;
  private final RunningApps running;
  private final Stacks stacks;
  private final Backups backups;
  private final Schedules schedules;
  private final DiskFloor floor;
  private final InstantSource clock;
  private final TaskQueue timer;

  /** Backups must not wait for a slow registry. */
  private final TaskQueue patchTimer = TaskQueue.serial("patches");

  private volatile Supplier<FrontDoor> doors = () -> FrontDoor.NONE;
  private volatile Supplier<List<Issue>> issues = List::of;

  private AppsHost(
      AppsConfig config,
      long defaultMemory,
      Engine engine,
      Stacks stacks,
      Path state,
      Supplier<InetAddress> address,
      InstantSource clock,
      RandomGenerator random) {
    this.config = config;
    this.engine = engine;
    this.clock = clock;
    catalogues = new Catalogues(state.resolve("catalogues"), config.trustedKeys(), clock);
    stores =
        new KeptStores(
            state.resolve("stores"),
            new Reach(config.allowedHosts()),
            () -> new StoreNode(ZoneId.systemDefault().getId(), address.get().getHostAddress()),
            clock);
    sticks =
        new StickApps(
            engine,
            () ->
                UsbDisks.here().find(Mounted.all(), state).stream()
                    .map(disk -> Path.of(disk.folder()))
                    .toList());
    shelf = new AppShelf(ShippedApps::all, catalogues, stores.and(sticks), clock);
    tenantApps = new TenantApps(shelf, defaultMemory);
    floor = new DiskFloor(config.keepFree());
    this.stacks = stacks;
    running = new RunningApps(engine, this::door, () -> address.get().getHostAddress());
    installer = new AppInstaller(shelf, stacks, this::checkRoom, random, running);
    Path folder = config.backups().orElse(state.resolve("backups"));
    // Among the node's keys, which its own backup has.
    Path key = state.resolve("identity").resolve("backups.key");
    Keeping keeping = new Keeping(config.form(), key, Keeping.RESTIC);
    backups = new Backups(folder, keeping, engine, stacks, floor, clock);
    schedules =
        new Schedules(
            schedules(state, folder),
            backups,
            stacks,
            () -> floor.room(folder),
            clock,
            ZoneId::systemDefault,
            random);
    timer = TaskQueue.serial("upkeep");
  }

  /** Earlier versions kept them among the backups, where no backup of the node had them. */
  private static Path schedules(Path state, Path backups) {
    Path file = state.resolve(Schedules.FILE);
    Path old = backups.resolve("schedules.json");
    if (!Files.exists(file) && Files.exists(old)) {
      try {
        Files.copy(old, file);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return file;
  }

  /**
   * Begins to make the backups that are due.
   *
   * @param state the folder for catalogues, and for backups unless the configuration names another
   * @param address by which people reach this node
   * @param random makes secrets, so it must not be guessable
   */
  public static AppsHost start(
      ContainersConfig config,
      Engine engine,
      Stacks stacks,
      Path state,
      Supplier<InetAddress> address,
      InstantSource clock,
      RandomGenerator random) {
    AppsHost host =
        new AppsHost(
            config.apps(), config.limits().memory(), engine, stacks, state, address, clock, random);
    host.schedules.followOperations();
    var unused =
        Recurring.begin(
            host.timer,
            Duration.ofMinutes(1),
            Duration.ofMinutes(1),
            host.schedules::run,
            log,
            "look after the schedules of backups");
    unused =
        Recurring.begin(
            host.patchTimer,
            Duration.ofMinutes(10),
            Duration.ofHours(1),
            () -> host.installer.findPatches(clock.instant()),
            log,
            "look for patch releases of apps");
    StoreRenewal.begin(
        host.timer,
        Duration.ofHours(1),
        Duration.ofDays(1),
        host.stores,
        store -> host.addStore(store.source(), Optional.of(store.name()), Progress.NONE));
    return host;
  }

  /** Tells where to ask for the node's front door. */
  public void doorBy(Supplier<FrontDoor> found) {
    doors = found;
  }

  /** Returns the node's front door now. */
  public FrontDoor door() {
    return doors.get();
  }

  void issuesBy(Supplier<List<Issue>> found) {
    issues = found;
  }

  /** Returns what is wrong with apps, besides their stacks' health. */
  public List<Issue> issues() {
    return Stream.concat(issues.get().stream(), staleStores.values().stream()).toList();
  }

  /** Returns why the version of a stack's app should no longer be relied on. */
  public List<Message> warnings(String stack) {
    return InstalledApp.among(stacks.appliedFiles(stack).content())
        .map(
            it ->
                warnings(
                    it.app(),
                    shelf
                        .find(it.catalogue(), it.app().id())
                        .map(AppShelf.Offer::app)
                        .orElse(it.app())))
        .orElse(List.of());
  }

  /** Returns the same for any version, by what the newest knows. */
  public List<Message> warnings(App app, App newest) {
    return AppAge.warnings(app, newest, LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC));
  }

  /**
   * Returns the catalogue's files of the app that a stack's files claim to be, without its icon.
   */
  Map<String, byte[]> original(Map<String, byte[]> files) {
    Map<String, byte[]> original = new TreeMap<>();
    InstalledApp.among(files)
        .flatMap(it -> shelf.find(it.catalogue(), it.app().id()))
        .ifPresent(
            offer -> {
              offer
                  .folder()
                  .files()
                  .keySet()
                  .forEach(name -> original.put(name, offer.folder().file(name).orElseThrow()));
              offer.app().icon().ifPresent(original::remove);
            });
    return original;
  }

  /** Returns what asks the apps that run. */
  public RunningApps running() {
    return running;
  }

  /** Returns what can be installed. */
  public AppShelf shelf() {
    return shelf;
  }

  /** Returns what of it tenants can run. */
  public TenantApps forTenants() {
    return tenantApps;
  }

  /** Returns the signed catalogues. */
  public Catalogues catalogues() {
    return catalogues;
  }

  /** Returns the apps on disks that are plugged in. */
  public StickApps sticks() {
    return sticks;
  }

  /** Returns the stores of others. */
  public KeptStores stores() {
    return stores;
  }

  /** Returns what makes stacks of apps. */
  public AppInstaller installer() {
    return installer;
  }

  /** Returns the backups. */
  public Backups backups() {
    return backups;
  }

  /** Returns when backups are made. */
  public Schedules schedules() {
    return schedules;
  }

  /**
   * Takes over the catalogue at {@code origin}.
   *
   * @param origin an address of http or https, or a folder's absolute path
   */
  public Catalogues.Installed addCatalogue(String origin) {
    CatalogueSource source =
        origin.startsWith("/")
            ? CatalogueSource.folder(Path.of(origin))
            : WebSource.at(origin, new Reach(config.allowedHosts()), clock);
    return catalogues.install(source, origin);
  }

  /**
   * Tells whether at {@code origin} is a store of others rather than a signed catalogue. A signed
   * one never counts as a store: whoever took its signature away could say what is installed.
   */
  public static boolean isStore(String origin) {
    return StoreOrigin.of(origin)
        .filter(
            it ->
                it.kind() != StoreOrigin.Kind.LOCAL || !Files.exists(Path.of(origin, "index.json")))
        .isPresent();
  }

  /**
   * Takes over the store at {@code origin}.
   *
   * @param name what it is to be called; by its address if there is none
   * @throws AppException if a catalogue that is signed, or comes with Cloudy, has that name, or
   *     another store
   */
  public KeptStore addStore(String origin, Optional<String> name, Progress progress) {
    StoreOrigin from = StoreOrigin.of(origin).orElseThrow();
    String called = name.orElseGet(from::name);
    boolean isTaken =
        called.equals(AppShelf.SHIPPED)
            || (called.equals(StickApps.NAME) && stores.get(called).isEmpty())
            || catalogues.get(called).isPresent()
            || stores.get(called).filter(it -> !it.source().equals(origin)).isPresent();
    if (isTaken || !called.equals(Identifiers.of(called, 40))) {
      throw new AppException(
          RefusedException.Code.INVALID,
          isTaken ? Message.of("store-name-taken", called) : Message.of("store-name-form", called));
    }
    try {
      KeptStore store = stores.install(from, origin, called, progress);
      staleStores.remove(called);
      return store;
    } catch (AppException e) {
      stores
          .get(called)
          .ifPresent(
              kept ->
                  staleStores.put(
                      called,
                      Issue.warning(
                              "catalogue " + called,
                              Message.of("store-stale", called, kept.fetched(), e),
                              clock.instant())
                          .withFix(Message.of("store-stale-fix", called))));
      throw e;
    }
  }

  /** Removes a store of others, and tells whether there was one. */
  public boolean removeStore(String name) {
    staleStores.remove(name);
    return stores.remove(name);
  }

  /** Returns what is done about the data of a stack that is changed: they are saved, if wanted. */
  public Saving saving(String stack, boolean wanted, Progress progress) {
    return wanted && config.saveBeforeUpdate() ? backups.saving(stack, progress) : Saving.NONE;
  }

  /** Returns how much of a disk stays free. */
  public DiskFloor floor() {
    return floor;
  }

  /**
   * Refuses to fill the engine's disk where it is as good as full.
   *
   * @param action what was to be done, for the message
   */
  public void checkRoom(String action) {
    checkRoom(action, 0);
  }

  private void checkRoom(String action, long more) {
    floor.check(Message.uncoded(action), Path.of(engine.info().root()), more);
    floor.check(Message.uncoded(action), engine.imageFolder(), more);
  }

  /** Makes no more backups; one that is being made is given up. */
  @Override
  public void close() {
    schedules.stop();
    Workers.close(timer, patchTimer::close);
  }
}
