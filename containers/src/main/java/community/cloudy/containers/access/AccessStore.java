package community.cloudy.containers.access;

import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.ClosedFiles;
import community.cloudy.base.state.StateFile;
import community.cloudy.base.state.StateFormat;
import community.cloudy.gossip.discovery.ServiceSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The access rules of this node's stacks, a file each. They outlive a stack, because its volumes
 * and backups may. Thread-safe.
 */
public final class AccessStore {
  private static final StateFormat<StackAccess> FORMAT =
      StateFormat.json(Mappers.LENIENT, StackAccess.class);
  private static final Logger log = LoggerFactory.getLogger(AccessStore.class);
  private static final String ENDING = ".json";
  private static final int MAX_BYTES = 1 << 20;

  private final Path folder;
  private final Supplier<Map<String, Declared>> declared;
  private final Map<String, StackAccess> stacks = new TreeMap<>();
  private final Set<String> unsaved = new TreeSet<>();
  private volatile Runnable enforce = () -> {};
  private volatile Runnable firewall = () -> {};
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();

  /**
   * What a stack is, whether it runs or not.
   *
   * @param services those that have the label {@code cloudy.service.type}, or else the one with a
   *     web port, which gets it once the stack is private
   * @param copy whether it was restored under another name
   * @param tenant the login of the tenant whose it is
   * @param obstacle why its ports cannot be closed
   */
  public record Declared(
      Set<String> services, boolean copy, Optional<String> tenant, Optional<Message> obstacle) {
    /** Makes one of the node's own. */
    public Declared(Set<String> services, boolean copy) {
      this(services, copy, Optional.empty(), Optional.empty());
    }
  }

  /** Hears of changed rules while the store is locked, so it must not block. */
  public interface Listener {
    /** Tells a stack's rules before the change, if it had any, and after it. */
    void changed(String stack, Optional<StackAccess> before, StackAccess now);
  }

  /** Reads the rules in {@code folder}; a file that cannot be read closes its stack's sites. */
  public AccessStore(Path folder, Supplier<Map<String, Declared>> declared) {
    this.folder = folder;
    this.declared = declared;
    if (Files.exists(folder)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + ENDING)) {
        files.forEach(this::read);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    ClosedFiles.damagedIn(folder).forEach(this::read);
  }

  private void read(Path file) {
    String name = String.valueOf(file.getFileName());
    String stack = name.substring(0, name.length() - ENDING.length());
    StackAccess closed = StackAccess.of(AccessRule.CLOSED);
    try {
      stacks.put(stack, new StateFile<>(file, FORMAT, closed, MAX_BYTES).readExisting());
    } catch (IOException e) {
      ClosedFiles.closeUnreadable(file, e);
      stacks.put(stack, closed);
    }
  }

  /** Returns the node's stacks by name. */
  public Map<String, Declared> declared() {
    return declared.get();
  }

  /** Returns the rules by stack; a stack has none until the reverse proxy has seen it. */
  public synchronized Map<String, StackAccess> all() {
    return new TreeMap<>(stacks);
  }

  /** Returns those of one stack. */
  public synchronized Optional<StackAccess> get(String stack) {
    return Optional.ofNullable(stacks.get(stack));
  }

  /** Tells whether a stack has a private site whose port is closed. */
  public synchronized boolean isProxyOnly(String stack) {
    return inUse(stack).stream()
        .flatMap(access -> access.sites().values().stream())
        .anyMatch(StackAccess.Site::proxyOnly);
  }

  /** Returns the id of a service's site; a container outside Compose has an empty service. */
  public static String siteId(String stack, String service) {
    return ServiceSpec.idOf("container", stack + "-" + service);
  }

  /** Tells whether the site with that id asks for a login. */
  public synchronized boolean isPrivateSite(String id) {
    return stacks.entrySet().stream()
        .filter(stack -> stack.getValue().isPrivate())
        .anyMatch(
            stack ->
                stack.getValue().sites().entrySet().stream()
                    .filter(site -> site.getValue().rule().restricts())
                    .anyMatch(site -> siteId(stack.getKey(), site.getKey()).equals(id)));
  }

  /** Tells whether the reverse proxy may still lead a stopped stack's name to that port. */
  public synchronized boolean hasPort(int port) {
    return stacks.values().stream()
        .filter(access -> !access.removed())
        .flatMap(access -> access.sites().values().stream())
        .anyMatch(site -> site.port() == port);
  }

  /**
   * Lets {@code edit} add and replace rules, with no other change in between.
   *
   * @return whether all is on disk. If not, it holds nevertheless, and the next call tries again
   */
  public synchronized boolean change(Consumer<Map<String, StackAccess>> edit) {
    Map<String, StackAccess> next = all();
    edit.accept(next);
    next.forEach(
        (stack, access) -> {
          Optional<StackAccess> before = Optional.ofNullable(stacks.put(stack, access));
          if (!before.equals(Optional.of(access))) {
            unsaved.add(stack);
            listeners.forEach(it -> it.changed(stack, before, access));
          }
        });
    unsaved.removeIf(this::write);
    return unsaved.isEmpty();
  }

