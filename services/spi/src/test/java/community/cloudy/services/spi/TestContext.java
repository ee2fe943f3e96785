package community.cloudy.services.spi;

import community.cloudy.containers.activation.ContainerService;
import community.cloudy.containers.engine.ContainerRequest;
import community.cloudy.containers.engine.ImageSource;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.carry.Apps;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.render.ManagedFolder;
import community.cloudy.services.spi.workload.Times;
import community.cloudy.services.spi.workload.Workloads;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** A context with real workloads, looked at often; what the community is, the test says. */
public final class TestContext implements ModuleContext, AutoCloseable {
  private final AtomicLong skipped = new AtomicLong();
  private volatile boolean isPaused;
  private static final Times OFTEN =
      new Times(
          Duration.ofMillis(200),
          Duration.ofMillis(50),
          Duration.ofMillis(200),
          Duration.ofSeconds(5));

  private final String node;
  private final String id;
  private final KeyPair keys = newKeys();
  private final Path folder;
  private final RunMode mode;
  private final Workloads workloads;
  private final TestCatalogue catalogue;
  private final Agreements agreements;
  private final TestPeople people = new TestPeople();
  private final RandomGenerator random;
  private final List<Workload> made = new CopyOnWriteArrayList<>();
  private volatile InetAddress address = InetAddress.getLoopbackAddress();
  private volatile List<ContainerService> containerServices = List.of();
  private volatile Set<String> inMaintenance = Set.of();
  private volatile Optional<Archives> archives = Optional.empty();
  private volatile Optional<Messenger> messenger = Optional.empty();
  private volatile InstantSource clock = InstantSource.system();
  private final TestTally noted = new TestTally();
  private volatile Tally tally = noted;
  private volatile ImageSource images = ImageSource.NONE;
  private volatile Optional<ServiceEndpoint> dashboard = Optional.empty();
  private volatile Optional<ServiceEndpoint> publicPage = Optional.empty();
  private volatile Optional<Apps> apps = Optional.empty();
  private final AtomicInteger changes = new AtomicInteger();
  private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);

  /** Makes the context of the module {@code id} on a node of that name. */
  public TestContext(String node, String id, Path folder, RunMode mode, TestCatalogue catalogue) {
    this.node = node;
    this.id = id;
    random = new Random(node.hashCode());
    this.folder = folder;
    this.mode = mode;
    this.catalogue = catalogue;
    agreements = new Agreements(folder.resolve("agreements.json"), catalogue);
    workloads = new Workloads(id, folder.resolve("run"), OFTEN, InstantSource.system());
  }

  /** Makes the context of a module that runs processes, alone in the community. */
  public TestContext(String id, Path folder) {
    this("attic", id, folder, RunMode.PROCESS, new TestCatalogue());
  }

  @Override
  public String node() {
    return node;
  }

  @Override
  public InetAddress address() {
    return address;
  }

  @Override
  public <T> Optional<T> find(Class<T> type) {
    return Stream.of(agreements, catalogue.peers())
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }

  /** Gives the node another address. */
  public void address(InetAddress other) {
    address = other;
  }

  @Override
  public List<ContainerService> containerServices() {
    return containerServices;
  }

  @Override
  public Set<String> stacksInMaintenance() {
    return inMaintenance;
  }

  /** Sets which stacks are being updated. */
  public void stacksInMaintenance(Set<String> now) {
    inMaintenance = now;
  }

  /** Sets what runs in containers. */
  public void containerServices(List<ContainerService> now) {
    containerServices = List.copyOf(now);
  }

  @Override
  public Cancellable images(ImageSource source) {
    images = source;
    return () -> images = ImageSource.NONE;
  }

  /** Returns from where images are to come. */
  public ImageSource images() {
    return images;
  }

  @Override
  public Optional<ServiceEndpoint> dashboard() {
    return dashboard;
  }

  /** Sets where the dashboard answers. */
  public void dashboard(ServiceEndpoint at) {
    dashboard = Optional.of(at);
  }

  @Override
  public Optional<ServiceEndpoint> publicPage() {
    return publicPage;
  }

  /** Sets where the page for everybody answers. */
  public void publicPage(ServiceEndpoint at) {
    publicPage = Optional.of(at);
  }

  @Override
  public Path folder() {
    return folder;
  }

  @Override
  public ManagedFolder files(Optional<String> user) {
    return new ManagedFolder(folder.resolve("config"), user);
  }

  @Override
  public RunMode mode() {
    return mode;
  }

  @Override
  public InstantSource clock() {
    return clock;
  }

  /** Sets the time of day that the module is told. */
  public void clock(InstantSource other) {
    clock = other;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public byte[] sign(byte[] message) {
    return ModuleSignature.sign(keys.getPrivate(), id, message);
  }

  @Override
  public NodeKey key() {
    return NodeKey.of(keys.getPublic());
  }

  @Override
  public Archives archives() {
    return archives.orElseThrow();
  }

  @Override
  public Apps apps() {
    return apps.orElseGet(ModuleContext.super::apps);
  }

  /** Sets what the node has of stacks. */
  public void apps(Apps lent) {
    apps = Optional.of(lent);
  }

  /** Sets what the node has of backups. */
  public void archives(Archives kept) {
    archives = Optional.of(kept);
  }

  @Override
  public Messenger messenger() {
    return messenger.orElseThrow();
  }

  /** Sets how the node sends alerts. */
  public void messenger(Messenger by) {
    messenger = Optional.of(by);
  }

  @Override
  public Tally tally() {
    return tally;
  }

  @Override
  public Cancellable keepTally(Tally keeper) {
    tally = keeper;
    return () -> tally = noted;
  }

  /** Returns what was noted while no module kept the tally. */
  public List<String> noted() {
    return noted.notes();
  }

  private static KeyPair newKeys() {
    try {
      return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public Workload process(ProcessSpec spec, Readiness ready) {
    return kept(workloads.process(spec, ready));
  }

  @Override
  public Workload container(ContainerRequest request, Readiness ready) {
    throw new ServiceException(Code.UNAVAILABLE, "This test has no engine.");
  }

  @Override
  public Workload external(Readiness ready) {
    return kept(workloads.external(ready));
  }

  private Workload kept(Workload workload) {
    made.add(workload);
    return workload;
  }

  @Override
  public TestCatalogue catalogue() {
    return catalogue;
  }

  @Override
  public TestPeople people() {
    return people;
  }

  @Override
  public Cancellable every(Duration period, Runnable task) {
    long millis = Math.min(period.toMillis(), 200);
    // As on a node, a task that throws runs again; the executor alone would drop it silently.
    Runnable logged =
        () -> {
          try {
            if (!isPaused) {
              task.run();
            }
          } catch (RuntimeException e) {
            LoggerFactory.getLogger(TestContext.class).warn("A repeated task failed", e);
          }
        };
    ScheduledFuture<?> future =
        timer.scheduleWithFixedDelay(logged, 0, millis, TimeUnit.MILLISECONDS);
    return () -> future.cancel(false);
  }

  @Override
  public void changed() {
    changes.incrementAndGet();
  }

  /** Returns how often the module said that its status has changed. */
  public int changes() {
    return changes.get();
  }

  /** Ends every process that was made here, also those that were to run on. */
  @Override
  public void close() {
    timer.shutdownNow();
    made.forEach(Workload::close);
    workloads.endAll();
  }

  @Override
  public ProbeResults probeResults(Subject.Kind kind, Duration period, int confirmations) {
    return new ProbeResults(
        kind, period, confirmations, clock(), () -> System.nanoTime() + skipped.get());
  }

  /** Runs no periodic task from now on. */
  public void pausePeriodicTasks() {
    isPaused = true;
  }

  /** Makes all probe results so much older. */
  public void ageResults(Duration time) {
    skipped.addAndGet(time.toNanos());
  }
}
