package community.cloudy.agent.containers;

import community.cloudy.agent.box.PrivateFirewall;
import community.cloudy.agent.box.RootIsolation;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.config.ContainersConfig;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.base.Message;
import community.cloudy.base.TaskQueue;
import community.cloudy.containers.Adopted;
import community.cloudy.containers.Containers;
import community.cloudy.containers.activation.Activation;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.containers.activation.Maintenance;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.backup.DiskFloor;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.containers.backup.Trials;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineConfig;
import community.cloudy.containers.engine.SubnetPool;
import community.cloudy.containers.images.UnusedImages;
import community.cloudy.containers.network.NetworkWatch;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.Settings;
import community.cloudy.containers.stacks.Compose;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.containers.stacks.StackKeeper;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stacks.Times;
import community.cloudy.containers.tenants.Tenancy;
import community.cloudy.gossip.discovery.health.Probe;
import community.cloudy.settings.HostPort;
import community.cloudy.settings.Hosts;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What runs containers on this node. May be used from any thread; what asks the engine blocks. */
public final class ContainerHost implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int STREAMS = 64;
  private static final Duration DISKS = Duration.ofSeconds(20);
  private static final Logger log = LoggerFactory.getLogger(ContainerHost.class);

  private final Engine engine;
  private final Containers containers;
  private final Adopted adopted;
  private final Stacks stacks;
  private final StackKeeper keeper;
  private final AppsHost apps;
  private final StackProbes probes;
  private final UnusedImages images;
  private final SharedContainers shared;
  private final Activation activation;
  private final Maintenance maintenance;
  private final HouseholdPorts household;
  private volatile Optional<NetworkWatch> network = Optional.empty();
  private final PrivateFirewall firewall;
  private final AtomicReference<InetAddress> address;
  private final TaskQueue timer = TaskQueue.serial("disks");

  private ContainerHost(
      Engine engine,
      Containers containers,
      Adopted adopted,
      Stacks stacks,
      AppsHost apps,
      StackProbes probes,
      UnusedImages images,
      SharedContainers shared,
      Activation activation,
      InetAddress address) {
    this.address = new AtomicReference<>(address);
    this.engine = engine;
    this.containers = containers;
    this.adopted = adopted;
    this.stacks = stacks;
    this.apps = apps;
    this.probes = probes;
    this.images = images;
    this.shared = shared;
    this.activation = activation;
    maintenance = Maintenance.start(stacks, activation);
    household = new HouseholdPorts(engine);
    firewall = PrivateFirewall.start(engine, stacks, RootIsolation.here().service());
    keeper =
        new StackKeeper(
            engine,
            stacks,
            List.of(
                apps.backups()::sweep,
                new Trials(engine, stacks, DiskFloor.USUAL)::sweep,
                adopted::restore,
                stacks::restore));
    keeper.onCrash(probes.crashes()::add);
  }

  /**
   * Begins to look after containers, whether or not there is an engine now.
   *
   * @param socket the engine's
   * @param state the folder for stacks, catalogues and backups
   * @param community where services in containers are announced
   */
  public static ContainerHost start(
      ContainersConfig config,
      Path socket,
      Path state,
      Community community,
      InstantSource clock,
      RandomGenerator random) {
    Engine engine =
        Engine.at(
            new EngineConfig(socket, config.registryCredentialsFile(), TIMEOUT, STREAMS),
            clock,
            random);
    config
        .subnets()
        .ifPresent(
            range -> engine.networks().usePool(new SubnetPool(range, () -> members(community))));
    Policy policy =
        new Policy(
            () -> Settings.of(config.limits(), community.listenAddress().getHostAddress(), socket));
    Path home = Path.of(System.getProperty("user.home", "/"));
    Stacks stacks =
        new Stacks(
            state.resolve("stacks"),
            engine,
            policy,
            Compose.finder(socket, home),
            clock,
            Times.USUAL.with(files -> App.among(files.content()).map(App::healthyWithin)));
    Containers containers = new Containers(engine, policy);
    Adopted adopted =
        new Adopted(state.resolve("adopted.json"), engine, containers, stacks::granted, clock);
    AppsHost apps =
        AppsHost.start(config, engine, stacks, state, community::address, clock, random);
    stacks
        .tenancy()
        .hostBy(
            new Tenancy.Host(
                RootIsolation.here(),
                clock,
                apps::original,
                config.registryCredentialsFile().isPresent()));
    UnusedImages images =
        new UnusedImages(
            engine, stacks, state.resolve("images.json"), config.pruneAfter(), System::nanoTime);
    StackProbes probes =
        new StackProbes(
            stacks,
            apps.running(),
            name -> App.among(stacks.appliedFiles(name).content()),
            clock,
            System::nanoTime);
    SharedContainers shared =
        new SharedContainers(
            community.services(),
            state.resolve("unshared"),
            at ->
                at.equals(community.listenAddress().getHostAddress())
                    && !community.listenAddress().equals(community.address()),
            stacks.access()::isPrivateSite,
            probes::failure);
    Activation activation =
        Activation.start(
            engine,
            shared,
            new Probe(random),
            stacks.queries()::inSwarm,
            stacks.forBackups()::isSaved,
            stacks::keeps);
    ContainerHost host =
        new ContainerHost(
            engine,
            containers,
            adopted,
            stacks,
            apps,
            probes,
            images,
            shared,
            activation,
            community.listenAddress());
    var unused =
        Recurring.begin(
            host.timer,
            DISKS,
            DISKS,
            () -> {
              host.firewall.poll();
              host.keeper.poll();
              host.household.follow(community.listenAddress());
            },
            log,
            "look for missing disks");
    Runnable follow =
        () -> {
          host.follow(community.listenAddress());
          host.household.follow(community.listenAddress());
        };
    host.network = Optional.of(NetworkWatch.onChange(() -> host.timer.execute(follow)));
    return host;
  }

  /** Has ports that are published on the node's address follow it, if it has changed. */
  public void follow(InetAddress now) {
    if (!now.equals(address.getAndSet(now))) {
      keeper.lookAgain();
    }
  }

  /** Returns the engine. */
  public Engine engine() {
    return engine;
  }

  /** Returns the door to single containers under the node's policy. */
  public Containers containers() {
    return containers;
  }

  /** Returns those of others that this node took over. */
  public Adopted adopted() {
    return adopted;
  }

  /** Returns the Compose projects. */
  public Stacks stacks() {
    return stacks;
  }

  /**
   * Returns every name under which the node has a stack, a backup, a volume or a removed stack's
   * folder.
   */
  public Set<String> takenNames() {
    apps.backups().disk().check(Message.of("action-list-backups"));
    return Stream.of(
            Stream.of("cloudy", "container"),
            stacks.list().stream().map(Stack::name),
            stacks.access().all().keySet().stream(),
            apps.backups().list().stream().map(SavedStack::stack),
            engine.volumes().list().stream().map(it -> it.name().split("_", 2)[0]),
            Stream.ofNullable(stacks.hooks().removed().toFile().list())
                .flatMap(Stream::of)
                .map(it -> it.replaceFirst("-[0-9]+$", "")))
        .flatMap(it -> it)
        .collect(Collectors.toSet());
  }

  /** Returns what closes the networks of private stacks. */
  public PrivateFirewall firewall() {
    return firewall;
  }

  /** Returns what visits the sites of stacks. */
  public StackProbes probes() {
    return probes;
  }

  /** Returns apps and backups. */
  public AppsHost apps() {
    return apps;
  }

  /** Returns what removes images that nothing uses. */
  public UnusedImages unusedImages() {
    return images;
  }

  /** Returns which containers the community is told of. */
  public SharedContainers shared() {
    return shared;
  }

  /** Returns why containers that should be are not announced, by their name. */
  public SortedMap<String, String> notAnnounced() {
    return activation.problems();
  }

  /** Returns the services in containers, also those that no other node reaches. */
  public List<ContainerService> services() {
    activation.ensureListed();
    return activation.services();
  }

  /** Returns the stacks that visitors must not reach now. */
  public Set<String> inMaintenance() {
    return maintenance.stacks();
  }

  /** Ends all streams and stops looking; containers run on. */
  @Override
  public void close() {
    network.ifPresent(NetworkWatch::close);
    timer.close();
    apps.close();
    keeper.close();
    images.close();
    activation.close();
    household.close();
    firewall.close();
    engine.close();
  }

  private static List<InetAddress> members(Community community) {
    return community.members().stream()
        .map(it -> HostPort.parse(it.endpoint().toString(), 0).host())
        .map(Hosts::address)
        .toList();
  }
}
