package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.tenants.Tenancy;
import community.cloudy.containers.tenants.Tenant;
import community.cloudy.settings.Identifiers;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides as whose stack a backup may run. The node's list of tenants is not enough for that: after
 * a disaster it is older than the backups, or gone.
 *
 * @param keeps tells whether the node has a stack of that name
 */
public record Ownership(Tenancy tenancy, Predicate<String> keeps) {
  // What tenants' stacks had when manifests did not name tenants; later changes do not apply.
  private static final String VOLUME = ".*/cloudy-tenants/[0-9]+/cloudy-data/.+";
  private static final String NAME = "[a-z0-9]+-.+";
  private static final int FIRST_PORT = 26_000;
  private static final int LAST_PORT = 31_999;

  public Ownership(Stacks stacks) {
    this(stacks.tenancy(), stacks::keeps);
  }

  /** Returns the login of the tenant who has that name here; empty for the node's own. */
  String tenant(String stack) {
    return tenancy.owner(stack).map(Tenant::login).orElse("");
  }

  /**
   * Refuses to run a tenant's backup unconfined, or to give a tenant somebody else's data.
   *
   * @param takeOver whether an admin has said that it is to be the node's own
   */
  public void check(Manifest backup, String stack, boolean takeOver) {
    String target = tenant(stack);
    // A replica's name is another node's, so only its manifest can tell.
    if (takeOver || (backup.kind().isReplica() && backup.tenant().orElse("").isEmpty())) {
      tenancy.requireOwn(stack);
    } else if (!target.isEmpty()) {
      if (!target.equals(tenant(backup.stack()))
          || !tenancy.get(target).isOrWas(named(backup))
          || backup.kind().isReplica()) {
        tenancy.requireOwn(stack);
      }
    } else if (mayBeTenants(backup)) {
      throw new BackupException(
          Code.CONFLICT,
          named(backup).isEmpty()
              ? Message.of("tenant-backup-doubt", backup.stack())
              : Message.of("tenant-backup", backup.stack(), Printable.of(named(backup))));
    }
  }

  /**
   * Returns the id under which another node's replica is kept: a tenant reads all backups under
   * their names.
   */
  public String idOfReplica(String id) {
    return SavedStack.stackOf(id)
        .filter(stack -> tenancy.owner(stack).isPresent())
        .map(stack -> Identifiers.of("cloudy-" + stack, 40) + id.substring(stack.length()))
        .orElse(id);
  }

  /** Tells whether a backup is a tenant's, or is too old to say and looks like one. */
  boolean mayBeTenants(Manifest backup) {
    return !named(backup).isEmpty() || (backup.tenant().isEmpty() && looksHosted(backup));
  }

  private String named(Manifest backup) {
    return backup.tenant().orElseGet(() -> tenant(backup.stack()));
  }

  /** A tenant's volumes were always on their disk; without any, only the name and ports tell. */
  private boolean looksHosted(Manifest backup) {
    if (!backup.data().isEmpty()) {
      return backup.data().stream().anyMatch(it -> it.moved().matches(VOLUME));
    } else if (keeps.test(backup.stack()) || !backup.stack().matches(NAME)) {
      return false;
    }
    List<Integer> ports =
        backup.access().stream()
            .flatMap(it -> it.sites().values().stream())
            .map(StackAccess.Site::port)
            .filter(port -> port > 0)
            .toList();
    return ports.isEmpty()
        ? tenancy.hosts()
        : ports.stream().allMatch(port -> port >= FIRST_PORT && port <= LAST_PORT);
  }
}
