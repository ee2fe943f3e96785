package community.cloudy.agent.api.tenants;

import community.cloudy.agent.api.call.Route;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The one list of what tenants may call beyond their role. A route that is not here is closed to
 * them.
 */
public final class TenantRules {
  /** What must be the tenant's own. */
  enum Subject {
    /** Nothing: the catalogue, or events, which {@link TenantView#events} filters. */
    NONE,
    /** The entries of the answer's list. */
    LIST,
    STACK,
    /** A stack whose name becomes theirs. */
    NEW_STACK,
    CONTAINER,
    BACKUP,
    JOB,
    SITE
  }

  private static final Map<String, Subject> SUBJECTS = new HashMap<>();

  static {
    open(Subject.NONE, "apps app appIcon events");
    open(
        Subject.LIST,
        "stacks installed containers backups backupSchedules jobs GET/v1/modules/web/sites");
    open(
        Subject.STACK,
        "stack stackFiles stackData stackVersions stackLog putStack removeStack upStack downStack");
    open(
        Subject.STACK,
        "restartStack rollbackStack updateApp appLogin appSettings changeAppSettings runAppAction openApp createBackup");
    open(Subject.STACK, "startStackEmpty chooseStackDisposable stackPorts");
    open(
        Subject.NEW_STACK,
        "installApp createStack validateStack checkImport uploadImport importStack");
    open(Subject.CONTAINER, "container containerLogs containerStats containerTop");
    open(
        Subject.BACKUP,
        "backup exportBackup backupFile backupFiles backupFolder backupVersions restoreBackup checkBackup deleteBackup");
    open(Subject.JOB, "job cancelJob");
    open(Subject.SITE, "PUT/v1/modules/web/sites/{site}/access");
  }

  /** These take a Compose file, which the offer must allow. */
  static final Set<String> COMPOSE = Set.of("createStack", "validateStack", "putStack");

  /** These lead to backups that no retention removes. */
  static final Set<String> BACKS_UP =
      Set.of(
          "checkImport",
          "restoreBackup",
          "installApp",
          "createStack",
          "importStack",
          "putStack",
          "rollbackStack",
          "updateApp",
          "changeAppSettings");

  /** The changes that a suspended tenant needs in order to leave with their data. */
  static final Set<String> LEAVING =
      Set.of("createBackup", "deleteBackup", "appLogin", "downStack", "removeStack", "cancelJob");

  private TenantRules() {}

  private static void open(Subject subject, String operations) {
    Stream.of(operations.split(" ")).forEach(it -> SUBJECTS.put(it, subject));
  }

  /** Modules' routes have no id, and go by method and path. */
  static Optional<Subject> subject(Route route) {
    return Optional.ofNullable(
        SUBJECTS.getOrDefault(route.id(), SUBJECTS.get(route.method() + route.path().text())));
  }

  /** Tells whether tenants may call a route for what is theirs. */
  public static boolean opens(Route route) {
    return subject(route).isPresent();
  }
}
