package community.cloudy.agent.containers;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.containers.Mounted;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.services.spi.Issue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reports full and read-only disks that hold the data of apps.
 *
 * @param state the node's own folder, whose disk has a check of its own
 * @param keepFree the bytes below which a disk is nearly full
 */
public record DataDisks(Stacks stacks, Path state, long keepFree) {
  private static final long LEAST_FREE = 64L << 20;

  /** Returns one for each disk that is read-only, full, or nearly full. */
  public List<Issue> issues(Instant now) {
    List<Mounted> mounted = Mounted.all();
    return stacks.storage().disks().entrySet().stream()
        .flatMap(it -> issue(it.getKey(), String.join(", ", it.getValue()), mounted, now).stream())
        .toList();
  }

  private Optional<Issue> issue(Path disk, String apps, List<Mounted> mounted, Instant now) {
    String name = Printable.of(disk.toString());
    if (Mounted.isReadOnly(disk, mounted) && !holdsState(disk)) {
      return Optional.of(
          Issue.failing("disk " + name, Message.of("data-disk-read-only", name, apps), now)
              .withFix(Message.of("data-disk-read-only-fix")));
    }
    long size = disk.toFile().getTotalSpace();
    long free = disk.toFile().getUsableSpace();
    // A small disk is not full merely because it is small.
    boolean isFull = free < Math.min(LEAST_FREE, size / 20);
    if (!(isFull || free < Math.min(keepFree, size / 10)) || holdsState(disk)) {
      return Optional.empty();
    }
    Issue issue =
        isFull
            ? Issue.failing(
                "disk " + name, Message.of("data-disk-full", name, apps, free >> 20), now)
            : Issue.warning(
                "disk " + name, Message.of("data-disk-low", name, apps, free >> 20), now);
    return Optional.of(issue.withFix(Message.of("data-disk-advice")));
  }

  private boolean holdsState(Path disk) {
    try {
      return Files.getAttribute(disk, "unix:dev").equals(Files.getAttribute(state, "unix:dev"));
    } catch (IOException e) {
      return false;
    }
  }
}
