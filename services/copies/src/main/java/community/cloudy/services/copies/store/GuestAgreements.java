package community.cloudy.services.copies.store;

import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreement.State;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.settings.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Who may write here, by the node's agreements. A guest from before there were any is granted one.
 * Thread-safe.
 */
final class GuestAgreements {
  private final ModuleContext context;
  private final Agreements store;
  private final Guests guests;

  GuestAgreements(ModuleContext context, Guests guests) {
    this.context = context;
    this.guests = guests;
    store = Agreements.of(context);
  }

  /** The subject is the start of the access key, as in the name of the guest's folder. */
  private static Agreement of(String node, String key, String access, long room) {
    return Agreement.incoming(Store.MODULE, node, key, access.substring(0, 8))
        .withTerms(Map.of("room", room > 0 ? Values.size(room) : Store.USUAL_ROOM));
  }

  private static Agreement of(Guest guest) {
    return of(guest.node(), guest.key(), guest.access(), guest.room());
  }

  private Agreement of(Request request) {
    return guests
        .byAccess(request.access())
        .map(it -> of(it, request))
        .orElseGet(() -> of(request.node(), request.key(), request.access(), request.room()));
  }

  /** A request for another quota is listed beside the grant, which holds meanwhile. */
  private Agreement of(Guest guest, Request request) {
    Agreement asked = of(guest.node(), guest.key(), guest.access(), request.room());
    boolean isChange = request.room() > 0 && request.room() != guest.room();
    return isChange && request.node().equals(guest.node()) && mayWrite(guest)
        ? Agreement.incoming(asked.kind(), asked.node(), asked.key(), asked.subject() + "-new")
            .withTerms(asked.terms())
            .withNote(Agreement.NEW_TERMS, "yes")
        : asked;
  }

  /** Returns the granted backup agreement that a guest's quota is part of. */
  Optional<Agreement> backup(Guest guest) {
    return store
        .find(Agreement.incoming(Agreement.BACKUP, guest.node(), guest.key(), ""))
        .filter(Agreement::granted);
  }

  boolean mayWrite(Guest guest) {
    return store.find(of(guest)).map(Agreement::granted).orElse(true);
  }

  Optional<Request> request(Agreement agreement) {
    return guests.requests().stream().filter(it -> of(it).sameAs(agreement)).findFirst();
  }

  synchronized void grant(Guest guest) {
    store.put(of(guest).with(State.GRANTED));
    backup(guest)
        .ifPresent(
            it ->
                store.update(
                    it, now -> now.withTerms(of(guest).terms()).withNote(Agreement.UNSENT, "yes")));
    publish();
  }

  synchronized void end(Agreement agreement) {
    store.update(agreement, it -> it.with(State.ENDED));
    // Only now does a pending request for another quota match the grant that has ended.
    request(agreement).ifPresent(guests::drop);
    publish();
  }

  /** Anybody can ask under any name: only requests with the name's pinned key are listed. */
  synchronized void publish() {
    List<Agreement> all = new ArrayList<>();
    guests.guests().stream()
        .filter(this::mayWrite)
        .forEach(it -> all.add(of(it).with(State.GRANTED)));
    Stream.concat(
            guests.requests().stream()
                .filter(
                    it ->
                        context
                            .catalogue()
                            .key(it.node())
                            .filter(key -> key.fingerprint().equals(it.key()))
                            .isPresent())
                .map(this::of),
            guests.guests().stream().map(it -> of(it).with(State.ENDED)))
        .forEachOrdered(
            one -> {
              if (all.stream().noneMatch(one::sameAs)) {
                all.add(one);
              }
            });
    store.setAll(Store.MODULE, Agreement.Direction.INCOMING, all);
  }
}
