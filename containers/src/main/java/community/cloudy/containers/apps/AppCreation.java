package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.apps.AppInstaller.Order;
import community.cloudy.containers.stacks.CheckedSaving;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.Stacks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Makes the stack of an app: a new one, or the one that was removed with its data kept.
 *
 * @param claim whether a new stack is closed until it has its admin
 * @param fits refuses an app for which the machine will not do
 */
record AppCreation(
    Stacks stacks, AppChanges changes, boolean claim, Consumer<App> fits, FreePorts ports) {
  void install(
      String stack,
      AppShelf.Offer offer,
      Order order,
      String by,
      List<String> accounts,
      Progress progress) {
    Optional<RemovedApp> removed = removed(stack, offer, order.values());
    Map<String, byte[]> files =
        removed
            .map(
                it ->
                    keptFiles(
                        it,
                        chosen(it, offer, order),
                        order.byDoor() || stacks.access().isProxyOnly(stack)))
            .orElseGet(() -> newFiles(stack, offer, order));
    App app = removed.map(it -> it.installed().app()).orElse(offer.app());
    Set<String> changed =
        removed
            .map(it -> AppChanges.changed(app, it.files(), chosen(it, offer, order)))
            .orElse(Set.of());
    fits.accept(app);
    changes
        .running()
        .ifPresent(
            it ->
                MachineCheck.of(it.engine())
                    .warnings(app)
                    .forEach(warning -> progress.note(warning.toString())));
    Runnable create = () -> create(stack, files, order, by, accounts, progress);
    if (removed.isPresent()) {
      progress.note(Message.of("app-kept-found", stack, app.version()).toString());
      removed.get().bringBack(stacks, stack, create);
    } else {
      create.run();
    }
    if (!stacks.hooks().supplied(stack, stacks.appliedFiles(stack)).isEmpty()) {
      // The gateway of its network, from which the proxy comes, is known only now.
      stacks.apply(stack, by, CheckedSaving.SAME_DATA, progress);
    }
    if (AppClaim.isPending(files)) {
      setUp(stack, app, by, progress);
    }
    try {
      changes.verify(stack, app, changed);
    } catch (StackException e) {
      // It is installed all the same, and must get its nightly backup.
      stacks.hooks().siteProblem(stack, e.message().toString());
      progress.note(e.message().toString());
    }
  }

  private void create(
      String stack,
      Map<String, byte[]> files,
      Order order,
      String by,
      List<String> accounts,
      Progress progress) {
    Runnable create =
        () -> stacks.create(stack, AppChanges.wanted(files, order.allow()), by, progress);
    // A name that is taken is refused, and must keep its rule.
    if (isTaken(stack)) {
      create.run();
      return;
    }
    if (stacks.access().get(stack).filter(StackAccess::isPrivate).isPresent()) {
      progress.note(Message.of("app-kept-rule", stack).toString());
    }
    if (order.audience() != Audience.EVERYBODY) {
      AppClaim.createRestricted(stacks, stack, rule(order, files, accounts), create);
    } else if (AppClaim.isPending(files)) {
      AppClaim.createRestricted(stacks, stack, AccessRule.untilClaimed(accounts), create);
    } else {
      create.run();
    }
  }

  /** Until an app has its admin, it is for the installer alone. */
  private AccessRule rule(Order order, Map<String, byte[]> files, List<String> accounts) {
    return changes
        .door()
        .get()
        .rule(AppClaim.isPending(files) ? Audience.ME : order.audience(), accounts)
        .orElse(AccessRule.CLOSED);
  }

  private boolean isTaken(String stack) {
    return stacks.list().stream().anyMatch(it -> it.name().equals(stack));
  }

  /** New secrets would not open old data. */
  private Optional<RemovedApp> removed(
      String stack, AppShelf.Offer offer, Map<String, String> values) {
    if (isTaken(stack)) {
      return Optional.empty();
    }
    boolean hasVolumes =
        changes.running().filter(it -> RunningApps.hasVolumes(it.engine(), stack)).isPresent();
    Optional<RemovedApp> removed =
        RemovedApp.find(stacks.hooks().removed(), stack, offer)
            .filter(it -> hasVolumes || RemovedApp.holdsData(it.folder()));
    if (hasVolumes
        && removed.isEmpty()
        && !values.keySet().containsAll(offer.app().contract().fixed())) {
      throw new StackException(
          Code.CONFLICT,
          Message.of(
              "app-data-without-secrets",
              stack,
              String.join(", ", new TreeSet<>(offer.app().contract().fixed()))));
    }
    return removed;
  }

  private Map<String, byte[]> newFiles(String stack, AppShelf.Offer offer, Order order) {
    Installation made = Form.fill(offer.folder(), order.values(), ports, changes.random());
    Map<String, byte[]> files =
        changes.files(stack, offer, order.byDoor() ? made.behindDoor() : made, Map.of());
    boolean staysClosed =
        order.byDoor()
            || order.values().values().stream().anyMatch(it -> it.startsWith(FieldKind.Port.HERE));
    Map<String, byte[]> closed = claim ? AppClaim.closed(offer.app(), files, staysClosed) : files;
    return claim && order.audience() == Audience.HOUSEHOLD ? AppClaim.forHousehold(closed) : closed;
  }

  /** A form sends its defaults too, and is the newest version's, which may have more fields. */
  private static Map<String, String> chosen(RemovedApp removed, AppShelf.Offer offer, Order order) {
    Map<String, String> values = new TreeMap<>(order.values());
    for (Field field : offer.app().fields()) {
      values.remove(field.name(), field.fallback().orElse(""));
      if (removed.installed().app().fields().stream()
          .noneMatch(it -> it.name().equals(field.name()))) {
        values.remove(field.name());
      }
    }
    return values;
  }

  private Map<String, byte[]> keptFiles(
      RemovedApp removed, Map<String, String> values, boolean byDoor) {
    App app = removed.installed().app();
    Map<String, byte[]> files =
        Form.change(
            app, removed.files(), values, changes.free(removed.installed(), removed.files()));
    Map<String, byte[]> placed = byDoor ? Installation.behindDoor(app, files) : files;
    return AppClaim.isPending(files) ? AppClaim.closed(app, placed, byDoor) : placed;
  }

  /** Has the app make its admin and opens it; without success it stays closed. */
  private void setUp(String stack, App app, String by, Progress progress) {
    try {
      if (app.contract()
          .setup()
          .flatMap(hook -> changes.running().map(it -> it.run(stack, hook, List.of())))
          .isPresent()) {
        changes.open(stack, by, progress);
        return;
      }
    } catch (StackException e) {
      progress.note(e.message().toString());
    }
    progress.note(Message.of("app-unclaimed", stack, stack).toString());
  }
}
