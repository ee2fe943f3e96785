package community.cloudy.agent.modules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.community.Changes;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.config.ConfigException;
import community.cloudy.agent.config.DropIns;
import community.cloudy.agent.config.ModulesConfig;
import community.cloudy.agent.config.ModulesConfig.ModuleConfig;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.agent.modules.HostContext.Shared;
import community.cloudy.agent.people.People;
import community.cloudy.agent.plugins.Plugins;
import community.cloudy.agent.state.Inventory;
import community.cloudy.agent.timing.Activity;
import community.cloudy.auth.ldap.LdapConfig;
import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.base.TaskQueue;
import community.cloudy.base.Workers;
import community.cloudy.base.state.ClosedFiles;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.Archives;
import community.cloudy.services.spi.Messenger;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.ServiceInstance;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.SiteDirectory;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.Tally;
import community.cloudy.services.spi.carry.Apps;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.render.ManagedFolder;
import community.cloudy.services.spi.restore.OffSite;
import community.cloudy.services.spi.workload.Times;
import community.cloudy.services.spi.workload.WorkloadGroup;
import community.cloudy.services.spi.workload.Workloads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The modules of this node. May be used from any thread; what changes one blocks. */
public final class ModuleHost implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ModuleHost.class);
  private static final int THREADS = 2;
  private static final int TICK_SECONDS = 5;
  private static final int REST_SECONDS = 5;

  private final ModulesConfig config;
  private final Path folder;
  private final SortedMap<String, HostedModule<?, ?>> modules = new TreeMap<>();
  private final Map<String, WorkloadGroup> groups = new ConcurrentHashMap<>();
  private final TaskQueue timer;
  private final Announcer announcer;
  private final ModuleEvents events;
  private final Rests rests;
  private final Activity activity;
  private final HostCatalogue catalogue;
  private final HostPeers peers;
  private final Agreements agreements;
  private final Map<String, Instant> toldOf = new HashMap<>();
  private final AtomicBoolean looking = new AtomicBoolean();
  private final Supplier<List<InetAddress>> addresses;
  private final AtomicReference<List<InetAddress>> address;

  /** Modules that have yet to find what they ran before the agent started: it is still offered. */
  private final Set<String> starting = ConcurrentHashMap.newKeySet();

  private final HostTally tally = new HostTally();
  private final DashboardWay dashboard = new DashboardWay();
  private volatile Supplier<Optional<ServiceEndpoint>> publicPage = Optional::empty;
  private volatile Runnable freePorts = () -> {};
  private final DropIns dropIns;
  private final Object configuring = new Object();
  private boolean begun;
  private volatile boolean runsContainers;

  private ModuleHost(
      ModulesConfig config,
      DropIns dropIns,
      Path folder,
      Community community,
      Changes changes,
      KeyPair keys,
      ModuleEvents events) {
    this.config = config;
    this.dropIns = dropIns;
    this.folder = folder;
    this.events = events;
    activity = changes.activity();
    addresses = () -> List.of(community.address(), community.listenAddress());
    address = new AtomicReference<>(addresses.get());
    announcer = new Announcer(community.services(), folder.resolve("announced"));
    // A module may say that it has changed while it is let go of.
    timer = TaskQueue.parallel("modules", THREADS).discarding();
    catalogue = new HostCatalogue(community, changes, timer);
    peers = new HostPeers(community, keys, config.networks());
    agreements = new Agreements(folder.resolve("agreements.json"), catalogue);
    rests =
        new Rests(
            task -> {
              var unused = timer.schedule(task, REST_SECONDS, TimeUnit.SECONDS);
            },
            events::changed);
  }

  /**
   * Begins to do what the configuration wants, on threads of its own.
   *
   * @param folder for what modules keep, made if it is not there
   * @param keys the node's own
   * @param events where it is told what becomes of them
   */
  public static ModuleHost start(
      ModulesConfig config,
      DropIns dropIns,
      Path folder,
      Community community,
      Changes changes,
      People people,
      Optional<LdapConfig> ldap,
      Optional<ContainerHost> containers,
      InstantSource clock,
      RandomGenerator random,
      KeyPair keys,
      Archives archives,
      Messenger messenger,
      ModuleEvents events) {
    try {
      passable(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    ModuleHost host = new ModuleHost(config, dropIns, folder, community, changes, keys, events);
    host.runsContainers = containers.isPresent();
    Shared shared =
        new Shared(
            community.localMember().name(),
            community::title,
            community::address,
            community::listenAddress,
            host.catalogue,
            new HostPeople(people, ldap),
            containers,
            host.timer,
            host.activity,
            clock,
            random,
            keys,
            archives,
            messenger,
            host.tally,
            host.peers,
            host.agreements,
            host::changed,
            host.rests::changed,
            host.dashboard,
            () -> host.publicPage.get(),
            host::atWork,
            host::configure);
    config
        .plugins()
        .modules()
        .forEach((id, module) -> host.modules.put(id, host.hosted(module, shared)));
    config
        .plugins()
        .refused()
        .forEach((jar, why) -> log.error("Plug-in not loaded file={} reason={}", jar, why));
    // One that is off only notes how it is set: what turns it on later must not forget that.
    config
        .settings()
        .forEach(
            (id, wanted) -> {
              if (!wanted.enabled()) {
                host.one(id).apply(Optional.of(wanted));
              }
            });
    people
        .accounts()
        .rules()
        .readBy(
            new RuleNames(host::allSettings, containers, people.accounts().names())::contains,
            account ->
                host.atWork(SiteDirectory.class)
                    .filter(
                        it ->
                            new HostPeople(people, Optional.empty())
                                .isAdmittedAsFriend(account, it))
                    .isPresent());
    changes.onChange(host::follow);
    var unused = host.agreements.onChange(host.activity::changed);
    if (host.isNeeded()) {
      host.begin();
    }
    return host;
  }

  private <C extends Record, I extends ServiceInstance<C>> HostedModule<C, I> hosted(
      ServiceModule<C, I> module, Shared shared) {
    String id = module.descriptor().id();
    Path own = folder.resolve(id);
    Workloads workloads = new Workloads(id, own.resolve("run"), Times.USUAL, shared.clock());
    return new HostedModule<>(
        module,
        plugins().name(id),
        (wanted, workers) -> {
          requireIntact(own);
          requireIntact(folder.resolveSibling(Inventory.TENANTS));
          try {
            passable(own);
          } catch (IOException e) {
            throw new ServiceException(Code.FAILED, Message.of("not-made", own, e.toString()), e);
          }
          freePorts.run();
          return new HostContext(shared, id, own, wanted.run(), workloads, group(id), workers);
        },
        new CommunityNetworks(config.networks(), shared.address()),
        shared.clock());
  }

  /**
   * Makes a folder through which others may pass, but in which they cannot look: the users that
   * services run as need what lies below.
   */
  private static void passable(Path folder) throws IOException {
    SafeFile.createFolder(folder);
    Set<PosixFilePermission> passable = PosixFilePermissions.fromString("rwx--x--x");
    // A disk that became read-only must not keep a node from starting that needs no change here.
    if (!Files.getPosixFilePermissions(folder).equals(passable)) {
      Files.setPosixFilePermissions(folder, passable);
    }
  }

  /** Tells modules where a proxy on this machine may reach the page for everybody. */
  public void publicPageAt(Supplier<Optional<ServiceEndpoint>> endpoint) {
    publicPage = endpoint;
  }

  /** Has {@code free} give up the ports that modules {@link #takesPort take}, before one starts. */
  public void beforeStart(Runnable free) {
    freePorts = free;
  }

  /** Tells whether a module has yet to take the settings that the agent started with. */
  public boolean isStarting(String id) {
    return starting.contains(id);
  }

  /** Returns how a module is set; one that is not named in the configuration, by its defaults. */
  public ModuleConfig settingsOrDefaults(String id) {
    return settings(id).orElseGet(() -> ModulesConfig.read(module(id), Json.object()));
  }

  /** Returns how a module is set, if the configuration names it. */
  public Optional<ModuleConfig> settings(String id) {
    return one(id).config();
  }

  /** Includes those that a module has yet to take. */
  private Stream<ModuleConfig> allSettings() {
    return modules.keySet().stream()
        .flatMap(
            id -> settings(id).or(() -> Optional.ofNullable(config.settings().get(id))).stream());
  }

  /** Changes some of a module's settings, as an admin would. */
  public void configure(String id, ObjectNode keys) {
    synchronized (configuring) {
      if (isStarting(id) && settings(id).isEmpty()) {
        // Its other settings would be replaced by their defaults.
        throw new ServiceException(Code.UNAVAILABLE, Message.of("node-starting"));
      }
      replaceSettings(id, settingsOrDefaults(id).json().setAll(keys));
    }
  }

  /** Applies all of a module's settings, then stores them. If either fails, both are as before. */
  public ModuleConfig replaceSettings(String id, ObjectNode section) {
    synchronized (configuring) {
      Optional<ModuleConfig> before = settings(id);
      ModuleConfig wanted = ModulesConfig.read(module(id), section);
      apply(id, Optional.of(wanted));
      try {
        dropIns.write(id, wanted);
        return wanted;
      } catch (ConfigException e) {
        apply(id, before);
        throw e;
      }
    }
  }

  public HostPeers peers() {
    return peers;
  }

  public Agreements agreements() {
    return agreements;
  }

  /** Returns those that run. */
  public List<RunningModule<?, ?>> running() {
    return modules.values().stream().flatMap(module -> module.running().stream()).toList();
  }

  /** Returns the one with that id, if it runs. */
  public Optional<RunningModule<?, ?>> running(String id) {
    return Optional.ofNullable(modules.get(id)).flatMap(HostedModule::running);
  }

  /** Returns how modules reach the dashboard. */
  public DashboardWay dashboard() {
    return dashboard;
  }

  private boolean isNeeded() {
    return config.settings().values().stream().anyMatch(ModuleConfig::enabled)
        || !announcer.isEmpty();
  }

  /** Nobody waits for modules: the node's API answers meanwhile. */
  private synchronized void begin() {
    if (!begun) {
      begun = true;
      config
          .settings()
          .forEach(
              (id, wanted) -> {
                if (wanted.enabled()) {
                  starting.add(id);
                  timer.execute(() -> applied(id, wanted));
                }
              });
      var unused =
          activity.follow(
              timer,
              Duration.ofSeconds(1),
              Duration.ofSeconds(TICK_SECONDS),
              this::tick,
              "look after modules");
    }
  }

  private void applied(String id, ModuleConfig wanted) {
    try {
      one(id).apply(Optional.of(wanted));
    } catch (RuntimeException e) {
      log.error("Module not started module={}", id, e);
    } finally {
      starting.remove(id);
      lookSoon();
    }
  }

  /** Has modules write anew what holds the node's address, if that has changed. */
  private void follow() {
    List<InetAddress> now = addresses.get();
    if (!now.equals(address.getAndSet(now))) {
      timer.execute(
          () -> {
            modules.values().forEach(HostedModule::renew);
            lookSoon();
          });
    }
  }

  private boolean tick() {
    follow();
    modules.values().forEach(HostedModule::tick);
    look();
    catalogue.keep(agreements.all());
    return modules.values().stream().allMatch(HostedModule::isSettled);
  }

  private void changed(String id) {
    activity.changed();
    rests.changed(id);
    lookSoon();
  }

  private void lookSoon() {
    if (looking.compareAndSet(false, true)) {
      timer.execute(
          () -> {
            looking.set(false);
            look();
          });
    }
  }

  private synchronized void look() {
    boolean areAll = starting.isEmpty();
    // Before the states, so that none is older than its module's exit.
    Map<String, Optional<Health>> exits = new HashMap<>();
    groups.forEach((id, group) -> exits.put(id, group.takeExit()));
    List<ModuleState> states = states();
    Map<String, String> notAnnounced = announcer.update(states, areAll);
    modules.values().forEach(module -> module.notAnnounced(notAnnounced));
    for (ModuleState state : states) {
      String id = state.descriptor().id();
      exits.getOrDefault(id, Optional.empty()).ifPresent(why -> announcer.exited(state, why));
      group(id).setAnnounced(announcer.needsChecks(state));
      Instant before = toldOf.put(id, state.since());
      boolean isNews =
          before == null
              ? state.phase() != ModuleState.Phase.DISABLED
              : !before.equals(state.since());
      if (isNews) {
        events.became(state);
      }
    }
  }

  private HostedModule<?, ?> one(String id) {
    return Optional.<HostedModule<?, ?>>ofNullable(modules.get(id))
        .orElseThrow(() -> new ServiceException(Code.NOT_FOUND, notFound(id)));
  }

  private Message notFound(String typed) {
    Plugins plugins = plugins();
    return plugins
        .nearest(typed)
        .map(near -> Message.of("module-not-found-near", typed, near))
        .orElseGet(() -> Message.of("module-not-found", typed, String.join(", ", plugins.names())));
  }

  /** Returns how all are, by id. */
  public List<ModuleState> states() {
    return modules.values().stream().map(HostedModule::state).toList();
  }

  /** Returns what is known of off-site backups, if a module runs that keeps any. */
  public Optional<OffSite> offSite() {
    return modules.values().stream().flatMap(module -> module.offSite().stream()).findFirst();
  }

  /**
   * Returns how one is.
   *
   * @throws ServiceException if there is none of that id, here and below
   */
  public ModuleState state(String id) {
    return one(id).state();
  }

  /** Probes a module's workloads and then its subjects; blocks. Does nothing unless it runs. */
  public void probe(String id) {
    one(id)
        .instance()
        .ifPresent(
            running -> {
              group(id).probe();
              running.probe();
            });
  }

  private WorkloadGroup group(String id) {
    return groups.computeIfAbsent(id, any -> new WorkloadGroup());
  }

  /** Returns what is at work here and can do what {@code type} says besides; the first of them. */
  public <T> Optional<T> atWork(Class<T> type) {
    return modules.values().stream()
        .flatMap(module -> module.instance().stream())
        .filter(type::isInstance)
        .<T>map(type::cast)
        .findFirst();
  }

  /** Tells whether a module no longer checks the subject of an earlier issue. */
  public boolean hasStoppedChecking(String id, String subject) {
    return one(id).instance().filter(it -> it.hasStoppedChecking(subject)).isPresent();
  }

  /** Returns when a module was last checked. */
  public Optional<Instant> observed(String id) {
    return group(id).observed();
  }

  /** Tells whether a module lists all its subjects of a kind. */
  public boolean probes(String id, Subject.Kind kind) {
    return one(id).results().stream().anyMatch(it -> it.kind() == kind);
  }

  /** Tells whether a subject of a module has failed, but not yet often enough to be an issue. */
  public boolean isConfirming(String id) {
    return one(id).results().stream().anyMatch(ProbeResults::isConfirming);
  }

  /** Returns the module itself. */
  public ServiceModule<?, ?> module(String id) {
    return one(id).module();
  }

  /** Returns all modules there are. */
  public Collection<ServiceModule<?, ?>> all() {
    return config.plugins().modules().values();
  }

  /** Returns the modules there are, and why jars of the plug-in folder were not taken. */
  public Plugins plugins() {
    return config.plugins();
  }

  /** Tells whether a module that is on serves that port to everybody. */
  public boolean takesPort(int port) {
    return all().stream()
        .filter(module -> module.takesPort(port))
        .anyMatch(module -> state(module.descriptor().id()).phase() != ModuleState.Phase.DISABLED);
  }

  /**
   * Makes a module do what is wanted now.
   *
   * @param wanted empty if the configuration does not name it
   * @throws ServiceException if it refuses, and goes on as before
   */
  public void apply(String id, Optional<ModuleConfig> wanted) {
    begin();
    one(id).apply(wanted);
    lookSoon();
  }

  /**
   * Makes all modules do what is wanted now.
   *
   * @return why some go on as before, by id
   */
  public SortedMap<String, String> applyAll(ModulesConfig wanted) {
    begin();
    SortedMap<String, String> refusals = new TreeMap<>();
    modules.forEach(
        (id, module) -> {
          try {
            module.apply(Optional.ofNullable(wanted.settings().get(id)));
          } catch (ServiceException e) {
            refusals.put(id, String.valueOf(e.getMessage()));
            log.error("Module keeps its previous settings module={} reason={}", id, e.getMessage());
          }
        });
    lookSoon();
    return refusals;
  }

  /** Starts one that is enabled. */
  public void start(String id) {
    one(id).start();
    lookSoon();
  }

  /** Stops one until it is started, or the agent is. */
  public void stop(String id) {
    one(id).stop();
    lookSoon();
  }

  /** Stops and starts one. */
  public void restart(String id) {
    one(id).restart();
    lookSoon();
  }

  /** Returns the last lines its service has logged. */
  public List<String> log(String id, int lines) {
    return one(id).log(lines);
  }

  /** Returns a module's state folder, which exists once it has run. */
  public Path folderOf(String id) {
    return folder.resolve(id);
  }

  /** Returns the files it has written; empty if it has written none. */
  public Optional<ManagedFolder> files(String id) {
    Path files = files(folder.resolve(one(id).id()));
    return Files.isDirectory(files) ? Optional.of(ManagedFolder.of(files)) : Optional.empty();
  }

  static Path files(Path module) {
    return module.resolve("config");
  }

  /** Answers a call to one of a module's resources. */
  public Resource.Answer call(String id, Resource<?> resource, Resource.Call call) {
    Resource.Answer answer = answer(one(id), resource, call);
    if (!resource.action().isEmpty()) {
      rests.changed(id);
    }
    return answer;
  }

  @SuppressWarnings("unchecked") // A module's resources are answered by its own instances.
  private static <I extends ServiceInstance<?>> Resource.Answer answer(
      HostedModule<?, ?> module, Resource<?> resource, Resource.Call call) {
    return ((Resource<I>) resource).endpoint().answer((I) module.atWork(), call);
  }

  /** Lets go of all; what they run goes on. */
  @Override
  public void close() {
    Workers.close(timer, this::closeModules);
  }

  private void closeModules() {
    for (HostedModule<?, ?> module : modules.values()) {
      try {
        module.close();
      } catch (RuntimeException e) {
        log.warn("Module did not close cleanly module={}", module.id(), e);
      }
    }
  }

  /**
   * Tells whether a running module implements an interface, or for {@link Apps}, containers run.
   */
  public boolean offers(Class<?> type) {
    return type == Apps.class ? runsContainers : atWork(type).isPresent();
  }

  /** Returns where the node notes what it gives. */
  public Tally tally() {
    return tally;
  }

  private static void requireIntact(Path state) {
    List<Path> damaged = ClosedFiles.damagedIn(state);
    if (!damaged.isEmpty()) {
      throw new ServiceException(Code.FAILED, Message.of("state-closed", damaged.get(0)));
    }
  }
}
