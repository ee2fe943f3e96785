package community.cloudy.containers.tenants;

import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.state.StateFile;
import community.cloudy.base.state.StateFormat;
import community.cloudy.containers.engine.Engine;
import community.cloudy.settings.Identifiers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The offer, the tenants, and which stacks are theirs. Thread-safe; reading takes no lock. */
public final class Tenancy {

  private static final int MAX_BYTES = 4 << 20;
  private static final int NAMES_EACH = 32;
  private static final int LABEL_LENGTH = 12;

  private final StateFile<Stored> file;
  private volatile Stored stored;
  private volatile Optional<Host> host = Optional.empty();
  private volatile Optional<Message> failure = Optional.empty();

  record Stored(HostingOffer offer, List<Tenant> tenants) {}

  /**
   * What the node adds.
   *
   * @param catalogue returns the catalogue's own files of the app that these files claim to be
   * @param privateImages whether the node logs in to registries
   */
  public record Host(
      Isolation isolation,
      InstantSource clock,
      UnaryOperator<Map<String, byte[]>> catalogue,
      boolean privateImages) {}

  /** Reads {@code file}. A damaged one is refused: tenants' stacks would run as the owner's. */
  public Tenancy(Path file) {
    this.file = fileAt(file);
    try {
      stored = this.file.read();
    } catch (IOException e) {
      throw new TenantException(Code.STORAGE, Message.of("not-read", file, e));
    }
  }

  private static StateFile<Stored> fileAt(Path file) {
    return new StateFile<>(
        file,
        StateFormat.indentedJson(Mappers.NON_NULL, Stored.class),
        new Stored(HostingOffer.OFF, List.of()),
        MAX_BYTES);
  }

  /** Tells whether {@code file} can be used, and closes it if not. */
  public static boolean checkOrClose(Path file) {
    return fileAt(file).readOrClose(it -> it).isPresent();
  }

  /** Sets what the node adds; until then no tenant's stack starts. */
  public void hostBy(Host node) {
    host = Optional.of(node);
  }

  /** Returns what the node adds. */
  public Host host() {
    return host.orElseThrow(() -> new TenantException(Code.UNAVAILABLE, Message.of("hosting-off")));
  }

  /** Returns the day by which notices are measured. */
  public LocalDate today() {
    return LocalDate.ofInstant(host().clock().instant(), ZoneId.systemDefault());
  }

  /** Returns what is offered. */
  public HostingOffer offer() {
    return stored.offer();
  }

  /** Changes it; refuses a total that is less than tenants have, or than one would get. */
  public synchronized void offer(HostingOffer offer) {
    if (offer.total().places(offer.each()) == 0) {
      throw new TenantException(Code.INVALID, Message.of("hosting-share-too-large"));
    }
    save(new Stored(offer, stored.tenants()));
  }

  /** Returns all tenants, also removed ones. */
  public List<Tenant> all() {
    return stored.tenants();
  }

  /** Returns those who have a disk. */
  public List<Tenant> present() {
    return present(stored);
  }

  private static List<Tenant> present(Stored state) {
    return state.tenants().stream().filter(it -> it.state() != Tenant.State.REMOVED).toList();
  }

  /** Returns the tenant with that login. */
  public Optional<Tenant> find(String login) {
    return all().stream().filter(it -> it.login().equals(login)).findFirst();
  }

  /** Returns the same, or refuses. */
  public Tenant get(String login) {
    return find(login)
        .orElseThrow(
            () -> new TenantException(Code.NOT_FOUND, Message.of("tenant-unknown", login)));
  }

  /** Returns whose a stack is; empty for the node's own. */
  public Optional<Tenant> owner(String stack) {
    return all().stream().filter(it -> it.stacks().containsKey(stack)).findFirst();
  }

  /** Refuses what only the node's own stacks may have. */
  public void requireOwn(String stack) {
    if (owner(stack).isPresent()) {
      throw new TenantException(Code.FORBIDDEN, Message.of("tenant-stack", stack));
    }
  }

  /**
   * Refuses a new stack under somebody else's name: it would be theirs. {@code by} is a login in
   * visible ASCII.
   */
  public void requireCreator(String stack, String by) {
    if (owner(stack).filter(it -> it.login().replaceAll("[^!-~]", "_").equals(by)).isEmpty()) {
      requireOwn(stack);
    }
  }

  /** Returns the part of the offer that no tenant has. */
  public Quota free() {
    return free(stored);
  }

  private static Quota free(Stored state) {
    Quota left = state.offer().total();
    for (Tenant tenant : present(state)) {
      left = left.minus(tenant.quota());
    }
    return left;
  }

  /** Returns a tenant; a new one gets a disk, and a prefix that no name in {@code taken} has. */
  public synchronized Tenant enrol(String login, Set<String> taken) {
    if (find(login).isEmpty()) {
      if (!offer().open()) {
        throw new TenantException(Code.CONFLICT, Message.of("hosting-off"));
      } else if (free().places(offer().each()) == 0) {
        throw new TenantException(Code.FULL, Message.of("hosting-full"));
      }
      int number = unusedNumber();
      host().isolation().mount(number, offer().each().disk());
      put(
          new Tenant(
              number,
              login,
              prefix(login, taken),
              offer().each(),
              Tenant.State.ACTIVE,
              "",
              "",
              Map.of()));
    }
    return get(login);
  }

