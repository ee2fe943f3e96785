package community.cloudy.services.peerstreamer;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.peerstreamer.Channel.Kind;
import community.cloudy.services.peerstreamer.Channel.Origin;
import community.cloudy.services.peerstreamer.Channel.Peer;
import community.cloudy.services.peerstreamer.Channel.Ports;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.ServiceInstance;
import community.cloudy.services.spi.Status;
import community.cloudy.services.spi.Workload;
import community.cloudy.services.spi.workload.Account;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Live video at work. What changes channels does it under this object's lock. */
final class Peerstreamer implements ServiceInstance<PeerstreamerSettings> {
  private static final Duration LOOKS = Duration.ofSeconds(1);

  /** Of what a browser sends: in times of the idle timeout, for a node needs one to start anew. */
  private static final int LEFT_AFTER = 4;

  private final ModuleContext context;
  private final ChannelFile file;
  private final Listing listing;
  private final Mesh mesh;
  private final ChannelProbes probes;
  private final Recordings recordings;
  private final Cinema cinema;
  private final SortedMap<String, Held> held = new ConcurrentSkipListMap<>();
  private final ModuleContext.Cancellable listening;
  private final ModuleContext.Cancellable looking;
  private final AtomicReference<Set<String>> offered = new AtomicReference<>(Set.of());
  private volatile PeerstreamerSettings settings;
  private volatile NgDaemon daemon;
  private volatile Optional<Workload> external = Optional.empty();

  /** A channel and what is done for it. */
  record Held(Channel channel, Run run) {
    /** An encoder that connects comes and goes; a stream that was sent by UDP should not end. */
    boolean awaitsEncoder() {
      return run.isListening()
          && (run.view().bytes() == 0
              || channel.source().filter(Source::takesConnection).isPresent());
    }
  }

  Peerstreamer(PeerstreamerSettings settings, ModuleContext context) {
    this.context = context;
    this.settings = settings;
    file = new ChannelFile(context.folder().resolve("channels.json"));
    probes = new ChannelProbes(context);
    listing = new Listing(context.catalogue());
    FilmLinks links = new FilmLinks(context.folder().resolve("links"), media(), context.random());
    mesh = new Mesh(context, this::tools, listing, links);
    cinema = new Cinema(this, links, mesh);
    daemon = new NgDaemon(settings.address());
    try {
      SafeFile.createFolder(media());
      // The user that programs run as must get at the films, by name.
      Files.setPosixFilePermissions(media(), PosixFilePermissions.fromString("rwx--x--x"));
    } catch (IOException e) {
      throw new ServiceException(Code.FAILED, Message.of("not-made", media(), e.toString()), e);
    }
    file.read().stream().filter(this::fits).forEach(this::hold);
    recordings =
        new Recordings(
            context.folder().resolve("recordings"),
            media(),
            () -> this.settings.freeMb(),
            context.clock(),
            held.keySet());
    if (!isOwn()) {
      external = Optional.of(context.external(this::lookAtDaemon));
      external.get().start();
    }
    cinema.open();
    listening = context.catalogue().onChange(this::heard);
    looking = context.follow(LOOKS, this::look);
  }

  /** Sources wait in the file until the streamer runs here again. */
  private boolean fits(Channel channel) {
    return isOwn() || (channel.kind() == Kind.VIEWER && channel.peer().isPresent());
  }

  private void hold(Channel channel) {
    held.put(channel.id(), new Held(channel, run(channel)));
    context.changed();
  }

  private Run run(Channel channel) {
    if (!isOwn()) {
      return new Attached(channel, daemon, context::changed, context.clock().instant());
    }
    Path own = folder(channel.id());
    return channel.origin().isPresent()
        ? mesh.run(channel, own)
        : new Live(channel, context, own, this::tools);
  }

  private Path media() {
    return context.folder().resolve("media");
  }

  private Path folder(String channel) {
    return context.folder().resolve("channels").resolve(channel);
  }

  boolean isOwn() {
    return context.mode() == RunMode.PROCESS;
  }

