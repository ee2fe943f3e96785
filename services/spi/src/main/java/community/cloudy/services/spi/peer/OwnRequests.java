package community.cloudy.services.spi.peer;

import community.cloudy.base.Message;
import community.cloudy.services.spi.ServiceException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this node asks of others, of one kind. The node delivers each request to the other's {@link
 * AgreementHandler#admit}, and stores the answer. Thread-safe.
 */
public record OwnRequests(Agreements store, String kind) {
  private static final Logger log = LoggerFactory.getLogger(OwnRequests.class);

  /** The note that the settings stopped naming it, so that naming it again asks again. */
  private static final String UNSET = "unset";

  /** Returns them all, without the requests for new terms. */
  public List<Agreement> all() {
    return store.list(kind, Agreement.Direction.OUTGOING).stream()
        .filter(it -> !it.amends())
        .toList();
  }

  /** Returns a request that is not stored yet. */
  public Agreement to(String node, String subject) {
    return store.outgoing(kind, node, subject);
  }

  /**
   * Asks, also after a refusal; if it is granted on other terms, asks for new ones.
   *
   * @return what is stored
   * @throws ServiceException if the terms are out of bounds
   */
  public Agreement ask(Agreement request) {
    Optional<Agreement> granted = store.find(request).filter(Agreement::granted);
    if (!Agreements.areValid(granted.orElse(request).withTerms(request.terms()).terms())) {
      throw new ServiceException(ServiceException.Code.INVALID, Message.of("agreement-terms"));
    } else if (granted.filter(it -> it.withTerms(request.terms()).equals(it)).isPresent()) {
      store.end(request.amendment());
      return granted.get();
    }
    Agreement asked =
        (granted.isPresent() ? request.amendment() : request)
            .withNote(Agreement.REQUEST_ID, UUID.randomUUID().toString());
    store.put(asked);
    return asked;
  }

  /** Asks, blocks, and tells whether the other node has the request. If not, it is sent again. */
  public boolean askNow(Agreement request) {
    // Whether these are new terms depends on an answer that may not have arrived yet.
    boolean answers = store.find(request).filter(Agreement::open).map(store::deliver).orElse(true);
    Agreement asked = ask(request);
    return answers && store.deliver(asked);
  }

  /** Asks a node whether its grants still hold, for example after it has refused a call; blocks. */
  public void recheck(String node) {
    all().stream()
        .filter(
            it ->
                it.node().equals(node)
                    && it.granted()
                    && it.notes().containsKey(Agreement.REQUEST_ID))
        .forEach(store::deliver);
  }

  /** Has one exchanged from now on. An answer that is stored stays. */
  public void adopt(Agreement request) {
    store.putIfAbsent(request);
    store.update(
        request,
        it ->
            it.note(Agreement.REQUEST_ID).isEmpty()
                ? it.withNote(Agreement.REQUEST_ID, Agreement.STANDING_ID)
                    .withNote(Agreement.DETAIL, request.note(Agreement.DETAIL))
                    .withNote(
                        Agreement.CLOSED_THERE, it.state() == Agreement.State.REFUSED ? "yes" : "")
                : it);
  }

  /**
   * Asks once for each that the settings name, and ends the others. Call it regularly: it does
   * nothing while the store cannot be read or written.
   *
   * @param stays those that do not end with their setting
   */
  public void followSettings(List<Agreement> named, Predicate<Agreement> stays) {
    try {
      List<Agreement> wanted = named.stream().map(this::withKnownKey).toList();
      for (Agreement one : all()) {
        boolean isWanted = wanted.stream().anyMatch(one::sameAs);
        if (isWanted ? one.notes().containsKey(UNSET) : one.key().isEmpty()) {
          store.remove(one);
        } else if (!isWanted && !stays.test(one)) {
          store.end(one);
          store.update(one, it -> it.withNote(UNSET, "yes"));
        }
      }
      wanted.forEach(this::adopt);
    } catch (ServiceException e) {
      log.debug("Requests are behind the settings kind={} reason={}", kind, e.getMessage());
    }
  }

  /** A key that is not known at the moment is no reason to end an agreement. */
  private Agreement withKnownKey(Agreement request) {
    return all().stream()
        .filter(it -> request.key().isEmpty() && !it.notes().containsKey(UNSET))
        .filter(it -> it.node().equals(request.node()) && it.subject().equals(request.subject()))
        .findFirst()
        .orElse(request);
  }
}
