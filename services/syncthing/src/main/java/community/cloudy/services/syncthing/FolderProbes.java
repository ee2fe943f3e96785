package community.cloudy.services.syncthing;

import community.cloudy.base.Message;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.Subject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Judges each folder that is not paused. Thread-safe. */
final class FolderProbes {
  private final ModuleContext context;
  private final ProbeResults results;

  FolderProbes(ModuleContext context) {
    this.context = context;
    results = context.probeResults(Subject.Kind.FOLDER, EventLoop.POLL, 1);
    // Only Syncthing knows its folders: until it has listed them, they are unknown as a whole.
    results.expect(List.of(""));
  }

  ProbeResults results() {
    return results;
  }

  /** Records that Syncthing cannot be asked. */
  void unknown(Message why) {
    results.statuses().forEach(it -> results.unknown(it.subject().name(), why));
  }

  /** Records what Syncthing has just said. */
  synchronized void record(View view) {
    Map<String, View.Folder> active = new TreeMap<>(view.folders());
    active.values().removeIf(View.Folder::paused);
    results.expect(active.keySet());
    active.forEach(this::record);
  }

  private void record(String id, View.Folder folder) {
    String subject = Subject.Kind.FOLDER.of(id).toString();
    Instant now = context.clock().instant();
    if (folder.isMissing()) {
      results.failed(
          id,
          Issue.failing(subject, Message.of("folder-gone", folder.label(), folder.path()), now)
              .withFix(
                  folder.canBeFetched()
                      ? Message.of("folder-gone-fetch", id)
                      : Message.of("folder-gone-fix")));
    } else if (folder.hasErrors()) {
      String why =
          folder.troubles().stream().findFirst().map(Trouble::reason).orElse(folder.error());
      // The module fails too, but its evidence is announced and so names no folder.
      results.failed(
          id,
          Issue.failing(
              subject,
              Message.of("folder-not-synchronised", folder.label(), Message.uncoded(why)),
              now));
    } else if (folder.state().isEmpty()) {
      results.unknown(id, Message.of("not-checked-yet"));
    } else {
      results.ok(id, Message.of("folder-runs", folder.label()));
    }
  }
}
