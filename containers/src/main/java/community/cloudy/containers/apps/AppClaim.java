package community.cloudy.containers.apps;

import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.access.AccessStore;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Keeps an app whose first visitor would become its admin closed: its ports on loopback, and its
 * name behind a login. A file of the stack says so, and goes along into backups.
 */
public final class AppClaim {
  static final String FILE = StackFiles.UNCLAIMED;
  private static final String OPEN_PORT = "open the port\n";
  private static final String PROXY_ONLY = "proxy only\n";

  private static final String HOUSEHOLD = "proxy only, for the household\n";

  private AppClaim() {}

  /** Tells whether a stack with these files still waits for its admin. */
  public static boolean isPending(Map<String, byte[]> files) {
    return !state(files).isEmpty();
  }

  private static String state(Map<String, byte[]> files) {
    return new String(files.getOrDefault(FILE, new byte[0]), StandardCharsets.UTF_8);
  }

  /** Returns the files of a closed app; with {@code byDoor} its port stays closed afterwards. */
  static Map<String, byte[]> closed(App app, Map<String, byte[]> files, boolean byDoor) {
    Map<String, byte[]> closed = onLoopback(app, files);
    return state(files).equals(HOUSEHOLD) ? closed : with(closed, byDoor ? PROXY_ONLY : OPEN_PORT);
  }

  /** Returns those of a closed app that the household may open afterwards. */
  static Map<String, byte[]> forHousehold(Map<String, byte[]> files) {
    return with(files, HOUSEHOLD);
  }

  private static Map<String, byte[]> with(Map<String, byte[]> files, String state) {
    Map<String, byte[]> next = new TreeMap<>(files);
    next.put(FILE, state.getBytes(StandardCharsets.UTF_8));
    return next;
  }

  /** Writes the loopback address into the site's port field, so that the app is told that URL. */
  static Map<String, byte[]> onLoopback(App app, Map<String, byte[]> files) {
    try {
      return Installation.behindDoor(app, files);
    } catch (AppException e) {
      // The field must stay a plain number. The stack's runtime closes the port all the same.
      return files;
    }
  }

  /** Returns the files of that app once it has its admin. */
  static Map<String, byte[]> opened(App app, Map<String, byte[]> files) {
    return with(state(files).equals(OPEN_PORT) ? onNetwork(app, files) : files, "");
  }

  /** Takes the loopback address out of the site's port field. */
  static Map<String, byte[]> onNetwork(App app, Map<String, byte[]> files) {
    Map<String, String> ports = new TreeMap<>();
    for (App.Announced site : app.announces()) {
      if (site.isSite()) {
        DotEnv.read(Installation.env(files), site.port())
            .ifPresent(it -> ports.put(site.port(), it.replace(FieldKind.Port.HERE, "")));
      }
    }
    return Form.change(app, files, ports, port -> true);
  }

  /**
   * Makes a stack that has a rule before it has containers. An inherited rule is not widened, and
   * the new one is taken back if no stack comes of it.
   */
  static void createRestricted(Stacks stacks, String stack, AccessRule rule, Runnable create) {
    AccessStore access = stacks.access();
    boolean hadRules = access.get(stack).filter(it -> !it.removed()).isPresent();
    UnaryOperator<AccessRule> narrowed =
        old -> !old.restricts() ? rule : rule.awaitsClaim() ? old : old.and(rule);
    access.created(stack);
    access.change(
        all ->
            all.merge(
                stack,
                StackAccess.of(rule),
                (old, fresh) ->
                    old.map((service, site) -> site.with(narrowed.apply(site.rule())))));
    try {
      create.run();
    } finally {
      if (!stacks.keeps(stack)) {
        lift(access, stack);
        if (!hadRules && !rule.awaitsClaim()) {
          access.removed(stack);
        }
      }
    }
  }

  /** Admits the household to an app that was installed for it, unless an admin has set a rule. */
  static void admitHousehold(
      AccessStore access, String stack, Map<String, byte[]> files, FrontDoor door) {
    if (state(files).equals(HOUSEHOLD)) {
      door.rule(Audience.HOUSEHOLD, List.of())
          .ifPresent(
              rule ->
                  access.change(
                      all ->
                          all.computeIfPresent(
                              stack,
                              (name, old) ->
                                  old.revision() > 0
                                      ? old
                                      : old.map((service, site) -> site.with(rule)))));
    }
  }

  /** Lifts the rule of an app without an admin; one that an admin has set since stays. */
  static void lift(AccessStore access, String stack) {
    access.change(
        all ->
            all.computeIfPresent(
                stack,
                (name, old) ->
                    old.map(
                        (service, site) ->
                            site.rule().awaitsClaim() ? site.with(AccessRule.OPEN, "") : site)));
    access.enforce();
  }
}