  /** Changes the exceptions of a stack that has rules, and returns what {@link #change} does. */
  public boolean changeOpenings(String stack, UnaryOperator<Openings> edit) {
    return change(
        all -> all.computeIfPresent(stack, (any, it) -> it.with(edit.apply(it.openings()))));
  }

  private boolean write(String stack) {
    // A container of somebody else's may have any text as its project.
    if (!stack.matches("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,200}")) {
      return true;
    }
    if (ClosedFiles.has(folder.resolve(stack + ENDING))) {
      // It has an issue of its own, and must not fail the changes of other stacks.
      return true;
    }
    try {
      SafeFile.createFolder(folder);
      StateFile.text(folder.resolve(stack + ENDING), MAX_BYTES)
          .write(get(stack).orElseThrow().json().toString());
      return true;
    } catch (IOException e) {
      log.debug("Access rules not saved yet stack={} reason={}", stack, e.toString());
      return false;
    }
  }

  /** Sets what puts the rules into force; a restore waits for it before any data come back. */
  public void enforceBy(Runnable proxy) {
    enforce = proxy;
  }

  /** Sets what closes the networks of private stacks to other machines; it may block. */
  public void closeNetworksBy(Runnable update) {
    firewall = update;
  }

  /** Waits until a stack's networks are closed, if it is private. */
  public void closeNetworks(String stack) {
    if (get(stack).filter(StackAccess::isPrivate).isPresent()) {
      firewall.run();
    }
  }

  /** Adds what is told when a stack's rules change. */
  public void onChange(Listener listener) {
    listeners.add(listener);
  }

  /** Puts changed rules into force. */
  public void enforce() {
    enforce.run();
  }

  /** Notes a new stack. It inherits the rules of an earlier one whose data may still be there. */
  public void created(String stack) {
    change(
        all -> {
          StackAccess old = all.get(stack);
          if (old != null) {
            all.replaceAll((name, it) -> it.copyOf().equals(stack) ? it.and(old).copyOf("") : it);
            all.put(stack, old.removed() ? StackAccess.of(AccessRule.OPEN) : old.withNewId());
          }
        });
  }

  /** Returns the rules to put into a backup; empty while the reverse proxy has yet to find them. */
  public Optional<StackAccess> forBackup(String stack) {
    return get(stack).filter(StackAccess::decided);
  }

  /** Notes that a stack and its data are gone. */
  public void removed(String stack) {
    change(all -> all.computeIfPresent(stack, (name, old) -> old.removed(true)));
  }

  /**
   * Gives a stack the rules for the data that are about to be restored into it.
   *
   * @param from the stack that the backup was made of
   * @param saved its rules then; empty if the backup has none
   * @throws IOException if they cannot be stored
   */
  public void restoring(String stack, String from, Optional<StackAccess> saved) throws IOException {
    boolean exists = declared().containsKey(stack);
    boolean isStored =
        change(
            all -> {
              if (saved.isPresent()) {
                all.put(stack, restored(stack, saved.get()).removed(false));
              } else if (!stack.equals(from) || !(exists || all.containsKey(stack))) {
                // The reverse proxy looks for the original's rules, and closes the sites if it
                // finds none.
                all.put(
                    stack,
                    inUse(stack).orElseGet(() -> StackAccess.of(AccessRule.OPEN)).copyOf(from));
              } else {
                all.computeIfPresent(stack, (name, old) -> old.removed(false));
              }
              all.computeIfPresent(
                  stack,
                  (name, it) ->
                      it.confinedLike(it).confinedLike(stacks.getOrDefault(it.copyOf(), it)));
            });
    if (!isStored) {
      throw new IOException("its access rules cannot be written to " + folder);
    }
    enforce.run();
  }

  private Optional<StackAccess> inUse(String stack) {
    return get(stack).filter(it -> !it.removed());
  }

  /** Today's rules of the saved stack outrank those in its backup. */
  private StackAccess restored(String stack, StackAccess saved) {
    StackAccess incoming = saved.detached();
    for (Map.Entry<String, StackAccess> one : stacks.entrySet()) {
      if (one.getValue().id().equals(saved.id())) {
        StackAccess original = one.getValue().updatedBy(saved);
        if (one.getKey().equals(stack)) {
          return original;
        }
        incoming = original.detached().withNewId().copyOf(one.getKey());
      }
    }
    Optional<StackAccess> there = inUse(stack);
    return there.isPresent() ? there.get().and(incoming).copyOf(incoming.copyOf()) : incoming;
  }
}
