package community.cloudy.services.graphs.watch;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Inventory;
import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.graphs.settings.DeviceSettings;
import community.cloudy.services.graphs.settings.Host;
import community.cloudy.services.graphs.settings.Sources;
import community.cloudy.services.spi.Catalogue;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.LastGood;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.web.Source;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All that is watched now, from all sources. {@link #inventory} and {@link #sources} never wait and
 * may be called from any thread; so may the rest, which reads and writes files.
 */
public final class Watch {
  private static final Logger LOG = LoggerFactory.getLogger(Watch.class);
  private static final Duration HOUR = Duration.ofMinutes(60);
  private static final Duration AGAIN = Duration.ofMinutes(10);
  private static final int MOST_NAMED = 5;

  private final Path folder;
  private final InstantSource clock;
  private final String node;
  private final Ports ports;
  private final Neighbours neighbours;
  private final HostNames names;
  private Listed nodesOfCommunity = Listed.NOTHING;
  private final Map<String, Reading> readings = new ConcurrentHashMap<>();
  private final Set<String> withoutInterfaces = new ConcurrentSkipListSet<>();
  private final Object reading = new Object();
  private final Object saving = new Object();
  private volatile Sources settings;
  private volatile Inventory listed = Inventory.EMPTY;
  private volatile Inventory complete = Inventory.EMPTY;
  private final Set<String> importedIds = new HashSet<>();
  private volatile Inventory imported = Inventory.EMPTY;
  private volatile boolean stale;
  private volatile List<SourceState> states = List.of();

  /** A document that is read now and then. */
  private static final class Reading {
    private final Record settings;
    private final Source source;
    private final Document document;
    private final LastGood input;
    private volatile Listed listed = Listed.NOTHING;
    private Instant next;
    private SourceState state;

    Reading(String name, Record settings, Source source, Path folder, InstantSource clock) {
      this.settings = settings;
      this.source = source;
      document = new Document(source, folder, name);
      input = new LastGood(name + ".source", clock);
      next = clock.instant();
      state = new SourceState(name, 0, 0, List.of(), Optional.empty(), Optional.empty());
    }

    /** A clock that was put back must not keep it from being read for as long. */
    boolean isDue(Instant now) {
      return source.isFile() || !next.isAfter(now) || next.isAfter(now.plus(HOUR.multipliedBy(3)));
    }

    SourceState state(Optional<Instant> read, Optional<String> problem) {
      return new SourceState(
          state.name(), listed.devices().size(), listed.skipped(), listed.reasons(), read, problem);
    }
  }

  /** Reads a document. */
  private interface Reader {
    Listed read(Path document) throws IOException;
  }

  /**
   * Begins with what is kept in a folder; nothing is fetched before {@link #refresh}.
   *
   * @param node this node's name, which is not watched
   * @throws ServiceException if the folder cannot be used
   */
  public Watch(
      Sources settings, Path folder, InstantSource clock, Catalogue catalogue, String node) {
    this(settings, folder, clock, catalogue, node, new HostNames(HostNames::system));
  }

  Watch(
      Sources settings,
      Path folder,
      InstantSource clock,
      Catalogue catalogue,
      String node,
      HostNames names) {
    this.names = names;
    this.settings = settings;
    this.folder = folder;
    this.clock = clock;
    this.node = node;
    try {
      SafeFile.createFolder(folder);
      ports = new Ports(folder.resolve("ports.json"));
      neighbours = new Neighbours(folder.resolve("community.json"), catalogue);
    } catch (IOException e) {
      throw new ServiceException(
          ServiceException.Code.FAILED, Message.of("graphs-folder-unusable", folder, e), e);
    }
    merge(List.of());
  }

  /** Goes over to other settings; documents that are new in them wait for {@link #refresh}. */
  public void reload(Sources other) {
    settings = other;
    merge(List.of());
  }

  /**
   * Looks up the host names of some devices, and blocks as long as DNS takes.
   *
   * @param devices chooses them by id
   * @return whether an address has changed
   */
  public boolean resolve(Predicate<String> devices) {
    boolean changed = false;
    for (String name : hostNames(devices)) {
      changed |= names.lookUp(name);
    }
    if (changed) {
      list();
    }
    return changed;
  }

  private List<String> hostNames(Predicate<String> devices) {
    return settings.devices().stream()
        .filter(device -> devices.test(device.id()))
        .flatMap(device -> device.address().flatMap(Host::name).stream())
        .distinct()
        .toList();
  }

  /** Returns the devices, with the ports that were found on them last. */
  public Inventory inventory() {
    if (stale) {
      complete();
    }
    return complete;
  }

  private synchronized void complete() {
    stale = false;
    Map<String, Device> devices = new LinkedHashMap<>();
    listed.all().forEach(device -> devices.put(device.id(), ports.with(device)));
    complete = new Inventory(devices, listed.nodes());
    devices.keySet().retainAll(importedIds);
    imported = new Inventory(devices, listed.nodes());
  }

  /** Returns those of {@link #inventory} that an imported list names. */
  public Inventory imported() {
    if (stale) {
      complete();
    }
    return imported;
  }

  /** Returns the devices as their sources name them: what to give to {@link #numbered}. */
  public Inventory listed() {
    return listed;
  }

  /** Returns the devices to ping: all that have an address, but those a person has left out. */
  public List<Device> pinged() {
    Set<String> without =
        settings.devices().stream()
            .filter(device -> !device.ping())
            .map(DeviceSettings::id)
            .collect(Collectors.toSet());
    return listed.all().stream()
        .filter(device -> device.address().isPresent() && !without.contains(device.id()))
        .toList();
  }

  /**
   * Takes in what was found on a device.
   *
   * @param device as {@link #listed} has it
   * @return the ports to measure; those without an index were not found
   */
  public List<Port> numbered(Device device, List<Found> interfaces) {
    List<Port> all = ports.numbered(device, interfaces);
    if (interfaces.isEmpty()) {
      withoutInterfaces.add(device.id());
    } else {
      withoutInterfaces.remove(device.id());
    }
    stale = true;
    return all;
  }

  /** Returns warnings of documents that cannot be used, unmeasured devices and unknown names. */
  public List<Issue> issues() {
    List<Issue> issues = new ArrayList<>();
    new TreeMap<>(readings).values().forEach(it -> it.input.issue().ifPresent(issues::add));
    List<String> ids =
        withoutInterfaces.stream().filter(it -> listed.device(it).isPresent()).toList();
    if (!ids.isEmpty()) {
      Message none = Message.of("devices-show-no-interfaces", ids.size(), some(ids));
      issues.add(Issue.warning("service graphs", none, clock.instant()));
    }
    List<String> missing = hostNames(any -> true).stream().filter(names::isMissing).toList();
    if (!missing.isEmpty()) {
      Message unknown = Message.of("device-names-unresolved", missing.size(), some(missing));
      issues.add(Issue.warning("service graphs", unknown, clock.instant()));
    }
    return List.copyOf(issues);
  }

  private static String some(List<String> all) {
    return String.join(", ", all.subList(0, Math.min(all.size(), MOST_NAMED)));
  }

  /** Returns how each source is. */
  public List<SourceState> sources() {
    return states;
  }

  /**
   * Reads what is due: files and the catalogue each time, documents of others about each hour.
   * Blocks as long as a download takes; to be called each minute or so. A source that fails keeps
   * what it had.
   */
  public void refresh() {
    synchronized (reading) {
      Sources wanted = settings;
      List<SourceState> now = new ArrayList<>();
      int server = wanted.cnml().server();
      refresh("cnml", wanted.cnml(), wanted.cnml().source(), file -> Cnml.read(file, server))
          .ifPresent(now::add);
      refresh("csv", wanted.csv(), wanted.csv().source(), Csv::read).ifPresent(now::add);
      merge(now);
    }
    keepPorts();
  }

  /** Saves which interface each file of measurements belongs to. */
  public void keepPorts() {
    try {
      synchronized (saving) {
        ports.keep();
      }
    } catch (IOException e) {
      LOG.warn("event=ports_not_kept folder={} reason={}", folder, e.getMessage());
    }
  }

  /** Has the next {@link #refresh} read all documents, also those that are not due. */
  public void expire() {
    synchronized (reading) {
      readings.values().forEach(it -> it.next = clock.instant());
    }
  }

  /** Legacy servers ask 60 minutes and their number modulo 30 later, some seconds each apart. */
  private Duration spread() {
    int number = settings.cnml().server() > 0 ? settings.cnml().server() : node.hashCode() & 0xffff;
    return Duration.ofMinutes(number % 30).plusSeconds(number % 100);
  }

  private Optional<SourceState> refresh(
      String name, Record wanted, Optional<Source> source, Reader reader) {
    if (source.isEmpty()) {
      readings.remove(name);
      return Optional.empty();
    }
    Instant now = clock.instant();
    Reading one = readings.get(name);
    if (one == null || !one.settings.equals(wanted)) {
      one = new Reading(name, wanted, source.get(), folder, clock);
      if (readKept(one, reader) && !source.get().isFile()) {
        one.next = now.plus(spread());
      }
      readings.put(name, one);
    }
    if (one.isDue(now)) {
      fetch(name, one, reader, now);
    }
    return Optional.of(one.state);
  }

  private static boolean readKept(Reading reading, Reader reader) {
    try {
      Optional<Path> kept = reading.document.kept();
      if (kept.isPresent()) {
        reading.listed = reader.read(kept.get());
        reading.input.storedIn(kept.get());
        reading.state = reading.state(reading.state.read(), Optional.empty());
      }
      return kept.isPresent();
    } catch (IOException | ServiceException e) {
      return false; // It is fetched at once, and that says what is wrong.
    }
  }

  private void fetch(String name, Reading reading, Reader reader, Instant now) {
    Optional<String> problem = Optional.empty();
    try {
      if (reading.source.isFile()
          && reading.state.problem().isPresent()
          && !reading.document.isOther()) {
        return; // It was bad and is the same still.
      }
      Optional<Path> fresh = reading.document.fetch();
      if (fresh.isPresent()) {
        Listed read = reader.read(fresh.get());
        LastGood.requireEntries(
            read.devices().size(),
            reading.source.text()
                + read.reasons().stream().findFirst().map(why -> " (" + why + ")").orElse(""));
        reading.listed = read;
        reading.document.accept();
        LOG.info(
            "event=source_read source={} devices={} skipped={}",
            name,
            reading.listed.devices().size(),
            reading.listed.skipped());
      }
      reading.next = now.plus(HOUR).plus(spread());
      reading.input.succeeded();
    } catch (IOException | ServiceException e) {
      String why =
          e instanceof ServiceException
              ? String.valueOf(e.getMessage())
              : Message.of("not-read-again", reading.source.text(), reason((IOException) e))
                  .toString();
      problem = Optional.of(why);
      reading.input.failed(
          e instanceof ServiceException
              ? Message.from(e)
              : Message.of("not-read", reading.source.text(), e));
      if (!reading.state.problem().equals(problem)) {
        LOG.warn("event=source_failed source={} reason={}", name, why);
      }
      reading.next = now.plus(AGAIN).plusSeconds(spread().toSecondsPart());
    }
    Optional<Instant> read = problem.isEmpty() ? Optional.of(now) : reading.state.read();
    reading.state = reading.state(read, problem);
  }

  /** The messages of the library are sometimes only the name of the host or file. */
  private static String reason(IOException e) {
    String kind = e.getClass().getSimpleName().replaceAll("Exception$", "");
    return e.getClass() == IOException.class
        ? String.valueOf(e.getMessage())
        : kind + ": " + e.getMessage();
  }

  private Listed read(String name) {
    return Optional.ofNullable(readings.get(name)).map(one -> one.listed).orElse(Listed.NOTHING);
  }

  private synchronized void merge(List<SourceState> documents) {
    List<SourceState> now = new ArrayList<>();
    Instant at = clock.instant();
    now.add(
        new SourceState(
            "devices", settings.devices().size(), 0, List.of(), Optional.of(at), Optional.empty()));
    now.addAll(documents);
    nodesOfCommunity = settings.community().enabled() ? community(now, at) : Listed.NOTHING;
    list();
    states = List.copyOf(now);
  }

  private synchronized void list() {
    listed = new Merging(settings, ports, names).of(read("cnml"), read("csv"), nodesOfCommunity);
    importedIds.clear();
    for (String source : List.of("cnml", "csv")) {
      read(source).devices().forEach(it -> importedIds.add(it.id()));
    }
    complete();
  }

  private Listed community(List<SourceState> states, Instant at) {
    Listed community = Listed.NOTHING;
    Optional<String> problem = Optional.empty();
    try {
      community = neighbours.list(node, settings.community().maxNodes(), at);
    } catch (IOException e) {
      problem = Optional.of("Could not keep the community's nodes: " + e.getMessage() + ".");
    }
    states.add(
        new SourceState(
            "community", community.devices().size(), 0, List.of(), Optional.of(at), problem));
    return community;
  }
}
