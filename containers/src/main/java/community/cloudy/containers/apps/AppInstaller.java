package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.CheckedSaving;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Makes stacks of apps, and updates those that were. May be used from any thread; blocks. */
public final class AppInstaller {
  private static final int MOST_INSTANCES = 99;

  private final AppShelf shelf;
  private final Stacks stacks;
  private final ObjLongConsumer<String> room;
  private final Supplier<FrontDoor> door;
  private final AppChanges changes;
  private final AppUpgrades upgrades;

  private volatile BiConsumer<String, AppShelf.Offer> unwell = (stack, offer) -> {};

  /**
   * Installs apps of {@code shelf}, and asks the running apps whether a change has worked.
   *
   * @param room refuses an action, by its name, where there is no room for that many bytes
   * @param random makes secrets, so it must not be guessable
   */
  public AppInstaller(
      AppShelf shelf,
      Stacks stacks,
      ObjLongConsumer<String> room,
      RandomGenerator random,
      RunningApps running) {
    this(shelf, stacks, room, new AppChanges(stacks, running.door(), random, Optional.of(running)));
    stacks
        .hooks()
        .verifyResumedBy(
            (stack, files) ->
                App.among(files.content()).ifPresent(app -> changes.checkVersion(stack, app)));
  }

  private AppInstaller(
      AppShelf shelf, Stacks stacks, ObjLongConsumer<String> room, AppChanges changes) {
    this.changes = changes;
    this.door = changes.door();
    this.shelf = shelf;
    this.stacks = stacks;
    this.room = room;
    upgrades = new AppUpgrades(changes, shelf);
  }

  /** Returns what runs the data of {@code app} with {@code template}. */
  public AppImport importing(String stack, ImportedApp app, AppShelf.Offer template) {
    return new AppImport(changes, upgrades, stack, app, template);
  }

  /** Returns what looks after updates of several steps. */
  public AppUpgrades upgrades() {
    return upgrades;
  }

  /**
   * What a stack is of, and what its catalogue has by now.
   *
   * @param newest there only if it is another version
   */
  public record Standing(InstalledApp installed, Optional<Newest> newest) {}

  /**
   * Another version of an app that a stack could become.
   *
   * @param lacking fields for which the stack has no value
   * @param edited files that a person changed, and an update would replace
   */
  public record Newest(AppShelf.Offer offer, List<String> lacking, List<String> edited) {
    /** Copies the lists. */
    public Newest {
      lacking = List.copyOf(lacking);
      edited = List.copyOf(edited);
    }
  }

  /**
   * What is to be installed.
   *
   * @param name the stack's; one of the app's own if there is none
   * @param values what was filled in, by field
   * @param byDoor whether people reach it by the node's front door alone
   * @param allow what an admin allows the stack in the same step
   * @param audience who may open its sites; a private app is always reached by the door alone
   */
  public record Order(
      String catalogue,
      AppId id,
      Optional<String> name,
      Map<String, String> values,
      boolean byDoor,
      List<Grant> allow,
      Audience audience) {

    /** Copies the collections. */
    public Order {
      byDoor = byDoor || audience != Audience.EVERYBODY;
      values = Map.copyOf(values);
      allow = List.copyOf(allow);
    }
  }

  /**
   * Installs an app as a stack, and returns its name. If the stack was removed with its data kept,
   * it comes back as it was.
   *
   * @param accounts the installer's, who may open an app that has no admin yet
   */
  public String install(Order order, String by, List<String> accounts, Progress progress) {
    AppShelf.Offer offer = shelf.get(order.catalogue(), order.id());
    String stack = name(offer.app(), order.name());
    if (order.audience() != Audience.EVERYBODY && !hasSite(offer.app())) {
      throw new StackException(Code.CONFLICT, Message.of("app-has-no-site", order.id()));
    } else if (order.byDoor() && !opensByDoor(offer.app())) {
      throw new StackException(
          Code.CONFLICT,
          order.audience() == Audience.EVERYBODY || needsHttps(offer.app())
              ? Message.of("front-door-has-no-names-yet", order.id())
              : Message.of("private-needs-proxy", order.id()));
    }
    if (needsHttps(offer.app()) && !door.get().isOpen()) {
      progress.note(Message.of("app-needs-https").toString());
    }
    try (FreePorts ports = FreePorts.beside(stacks)) {
      new AppCreation(
              stacks,
              changes,
              shelf.needsClaim(offer),
              app -> checkMachine(Message.of("action-install", order.id()), app, true),
              ports)
          .install(stack, offer, order, by, accounts, progress);
    }
    return stack;
  }

  /** Returns whom an app is for unless its owner says so. One without ports needs no login. */
  public Audience usualAudience(String catalogue, AppId id) {
    App app = shelf.get(catalogue, id).app();
    boolean hasPorts = app.fields().stream().anyMatch(it -> it.kind() instanceof FieldKind.Port);
    return hasPorts || !app.announces().isEmpty() ? Audience.HOUSEHOLD : Audience.EVERYBODY;
  }

