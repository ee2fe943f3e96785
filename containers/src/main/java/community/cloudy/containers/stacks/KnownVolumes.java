package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.containers.HostFiles;
import community.cloudy.containers.data.DeclaredMounts;
import community.cloudy.containers.data.StackData;
import community.cloudy.containers.data.SystemFolders;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Volume;
import community.cloudy.containers.lifecycle.Operation;
import community.cloudy.containers.lifecycle.StackRecord;
import community.cloudy.containers.policy.Mount;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.deploy.ServiceNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers which volumes and bound folders each stack has had, because Docker silently creates a
 * missing one anew and empty. A volume with driver options does not count: its files outlive it.
 * Thread-safe.
 */
record KnownVolumes(StackStore store, Engine engine) implements StackListener {
  private static final String KNOWN = "volumes";

  /** Those that were missing when a restore began. One that fails leaves them there, but empty. */
  private static final String LOST = "volumes.lost";

  /** Takes the volumes of the stack with that state folder to be right as they are. */
  static void forget(Path state) {
    Stream.of(KNOWN, LOST).forEach(it -> new LineFile(state.resolve(it)).write(Set.of()));
  }

  /** Returns the names of those that are gone. */
  Set<String> missing(String stack) {
    Set<String> missing = new TreeSet<>(file(stack, KNOWN).read());
    if (!missing.isEmpty()) {
      engine.volumes().list().forEach(it -> missing.remove(it.name()));
      missing.removeIf(it -> it.startsWith("/") && HostFiles.mayExist(Path.of(it)));
    }
    missing.addAll(file(stack, LOST).read());
    return missing;
  }

  /** Returns what to tell of them, unless a restore is bringing them back. */
  Optional<Message> loss(String stack, StackRecord record) {
    Set<String> missing = isRestoring(record) ? new TreeSet<>() : missing(stack);
    Operation operation = record.operation();
    if (!missing.isEmpty() && operation.kind() == Operation.Kind.UPDATE) {
      // Whoever has moved a folder says so by an update, and a rollback brings one back.
      Set<String> next =
          operation.step() == Operation.Step.UNDO ? Set.of() : folders(stack, operation.version());
      missing.removeIf(it -> it.startsWith("/") && !next.contains(it));
    }
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(Message.of("volume-missing", stack, String.join(", ", missing), stack));
  }

  static boolean isRestoring(StackRecord record) {
    return record.operation().kind() == Operation.Kind.RESTORE
        && record.operation().step() != Operation.Step.UNDO;
  }

  @Override
  public void changing(String stack, StackRecord before, StackRecord after) {
    if (isRestoring(after) && !isRestoring(before)) {
      file(stack, LOST).write(missing(stack));
    } else if (isRestoring(before) && after.operation().kind() == Operation.Kind.NONE) {
      forget(store.state(stack));
    }
  }

  @Override
  public void turnEnded(String stack, StackRecord record) {
    if (record.applied() == 0 || record.unfinished()) {
      return;
    }
    Journal journal = store.journal(stack);
    Set<String> mounted = journal.swarm() || journal.trial() ? Set.of() : mounted(stack);
    Set<String> known = new TreeSet<>(file(stack, KNOWN).read());
    for (Volume volume : mounted.isEmpty() ? List.<Volume>of() : engine.volumes().list()) {
      if (volume.driver().equals("local") && volume.options().isEmpty()) {
        known.add(volume.name());
      } else {
        known.remove(volume.name());
      }
    }
    mounted.stream()
        .filter(it -> it.startsWith("/") && Files.isDirectory(Path.of(it)))
        .forEach(known::add);
    known.retainAll(mounted);
    file(stack, KNOWN).write(known);
  }

  /** One that no service mounts may be pruned while the stack runs, and is no loss. */
  Set<String> mounted(String stack) {
    Yaml.Fields run = store.lastRun(stack);
    // A stack that was changed while it is down has not run its applied version yet.
    Set<String> all = new TreeSet<>(folders(stack, store.journal(stack).applied()));
    mounts(run)
        .filter(mount -> mount.kind().equals("volume"))
        .map(mount -> new DeclaredMounts(run).volume(stack, mount.source()).name())
        .forEach(all::add);
    return all;
  }

  /** Returns the same, or what its containers mount if it was adopted and not run since. */
  Set<String> inUse(String stack) {
    Set<String> all = new TreeSet<>(mounted(stack));
    if (ServiceNames.all(store.lastRun(stack)).isEmpty()) {
      engine.containers().list(Map.of(ComposeLabels.PROJECT, stack)).stream()
          .flatMap(container -> StackData.mounts(engine, container).stream())
          .filter(mount -> mount.kind() == community.cloudy.containers.engine.Mount.Kind.VOLUME)
          .forEach(mount -> all.add(mount.source()));
    }
    return all;
  }

  /** Tells whether it writes into a folder outside the node's own whose loss would be noticed. */
  boolean hasHostFolder(String stack) {
    return folders(store.lastRun(stack)).stream()
        .map(Path::of)
        .anyMatch(
            it ->
                !it.startsWith(store.root()) && (Files.isDirectory(it) || HostFiles.isAbsent(it)));
  }

  private Set<String> folders(String stack, int version) {
    if (version == 0) {
      return Set.of();
    }
    return folders(Deployment.model(store.versions(stack).runText(version)));
  }

  /** Leaves out what is gone after each reboot. */
  private static Set<String> folders(Yaml.Fields run) {
    return mounts(run)
        .filter(mount -> mount.kind().equals("bind") && !mount.readOnly())
        .map(Mount::source)
        .filter(it -> !SystemFolders.isTemporary(Path.of(it)))
        .collect(Collectors.toSet());
  }

  private static Stream<Mount> mounts(Yaml.Fields run) {
    return ServiceNames.expected(run).stream()
        .flatMap(service -> new DeclaredMounts(run).of(service).stream());
  }

  /** Takes a stack's folders to be right as they are. */
  void forgetFolders(String stack) {
    LineFile known = file(stack, KNOWN);
    known.write(
        known.read().stream().filter(it -> !it.startsWith("/")).collect(Collectors.toSet()));
  }

  private LineFile file(String stack, String name) {
    return new LineFile(store.state(stack).resolve(name));
  }
}
