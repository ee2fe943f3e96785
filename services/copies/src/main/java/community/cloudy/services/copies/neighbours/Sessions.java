package community.cloudy.services.copies.neighbours;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.Service.Trust;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.copies.keys.Sheet.Place;
import community.cloudy.services.copies.neighbours.Ledger.Neighbour;
import community.cloudy.services.copies.settings.OwnSettings;
import community.cloudy.services.copies.store.DiskStore;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.Tally;
import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.spi.peer.Peers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/** Finds the places that have copies, and opens sessions with them. */
final class Sessions {

  private final OwnSettings settings;
  private final ModuleContext context;
  private final StateFile<Ledger> ledger;
  private final OwnKey key;
  private final KnownDisks disks;

  Sessions(
      OwnSettings settings,
      ModuleContext context,
      StateFile<Ledger> ledger,
      OwnKey key,
      KnownDisks disks) {
    this.settings = settings;
    this.context = context;
    this.ledger = ledger;
    this.key = key;
    this.disks = disks;
  }

  /** Where a neighbour announces its store, if the announcement is signed. */
  Optional<ServiceEndpoint> place(String node) {
    return context.catalogue().of(spelling(node)).stream()
        .filter(it -> it.offer().type().equals(OwnCopies.TYPE))
        .filter(it -> it.trust() != Trust.UNVERIFIED)
        .map(Service::offer)
        .flatMap(offer -> offer.endpoints().stream())
        .findFirst();
  }

  /** Returns a node's name as the node spells it. */
  private String spelling(String called) {
    return context.catalogue().address(called).isPresent()
        ? called
        : context.catalogue().nodes().stream()
            .filter(called::equalsIgnoreCase)
            .sorted()
            .findFirst()
            .orElse(called);
  }

  Optional<Neighbour> offering(String called) {
    return place(called)
        .map(at -> Neighbour.of(spelling(called), at.host(), at.port(), context.clock().instant()));
  }

  Neighbour known(String node) {
    return ledger
        .get()
        .find(node)
        .orElseThrow(
            () ->
                new ServiceException(
                    Code.NOT_FOUND, Message.of("node-not-asked-for-copies", node)));
  }

  Session open(Neighbour neighbour) throws IOException {
    if (neighbour.place().isOwn()) {
      return own(neighbour);
    }
    if (context
        .catalogue()
        .key(neighbour.node())
        .filter(context.catalogue().revoked()::containsKey)
        .isPresent()) {
      throw new IOException(Message.of("copies-neighbour-revoked").toString());
    }
    // One that is not heard of for a moment has not moved.
    AtomicReference<InetSocketAddress> last =
        new AtomicReference<>(new InetSocketAddress(neighbour.host(), neighbour.port()));
    Session session =
        new Session(
            key.read(),
            neighbour.node(),
            () -> {
              place(neighbour.node())
                  .ifPresent(at -> last.set(new InetSocketAddress(at.host(), at.port())));
              return last.get();
            },
            settings,
            context.folder().resolve("restic"),
            context.random(),
            Peers.of(context));
    session
        .remote()
        .onFetched(bytes -> context.tally().got(Tally.Kind.BYTES, neighbour.node(), bytes));
    return session;
  }

  private Session own(Neighbour disk) throws IOException {
    Path folder = context.folder().resolve("restic");
    try {
      return Session.own(key.read(), located(disk), settings, folder, context.random());
    } catch (NoSuchFileException e) {
      String now = context.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString();
      // The first text has the time since when it is missing.
      throw new IOException(
          disk.unplugged() ? disk.last().problem() : DiskStore.missing(disk.host(), now), e);
    }
  }

  /** Tells whether it is a disk that cannot be found now. */
  boolean isUnplugged(Neighbour neighbour) {
    try {
      Place unused = located(neighbour);
      return false;
    } catch (IOException | ServiceException e) {
      return e instanceof NoSuchFileException;
    }
  }

  private Place located(Neighbour own) throws IOException {
    if (!own.host().startsWith("/")) {
      return own.place();
    }
    String at =
        disks
            .find(own.node(), Path.of(own.host()), key.read().access().id())
            .orElseThrow(() -> new NoSuchFileException(own.host()))
            .toString();
    note(own.node(), it -> it.at(at, 0));
    return Place.own(own.node(), at);
  }

  void note(String node, UnaryOperator<Neighbour> change) {
    Ledger unused = ledger.change(all -> all.change(node, change));
  }
}
