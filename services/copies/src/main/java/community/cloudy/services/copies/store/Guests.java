package community.cloudy.services.copies.store;

import community.cloudy.base.Message;
import community.cloudy.services.copies.http.Wire;
import community.cloudy.services.spi.Labels;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.json.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Whose backups are here, and the unverified requests that older releases stored. Thread-safe. */
final class Guests {
  private final StateFile<Book> book;
  private final Path folder;
  private final InstantSource clock;
  private final Map<String, Blobs> open = new ConcurrentHashMap<>();

  /** What is kept of both, and whether older releases' guests have got their agreements. */
  record Book(List<Guest> guests, List<Request> requests, boolean imported) {
    Book {
      guests = List.copyOf(guests);
      requests = List.copyOf(requests);
    }
  }

  /** Keeps the book in {@code file}, and the copies in {@code folder}. */
  Guests(Path file, Path folder, InstantSource clock) {
    this.folder = folder;
    this.clock = clock;
    book = new StateFile<>(file, Book.class, new Book(List.of(), List.of(), false));
  }

  List<Guest> guests() {
    return book.get().guests();
  }

  void importOnce(Consumer<Guest> into) {
    if (!book.get().imported()) {
      guests().forEach(into);
      book.change(before -> new Book(before.guests(), before.requests(), true));
    }
  }

  List<Request> unverified() {
    return book.get().requests();
  }

  /** Returns whose copies a key is for. */
  Optional<Guest> byAccess(String access) {
    return guests().stream().filter(guest -> guest.access().equals(access)).findFirst();
  }

  /** Adds or replaces a guest. */
  void put(Guest guest) {
    Predicate<Guest> same = it -> it.access().equals(guest.access());
    book.change(
        before -> {
          List<Guest> guests = new ArrayList<>(before.guests());
          guests.removeIf(same);
          guests.add(guest);
          List<Request> requests = new ArrayList<>(before.requests());
          requests.removeIf(it -> it.access().equals(guest.access()));
          return new Book(guests, requests, before.imported());
        });
  }

  static Optional<Request> request(String node, List<Request> requests) {
    return one(requests, node, Request::node, Request::key);
  }

  /** Returns a guest or one who asks, by name or by the beginning of a key. */
  Guest candidate(String node, List<Request> requests) {
    return request(node, requests)
        .map(this::guest)
        .or(() -> one(guests(), node, Guest::node, Guest::access))
        .orElseThrow(() -> notAsked(node));
  }

  static ServiceException notAsked(String node) {
    return new ServiceException(Code.NOT_FOUND, Message.of("guest-has-not-asked", node));
  }

  private Guest newGuest(Request asks) {
    String folder = Labels.of(asks.node()).orElse("node") + "-" + Wire.subject(asks.access());
    return new Guest(
        asks.node(), asks.access(), folder, 0, clock.instant(), Instant.EPOCH, asks.key());
  }

  /** Returns the one that is meant; whoever is meant by two is not guessed. */
  private static <T> Optional<T> one(
      List<T> all, String called, Function<T, String> name, Function<T, String> key) {
    List<T> found =
        all.stream()
            .filter(
                it ->
                    name.apply(it).equalsIgnoreCase(called)
                        || (called.length() >= 8 && key.apply(it).startsWith(called)))
            .toList();
    if (found.size() > 1) {
      throw new ServiceException(
          Code.CONFLICT,
          Message.of(
              "guest-name-ambiguous",
              called,
              String.join(
                  " or ", found.stream().map(it -> key.apply(it).substring(0, 16)).toList())));
    }
    return found.stream().findFirst();
  }

  /** Deletes a guest's copies for good. */
  void delete(Guest guest) {
    try {
      blobs(guest).delete();
      open.remove(guest.access());
    } catch (IOException e) {
      throw failed(Message.of("action-delete-copies", guest.node()), e);
    }
    book.change(
        before ->
            new Book(
                before.guests().stream().filter(it -> !it.access().equals(guest.access())).toList(),
                before.requests(),
                before.imported()));
  }

  void drop(Request request) {
    book.change(
        before ->
            new Book(
                before.guests(),
                before.requests().stream().filter(it -> !it.equals(request)).toList(),
                before.imported()));
  }

  Guest guest(Request asks) {
    return byAccess(asks.access()).orElseGet(() -> newGuest(asks));
  }

  /** Returns a guest by its name, or the beginning of its key. */
  Guest guest(String node) {
    return one(guests(), node, Guest::node, Guest::access)
        .orElseThrow(
            () -> new ServiceException(Code.NOT_FOUND, Message.of("guest-has-no-space", node)));
  }

  /** Notes that a guest was here. */
  void seen(Guest guest) {
    book.change(
        before ->
            new Book(
                before.guests().stream()
                    .map(it -> it.access().equals(guest.access()) ? it.seen(clock.instant()) : it)
                    .toList(),
                before.requests(),
                before.imported()));
  }

  /** Returns the copies of a guest. */
  Blobs blobs(Guest guest) {
    return open.computeIfAbsent(
        guest.access(),
        access -> {
          try {
            return new Blobs(folder.resolve(guest.folder()));
          } catch (IOException e) {
            throw failed(Message.of("action-open-copies", guest.node()), e);
          }
        });
  }

  /** Returns the folder that all of them are in. */
  Path folder() {
    return folder;
  }

  /** Deletes for good what guests removed long ago. */
  void forgetOld(LocalDate today) {
    for (Guest guest : guests()) {
      try {
        blobs(guest).forgetOld(today);
      } catch (IOException e) {
        throw failed(Message.of("action-purge-copies", guest.node()), e);
      }
    }
  }

  static ServiceException failed(Message action, IOException e) {
    return new ServiceException(Code.FAILED, Message.of("failed-check-disk", action, e), e);
  }
}
