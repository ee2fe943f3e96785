package community.cloudy.agent.health;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.backup.RecoverySheet;
import community.cloudy.agent.containers.AppsHost;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.base.Printable;
import community.cloudy.containers.backup.BackupDisk;
import community.cloudy.containers.backup.BackupException;
import community.cloudy.containers.backup.Integrity;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.containers.backup.Schedules;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.Subject.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the doctor says of backups: the verdict of each app, and what concerns all of them. */
final class BackupFindings {
  /** For so long people are told of what has happened and is over. */
  private static final Duration TOLD = Duration.ofDays(7);

  private static final int MOST_NAMED = 5;

  private BackupFindings() {}

  /**
   * Checks the backups. While their disk is missing, nothing is known of any stack's.
   *
   * @param verdicts gets the status of each stack with data
   * @param needs returns the subjects that a stack's backup depends on
   */
  static Check check(Node node, List<Verdict> verdicts, Function<String, List<Subject>> needs) {
    UnaryOperator<Finding> dependent =
        it ->
            it.is(Diagnosis.BACKUP_MISSED)
                ? it.needing(needs.apply(it.seen().getOrDefault("stack", "")))
                : it;
    Instant now = node.clock().instant();
    return Check.guarded(
        "backup",
        now,
        () -> {
          List<Finding> found = of(node, verdicts::addAll).stream().map(dependent).toList();

          return Check.of("backup", now, found)
              .listing(
                  verdicts.stream()
                      .filter(it -> it.schedule().isPresent())
                      .map(BackupFindings::subject)
                      .map(dependent)
                      .toList())
              .notSeeing(any -> found.stream().anyMatch(it -> it.is(Diagnosis.BACKUP_DISK)));
        });
  }

  /** A backup is as recent as the last one that was made. */
  private static Finding subject(Verdict verdict) {
    return verdict
        .finding()
        .about(Kind.BACKUP.of(verdict.stack()), verdict.newest().map(Verdict.Local::made));
  }

  private static List<Finding> of(Node node, Consumer<List<Verdict>> judged) {
    Optional<AppsHost> apps = node.containers().map(ContainerHost::apps);
    Optional<BackupDisk> disk = apps.map(it -> it.backups().disk());
    Optional<Path> missing = disk.flatMap(BackupDisk::missing);
    BackupEvidence evidence = new BackupEvidence(node);
    List<Verdict> verdicts = List.of();
    try {
      verdicts = evidence.verdicts();
    } catch (BackupException e) {
      // That their disk is gone says more than that they cannot be listed.
      if (missing.isEmpty()) {
        throw e;
      }
    }
    judged.accept(verdicts);
    if (missing.isPresent()) {
      return List.of(
          new Finding(
                  "backup",
                  Diagnosis.BACKUP_DISK,
                  Map.of(
                      "disk",
                      missing.get().toString(),
                      "file",
                      disk.orElseThrow().note().toString()))
              .needing(List.of(Kind.DISK.of(missing.get().toString()))));
    }
    Set<Finding> found = new LinkedHashSet<>(grouped(verdicts));
    RecoverySheet sheet = evidence.sheet();
    boolean isNeeded =
        sheet.recoveryKey().isPresent()
            || Files.exists(RecoverySheet.key(node.config()).repository());
    if (isNeeded && sheet.saved().isEmpty()) {
      found.add(Verdict.sheetMissing());
    }
    if (verdicts.isEmpty() && apps.filter(it -> it.schedules().isLooked()).isPresent()) {
      found.add(new Finding("backup", Diagnosis.BACKUPS_NEEDLESS, Map.of()));
    }
    apps.ifPresent(it -> found.addAll(events(it, node.clock().instant().minus(TOLD))));
    apps.ifPresent(it -> found.addAll(rolledBack(it.backups().rolledBack())));
    for (Verdict verdict : verdicts) {
      node.containers()
          .flatMap(it -> killed(verdict.stack(), it.stacks().forBackups().killed(verdict.stack())))
          .ifPresent(found::add);
    }
    return List.copyOf(found);
  }

