package community.cloudy.services.spi;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Message;
import community.cloudy.base.TaskQueue;
import community.cloudy.containers.access.AccessStore;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.containers.engine.ContainerRequest;
import community.cloudy.containers.engine.ImageSource;
import community.cloudy.containers.policy.Grant;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.carry.Apps;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.render.ManagedFolder;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** What the node lends to a module. May be used from any thread. */
public interface ModuleContext {
  /** Returns the node's name. */
  String node();

  /** Returns what people call the box: its title, which may change at any time, or its name. */
  default String title() {
    return node();
  }

  /** Returns the address at which the community reaches this node. */
  InetAddress address();

  /**
   * Returns the address to listen on. Behind NAT, {@link #address} is the router's and this is the
   * box's own. The module is reloaded when either changes.
   */
  default InetAddress listenAddress() {
    return address();
  }

  /**
   * Calls {@code listener} within seconds after {@link
   * community.cloudy.containers.network.HostNetwork} has changed; it must be quick.
   *
   * @return ends the calls
   */
  default Cancellable onNetworkChange(Runnable listener) {
    return () -> {};
  }

  /** Returns a folder of the module's own, kept over restarts, which nobody else can read. */
  Path folder();

  /**
   * Returns the files of what it manages, in its folder; people see their versions by the API.
   *
   * @param user whose group may read them; empty for the agent alone
   */
  ManagedFolder files(Optional<String> user);

  /** Returns how a person wants it to run: one of the module's modes. */
  RunMode mode();

  /** Returns the time of day. */
  InstantSource clock();

  /**
   * Makes a store for probe results, on the node's clocks; see {@link ServiceInstance#subjects}.
   */
  default ProbeResults probeResults(Subject.Kind kind, Duration period, int confirmations) {
    return new ProbeResults(kind, period, confirmations, clock(), System::nanoTime);
  }

  /** Returns chance that cannot be foreseen; safe for many threads. */
  RandomGenerator random();

  /**
   * Signs with the node's key what this module says to those of other nodes, which check it by
   * {@link ModuleSignature#isGenuine}.
   */
  default byte[] sign(byte[] message) {
    throw new ServiceException(
        ServiceException.Code.UNAVAILABLE, Message.of("modules-cannot-sign"));
  }

  /** Returns the key by which other nodes know what this one signs. */
  default NodeKey key() {
    throw new ServiceException(
        ServiceException.Code.UNAVAILABLE, Message.of("modules-cannot-sign"));
  }

  /**
   * Returns what implements an interface: a facility of the node, or else a running module. Ask
   * each time, because modules start and stop.
   */
  default <T> Optional<T> find(Class<T> type) {
    return Optional.empty();
  }

  /** Returns the backups of this node. */
  default Archives archives() {
    throw new ServiceException(
        ServiceException.Code.UNAVAILABLE, Message.of("modules-get-no-backups"));
  }

  /** Returns the stacks of this node. */
  default Apps apps() {
    throw new ServiceException(ServiceException.Code.UNAVAILABLE, Message.of("no-containers-here"));
  }

  /** Returns the node's front door; empty while it has none. */
  default Optional<Doorway> doorway() {
    return Optional.empty();
  }

  /** Returns how this node sends alerts. */
  default Messenger messenger() {
    throw new ServiceException(
        ServiceException.Code.UNAVAILABLE, Message.of("modules-cannot-alert"));
  }

  /** Returns where to note what nodes give each other; it forgets while no module keeps that. */
  default Tally tally() {
    return Tally.NONE;
  }

  /**
   * Has all that modules note in {@link #tally} go to {@code keeper}.
   *
   * @return ends it
   */
  default Cancellable keepTally(Tally keeper) {
    return () -> {};
  }

  /**
   * Makes a process to supervise; it runs once {@link Workload#start} is called, and if it ran
   * before this agent began, it goes on then.
   *
   * @param ready proves that it works
   */
  Workload process(ProcessSpec spec, Readiness ready);

  /**
   * Makes a container to look after, under the node's policy.
   *
   * @throws ServiceException if this node runs no containers
   */
  Workload container(ContainerRequest request, Readiness ready);

