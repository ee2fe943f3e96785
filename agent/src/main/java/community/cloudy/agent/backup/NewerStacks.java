package community.cloudy.agent.backup;

import community.cloudy.agent.state.Inventory;
import community.cloudy.base.Message;
import community.cloudy.containers.stacks.StackStorage;
import community.cloudy.containers.tenants.Tenancy;
import community.cloudy.containers.tenants.TenantException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * The stacks that a box had and a restored backup lacks. Their containers still run, so their data
 * and access rules must not stay in a folder that the owner will delete.
 *
 * @param before the state folder that was replaced
 * @param state the restored one
 */
record NewerStacks(Path before, Path state) {
  private static final Path STACKS = Path.of("stacks");

  List<String> names() {
    List<String> restored = StackStorage.names(state.resolve(STACKS));
    return StackStorage.names(before.resolve(STACKS)).stream()
        .filter(it -> !restored.contains(it))
        .toList();
  }

  /** Returns what the owner must know. The record moves last: without it, no site is served. */
  Message keep(String stack) throws IOException {
    if (mayBeTenants(stack)) {
      return Message.of("node-backup-stack-left", stack, before.resolve(STACKS).resolve(stack));
    }
    move(Path.of(Inventory.SITE_RULES, stack + ".json"));
    move(STACKS.resolve(stack));
    move(StackStorage.recordFolder(STACKS, stack));
    return Message.of("node-backup-stack-kept", stack);
  }

  /** The restored node does not know whose it is, and would run it as its own. */
  private boolean mayBeTenants(String stack) {
    try {
      return new Tenancy(before.resolve(Inventory.TENANTS)).owner(stack).isPresent();
    } catch (TenantException e) {
      return true;
    }
  }

  private void move(Path name) throws IOException {
    if (Files.exists(before.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
      for (int depth = 1; depth < name.getNameCount(); depth++) {
        Path folder = name.subpath(0, depth);
        if (Files.notExists(state.resolve(folder))) {
          // Empty, with the owner and mode that the agent gave it.
          Files.copy(
              before.resolve(folder), state.resolve(folder), StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
      Files.move(before.resolve(name), state.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
