package community.cloudy.services.spi.peer;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.state.ClosedFiles;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.services.spi.Catalogue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.spi.peer.Agreement.Direction;
import community.cloudy.services.spi.peer.Agreement.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The node's store of agreements. Those with a revoked node are ended. Thread-safe. */
public final class Agreements {
  /** Beyond this many, the oldest refused and ended ones are forgotten. */
  private static final int MOST_CLOSED = 1000;

  private final Path path;
  private final Catalogue catalogue;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile Predicate<Agreement> delivery = any -> false;
  private @Nullable StateFile<Stored> file;

  record Stored(List<Agreement> agreements) {}

  /**
   * Reads the file at first use; while it is unreadable, every method throws {@code
   * ServiceException}.
   */
  public Agreements(Path path, Catalogue catalogue) {
    this.path = path;
    this.catalogue = catalogue;
  }

  /** Returns those of a module's node. */
  public static Agreements of(ModuleContext context) {
    return context
        .find(Agreements.class)
        .orElseGet(
            () -> new Agreements(context.folder().resolve("agreements.json"), context.catalogue()));
  }

  private synchronized StateFile<Stored> file() {
    if (file == null) {
      file = new StateFile<>(path, Stored.class, new Stored(List.of()));
    }
    return file;
  }

  /** A node without agreements does not load the JSON mapper. */
  private synchronized List<Agreement> stored() {
    return file == null && !Files.exists(path) && !ClosedFiles.has(path)
        ? List.of()
        : file().get().agreements();
  }

  /** Returns all, the oldest first. */
  public List<Agreement> all() {
    List<Agreement> all = stored();
    Map<NodeKey, String> revoked = all.isEmpty() ? Map.of() : catalogue.revoked();
    Set<String> keys =
        revoked.keySet().stream().map(NodeKey::fingerprint).collect(Collectors.toSet());
    return all.stream()
        .map(
            it ->
                (it.key().isEmpty() ? revoked.containsValue(it.node()) : keys.contains(it.key()))
                    ? it.with(State.ENDED)
                    : it)
        .toList();
  }

  /** Returns those of a kind and direction. */
  public List<Agreement> list(String kind, Direction direction) {
    return all().stream()
        .filter(it -> it.kind().equals(kind) && it.direction() == direction)
        .toList();
  }

  /** Returns the stored one about the same thing. */
  public Optional<Agreement> find(Agreement like) {
    return all().stream().filter(like::sameAs).findFirst();
  }

  /** Tells whether the owner has granted that node an agreement of this kind. */
  public boolean allows(String kind, Peer peer) {
    String key = peer.key().fingerprint();
    return list(kind, Direction.INCOMING).stream()
        .anyMatch(it -> it.granted() && it.key().equals(key));
  }

  /** Returns an unanswered request to the key that a node has now; it is not stored. */
  public Agreement outgoing(String kind, String node, String subject) {
    return Agreement.outgoing(
        kind, node, catalogue.key(node).map(NodeKey::fingerprint).orElse(""), subject);
  }

  /**
   * Asks another node, unless it has agreed already. Returns at once: the node delivers the request
   * and stores the answer.
   *
   * @param terms at most 8; names of a-z and _, values of up to 100 characters
   * @throws ServiceException if the node is not known, or the terms are out of bounds
   */
  public void ask(String kind, String node, Map<String, String> terms) {
    Agreement request = outgoing(kind, node, "").withTerms(terms);
    if (request.key().isEmpty()) {
      throw new ServiceException(ServiceException.Code.NOT_FOUND, Message.of("peer-unknown", node));
    } else if (!areValid(terms)) {
      throw new ServiceException(ServiceException.Code.INVALID, Message.of("agreement-terms"));
    } else if (find(request).filter(Agreement::granted).isEmpty()) {
      put(request.withNote(Agreement.REQUEST_ID, UUID.randomUUID().toString()));
    }
  }

  /** Tells whether terms are within the bounds of {@link #ask}. */
  public static boolean areValid(Map<String, String> terms) {
    return terms.size() <= 8
        && terms.entrySet().stream()
            .allMatch(
                it ->
                    it.getKey().matches("[a-z_]{1,32}")
                        && it.getValue().length() <= 100
                        && Printable.isPlain(it.getValue()));
  }