  private static boolean hasSite(App app) {
    return app.announces().stream().anyMatch(App.Announced::isSite);
  }

  private boolean opensByDoor(App app) {
    return door.get().isOpen() || (door.get().servesHome() && !needsHttps(app));
  }

  private static boolean needsHttps(App app) {
    return app.contract().needs().contains(Need.HTTPS);
  }

  /** Returns what a person should know before installing an app on this machine. */
  public List<Message> warnings(AppShelf.Offer offer) {
    App app = offer.app();
    List<Message> warnings = new ArrayList<>();
    try {
      changes
          .running()
          .ifPresent(it -> warnings.addAll(MachineCheck.of(it.engine()).warnings(app)));
      checkMachine(Message.of("action-install", app.id()), app, true);
    } catch (RefusedException e) {
      warnings.add(0, e.message());
    }
    if (needsHttps(app) && !door.get().isOpen()) {
      warnings.add(Message.of("app-needs-https"));
    }
    if (shelf.needsClaim(offer) && app.contract().setup().isEmpty()) {
      warnings.add(Message.of("app-starts-closed"));
    }
    return warnings;
  }

  /** Returns the name of the stack that {@link #install} would make now. */
  public String name(Order order) {
    return name(shelf.get(order.catalogue(), order.id()).app(), order.name());
  }

  private String name(App app, Optional<String> wanted) {
    List<String> taken = stacks.list().stream().map(stack -> stack.name()).toList();
    String id = app.id().value();
    boolean isThere = taken.contains(id) && wanted.flatMap(stacks.tenancy()::owner).isEmpty();
    if (isThere && !app.multiInstance()) {
      throw new StackException(Code.EXISTS, Message.of("app-can-be-here-once", id));
    }
    if (wanted.isPresent()) {
      return wanted.get();
    }
    String name = id;
    for (int i = 2; taken.contains(name) && i <= MOST_INSTANCES; i++) {
      name = id.substring(0, Math.min(id.length(), 37)) + "-" + i;
    }
    return name;
  }

  private void checkMachine(Message action, App app, boolean isNew) {
    String machine = architecture();
    if (!app.architectures().contains(machine)) {
      throw new StackException(
          Code.CONFLICT,
          Message.of(
              "images-for-another-machine",
              action,
              String.join(", ", app.architectures()),
              machine));
    }
    changes.running().ifPresent(it -> MachineCheck.of(it.engine()).check(app, isNew));
    room.accept(action.toString(), app.disk());
  }

  /** Returns this machine's memory in bytes. */
  public static long memory() {
    return MachineCheck.memory("MemTotal:");
  }

  /** Returns this machine's architecture as Debian names it. */
  public static String architecture() {
    String name = System.getProperty("os.arch", "");
    return switch (name) {
      case "x86_64" -> "amd64";
      case "aarch64" -> "arm64";
      case "arm" -> "armhf";
      case "x86", "i686" -> "i386";
      default -> name;
    };
  }

