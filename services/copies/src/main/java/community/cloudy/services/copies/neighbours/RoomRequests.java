package community.cloudy.services.copies.neighbours;

import community.cloudy.base.Message;
import community.cloudy.services.copies.http.Wire;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.OwnRequests;
import community.cloudy.settings.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's agreements for room at its neighbours. */
record RoomRequests(OwnRequests own, OwnKey key) {
  private static final Logger log = LoggerFactory.getLogger(RoomRequests.class);

  private Agreement to(String node) {
    String access = key.read().access().id();
    return own.to(node, Wire.subject(access)).withNote(Agreement.DETAIL, access);
  }

  /** Asks; throws {@link ServiceException} unless the node has the request, and none stays then. */
  void ask(String node, long room) {
    Agreement request = to(node).withTerms(room > 0 ? Map.of("room", Values.size(room)) : Map.of());
    Agreements store = own.store();
    Optional<Agreement> before = store.find(request);
    if (!own.askNow(request)) {
      store.find(request.amendment()).ifPresent(store::remove);
      before.ifPresentOrElse(store::put, () -> store.find(request).ifPresent(store::remove));
      throw new ServiceException(
          ServiceException.Code.UNAVAILABLE, Message.of("copies-request-not-taken", node));
    } else if (before.filter(Agreement::open).isEmpty()
        && store.find(request).filter(Agreement::granted).isPresent()) {
      // The neighbour still had a grant, perhaps of another size.
      own.askNow(request);
    }
  }

  /** A visit may have failed because the agreement has ended. */
  void recheck(String node) {
    try {
      own.recheck(node);
    } catch (ServiceException e) {
      log.debug("Could not check the agreement node={} reason={}", node, e.getMessage());
    }
  }

  /** Returns the agreement with a node if it is refused or has ended. */
  Optional<Agreement> closed(String node) {
    return of(node).filter(it -> !it.open());
  }

  boolean isGranted(String node) {
    return of(node).filter(Agreement::granted).isPresent();
  }

  private Optional<Agreement> of(String node) {
    try {
      return own.all().stream().filter(it -> it.node().equals(node) && !it.amends()).findFirst();
    } catch (ServiceException e) {
      // The agreements are unreadable, which must not stop the backups.
      return Optional.empty();
    }
  }

  void end(String node) {
    own.all().stream().filter(it -> it.node().equals(node)).forEach(own.store()::end);
  }

  /** Makes agreements for neighbours that have none, and forgets those for another recovery key. */
  void importAll(List<Ledger.Neighbour> places) {
    try {
      own.all().stream()
          .filter(it -> !it.notes().containsKey(Agreement.END_OWED))
          .filter(it -> it.key().isEmpty() || !it.subject().equals(to(it.node()).subject()))
          .forEach(own.store()::remove);
      places.stream()
          .filter(it -> !it.place().isOwn())
          .filter(it -> own.all().stream().noneMatch(one -> one.node().equals(it.node())))
          .forEach(it -> own.adopt(it.terms().of(to(it.node()))));
    } catch (ServiceException e) {
      log.warn("Neighbours are not imported yet reason={}", e.getMessage());
    }
  }
}