  /**
   * A node that was restored from an older backup may have disks of tenants that it has forgotten.
   */
  private int unusedNumber() {
    int number = all().stream().mapToInt(Tenant::number).max().orElse(0) + 1;
    while (Files.exists(host().isolation().disk(number))) {
      number++;
    }
    return number;
  }

  private String prefix(String login, Set<String> taken) {
    Set<String> used =
        Stream.concat(taken.stream(), all().stream().map(Tenant::prefix))
            .map(it -> it.split("[^a-z0-9]", 2)[0])
            .collect(Collectors.toSet());
    String letters = Identifiers.of(login, LABEL_LENGTH).replace("-", "");
    String base = letters.isEmpty() ? "user" : letters;
    String label = base;
    for (int i = 2; used.contains(label); i++) {
      label = base + i;
    }
    return label + "-";
  }

  /** Makes a name a tenant's, unless the node has used it: that is in {@code taken}. */
  public synchronized void claim(String login, String name, Set<String> taken) {
    Tenant tenant = get(login);
    if (tenant.stacks().containsKey(name)) {
      return;
    }
    int slot = all().stream().mapToInt(it -> it.stacks().size()).sum();
    if (!name.startsWith(tenant.prefix())
        || !name.matches("(?!.*--)[a-z0-9-]{1,39}[a-z0-9]")
        || taken.contains(name)) {
      throw new TenantException(Code.INVALID, Message.of("tenant-name", tenant.prefix()));
    } else if (tenant.stacks().size() >= NAMES_EACH || slot >= TenantPolicy.SLOTS) {
      throw new TenantException(
          Code.FULL,
          Message.of(
              "tenant-names-used", String.join(", ", new TreeSet<>(tenant.stacks().keySet()))));
    }
    put(tenant.withStack(name, slot));
  }

  /** Mounts a tenant's disk, unless it was deleted meanwhile: that would make a new one. */
  public synchronized void mount(String login) {
    Tenant tenant = get(login);
    if (tenant.state() != Tenant.State.REMOVED) {
      host().isolation().mount(tenant.number(), tenant.quota().disk());
    }
  }

  /** Deletes a tenant's disk, and frees their quota. */
  public synchronized void remove(String login) {
    host().isolation().remove(get(login).number());
    change(login, it -> it.with(it.quota(), Tenant.State.REMOVED, "", it.note()));
  }

  /** Gives a tenant's stacks, backups, disk and terms to a login that never had a place here. */
  public synchronized void handOver(String login, String to) {
    if (find(to).isPresent()) {
      throw new TenantException(Code.CONFLICT, Message.of("tenant-has-place", to));
    }
    put(get(login).handedTo(to));
  }

  /** Returns what limits the images that are pulled for a tenant. */
  public TenantImages images(Engine engine, Tenant tenant) {
    return new TenantImages(
        engine,
        file.path().resolveSibling("tenants.images"),
        tenant.number(),
        tenant.quota().imageLimit());
  }

  /** Tells whether a stack's tenant is suspended or past their notice, and still has their disk. */
  public boolean isSuspended(String stack) {
    return owner(stack)
        .filter(it -> it.state() != Tenant.State.REMOVED)
        .flatMap(it -> it.hold(today()))
        .isPresent();
  }

  /** Changes a tenant; refuses to promise more than is offered in all. */
  public synchronized void change(String login, UnaryOperator<Tenant> change) {
    put(change.apply(get(login)));
  }

  private void put(Tenant tenant) {
    save(
        new Stored(
            offer(),
            Stream.concat(
                    all().stream().filter(it -> it.number() != tenant.number()), Stream.of(tenant))
                .sorted(Comparator.comparing(Tenant::number))
                .toList()));
  }

  private void save(Stored next) {
    Quota left = free(next);
    if (left.memory() < 0 || left.millicpus() < 0 || left.disk() < 0) {
      throw new TenantException(Code.FULL, Message.of("hosting-overcommitted"));
    }
    try {
      file.write(next);
    } catch (IOException e) {
      throw new TenantException(
          Code.STORAGE, Message.of("part-file-failed", Message.of("action-write"), file.path(), e));
    }
    stored = next;
  }

  /** Tells whether the node has an open offer, or has ever had a tenant. */
  public boolean hosts() {
    return offer().open() || !all().isEmpty();
  }

  /** Returns when the offer, a tenant or their names last changed; empty if they never have. */
  public Optional<Instant> changed() {
    return Optional.of(file.path().toFile().lastModified())
        .filter(it -> it > 0)
        .map(Instant::ofEpochMilli);
  }

  /** Returns why the isolation failed at its last check. */
  public Optional<Message> failure() {
    return failure;
  }

  /** Records the result of such a check. */
  public void failure(Optional<Message> found) {
    failure = found;
  }

  /** Returns why a stack must not run because of its owner. */
  public Optional<Message> hold(String stack) {
    return owner(stack)
        .flatMap(
            it -> it.hold(today()).or(() -> failure.map(any -> Message.of("tenant-not-isolated"))));
  }

  /**
   * Returns the folder of a tenant's stack's volumes. It is named like that of moved volumes, which
   * they are treated as.
   */
  public Optional<Path> volumes(String stack) {
    return owner(stack)
        .map(
            it ->
                host().isolation().disk(it.number()).resolve("cloudy-data").resolve(stack + ".0"));
  }
}
