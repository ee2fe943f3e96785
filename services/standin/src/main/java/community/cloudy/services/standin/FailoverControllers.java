package community.cloudy.services.standin;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.WatchedFolder;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.settings.Size;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The controllers of all apps that this node shares, each with its own state file. Thread-safe. */
final class FailoverControllers {
  static final int MAX_APPS = 100;
  private static final Logger log = LoggerFactory.getLogger(FailoverControllers.class);
  private static final int MAX_FILE_BYTES = FailoverProtocol.MAX_STATUS_BYTES;

  private final ModuleContext context;
  private final FailoverClient client;
  private final BiConsumer<String, String> peerChangeListener;
  private final FailoverAgreements agreements;
  private final Path folder;
  private final StateFile<Ended> ended;
  private final Map<String, FailoverController> controllers = new ConcurrentSkipListMap<>();
  private volatile Optional<Size> maxSize = Optional.empty();

  /**
   * The content of {@code ended.json}, whose keys are the component names.
   *
   * @param pacts the last agreements that were ended here, by {@link FailoverTerms#file}
   * @param imported whether the consent stored by older releases was imported
   */
  record Ended(List<String> pacts, boolean imported) {}

  /**
   * Loads the state files.
   *
   * @param peerChangeListener is called with a node and an app's ID when that node has a new status
   */
  FailoverControllers(
      ModuleContext context, FailoverClient client, BiConsumer<String, String> peerChangeListener) {
    this.context = context;
    this.client = client;
    this.peerChangeListener = peerChangeListener;
    agreements = new FailoverAgreements(Agreements.of(context), context);
    folder = context.folder().resolve("pacts");
    ended =
        new StateFile<>(
            context.folder().resolve("ended.json"), Ended.class, new Ended(List.of(), false));
    Path reading = folder;
    try {

      SafeFile.createFolder(folder);
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.json")) {
        for (Path file : files) {
          reading = file;
          String json = new String(SafeFile.read(file, MAX_FILE_BYTES), StandardCharsets.UTF_8);
          FailoverState state = FailoverProtocol.read(json, FailoverState.class);
          controller(state);
        }
      }
    } catch (IOException e) {
      throw failed(Message.of("action-read"), reading, e);
    }
    // Fails if the agreements are unreadable.
    List<Agreement> unused = controllers.isEmpty() ? List.of() : agreements.store().all();
    try {
      resume();
    } catch (ServiceException e) {
      log.warn("Agreements could not be stored reason={}", e.getMessage());
    }
  }

  private void resume() {
    for (FailoverController controller : all()) {
      FailoverState state = controller.state();
      if (!ended.get().imported() && !controller.isPrimary()) {
        agreements.importConsent(state);
      }
      agreements.resume(state);
      controller.stateStore().change(agreements::applyTo);
    }
    ended.change(it -> new Ended(it.pacts(), true));
  }

  private FailoverController controller(FailoverState state) {
    FailoverTerms terms = state.terms();
    boolean isPrimary = terms.home().node().equals(context.node());
    FailoverTerms.Party other = isPrimary ? terms.neighbour() : terms.home();
    FailoverController controller =
        new FailoverController(
            isPrimary,
            new FailoverStateStore(state, this::save),
            context.apps(),
            context.apps().parcel(terms.file(), terms.password()),
            (copy, into, progress, arrived) ->
                client.fetch(
                    terms,
                    other,
                    copy,
                    into,
                    arrived,
                    isPrimary ? any -> {} : this::checkSize,
                    progress),
            context.clock());
    controllers.put(terms.id(), controller);
    return controller;
  }

  void limit(Optional<Size> size) {
    maxSize = size;
  }

  /** Refuses a neighbour's app that is larger than this node's owner allows. */
  void checkSize(long bytes) {
    Optional<Size> exceeded = maxSize.filter(it -> bytes > it.bytes());
    if (exceeded.isPresent()) {
      throw new ServiceException(
          Code.CONFLICT,
          Message.of("standin-too-large", Size.text(bytes), context.node(), exceeded.get().text()));
    }
  }

  private Path file(FailoverTerms terms) {
    return folder.resolve(terms.file() + ".json");
  }

  private void save(FailoverState state) {
    Path file = file(state.terms());
    try {
      SafeFile.write(
          file, FailoverProtocol.write(state).getBytes(StandardCharsets.UTF_8), "rw-------");
    } catch (IOException e) {
      throw failed(Message.of("action-write"), file, e);
    }
  }

  private static ServiceException failed(Message action, Path file, IOException e) {
    return new ServiceException(
        Code.FAILED, Message.of("part-standin-file-failed", action, file, e), e);
  }

  /** Creates the state and controller for an app, unless it has them. */
  synchronized FailoverController add(FailoverTerms terms) {
    Optional<FailoverController> there = find(terms.id());
    if (there.isPresent()) {
      return there.get();
    } else if (controllers.size() >= MAX_APPS) {
      throw new ServiceException(Code.CONFLICT, Message.of("standin-full", MAX_APPS));
    }
    FailoverState state = FailoverState.of(terms, terms.home().node().equals(context.node()));
    agreements.begin(state);
    save(state);
    return controller(state);
  }

  synchronized void remove(FailoverController controller) {
    Path file = file(controller.state().terms());
    Stream<String> one = Stream.of(controller.state().terms().file());
    ended.change(
        it ->
            new Ended(
                Stream.concat(one, it.pacts().stream()).limit(MAX_APPS).toList(), it.imported()));
    try {
      WatchedFolder.delete(file, () -> Files.deleteIfExists(file));
    } catch (IOException e) {
      throw failed(Message.of("action-remove"), file, e);
    }
    controllers.remove(controller.state().terms().id(), controller);
    agreements.end(controller.state());
  }

  FailoverAgreements agreements() {
    return agreements;
  }

  Optional<FailoverController> of(Agreement agreement) {
    List<FailoverController> all;
    // Waits for add, which lists a request before its controller exists.
    synchronized (this) {
      all = all();
    }
    return all.stream().filter(it -> agreements.of(it.state()).sameAs(agreement)).findFirst();
  }

  boolean hasEnded(String file) {
    return ended.get().pacts().contains(file);
  }

  List<FailoverController> all() {
    return List.copyOf(controllers.values());
  }

  Optional<FailoverController> find(String id) {
    return Optional.ofNullable(controllers.get(id));
  }

  /** Returns the controller of an app whose primary is that node. */
  FailoverController get(String node, String app) {
    return find(node + "/" + app)
        .orElseThrow(
            () ->
                new ServiceException(
                    Code.NOT_FOUND, Message.of("standin-no-agreement", app, node)));
  }

  /** Returns the controller whose stack has that name here. */
  Optional<FailoverController> ofStack(String stack) {
    return all().stream().filter(it -> it.stack().equals(stack)).findFirst();
  }

  PeerStatus ownStatus(FailoverController controller) {
    return controller.ownStatus(
        context.doorway().filter(proxy -> proxy.name().isPresent()).map(Doorway::key).orElse(""));
  }

  void onPeerChanged(String node, String id) {
    peerChangeListener.accept(node, id);
  }
}
