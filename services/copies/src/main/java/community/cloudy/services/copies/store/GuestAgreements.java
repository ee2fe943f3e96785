package community.cloudy.services.copies.store;

import community.cloudy.services.copies.http.Wire;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreement.State;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.settings.Values;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Who asks for room, who may write, and how much: all by the node's agreements. Thread-safe. */
final class GuestAgreements {
  private static final Logger log = LoggerFactory.getLogger(GuestAgreements.class);
  private static final String ROOM = "room";
  private static final String ASKED_AT = "asked_at";
  private static final String SENDER = "sender";
  private static final String ANY_ROOM = "any_room";
  private static final int MOST_REQUESTS = 50;

  private final ModuleContext context;
  private final Agreements store;
  private final Guests guests;

  GuestAgreements(ModuleContext context, Guests guests) {
    this.context = context;
    this.guests = guests;
    store = Agreements.of(context);
  }

  /** While the agreements are unreadable, nobody writes, but backups can still be restored. */
  private List<Agreement> all() {
    try {
      return store.list(Store.MODULE, Agreement.Direction.INCOMING);
    } catch (ServiceException e) {
      return List.of();
    }
  }

  private static Agreement of(Guest guest) {
    return Agreement.incoming(Store.MODULE, guest.node(), guest.key(), Wire.subject(guest.access()))
        .withTerms(Map.of(ROOM, Values.size(guest.room())));
  }

  private static long room(Agreement one) {
    return Values.bytes(one.terms().getOrDefault(ROOM, Store.USUAL_ROOM));
  }

  /** Returns how many bytes a guest may have; empty if it may not write. */
  Optional<Long> quota(Guest guest) {
    return all().stream()
        .filter(of(guest)::sameAs)
        .filter(Agreement::granted)
        .map(GuestAgreements::room)
        .findFirst();
  }

  /** Returns the granted backup agreement that a guest's quota is part of. */
  Optional<Agreement> backup(Guest guest) {
    return store
        .find(Agreement.incoming(Agreement.BACKUP, guest.node(), guest.key(), ""))
        .filter(Agreement::granted);
  }

  private Stream<Agreement> asked() {
    return all().stream()
        .filter(it -> it.state() == State.ASKED && it.notes().containsKey(ASKED_AT));
  }

  /** Returns the members' requests, and those whose sender could not be verified. */
  List<Request> requests() {
    return Stream.concat(asked().map(this::request), guests.unverified().stream()).toList();
  }

  private Request request(Agreement one) {
    String access = one.note(Agreement.DETAIL);
    return new Request(
        one.node(),
        one.key().isEmpty() ? one.note(SENDER) : one.key(),
        true,
        access,
        one.notes().containsKey(ANY_ROOM) ? 0 : room(one),
        Instant.parse(one.note(ASKED_AT)));
  }

  /** Returns whom a yes to that request gives room. */
  Optional<Guest> candidate(Agreement one) {
    return guests.guests().stream()
        .filter(it -> of(it).sameAs(one.amended()))
        .findFirst()
        .or(
            () ->
                Optional.of(one)
                    .filter(it -> it.notes().containsKey(ASKED_AT))
                    .map(it -> guests.guest(request(it))));
  }

  /** Nobody can ask with the access key of another guest. */
  Optional<Agreement> admit(Agreement request) {
    String access = request.note(Agreement.DETAIL);
    Agreement base = request.amended();
    if (!access.matches("[0-9a-f]{64}")
        || !base.subject().equals(Wire.subject(access))
        || guests.guests().stream()
            .anyMatch(it -> it.access().equals(access) != of(it).sameAs(base))) {
      return Optional.empty();
    }
    return Optional.of(
        request
            .withTerms(Map.of(ROOM, Values.size(room(request))))
            .withNote(SENDER, request.key().isEmpty() ? pinnedKey(request.node()) : "")
            .withNote(ANY_ROOM, request.terms().containsKey(ROOM) ? "" : "yes")
            .withNote(ASKED_AT, context.clock().instant().toString()));
  }

  private String pinnedKey(String node) {
    return store.outgoing(Store.MODULE, node, "").key();
  }

  /**
   * Imports a request that an older release stored if it is a member's, and tells whether it is.
   */
  boolean takeOlder(Request request) {
    if (!pinnedKey(request.node()).equals(request.key()) || asked().count() >= MOST_REQUESTS) {
      return false;
    }
    Optional<Guest> guest = guests.byAccess(request.access());
    String key = guest.map(Guest::key).filter(String::isEmpty).orElse(request.key());
    Optional<Agreement> admitted =
        admit(
            Agreement.incoming(Store.MODULE, request.node(), key, Wire.subject(request.access()))
                .withTerms(
                    request.room() > 0
                        ? Map.of(ROOM, Values.size(Math.min(request.room(), Store.State.ENDLESS)))
                        : Map.of())
                .withNote(Agreement.DETAIL, request.access()));
    Optional<Long> quota = guest.flatMap(this::quota);
    admitted
        .filter(any -> quota.isEmpty() || (request.room() > 0 && request.room() != quota.get()))
        .map(it -> quota.isPresent() ? it.amendment() : it)
        .ifPresent(it -> store.put(it.withNote(ASKED_AT, request.at().toString())));
    return admitted.isPresent();
  }

  /** Imports an older release's guests once, and its requests as soon as they can be verified. */
  void importOlder() {
    try {
      guests.importOnce(it -> store.putIfAbsent(of(it).with(State.GRANTED)));
      // A grant whose guest was lost with its file would keep that node from asking again.
      all().stream()
          .filter(
              it ->
                  it.granted()
                      && guests.guests().stream().map(GuestAgreements::of).noneMatch(it::sameAs))
          .forEach(store::remove);
      for (Request request : guests.unverified()) {
        if (takeOlder(request)) {
          guests.drop(request);
        }
      }
    } catch (ServiceException e) {
      log.warn("Guests are not imported yet reason={}", e.getMessage());
    }
  }

  void grant(Guest guest) {
    Agreement granted = of(guest);
    store.grant(
        asked()
            .filter(granted.amendment()::sameAs)
            .findFirst()
            .orElse(granted)
            .withTerms(granted.terms()));
    backup(guest)
        .ifPresent(
            it ->
                store.update(
                    it, now -> now.withTerms(granted.terms()).withNote(Agreement.UNSENT, "yes")));
  }

  void refuse(Request request) {
    asked().filter(it -> request(it).equals(request)).forEach(store::end);
    guests.drop(request);
  }

  /** Deletes before it writes, so that it works on a full disk. */
  void delete(Guest guest) {
    // Fails while the agreements are unreadable: the owner may have meant a request among them.
    Optional<Agreement> stored = store.find(of(guest));
    guests.delete(guest);
    stored.ifPresent(store::end);
  }
}
