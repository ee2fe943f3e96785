package community.cloudy.services.copies.neighbours;

import community.cloudy.base.Message;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.PathTrouble;
import community.cloudy.services.copies.keys.Sheet.Place;
import community.cloudy.services.copies.neighbours.Ledger.Neighbour;
import community.cloudy.services.copies.store.DiskStore;
import community.cloudy.services.copies.store.OwnStore;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.json.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Adds and removes the neighbours, disks and addresses that get copies. */
final class Destinations {
  private static final String DISK = "unix:dev";

  private final ModuleContext context;
  private final StateFile<Ledger> ledger;
  private final OwnKey key;
  private final KnownDisks disks;
  private final RoomRequests requests;
  private final Sessions sessions;

  Destinations(
      ModuleContext context,
      StateFile<Ledger> ledger,
      OwnKey key,
      KnownDisks disks,
      RoomRequests requests,
      Sessions sessions) {
    this.context = context;
    this.ledger = ledger;
    this.key = key;
    this.disks = disks;
    this.requests = requests;
    this.sessions = sessions;
  }

  void add(String name, String at) {
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9-]{0,62}")) {
      throw new ServiceException(Code.INVALID, Message.of("copies-disk-name"));
    } else if (ledger.get().find(name).isPresent() || sessions.place(name).isPresent()) {
      throw new ServiceException(Code.CONFLICT, Message.of("copies-place-taken", name));
    } else if (!Place.isOwn(at)) {
      throw new ServiceException(Code.INVALID, Message.of("copies-disk-folder"));
    } else if (at.startsWith("/")) {
      prepare(name, Path.of(at));
    } else {
      reach(name, at);
    }
    Neighbour added =
        Neighbour.of(name, at, 0, context.clock().instant()).with(Terms.of(Terms.Said.YES));
    Ledger unused = ledger.change(all -> all.with(added));
    context.changed();
  }

  void ask(String called, long room) {
    if (called.equalsIgnoreCase(context.node())) {
      throw new ServiceException(Code.INVALID, Message.of("copy-to-self", context.node()));
    }
    Neighbour neighbour =
        sessions
            .offering(called)
            .or(() -> ledger.get().find(called).filter(it -> !it.place().isOwn()))
            .orElseThrow(
                () ->
                    new ServiceException(
                        Code.NOT_FOUND, Message.of("node-offers-no-space", called)));
    String node = neighbour.node();
    requests.ask(node, room);
    Ledger unused = ledger.change(all -> all.find(node).isPresent() ? all : all.with(neighbour));
    context.changed();
  }

  void leave(String node) {
    Neighbour place = sessions.known(node);
    if (!place.place().isOwn()) {
      requests.end(place.node());
    }
    forget(place.node());
  }

  void forget(String name) {
    Ledger unused = ledger.change(all -> all.without(name));
    disks.forget(name);

    context.changed();
  }

  private void prepare(String name, Path folder) {
    // On a disk that Cloudy mounts, only the folder of the copies is the agent's.
    Optional<PathTrouble> trouble =
        PathTrouble.writing(folder.resolve("cloudy-copies"))
            .flatMap(any -> PathTrouble.writing(folder));
    if (trouble.isPresent() && !Files.notExists(folder)) {
      throw new ServiceException(
          Code.FAILED, Message.of("copies-disk-not-written", folder, trouble.get().clause()));
    }
    try {
      if (Files.getAttribute(folder, DISK).equals(Files.getAttribute(context.folder(), DISK))) {
        throw new ServiceException(Code.CONFLICT, Message.of("copies-disk-same", folder));
      }
      Optional<String> known = disks.placeAt(folder);
      if (known.flatMap(ledger.get()::find).isPresent()) {
        throw new ServiceException(Code.CONFLICT, Message.of("copies-disk-known", known.get()));
      }
      known.ifPresent(disks::forget);
      DiskStore.prepare(folder, key.read().access().id());
      disks.claim(name, folder);
    } catch (IOException e) {
      throw new ServiceException(
          Code.FAILED,
          Message.of("copies-disk-not-written", folder, FileTrouble.clauseMessage(e)),
          e);
    }
  }

  /** Sees whether an address can be used, before anybody counts on it. */
  private void reach(String name, String at) {
    try (OwnStore store = new OwnStore(at, name, key.read().access().id(), context.random())) {
      long unused = store.used();
    } catch (IOException e) {
      throw new ServiceException(Code.FAILED, Message.of("part-destination-unusable", at, e), e);
    }
  }
}