  /**
   * Makes one like {@link #container(ContainerRequest, Readiness)} that may have more of the node
   * than the policy gives every container: who has the module run in one allows that.
   *
   * @param more no more than the module's document says
   */
  default Workload container(ContainerRequest request, List<Grant> more, Readiness ready) {
    return container(request, ready);
  }

  /** Attaches to something that runs by itself. */
  Workload external(Readiness ready);

  /** Returns what the community offers. */
  Catalogue catalogue();

  /** Returns the services in this node's containers, also those that no other node reaches. */
  default List<ContainerService> containerServices() {
    return List.of();
  }

  /**
   * Returns the stacks that visitors must not reach, because an update or a restore may still be
   * undone. {@link AccessStore#enforceBy} hears of each change.
   */
  default Set<String> stacksInMaintenance() {
    return Set.of();
  }

  /** Returns who may open the sites of this node's stacks; empty if it runs no containers. */
  default Optional<AccessStore> stackAccess() {
    return Optional.empty();
  }

  /**
   * Changes one of the module's own settings as an admin would: the module is reloaded, and the
   * change is stored. Only for resources that take an admin.
   */
  default void configure(String key, JsonNode value) {
    throw new ServiceException(
        ServiceException.Code.UNAVAILABLE, Message.of("modules-cannot-configure"));
  }

  /**
   * Has the images of this node come from {@code source}, where it has them, before their
   * registries are asked.
   *
   * @return ends it
   */
  default Cancellable images(ImageSource source) {
    return () -> {};
  }

  /** Says why {@code more} bytes should not come into its folder; empty if they may. */
  default Optional<String> fullDisk(long more) {
    return Optional.empty();
  }

  /**
   * Has the node believe what a proxy at loopback says of who calls, as {@code api.trusted_proxies}
   * would; then there is a {@link #dashboard}. Only for what the owner has chosen, and to be taken
   * back when the module stops.
   */
  default void believeProxy(boolean believed) {}

  /** Returns where a proxy on this machine may reach the dashboard; empty if none may. */
  default Optional<ServiceEndpoint> dashboard() {
    return Optional.empty();
  }

  /**
   * Returns where a proxy on this machine may reach the page for everybody who comes by, which
   * leaves its own port to who needs that; empty if there is none, or it has its port.
   */
  default Optional<ServiceEndpoint> publicPage() {
    return Optional.empty();
  }

  /** Returns who may log in. */
  People people();

  /**
   * Does something now and then, never twice at once, on a thread that others share.
   *
   * @param task short, or of a few seconds; what it throws is logged
   * @return ends it
   */
  Cancellable every(Duration period, Runnable task);

  /**
   * As {@link #every}, for a task that follows the node's state. On an idle node it runs only twice
   * a minute, until the catalogue, a module, a container, the network or an agreement changes, or
   * the API is told to change anything.
   *
   * @param task returns whether it has nothing left to wait for; if not, it keeps its period
   */
  default Cancellable follow(Duration period, BooleanSupplier task) {
    return every(
        period,
        () -> {
          boolean unused = task.getAsBoolean();
        });
  }

  /**
   * Returns a new serial queue for work that may block. After the module's stop or failed start,
   * the node closes it and ends the tasks of {@link #every} and {@link #follow}: it interrupts what
   * still runs, and waits for it. A closed queue drops new tasks.
   */
  default TaskQueue queue(String name) {
    return TaskQueue.serial(name).discarding();
  }

  /**
   * Says that {@link ServiceInstance#status}, or what the module's resources answer, is other than
   * before: the node looks at once, and pages that show it read it again, at most every few
   * seconds. Not to be called because somebody asks, or they would ask for ever.
   */
  void changed();

  /**
   * As {@link #changed}, for periodic measurements: pages read them again, but an idle node stays
   * idle.
   */
  default void measured() {
    changed();
  }

  /** Something that can be ended; returns once it will not run again. */
  interface Cancellable extends AutoCloseable {
    @Override
    void close();
  }
}