  /** Nobody reads the warnings of a nightly job. */
  static Optional<Finding> killed(String stack, List<String> services) {
    return services.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Finding(
                Kind.BACKUP.of(stack),
                Diagnosis.BACKUP_KILLED,
                Map.of("stack", stack, "services", Printable.plain(String.join(", ", services)))));
  }

  /** Returns one for each stack. The backups are its only record, so no crash can lose it. */
  static List<Finding> rolledBack(List<SavedStack> newestFirst) {
    Map<String, List<String>> ids = new TreeMap<>();
    newestFirst.forEach(
        it -> ids.computeIfAbsent(it.stack(), key -> new ArrayList<>()).add(it.id()));
    List<Finding> found = new ArrayList<>();
    ids.forEach(
        (stack, all) -> {
          String named = all.stream().limit(MOST_NAMED).collect(Collectors.joining(", "));
          found.add(
              new Finding(
                  Kind.BACKUP.of(stack),
                  Diagnosis.BACKUP_ROLLED_BACK,
                  Map.of("stack", stack, "backup", all.get(0), "backups", named)));
        });
    return found;
  }

  private static List<Finding> events(AppsHost apps, Instant since) {
    List<Finding> found = new ArrayList<>();
    Integrity.Report report = apps.backups().integrity().report();
    if (!report.incomplete().isEmpty()) {
      found.add(
          new Finding(
              "backup",
              Diagnosis.BACKUPS_INCOMPLETE,
              Map.of("backups", String.join(", ", report.incomplete()))));
    }
    report
        .damagedAt()
        .filter(since::isBefore)
        .ifPresent(
            at ->
                found.add(
                    new Finding("backup", Diagnosis.BACKUP_ROT, Map.of("time", at.toString()))));
    Schedules.Evicted evicted = apps.schedules().evicted();
    if (!evicted.ids().isEmpty() && evicted.at() > since.getEpochSecond()) {
      found.add(
          new Finding(
              "backup",
              Diagnosis.BACKUPS_EVICTED,
              Map.of("backups", String.join(", ", evicted.ids()))));
    }
    return found;
  }

  /** Returns when the newest backup of each stack was made. */
  static Map<String, Instant> newest(AppsHost apps) {
    return apps.backups().list().stream()
        .collect(Collectors.toMap(SavedStack::stack, SavedStack::made, (one, older) -> one));
  }

  /** Says in one finding what holds for several apps alike. */
  static List<Finding> grouped(List<Verdict> verdicts) {
    Set<Finding> found = new LinkedHashSet<>();
    Map<Diagnosis, Map<String, String>> groups = new EnumMap<>(Diagnosis.class);
    for (Finding one : verdicts.stream().flatMap(it -> it.findings().stream()).toList()) {
      Stream.of(Diagnosis.values())
          .filter(it -> it.listsStacks() && one.is(it))
          .findFirst()
          .ifPresentOrElse(
              it -> groups.merge(it, one.seen(), BackupFindings::merged), () -> found.add(one));
    }
    groups.forEach((diagnosis, seen) -> found.add(new Finding("backup", diagnosis, seen)));
    verdicts.stream()
        .filter(it -> !it.leftOut().isEmpty())
        .map(Verdict::exclusions)
        .forEach(found::add);
    return List.copyOf(found);
  }

  private static Map<String, String> merged(Map<String, String> first, Map<String, String> next) {
    Map<String, String> all = new TreeMap<>(first);
    next.forEach(
        (name, value) ->
            all.merge(
                name,
                value,
                (one, other) ->
                    switch (name) {
                      case "stacks" -> one + ", " + other;
                      case "size" -> Long.toString(Long.parseLong(one) + Long.parseLong(other));
                      case "time" ->
                          Instant.parse(one).isBefore(Instant.parse(other)) ? one : other;
                      default -> one;
                    }));
    return all;
  }
}
