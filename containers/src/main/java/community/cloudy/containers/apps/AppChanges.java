package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Availability;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.stacks.CheckedSaving;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stacks.Wanted;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Changes installed apps: to other answers, and step by step to another version. Blocks. */
record AppChanges(
    Stacks stacks,
    Supplier<FrontDoor> door,
    RandomGenerator random,
    Optional<RunningApps> running,
    AppPatches patches) {
  AppChanges(
      Stacks stacks,
      Supplier<FrontDoor> door,
      RandomGenerator random,
      Optional<RunningApps> running) {
    this(
        stacks,
        door,
        random,
        running,
        new AppPatches(
            image ->
                running
                    .map(it -> it.engine().images().availabilityHere(image))
                    .orElse(Availability.UNKNOWN)));
  }

  /**
   * What is asked for.
   *
   * @param force whether files that a person changed are replaced
   * @param savings gives a new one for each step
   */
  record Request(
      String stack,
      Map<String, String> values,
      boolean force,
      List<Grant> allow,
      String by,
      Supplier<Saving> savings,
      Progress progress) {}

  InstalledApp installed(String stack) {
    return installed(stack, stacks.appliedFiles(stack).content());
  }

  static InstalledApp installed(String stack, Map<String, byte[]> applied) {
    return InstalledApp.among(applied)
        .orElseThrow(() -> refusal(stack, Message.of("not-installed-as-app")));
  }

  /** Returns what a stack with these applied files can become of its catalogue's template. */
  AppShelf.Offer offer(
      InstalledApp installed, Map<String, byte[]> applied, AppShelf.Offer template) {
    String version = installed.app().version();
    try {
      return patches.concerns(template, version)
          ? patches.offer(template, version, installed.images(applied))
          : template;
    } catch (PolicyException e) {
      // The update names what is wrong with its Compose file; the list of stacks must not fail.
      return template;
    }
  }

  /** Returns the images of a stack that is an app, by service. */
  Map<String, String> images(String stack) {
    Map<String, byte[]> files = stacks.appliedFiles(stack).content();
    return InstalledApp.among(files).map(it -> it.images(files)).orElse(Map.of());
  }

  /** Returns a stack's files for a filled-in app. */
  Map<String, byte[]> files(
      String stack, AppShelf.Offer offer, Installation filled, Map<String, byte[]> before) {
    Installation made =
        offer
            .app()
            .openid()
            .map(it -> it.fill(filled, door.get().keepLogin(stack, it.issuerIn(before)), before))
            .orElse(filled);
    Map<String, byte[]> files = new TreeMap<>(made.content(before));
    files.put(InstalledApp.FILE, InstalledApp.origin(offer));
    return files;
  }

  /** Applies other answers; all else in the stack's files stays. */
  void configure(Request request) {
    StackFiles now = stacks.files(request.stack());
    InstalledApp installed = installed(request.stack());
    App app = installed.app();
    Set<String> changed = changed(app, now.content(), request.values());
    Map<String, byte[]> files =
        Form.change(app, now.content(), request.values(), free(installed, now.content()));
    if (!stacks.get(request.stack()).up() && applying(app, changed).findAny().isPresent()) {
      throw new StackException(Code.CONFLICT, Message.of("app-not-running", request.stack()));
    }
    apply(
        request,
        app,
        now,
        files,
        new CheckedSaving(
            request.savings().get(),
            true,
            backup -> {},
            () -> verify(request.stack(), app, changed)));
  }

  /** Opens an app that was closed until it had its admin. */
  void open(String stack, String by, Progress progress) {
    StackFiles files = stacks.files(stack);
    App app = installed(stack).app();
    AppClaim.admitHousehold(stacks.access(), stack, files.content(), door.get());
    AppClaim.lift(stacks.access(), stack);
    if (AppClaim.isPending(files.content())) {
      stacks.update(
          stack,
          wanted(AppClaim.opened(app, files.content()), List.of()),
          Optional.of(files.hash()),
          by,
          CheckedSaving.SAME_DATA,
          progress);
    }
  }

  /** Returns the versions that a stack has to run before {@code offer}. */
  List<AppShelf.Offer> stepsBefore(String stack, AppShelf.Offer offer) {
    List<AppContract.Step> steps =
        steps(
            installed(stack).app().version(),
            running.flatMap(it -> it.version(stack, offer.app())),
            offer.app());
    if (!steps.isEmpty() && !stacks.get(stack).up()) {
      // A step migrates the data only by running.
      throw new StackException(Code.CONFLICT, Message.of("app-not-running", stack));
    }
    return steps.stream().map(offer::at).toList();
  }

  /**
   * A program that was upgraded by hand skips the images that it is beyond, but no other migration.
   */
  static List<AppContract.Step> steps(String installed, Optional<String> reported, App newest) {
    return newest.contract().upgrades().stream()
        .filter(step -> VersionOrder.isOlder(installed, step.version()))
        .filter(
            step ->
                step.compose().isPresent()
                    || reported.map(it -> VersionOrder.isOlder(it, step.version())).orElse(true))
        .toList();
  }

  /** Pulls the images of a later {@link #step}, and throws what that would be refused for. */
  void fetch(Request request, AppShelf.Offer offer) {
    Wanted wanted =
        wanted(refilled(request, offer, present(request.stack(), offer)), request.allow());
    stacks.pinnedImages().fetch(request.stack(), wanted, request.by(), request.progress());
  }

  /** Updates to {@code offer}; {@code saved} hears the backup's id before anything changes. */
  void step(Request request, AppShelf.Offer offer, Consumer<Optional<String>> saved) {
    String stack = request.stack();
    App app = offer.app();
    // First, so that what is changed meanwhile is found out.
    StackFiles before = stacks.files(stack);
    Map<String, byte[]> now = present(stack, offer);
    Map<String, byte[]> files = refilled(request, offer, now);
    Set<String> changed = changed(app, now, request.values());
    Runnable check =
        () -> {
          checkVersion(stack, app);
          verify(stack, app, changed);
        };
    apply(
        request,
        app,
        before,
        files,
        new CheckedSaving(request.savings().get(), false, saved, check));
  }

  private Map<String, byte[]> refilled(
      Request request, AppShelf.Offer offer, Map<String, byte[]> now) {
    String stack = request.stack();
    App app = offer.app();
    InstalledApp installed = installed(stack);
    if (VersionOrder.isOlder(app.version(), installed.app().version())
        && !installed.app().contract().equals(AppContract.NONE)) {
      throw new StackException(
          Code.CONFLICT,
          Message.of("app-downgrade", stack, installed.app().version(), app.version()));
    }
    // The update itself compares the files that the app may write.
    List<String> edited =
        installed.edited(offer.folder(), now).stream()
            .filter(stacks.storage().writableFiles(stack).negate())
            .toList();
    refuseEdited(stack, edited, now, request.force());
    Installation filled =
        Form.refill(offer.folder(), now, request.values(), free(installed, now), random);
    return files(stack, offer, filled, now);
  }

  /**
   * Returns what is in a stack's folder of which an update to {@code offer} takes account. A file
   * that another template left there, as after a rollback, is nobody's edit.
   */
  Map<String, byte[]> present(String stack, AppShelf.Offer offer) {
    Map<String, byte[]> offered = offer.folder().files();
    Set<String> applied = stacks.appliedFiles(stack).content().keySet();
    Map<String, byte[]> files = new TreeMap<>(stacks.files(stack, offered.keySet()).content());
    files
        .entrySet()
        .removeIf(
            file ->
                !applied.contains(file.getKey())
                    && !Arrays.equals(file.getValue(), offered.get(file.getKey()))
                    && cameWithTemplate(stack, file.getKey(), AppFolder.hash(file.getValue())));
    return files;
  }

  private boolean cameWithTemplate(String stack, String file, String hash) {
    return stacks
        .hooks()
        .versions(stack)
        .flatMap(it -> InstalledApp.among(it.content()).stream())
        .anyMatch(it -> hash.equals(it.hashes().get(file)));
  }

  /** Throws if the program that runs is older than its template says. */
  void checkVersion(String stack, App app) {
    running.ifPresent(
        it ->
            app.contract()
                .versionCheck()
                .ifPresent(
                    check -> checkVersion(stack, it.version(stack, check), check.atLeast())));
  }

  private static void checkVersion(String stack, String reported, String expected) {
    if (VersionOrder.isOlder(reported, expected)) {
      throw new StackException(
          Code.FAILED, Message.of("app-version-wrong", stack, reported, expected));
    }
  }

  private void apply(
      Request request, App app, StackFiles before, Map<String, byte[]> files, Saving saving) {
    // A port field that gets another number loses its loopback address.
    boolean isClosed =
        AppClaim.isPending(before.content()) || stacks.access().isProxyOnly(request.stack());
    Map<String, byte[]> next = isClosed ? AppClaim.onLoopback(app, files) : files;
    stacks.update(
        request.stack(),
        wanted(next, request.allow()).forced(request.force()),
        Optional.of(before.hash()),
        request.by(),
        saving,
        request.progress());
  }

  static Wanted wanted(Map<String, byte[]> files, List<Grant> allow) {
    return new Wanted(new StackFiles(new TreeMap<>(files)), Map.of(), allow);
  }

  /** Throws unless a visitor gets the app; then has the changed fields take effect. */
  void verify(String stack, App app, Set<String> changed) {
    running.ifPresent(
        it -> {
          it.awaitVisit(stack, app);
          stacks.hooks().siteProblem(stack, "");
          applying(app, changed).forEach(action -> it.run(stack, action.hook(), List.of()));
        });
  }

  private static Stream<AppContract.Action> applying(App app, Set<String> changed) {
    return app.contract().actions().stream()
        .filter(it -> !Collections.disjoint(it.applies(), changed));
  }

  /** Returns the fields that get another value, and refuses that for fixed ones. */
  static Set<String> changed(App app, Map<String, byte[]> files, Map<String, String> values) {
    Set<String> changed = new TreeSet<>();
    for (Field field : app.fields()) {
      String given = values.get(field.name());
      Optional<String> before = field.readable(files);
      if (given != null
          && !(given.isEmpty() && field.isSecret())
          && !before.equals(Optional.of(given))) {
        if (before.isPresent() && app.contract().fixed().contains(field.name())) {
          throw new StackException(Code.CONFLICT, Message.of("app-field-fixed", field.name()));
        }
        changed.add(field.name());
      }
    }
    return changed;
  }

  IntPredicate free(InstalledApp installed, Map<String, byte[]> files) {
    Set<Integer> own = installed.ports(files);
    return port -> own.contains(port) || FreePorts.beside(stacks).isAvailable(port);
  }

  /** What a person wrote is replaced only if somebody says so and a version keeps it. */
  private void refuseEdited(
      String stack, List<String> edited, Map<String, byte[]> now, boolean force) {
    Map<String, byte[]> applied = stacks.appliedFiles(stack).content();
    String names = String.join(", ", edited);
    if (!edited.stream().allMatch(name -> Arrays.equals(now.get(name), applied.get(name)))) {
      throw refusal(stack, Message.of("app-edit-not-applied", names));
    }
    if (!edited.isEmpty() && !force) {
      throw refusal(stack, Message.of("app-edited-by-hand", names));
    }
  }

  static StackException refusal(String stack, Message reason) {
    return new StackException(Code.CONFLICT, Message.of("not-updated", stack, reason));
  }
}
