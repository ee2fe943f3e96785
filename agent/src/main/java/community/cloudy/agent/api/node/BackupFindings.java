package community.cloudy.agent.api.node;

import community.cloudy.agent.containers.AppsHost;
import community.cloudy.base.Printable;
import community.cloudy.containers.backup.BackupDisk;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.containers.backup.Schedules;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the doctor finds of the backups of stacks: which have one, and which should.
 *
 * @param entries the schedules; of a stack whose backup is being made, as it was before
 * @param unsaved the stacks with data that have none
 * @param newest when the newest backup was made, by stack
 * @param now the time
 */
record BackupFindings(
    List<Schedules.Entry> entries,
    List<Schedules.Unsaved> unsaved,
    Map<String, Instant> newest,
    Instant now) {
  /** A day, and the time that a night's backups may take. */
  private static final Duration NIGHT = Duration.ofHours(30);

  /** Returns what is found on a node. */
  static List<Finding> of(AppsHost apps, Instant now) {
    BackupDisk disk = apps.backups().disk();
    Optional<Path> missing = disk.missing();
    if (missing.isPresent()) {
      Map<String, String> seen =
          Map.of("disk", missing.get().toString(), "file", disk.note().toString());
      return List.of(new Finding("backup", Diagnosis.BACKUP_DISK, seen));
    }
    Schedules schedules = apps.schedules();
    Map<String, Instant> newest = newest(apps);
    List<Schedules.Entry> done =
        schedules.list().stream()
            .filter(entry -> !schedules.isSaving(entry.schedule().stack()))
            .toList();
    List<Finding> found = new BackupFindings(done, schedules.unsaved(), newest, now).look();
    return found.isEmpty() && schedules.isLooked() && schedules.list().isEmpty()
        ? List.of(new Finding("backup", Diagnosis.BACKUPS_NEEDLESS, Map.of()))
        : found;
  }

  /** Returns when the newest backup of each stack was made. */
  static Map<String, Instant> newest(AppsHost apps) {
    return apps.backups().list().stream()
        .collect(Collectors.toMap(SavedStack::stack, SavedStack::made, (one, older) -> one));
  }

  List<Finding> look() {
    List<Finding> found = new ArrayList<>();
    List<String> well = new ArrayList<>();
    List<String> due = new ArrayList<>();
    for (Schedules.Entry entry : entries) {
      Optional<Finding> ill = ill(entry);
      ill.ifPresent(found::add);
      if (ill.isEmpty()) {
        (isOfLastNight(entry) ? well : due).add(entry.schedule().stack());
      }
    }
    for (boolean open : List.of(true, false)) {
      List<Schedules.Unsaved> some = unsaved.stream().filter(it -> it.open() == open).toList();
      long size = some.stream().mapToLong(it -> Math.max(0, it.size())).sum();
      add(
          open ? Diagnosis.BACKUPS_OPEN : Diagnosis.BACKUPS_OFF,
          some.stream().map(Schedules.Unsaved::stack).toList(),
          Map.of("size", Long.toString(size >> 20)),
          found);
    }
    add(Diagnosis.BACKUPS_WELL, well, Map.of(), found);
    add(Diagnosis.BACKUPS_DUE, due, Map.of(), found);
    return found;
  }

  private Optional<Finding> ill(Schedules.Entry entry) {
    String stack = entry.schedule().stack();
    if (!entry.problem().isEmpty()) {
      Map<String, String> seen = Map.of("reason", Printable.of(entry.problem()));
      return Optional.of(finding(Diagnosis.BACKUP_MISSED, stack, seen));
    }
    Optional<Instant> made = Optional.ofNullable(newest.get(stack));
    if (made.isEmpty()) {
      return entry.last().map(last -> finding(Diagnosis.BACKUP_GONE, stack, Map.of()));
    }
    Instant early = now.minus(NIGHT.multipliedBy(entry.schedule().day().isEmpty() ? 2 : 12));
    return made.filter(time -> time.isBefore(early) && entry.schedule().since().isBefore(early))
        .map(time -> finding(Diagnosis.BACKUP_LATE, stack, Map.of("time", time.toString())));
  }

  /** Tells whether the last night's succeeded, and is there. */
  private boolean isOfLastNight(Schedules.Entry entry) {
    Instant made = newest.getOrDefault(entry.schedule().stack(), Instant.MIN);
    return entry
        .last()
        .filter(last -> last.isAfter(now.minus(NIGHT)))
        // Backups are named by the second.
        .filter(last -> !made.isBefore(last.truncatedTo(ChronoUnit.SECONDS)))
        .isPresent();
  }

  private static Finding finding(Diagnosis diagnosis, String stack, Map<String, String> seen) {
    Map<String, String> all = new TreeMap<>(seen);
    all.put("stack", Printable.of(stack));
    return new Finding("backup " + Printable.of(stack), diagnosis, all);
  }

  /** Adds what is to be said of several stacks, if there are any. */
  private static void add(
      Diagnosis diagnosis, List<String> stacks, Map<String, String> seen, List<Finding> found) {
    if (!stacks.isEmpty()) {
      Map<String, String> all = new TreeMap<>(seen);
      all.put("stacks", Printable.of(String.join(", ", stacks)));
      all.put("stack", Printable.of(stacks.get(0)));
      found.add(new Finding("backup", diagnosis, all));
    }
  }
}
