package community.cloudy.services.syncthing;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.ProcessSpec;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.ServiceInstance;
import community.cloudy.services.spi.Status;
import community.cloudy.services.spi.Workload;
import community.cloudy.services.spi.render.Rights;
import community.cloudy.services.spi.workload.Account;
import community.cloudy.settings.TextFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Syncthing at work. */
final class Syncthing implements ServiceInstance<SyncthingSettings> {
  private static final Logger log = LoggerFactory.getLogger(Syncthing.class);
  private static final Duration STARTS = Duration.ofSeconds(60);
  private static final Duration PING = Duration.ofSeconds(5);
  private static final Duration SOON = Duration.ofSeconds(5);
  private static final int MAX_KEY = 256;

  private final ModuleContext context;
  private final Home home;
  private final ConfigCopy configCopy;
  private final ReceiveFirst receiveFirst;
  private final RateLimits limits;
  private final StaleDevices stale;
  private final FolderProbes probes;
  private volatile SyncthingSettings settings;
  private volatile Workload workload;
  private volatile SyncthingApi api;
  private volatile EventLoop events;
  private volatile View view = View.NONE;
  private volatile String guiProblem = "";
  private volatile boolean greeted;
  private InetAddress address;

  private Syncthing(ModuleContext context, SyncthingSettings settings) {
    this.context = context;
    this.settings = settings;
    address = context.address();
    receiveFirst =
        new ReceiveFirst(context.folder().resolve("receive-first.json"), context.clock());
    home = new Home(context.folder().resolve("home"), context.random(), receiveFirst);
    limits = new RateLimits(context.folder().resolve("rate-limits.json"));
    stale = new StaleDevices(context.folder().resolve("last-synchronised.json"));
    probes = new FolderProbes(context);
    configCopy = new ConfigCopy(home, context.clock());
    api = new SyncthingApi(address(settings), () -> key(settings));
    workload = workload(settings);
    workload.start();
    events = watch();
  }

  static Syncthing start(SyncthingSettings settings, ModuleContext context) {
    return new Syncthing(context, settings);
  }

  private boolean isOwn() {
    return context.mode() == RunMode.PROCESS;
  }

  private String address(SyncthingSettings wanted) {
    return isOwn() ? "http://127.0.0.1:" + wanted.guiPort() : wanted.address();
  }

  private String key(SyncthingSettings wanted) {
    if (isOwn()) {
      return home.apiKey();
    }
    Path file =
        wanted
            .apiKeyFile()
            .orElseThrow(
                () -> new ServiceException(Code.INVALID, Message.of("syncthing-key-needed")));
    try {
      return TextFile.decode(SafeFile.read(file, MAX_KEY)).strip();
    } catch (IOException e) {
      throw new ServiceException(Code.MISSING, Message.of("not-read", file, e.toString()), e);
    }
  }

  private Workload workload(SyncthingSettings wanted) {
    if (!isOwn()) {
      return context.external(() -> ping(api));
    }
    configCopy.restore();
    home.prepare(wanted, context.address());
    List<String> command =
        new ArrayList<>(
            List.of(
                wanted.program().toString(),
                "serve",
                "--home",
                home.path().toString(),
                "--no-browser",
                "--no-restart",
                "--no-upgrade",
                "--logflags=3"));
    home.resetDeltas(wanted).ifPresent(command::add);
    ProcessSpec spec =
        ProcessSpec.of("syncthing", command, home.path())
            // Else it forks a monitor, whose death would leave the real one holding the ports.
            .with("STMONITORED", "yes");
    return context.process(
        wanted.runUser().map(user -> spec.as(user, List.of())).orElse(spec), () -> ping(api));
  }

