package community.cloudy.agent.modules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.agent.containers.HostTiles;
import community.cloudy.agent.timing.Activity;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.base.Message;
import community.cloudy.base.TaskQueue;
import community.cloudy.containers.access.AccessStore;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.containers.backup.DiskFloor;
import community.cloudy.containers.engine.ContainerRequest;
import community.cloudy.containers.engine.ImageSource;
import community.cloudy.containers.network.NetworkWatch;
import community.cloudy.containers.policy.Grant;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.Archives;
import community.cloudy.services.spi.Catalogue;
import community.cloudy.services.spi.Messenger;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ModuleSignature;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.ProcessSpec;
import community.cloudy.services.spi.Readiness;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.Tally;
import community.cloudy.services.spi.Workload;
import community.cloudy.services.spi.carry.Apps;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.spi.render.ManagedFolder;
import community.cloudy.services.spi.workload.WorkloadGroup;
import community.cloudy.services.spi.workload.Workloads;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What one module is lent.
 *
 * @param shared what all modules are lent
 * @param id the module's
 * @param folder its own
 * @param mode how it runs
 */
record HostContext(
    Shared shared,
    String id,
    Path folder,
    RunMode mode,
    Workloads workloads,
    WorkloadGroup group,
    ModuleWorkers workers)
    implements ModuleContext {
  private static final Logger log = LoggerFactory.getLogger(HostContext.class);

  /**
   * What all modules are lent.
   *
   * @param keys the node's own, which sign what modules say
   * @param archives the node's backups
   * @param changed tells the host that the module of this id has changed
   * @param measured tells only its pages
   * @param dashboard where it answers on this machine
   * @param publicPage the same of that, while somebody else has its port
   */
  record Shared(
      String node,
      Supplier<String> title,
      Supplier<InetAddress> address,
      Supplier<InetAddress> listenAddress,
      Catalogue catalogue,
      People people,
      Optional<ContainerHost> containers,
      ScheduledExecutorService timer,
      Activity activity,
      InstantSource clock,
      RandomGenerator random,
      KeyPair keys,
      Archives archives,
      Messenger messenger,
      HostTally tally,
      Peers peers,
      Agreements agreements,
      Consumer<String> changed,
      Consumer<String> measured,
      DashboardWay dashboard,
      Supplier<Optional<ServiceEndpoint>> publicPage,
      Function<Class<?>, Optional<?>> running,
      BiConsumer<String, ObjectNode> configure) {}

  @Override
  public String node() {
    return shared.node();
  }

  @Override
  public String title() {
    return shared.title().get();
  }

  @Override
  public InetAddress address() {
    return shared.address().get();
  }

  @Override
  public InetAddress listenAddress() {
    return shared.listenAddress().get();
  }

  @Override
  public Cancellable onNetworkChange(Runnable listener) {
    // On the modules' threads, so that a slow plug-in does not keep the news from gossip.
    Runnable tracked = workers.tracked(listener);
    return workers.register(NetworkWatch.onChange(() -> shared.timer().execute(tracked))::close);
  }

  @Override
  public ManagedFolder files(Optional<String> user) {
    return new ManagedFolder(ModuleHost.files(folder), user);
  }

  @Override
  public InstantSource clock() {
    return shared.clock();
  }

  @Override
  public RandomGenerator random() {
    return shared.random();
  }

  @Override
  public byte[] sign(byte[] message) {
    return ModuleSignature.sign(shared.keys().getPrivate(), id, message);
  }

  @Override
  public NodeKey key() {
    return NodeKey.of(shared.keys().getPublic());
  }

  @Override
  public Archives archives() {
    return shared.archives();
  }

  @Override
  public Apps apps() {
    return shared.containers().<Apps>map(HostApps::new).orElseGet(ModuleContext.super::apps);
  }

  @Override
  public Optional<Doorway> doorway() {
    return find(Doorway.class);
  }

  @Override
  public <T> Optional<T> find(Class<T> type) {
    if (!type.isInterface() && type != Agreements.class) {
      return Optional.empty();
    }
    return facilities()
        .filter(type::isInstance)
        .findFirst()
        .or(() -> shared.running().apply(type))
        .map(type::cast);
  }

  private Stream<Object> facilities() {
    return Stream.concat(
        Stream.of(
            archives(),
            messenger(),
            tally(),
            catalogue(),
            people(),
            shared.peers(),
            shared.agreements()),
        shared.containers().stream().flatMap(it -> Stream.of(new HostApps(it), new HostTiles(it))));
  }

  @Override
  public Messenger messenger() {
    return shared.messenger();
  }

  @Override
  public Tally tally() {
    return shared.tally();
  }

  @Override
  public Cancellable keepTally(Tally keeper) {
    return shared.tally().keep(keeper);
  }

  @Override
  public Workload process(ProcessSpec spec, Readiness ready) {
    return told(workloads.process(spec, ready));
  }

  @Override
  public Workload container(ContainerRequest request, Readiness ready) {
    return container(request, List.of(), ready);
  }

  @Override
  public Workload container(ContainerRequest request, List<Grant> more, Readiness ready) {
    ContainerHost host =
        shared
            .containers()
            .orElseThrow(
                () ->
                    new ServiceException(
                        Code.UNAVAILABLE, Message.of("module-needs-containers-or-process")));
    return told(workloads.container(host.engine(), host.containers(), request, more, ready));
  }

  @Override
  public Workload external(Readiness ready) {
    return told(workloads.external(ready));
  }

  private Workload told(Workload workload) {
    group.add(workload);
    workload.onChange(this::changed);
    return workload;
  }

  @Override
  public Catalogue catalogue() {
    return shared.catalogue();
  }

  @Override
  public List<ContainerService> containerServices() {
    return shared.containers().map(ContainerHost::services).orElse(List.of());
  }

  @Override
  public Set<String> stacksInMaintenance() {
    return shared.containers().map(ContainerHost::inMaintenance).orElse(Set.of());
  }

  @Override
  public Optional<AccessStore> stackAccess() {
    return shared.containers().map(host -> host.stacks().access());
  }

  @Override
  public void configure(String key, JsonNode value) {
    shared.configure().accept(id, Json.object().set(key, value));
  }

  @Override
  public Cancellable images(ImageSource source) {
    shared.containers().ifPresent(host -> host.engine().images().from(source));
    return () ->
        shared.containers().ifPresent(host -> host.engine().images().from(ImageSource.NONE));
  }

  @Override
  public Optional<String> fullDisk(long more) {
    return shared
        .containers()
        .map(host -> host.apps().floor())
        .orElse(DiskFloor.USUAL)
        .warning(folder, more);
  }

  @Override
  public Optional<ServiceEndpoint> dashboard() {
    return shared.dashboard().endpoint();
  }

  @Override
  public void believeProxy(boolean believed) {
    shared.dashboard().believe(id, believed);
  }

  @Override
  public Optional<ServiceEndpoint> publicPage() {
    return shared.publicPage().get();
  }

  @Override
  public People people() {
    return shared.people();
  }

  @Override
  public Cancellable every(Duration period, Runnable task) {
    ScheduledFuture<?> future =
        Recurring.begin(
            shared.timer(),
            Duration.ZERO,
            period,
            workers.tracked(task),
            log,
            "do what the module " + id + " does");
    return workers.register(() -> future.cancel(false));
  }

  @Override
  public Cancellable follow(Duration period, BooleanSupplier task) {
    String what = "do what the module " + id + " does";
    Runnable cancel =
        shared
            .activity()
            .follow(
                shared.timer(),
                Duration.ZERO,
                Recurring.paced(period),
                () -> workers.run(task),
                what);
    return workers.register(cancel::run);
  }

  @Override
  public TaskQueue queue(String name) {
    return workers.queue(name);
  }

  @Override
  public void changed() {
    shared.changed().accept(id);
  }

  @Override
  public void measured() {
    shared.measured().accept(id);
  }

  @Override
  public ProbeResults probeResults(Subject.Kind kind, Duration period, int confirmations) {
    ProbeResults results = ModuleContext.super.probeResults(kind, period, confirmations);
    if (kind == Subject.Kind.MODULE) {
      group.setOwnResults(results);
    }
    return results;
  }
}