  /**
   * Tells what app a stack is; none if it is of none. One that an earlier Cloudy installed is taken
   * for one of those that come with Cloudy, if there is one of that name.
   */
  public Optional<Standing> standing(Stack stack) {
    try {
      return stack.managed() ? standing(stack.name()) : Optional.empty();
    } catch (StackException e) {
      // It was removed since it was listed, or is listed with its unreadable file.
      if (e.reason() == RefusedException.Code.NOT_FOUND
          || e.reason() == RefusedException.Code.STORAGE) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private Optional<Standing> standing(String stack) {
    Map<String, byte[]> applied = stacks.appliedFiles(stack).content();
    return InstalledApp.among(applied).flatMap(installed -> standing(stack, installed, applied));
  }

  private Optional<Standing> standing(
      String stack, InstalledApp installed, Map<String, byte[]> applied) {
    Optional<AppShelf.Offer> offer =
        shelf
            .find(installed.catalogue(), installed.app().id())
            .map(it -> changes.offer(installed, applied, it));
    return installed.hashes().isEmpty() && offer.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Standing(
                installed,
                offer
                    .filter(it -> isNews(it, installed))
                    .map(it -> newest(it, installed, changes.present(stack, it)))));
  }

  /** A catalogue never goes back, but the bundled apps do when their signed one expires. */
  private static boolean isNews(AppShelf.Offer offer, InstalledApp installed) {
    return offer.catalogue().equals(AppShelf.SHIPPED)
        ? VersionOrder.isOlder(installed.app().version(), offer.app().version())
        : !offer.app().version().equals(installed.app().version());
  }

  private static Newest newest(
      AppShelf.Offer offer, InstalledApp installed, Map<String, byte[]> now) {
    return new Newest(
        offer, InstalledApp.lacking(offer.app(), now), installed.edited(offer.folder(), now));
  }

  /**
   * Makes a stack of an app one of the version that the app's catalogue has by now, with the values
   * and secrets that the stack has; returns that version. The version before comes back if it does
   * not become well. Without a newer version it applies the values.
   *
   * @param values by field, of new ones, or in place of those that it has
   * @param force whether files that a person changed are replaced, too
   * @param allow what an admin allows the stack in the same step
   * @param by who does
   * @param savings for each upgrade step, saves the data before anything changes, and puts them
   *     back if it fails
   */
  public String update(
      String stack,
      Map<String, String> values,
      boolean force,
      List<Grant> allow,
      String by,
      Supplier<Saving> savings,
      Progress progress) {
    Map<String, byte[]> applied = stacks.appliedFiles(stack).content();
    InstalledApp installed = AppChanges.installed(stack, applied);
    AppShelf.Offer template = shelf.get(installed.catalogue(), installed.app().id());
    AppShelf.Offer offer = changes.offer(installed, applied, template);
    // A patch that is offered may be broken, and followed by a good one.
    boolean takesPatches = !isNews(offer, installed) || AppPatches.isPatched(offer.app().version());
    if (takesPatches && values.isEmpty() && !force) {
      changes.patches().find(installed.images(applied).values());
      offer = changes.offer(installed, applied, template);
    }
    AppChanges.Request request =
        new AppChanges.Request(stack, values, force, allow, by, savings, progress);
    if (!isNews(offer, installed)) {
      String version = installed.app().version();
      if (values.isEmpty()
          && !force
          && stacks.hooks().supplied(stack, stacks.appliedFiles(stack)).isEmpty()) {
        throw AppChanges.refusal(stack, Message.of("app-up-to-date", version, offer.catalogue()));
      }
      changes.configure(request);
      return version;
    }
    checkMachine(Message.of("action-update", stack), offer.app(), false);
    try {
      upgrades.update(request, offer);
    } catch (StackException e) {
      if (e.isUnwell()) {
        unwell.accept(stack, offer);
      }
      throw e;
    }
    return offer.app().version();
  }

  /** Asks the registries for patch releases of all apps, each about once a day. */
  public void findPatches(Instant now) {
    for (String stack : stacks.names()) {
      try {
        changes.patches().findIfDue(changes.images(stack).values(), now);
      } catch (StackException e) {
        // It is being removed, or its own check reports its damaged file.
      }
    }
  }

  /** Applies other answers to an installed app, which stays at its version. */
  public void configure(
      String stack,
      Map<String, String> values,
      List<Grant> allow,
      String by,
      Saving saving,
      Progress progress) {
    changes.configure(
        new AppChanges.Request(stack, values, false, allow, by, () -> saving, progress));
  }

  /** Names who hears of each stack whose update did not become well, and was taken back. */
  public void onUnwell(BiConsumer<String, AppShelf.Offer> listener) {
    unwell = listener;
  }

  /**
   * Closes the ports of an installed app's web sites to the network, so that people come by the
   * front door alone.
   *
   * @param by who does
   */
  public void closePorts(String stack, String by, Saving saving, Progress progress) {
    StackFiles files = stacks.files(stack);
    App app = app(stack);
    if (!opensByDoor(app)) {
      throw AppChanges.refusal(stack, Message.of("front-door-names-closed"));
    }
    Map<String, byte[]> behind = Installation.behindDoor(app, files.content());
    Map<String, byte[]> closed =
        AppClaim.isPending(behind) ? AppClaim.closed(app, behind, true) : behind;
    stacks.update(
        stack,
        AppChanges.wanted(closed, List.of()),
        Optional.of(files.hash()),
        by,
        CheckedSaving.sameImages(saving),
        progress);
    if (changes.running().filter(it -> it.hasOpenPort(stack)).isPresent()) {
      throw new StackException(Code.CONFLICT, Message.of("app-port-edited", stack));
    }
  }

  /** Undoes {@link #closePorts}. An app stays closed while it is private or has no admin yet. */
  public void openPorts(String stack, String by, Saving saving, Progress progress) {
    StackFiles files = stacks.files(stack);
    if (stacks.access().isProxyOnly(stack) && !AppClaim.isPending(files.content())) {
      return;
    }
    Map<String, byte[]> open =
        AppClaim.isPending(files.content())
            ? AppClaim.closed(app(stack), files.content(), false)
            : AppClaim.onNetwork(app(stack), files.content());
    stacks.update(
        stack,
        AppChanges.wanted(open, List.of()),
        Optional.of(files.hash()),
        by,
        CheckedSaving.sameImages(saving),
        progress);
  }

  /** Opens an app that was closed until it had its admin. */
  public void open(String stack, String by, Progress progress) {
    changes.open(stack, by, progress);
  }

  /** Returns the app of a stack; refuses a stack that is of none. */
  public App app(String stack) {
    return changes.installed(stack).app();
  }
}