  private static Health ping(SyncthingApi api) throws IOException {
    try {
      api.call("GET", "/rest/system/ping", MissingNode.getInstance(), PING);
      return new Health(Health.State.OK, Message.of("api-answers"));
    } catch (ServiceException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void saw(View now) {
    View before = view;
    if (before.id().isEmpty() && isOwn()) {
      catchUp();
      protectGui();
    }
    if (isOwn()) {
      configCopy.update();
    }
    stale.look(before, now, context.clock().instant());
    probes.record(now);
    view = now;
    if (!before.equals(now)) {
      context.changed();
    }
  }

  /**
   * Has devices meet anew, once, where one has told of no file in a folder: of one that a version
   * before this took in two steps, Syncthing 1.29 never tells.
   */
  private void greet(View now) {
    if (greeted) {
      return;
    }
    greeted = true;
    meetAnew(now, device -> !device.silent().isEmpty());
  }

  private void meetAnew(View now, Predicate<View.Device> whom) {
    now.devices()
        .forEach(
            (id, device) -> {
              if (device.connected() && whom.test(device)) {
                DeviceId.parse(id).ifPresent(sharing()::connect);
              }
            });
  }

  private EventLoop watch() {
    Stopped stopped = new Stopped();
    Moves moves = new Moves(pairing());
    return new EventLoop(
        api,
        now -> {
          saw(now);
          greet(now);
          receiveFirst.look(api, now);
          findMissing(now);
          stopped.look(api, now);
          LostAndFound.look(api, now);
          moves.look(sharing(), now);
        },
        this::patience);
  }

  private Duration patience() {
    if (receiveFirst.isBusy()) {
      return SOON;
    }
    return Stopped.isAny(view) ? Stopped.OFTEN : EventLoop.POLL;
  }

  /** A Syncthing that ran on while the agent restarted has not read the new configuration. */
  private void catchUp() {
    try {
      setOptions(settings);
    } catch (ServiceException e) {
      log.warn("options not set reason={}", e.getMessage());
    }
  }

  private void protectGui() {
    try {
      Gui.apply(api, settings, context.people().directory());
      guiProblem = "";
    } catch (ServiceException e) {
      guiProblem = String.valueOf(e.getMessage());
    }
  }

  View view() {
    return view;
  }

  SyncthingApi api() {
    return api;
  }

  ReceiveFirst receiveFirst() {
    return receiveFirst;
  }

  Sharing sharing() {
    return new Sharing(api);
  }

  Folders folders() {
    List<Path> places = new ArrayList<>();
    places.add(context.folder().resolve("data"));
    places.addAll(settings.paths());
    return new Folders(
        api,
        isOwn()
            ? Optional.of(new Places(places, new Rights(settings.runUser())))
            : Optional.empty(),
        context.random());
  }

  /** Shares a folder that is here with a device, so that each hears of the other's files. */
  void share(String folder, DeviceId device) {
    // Syncthing would drop the connection, and with it the device's other folders.
    if (sharing().isUntrusted(device)) {
      throw Sharing.invalid(Message.of("device-untrusted"));
    }
    folders().share(folder, device);
    sharing().connect(device);
  }

  /** Has the other devices fill a folder whose files are gone. */
  void fetchAgain(String called) {
    String id = folders().there(called).path("id").asText();
    View now = look();
    View.Folder folder = now.folders().get(id);
    if (folder == null
        || !folder.canBeFetched()
        || !Places.files(Path.of(folder.path())).isEmpty()) {
      throw new ServiceException(Code.CONFLICT, Message.of("folder-not-fetched", called));
    }
    folders().dropIndex(id);
    meetAnew(now, device -> device.done().containsKey(id));
  }

  String node() {
    return context.node();
  }

  Pairing pairing() {
    return new Pairing(context.catalogue());
  }

  /** Looks now, so that what was just changed is seen. */
  View look() {
    View now = View.of(api);
    saw(now);
    return now;
  }

  /** Ports and program need a new process; all else is set while it runs. */
  @Override
  public void reload(SyncthingSettings wanted) {
    SyncthingSettings before = settings;
    boolean same =
        isOwn()
            && wanted.port() == before.port()
            && wanted.guiPort() == before.guiPort()
            && wanted.program().equals(before.program())
            && wanted.user().equals(before.user());
    if (same) {
      setOptions(wanted);
      // Syncthing's API starts anew after that.
      Gui.apply(api, wanted, context.people().directory());
      workload.awaitReady(STARTS);
      settings = wanted;
      if (!context.address().equals(address)) {
        address = context.address();
        // From where this box was nobody answers, and others are refused as long as that is open.
        meetAnew(View.of(api), device -> true);
      }
      return;
    }
    replace(wanted);
    try {
      workload.awaitReady(STARTS);
    } catch (ServiceException e) {
      replace(before);
      throw e;
    }
  }

  private void setOptions(SyncthingSettings wanted) {
    ObjectNode before = api.object("/rest/config/options");
    ObjectNode options = before.deepCopy();
    Options.of(wanted, context.address())
        .forEach(
            (name, value) -> {
              if (name.equals("listenAddress")) {
                return;
              }
              if (options.path(name).isBoolean()) {
                options.put(name, Boolean.parseBoolean(value));
              } else {
                options.put(name, Integer.parseInt(value));
              }
            });
    limits.apply(wanted, options);
    if (!options.equals(before)) {
      api.put("/rest/config/options", options);
    }
    limits.remember(wanted);
  }

  private void replace(SyncthingSettings wanted) {
    events.close();
    view = View.NONE;
    workload.stop();
    workload.close();
    settings = wanted;
    api = new SyncthingApi(address(wanted), () -> key(wanted));
    workload = workload(wanted);
    workload.start();
    events = watch();
  }

  @Override
  public Status status() {
    View now = view;
    Workload.State state = workload.state();
    long connected = now.devices().values().stream().filter(View.Device::connected).count();
    long needed = now.folders().values().stream().mapToLong(View.Folder::needBytes).sum();
    List<ServiceSpec> services = now.id().isEmpty() ? List.of() : List.of(service(now));
    TreeMap<String, String> facts = new TreeMap<>();
    if (!now.id().isEmpty()) {
      facts.put("device_id", now.id());
      facts.put("version", now.version());
    }
    if (!guiProblem.isEmpty()) {
      facts.put("gui", guiProblem);
    }
    return new Status(
        health(now, state.health()),
        List.of(new ServiceEndpoint("http", "127.0.0.1", settings.guiPort(), "/")),
        services,
        facts,
        new TreeMap<>(
            Map.of(
                "folders", (double) now.folders().size(),
                "devices", (double) now.devices().size(),
                "devices_connected", (double) connected,
                "bytes_needed", (double) needed,
                "restarts_total", (double) state.restarts())));
  }

  @Override
  public List<Issue> issues() {
    List<Issue> all = new ArrayList<>(configCopy.issue().stream().toList());
    Account.issue("syncthing", settings.user().filter(any -> isOwn()), context.clock().instant())
        .ifPresent(all::add);
    all.addAll(stale.issues(view, context.clock().instant()));
    return all;
  }

  @Override
  public List<ProbeResults> subjects() {
    return List.of(probes.results());
  }

  @Override
  public void probe() {
    try {
      findMissing(View.of(api));
      look();
    } catch (ServiceException e) {
      probes.unknown(Message.from(e));
    }
  }

  /** Somebody else's Syncthing may see other paths than the agent. */
  private void findMissing(View now) {
    if (isOwn()) {
      Stopped.findMissing(api, now);
    }
  }

  private static Health health(View now, Health process) {
    // The whole community reads this: what folders are called is nobody else's business.
    long broken =
        now.folders().values().stream()
            // A missing folder has an issue of its own.
            .filter(folder -> !folder.isMissing())
            .filter(View.Folder::hasErrors)
            .count();
    return process.state() == Health.State.OK && broken > 0
        ? new Health(
            Health.State.FAILING,
            broken == 1
                ? Message.of("folder-has-error")
                : Message.of("folders-have-errors", broken))
        : process;
  }

  private ServiceSpec service(View now) {
    ServiceSpec spec =
        ServiceSpec.of(
            "syncthing",
            Pairing.TYPE,
            "Syncthing of " + context.node(),
            "Syncthing instance running",
            List.of(new ServiceEndpoint("tcp", "", settings.port(), "")),
            new TreeMap<>(Map.of(Pairing.NODE_ID, now.id())));
    return new ServiceSpec(spec.id(), spec.offer(), Optional.empty());
  }

  @Override
  public List<String> log(int lines) {
    return workload.log(lines);
  }

  @Override
  public void stop() {
    events.close();
    workload.stop();
    workload.close();
    configCopy.update();
  }

  @Override
  public void close() {
    events.close();
    workload.close();
    configCopy.update();
  }

  static ObjectNode json() {
    return JsonNodeFactory.instance.objectNode();
  }
}