  /** Stores the owner's yes on these terms, of which the node tells the other. */
  public void grant(Agreement request) {
    Agreement base = request.amended();
    change(
        all -> {
          if (request.amends()) {
            all.removeIf(request::sameAs);
          } else {
            addIfAbsent(all, base);
          }
          all.replaceAll(
              it ->
                  it.sameAs(base)
                      ? decided(it, State.GRANTED)
                          .withTerms(request.terms())
                          .withNote(Agreement.END_OWED, "")
                          .withNote(Agreement.AUTOMATIC, request.note(Agreement.AUTOMATIC))
                          .withNote(
                              Agreement.AMENDED_BY,
                              request.amends()
                                  ? request.note(Agreement.REQUEST_ID)
                                  : it.note(Agreement.AMENDED_BY))
                      : it);
        });
  }

  /** Refuses, withdraws or ends one, of which the node tells the other. */
  public void end(Agreement like) {
    change(
        all -> {
          all.removeIf(like.amendment()::sameAs);
          all.replaceAll(it -> it.sameAs(like) && (it.pursued() || it.lost()) ? closed(it) : it);
        });
  }

  private static Agreement closed(Agreement one) {
    boolean isRefusal = one.direction() == Direction.INCOMING && !one.granted();
    return decided(one, isRefusal ? State.REFUSED : State.ENDED).withNote(Agreement.AUTOMATIC, "");
  }

  private static Agreement decided(Agreement one, State state) {
    return one.with(state)
        .withNote(Agreement.CLOSED_THERE, "")
        .withNote(Agreement.LOST, "")
        .withNote(Agreement.UNSENT, one.note(Agreement.REQUEST_ID).isEmpty() ? "" : "yes");
  }

  /** For the node: sets what sends one at once, and tells whether the other node answered. */
  public void deliverBy(Predicate<Agreement> exchange) {
    delivery = exchange;
  }

  boolean deliver(Agreement request) {
    return delivery.test(request);
  }

  /** Stores one, unless there is one about the same thing. */
  public void putIfAbsent(Agreement agreement) {
    change(all -> addIfAbsent(all, agreement));
  }

  /** Stores one in place of that about the same thing. */
  public void put(Agreement agreement) {
    change(
        all -> {
          addIfAbsent(all, agreement);
          all.replaceAll(it -> it.sameAs(agreement) ? agreement : it);
        });
  }

  /** Changes the stored one about the same thing, if there is one, atomically. */
  public void update(Agreement like, UnaryOperator<Agreement> how) {
    change(all -> all.replaceAll(it -> it.sameAs(like) ? how.apply(it) : it));
  }

  /** Forgets one, unless it has changed. */
  public void remove(Agreement agreement) {
    change(all -> all.remove(agreement));
  }

  /**
   * Imports decisions from an older release's file. A stored decision stays, unless the file takes
   * a grant back.
   */
  public void importAll(List<Agreement> decisions) {
    change(
        all ->
            decisions.forEach(
                old -> {
                  all.removeIf(
                      it ->
                          it.sameAs(old)
                              && (it.state() == State.ASKED || (it.granted() && !old.granted())));
                  addIfAbsent(all, old);
                }));
  }

  private static void addIfAbsent(List<Agreement> all, Agreement one) {
    if (all.stream().noneMatch(one::sameAs)) {
      all.add(one);
    }
  }

  private void change(Consumer<List<Agreement>> how) {
    Stored before = file().get();
    Stored after =
        file()
            .change(
                now -> {
                  List<Agreement> all = new ArrayList<>(now.agreements());
                  how.accept(all);
                  List<Agreement> closed = all.stream().filter(it -> !it.open()).toList();
                  all.removeAll(closed.subList(0, Math.max(0, closed.size() - MOST_CLOSED)));
                  return new Stored(List.copyOf(all));
                });
    if (!after.equals(before)) {
      listeners.forEach(Runnable::run);
    }
  }

  /** Calls {@code listener} after each change; it must return at once. */
  public ModuleContext.Cancellable onChange(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }
}