  Tools tools() {
    return new Tools(settings, context.listenAddress(), media());
  }

  private Health lookAtDaemon() throws IOException {
    try {
      return new Health(
          Health.State.OK, Message.of("peerstreamer-ng-lists-channels", daemon.channels().size()));
    } catch (ServiceException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private boolean look() {
    Instant now = context.clock().instant();
    held.values().forEach(one -> one.run().tick(now));
    for (Held one : channels()) {
      recordings.look(one.channel().id(), one.run());
      // Whoever filmed has left without a word.
      Duration after = settings.idleTimeout().multipliedBy(LEFT_AFTER);
      if (one.run().camera().filter(camera -> camera.isLeft(now, after)).isPresent()) {
        stop(one.channel().id());
      }
    }
    probe();
    return held.isEmpty();
  }

  /** What is announced anew is tried at once. */
  private void heard() {
    if (held.isEmpty()) {
      offered.set(Set.of());
      return;
    }
    Set<String> now = listing.places();
    Set<String> before = offered.getAndSet(now);
    for (Held one : held.values()) {
      Optional<String> place = one.channel().from();
      if (place.isPresent() && now.contains(place.get()) && !before.contains(place.get())) {
        one.run().wake();
      }
    }
  }

  @Override
  public List<Issue> issues() {
    Instant now = context.clock().instant();
    return Account.issue("peerstreamer", settings.user(), now).stream().toList();
  }

  @Override
  public List<ProbeResults> subjects() {
    return List.of(probes.results());
  }

  @Override
  public void probe() {
    probes.check(channels(), context.clock().instant());
  }

  Recordings recordings() {
    return recordings;
  }

  Cinema cinema() {
    return cinema;
  }

  Films films() {
    return new Films(media(), settings.paths());
  }

  Listing listing() {
    return listing;
  }

  ModuleContext context() {
    return context;
  }

  /** Returns the channels of this node, by id. */
  List<Held> channels() {
    return List.copyOf(held.values());
  }

  Held channel(String id) {
    return Optional.ofNullable(held.get(id))
        .orElseThrow(() -> new ServiceException(Code.NOT_FOUND, Message.of("channel-not-found")));
  }

  /** Returns what is missing and how to get it. */
  Optional<String> missing() {
    return report().missing();
  }

  /**
   * Begins to send what a source gives.
   *
   * @param kbit the most it may carry; empty for the most that any may
   */
  synchronized Held publish(String id, String source, String title, Optional<Integer> kbit) {
    if (!isOwn()) {
      throw new ServiceException(Code.CONFLICT, Message.of("ng-cannot-publish"));
    }
    Tools now = tools();
    Source wanted = made(Message.of("part-the-source"), () -> Source.typed(source));
    cinema.demandFinished(wanted);
    boolean streamer =
        now.hasStreamer()
            && wanted.scheme() != Source.Scheme.BROWSER
            && wanted.streamKey().isEmpty();
    now.demand(streamer);
    Optional<Origin> origin =
        streamer ? Optional.empty() : Optional.of(new Origin(context.node(), id));
    return add(id, Kind.SOURCE, title, Optional.of(wanted), Optional.empty(), origin, kbit);
  }

  /** Begins to watch what another node sends. */
  synchronized Held join(String id, Kind kind, String title, Peer peer, Optional<Integer> kbit) {
    if (kind == Kind.RELAY && !isOwn()) {
      throw new ServiceException(Code.CONFLICT, Message.of("ng-cannot-relay"));
    }
    if (isOwn()) {
      tools().demand(true);
    }
    checkNew(peer.place());
    return add(id, kind, title, Optional.empty(), Optional.of(peer), Optional.empty(), kbit);
  }

  /** Begins to watch a channel in segments, and to hand it on. */
  synchronized Held watch(String id, String title, Origin origin, Optional<Integer> kbit) {
    if (!isOwn()) {
      throw new ServiceException(Code.CONFLICT, Message.of("ng-cannot-watch"));
    }
    tools().demand(false);
    checkNew(origin.place());
    listing.source(origin);
    return add(
        id, Kind.VIEWER, title, Optional.empty(), Optional.empty(), Optional.of(origin), kbit);
  }

  private void checkNew(String place) {
    for (Held other : held.values()) {
      if (other.channel().from().equals(Optional.of(place))) {
        throw new ServiceException(
            Code.CONFLICT, Message.of("channel-is-that-already", other.channel().id()));
      }
    }
  }

  private Held add(
      String id,
      Kind kind,
      String title,
      Optional<Source> source,
      Optional<Peer> peer,
      Optional<Origin> origin,
      Optional<Integer> wantedKbit) {
    int kbit = wantedKbit.orElse(settings.maxChannelKbit());
    List<Channel> all = new ArrayList<>(file.read());
    Admission admission = new Admission(settings, all);
    admission.check(id, kbit);
    Ports ports =
        isOwn() && origin.isEmpty() ? admission.ports(context.random()) : new Ports(0, 0, 0, 0);
    Channel channel =
        made(
            Message.of("part-the-field"),
            () -> new Channel(id, kind, title, source, peer, kbit, ports, origin));
    if (kind == Kind.SOURCE) {
      tools().check(channel);
    }
    all.add(channel);
    file.write(all);
    hold(channel);
    context.changed();
    return channel(id);
  }

  private static <T> T made(Message what, Supplier<T> maker) {
    try {
      return maker.get();
    } catch (IllegalArgumentException e) {
      throw new ServiceException(Code.INVALID, Message.of("part-joined-sentence", what, e), e);
    }
  }

  /** Ends a channel and forgets it. */
  synchronized void stop(String id) {
    Held ended = channel(id);
    file.write(file.read().stream().filter(channel -> !channel.id().equals(id)).toList());
    held.remove(id);
    recordings.end(id, ended.run()).ifPresent(cinema::finishSoon);
    ended.run().end();
    context.changed();
  }

  /** Limits count for what is asked from now on; other programs need the channels begun anew. */
  @Override
  public synchronized void reload(PeerstreamerSettings wanted) {
    PeerstreamerSettings before = settings;
    boolean same = wanted.runsAs(before);
    if (!same && isOwn()) {
      Tools tools = new Tools(wanted, context.listenAddress(), media());
      channels().forEach(one -> tools.demand(one.channel().origin().isEmpty()));
    }
    settings = wanted;
    if (same) {
      return;
    }
    channels().stream().map(Held::run).filter(Carried.class::isInstance).forEach(Run::halt);
    mesh.close();
    cinema.open();
    daemon = new NgDaemon(wanted.address());
    for (Held one : channels()) {
      if (one.run() instanceof Live live) {
        live.pause();
      } else {
        one.run().end();
        hold(one.channel());
      }
    }
  }

  private Report report() {
    return new Report(channels(), tools(), external, mesh.sent());
  }

  @Override
  public Status status() {
    SortedMap<String, String> facts = new TreeMap<>();
    recordings.troubles().forEach((channel, why) -> facts.put("recording_" + channel, why));
    return probes.expire(report().status(facts));
  }

  @Override
  public boolean isIdle() {
    return held.values().stream().allMatch(Held::awaitsEncoder) && external.isEmpty();
  }

  @Override
  public List<String> log(int lines) {
    List<String> all = new ArrayList<>();
    held.values().forEach(one -> all.addAll(one.run().log(lines)));
    return all.subList(Math.max(0, all.size() - lines), all.size());
  }

  @Override
  public synchronized void stop() {
    listening.close();
    looking.close();
    held.values().forEach(one -> one.run().halt());
    end();
  }

  @Override
  public synchronized void close() {
    listening.close();
    looking.close();
    end();
  }

  private void end() {
    held.values().forEach(one -> one.run().close());
    mesh.close();
    external.ifPresent(Workload::close);
  }

  NgDaemon daemon() {
    return daemon;
  }

  Mesh mesh() {
    return mesh;
  }
}
