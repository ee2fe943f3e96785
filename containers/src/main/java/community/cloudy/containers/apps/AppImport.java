package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs imported data with this node's own template, through its upgrade steps. Methods block. */
public final class AppImport {
  private final AppChanges changes;
  private final AppUpgrades upgrades;
  private final String stack;
  private final AppShelf.Offer first;
  private final AppShelf.Offer last;

  AppImport(
      AppChanges changes,
      AppUpgrades upgrades,
      String stack,
      ImportedApp app,
      AppShelf.Offer template) {
    this.changes = changes;
    this.upgrades = upgrades;
    this.stack = stack;
    first = app.firstStep(template);
    last = template;
  }

  /**
   * Returns the files of the first step, with only the answers and secrets of {@code exported}.
   *
   * @param values answers for the fields that the export has none for
   */
  public StackFiles files(Map<String, byte[]> exported, Map<String, String> values) {
    Map<String, String> lacking = new TreeMap<>(values);
    lacking.keySet().retainAll(InstalledApp.lacking(first.app(), exported));
    // The node chooses a tenant's ports.
    Installation filled =
        Form.refill(first.folder(), exported, lacking, port -> true, changes.random());
    Map<String, byte[]> files = changes.files(stack, first, filled, exported);
    return new StackFiles(
        new TreeMap<>(
            AppClaim.isPending(exported)
                ? AppClaim.closed(first.app(), files, true)
                : AppClaim.onLoopback(first.app(), files)));
  }

  /**
   * Takes the restored stack through the other steps. After a failure it is removed, so that the
   * same file can be imported again.
   */
  public void upgrade(String by, Progress progress) {
    try {
      changes.checkVersion(stack, first.app());
      if (!first.app().version().equals(last.app().version())) {
        upgrades.update(
            new AppChanges.Request(
                stack, Map.of(), false, List.of(), by, () -> Saving.NONE, progress),
            last);
      }
    } catch (RefusedException e) {
      changes.stacks().remove(stack, false, progress);
      throw new StackException(
          Code.FAILED, Message.of("import-not-upgraded", last.app().version(), e), e);
    }
  }
}
