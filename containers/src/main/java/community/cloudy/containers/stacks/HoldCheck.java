package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.containers.lifecycle.Hold;
import community.cloudy.containers.lifecycle.Operation;
import community.cloudy.containers.lifecycle.StackRecord;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The one place that finds out which holds are in force on a stack. Thread-safe. */
final class HoldCheck {
  /** As the value of {@code AWAITS_DATA}: the owner wants no data but those of a certain day. */
  private static final String CHOSEN = "chosen";

  private final StackStore store;
  private final AppliedStacks applied;

  /**
   * What the failover module has said since this agent started: why not to run a stack, or nothing.
   */
  private final Map<String, Optional<String>> answers = new ConcurrentHashMap<>();

  HoldCheck(StackStore store, AppliedStacks applied) {
    this.store = store;
    this.applied = applied;
  }

  /** Takes such an answer, and tells whether it is news. */
  boolean answer(String name, Optional<String> refusal) {
    return !refusal.equals(answers.put(name, refusal));
  }

  boolean isAnswered(String name) {
    return answers.containsKey(name);
  }

  /** Returns the holds, the strictest first. */
  List<Hold> of(String name, StackRecord record) {
    List<Hold> holds = new ArrayList<>();
    answers
        .getOrDefault(name, Optional.ofNullable(record.holds().get(Hold.Kind.RUNS_ELSEWHERE)))
        .ifPresent(
            reason -> holds.add(new Hold(Hold.Kind.RUNS_ELSEWHERE, Message.uncoded(reason))));
    store
        .tenancy()
        .hold(name)
        .ifPresent(reason -> holds.add(new Hold(Hold.Kind.SUSPENDED, reason)));
    missingDisk(name, record).ifPresent(disk -> holds.add(diskHold(name, disk)));
    applied
        .disks()
        .staleMount(name, () -> applied.isRunning(name))
        .ifPresent(reason -> holds.add(new Hold(Hold.Kind.MISSING_DISK, reason)));
    missingFolder(name)
        .ifPresent(
            folder ->
                holds.add(
                    new Hold(
                        Hold.Kind.MISSING_FOLDER, Message.of("moved-data-missing", folder, name))));
    volumeLoss(name, record)
        .ifPresent(reason -> holds.add(new Hold(Hold.Kind.MISSING_FOLDER, reason)));
    if (awaitsData(name, record) && !KnownVolumes.isRestoring(record)) {
      Message reason =
          restoredAsOf(record).isPresent()
              ? Message.of("backup-awaits-standby", name)
              : Message.of("backup-awaited", name);
      holds.add(new Hold(Hold.Kind.AWAITS_DATA, reason));
    }
    if (record.holds().containsKey(Hold.Kind.AWAITS_PEER) && !isAnswered(name)) {
      holds.add(new Hold(Hold.Kind.AWAITS_PEER, Message.of("stack-awaits-peer", name)));
    }
    return holds;
  }

  /**
   * Returns what to tell of volumes and folders that are gone, unless a missing disk explains it.
   */
  Optional<Message> volumeLoss(String name, StackRecord record) {
    return applied.volumes().loss(name, record).filter(any -> missingDisk(name, record).isEmpty());
  }

  /** Returns the folder of a moved volume, if it is gone. */
  private Optional<Path> missingFolder(String name) {
    return applied.moves().lost(name, store.lastRun(name));
  }

  boolean awaitsData(String name, StackRecord record) {
    return record.holds().containsKey(Hold.Kind.AWAITS_DATA) && !applied.isRunning(name);
  }

  static StackRecord awaitingData(StackRecord record, boolean isChosen) {
    String value = isChosen ? CHOSEN : record.holds().getOrDefault(Hold.Kind.AWAITS_DATA, "");
    return record.withHold(Hold.Kind.AWAITS_DATA, Optional.of(value.equals(CHOSEN) ? value : ""));
  }

  /** Tells whether a backup replaces lost data of which another node may have newer ones. */
  boolean asksStandby(String name, StackRecord record) {
    Map<Hold.Kind, String> placed = record.holds();
    return (placed.containsKey(Hold.Kind.AWAITS_PEER)
            || placed.containsKey(Hold.Kind.RUNS_ELSEWHERE))
        && !CHOSEN.equals(placed.get(Hold.Kind.AWAITS_DATA))
        && (awaitsData(name, record) || volumeLoss(name, record).isPresent());
  }

  /** Keeps the hold once such a backup is restored, with the time of its data. */
  static StackRecord awaitingStandby(StackRecord record, Instant made) {
    return record.withHold(Hold.Kind.AWAITS_DATA, Optional.of("" + made.getEpochSecond()));
  }

  static Optional<Instant> restoredAsOf(StackRecord record) {
    return Optional.ofNullable(record.holds().get(Hold.Kind.AWAITS_DATA))
        .filter(it -> it.matches("[0-9]{1,12}"))
        .map(it -> Instant.ofEpochSecond(Long.parseLong(it)));
  }

  /** An update is checked by its new version, so that it can drop the mount of a dead disk. */
  Optional<Path> missingDisk(String name, StackRecord record) {
    if (!applied.disks().isNoted(name)) {
      return Optional.empty();
    }
    Operation operation = record.operation();
    boolean updating =
        operation.kind() == Operation.Kind.UPDATE && operation.step() != Operation.Step.UNDO;
    return applied
        .disks()
        .missing(
            name,
            updating
                ? applied.placed(name, operation.version())
                : applied.run(name, store.journal(name)));
  }

  /** Refuses if an empty folder stands in for the data, so that nobody backs it up or fills it. */
  void requireDisks(String name) {
    Optional<Path> disk = missingDisk(name, StackRecord.NEW);
    if (disk.isPresent()) {
      throw StackController.refusal(diskHold(name, disk.get()));
    }
  }

  private static Hold diskHold(String name, Path disk) {
    return new Hold(Hold.Kind.MISSING_DISK, Message.of("app-disk-missing", disk, name));
  }
}
