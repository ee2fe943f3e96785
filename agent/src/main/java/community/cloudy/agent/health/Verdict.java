package community.cloudy.agent.health;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.containers.backup.Coverage;
import community.cloudy.containers.backup.OwnImages;
import community.cloudy.containers.backup.Schedules;
import community.cloudy.containers.data.Place;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.Subject.Kind;
import community.cloudy.services.spi.restore.OffSite;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Would an app come back if this box burned now, and as of when? This is the only place that
 * decides it; the doctor, alerts, metrics and the dashboard show what it says.
 *
 * @param schedule how it is backed up by itself
 * @param unsaved why it is not, if it has data
 * @param places what was decided of its host folders
 * @param obstacle why no backup can hold its data: it is unreadable, or they are in a container
 * @param loss files that vanished or changed since a pinned backup
 * @param newest its newest backup on this box
 * @param copy its newest copy off the box
 * @param lacksNode whether the place of that copy has no backup of the node
 * @param lackingImages those that are neither in that copy nor known to be at a registry
 * @param test its last restore test
 * @param sheetSaved when the recovery sheet left the box
 */
public record Verdict(
    String stack,
    Optional<Schedules.Entry> schedule,
    Optional<Schedules.Unsaved> unsaved,
    Coverage.State places,
    Optional<Message> obstacle,
    Optional<Schedules.Loss> loss,
    Optional<Local> newest,
    Optional<OffSite.Held> copy,
    boolean lacksNode,
    List<String> lackingImages,
    Optional<OffSite.Tested> test,
    Optional<Instant> sheetSaved,
    Instant now) {
  /** A day, and the time that a night's backups may take. */
  private static final Duration NIGHT = Duration.ofHours(30);

  /** Reading and testing come round each month; this allows for one round that is under way. */
  private static final Duration EVIDENCE_LASTS = Duration.ofDays(70);

  /**
   * A backup on this box.
   *
   * @param read since when all of it was read from the disk
   * @param leftOut the places that it does not hold
   * @param exceedsCopy whether it holds a place that the newest copy lacks
   */
  public record Local(
      Instant made,
      boolean damaged,
      Optional<Instant> read,
      List<String> leftOut,
      boolean exceedsCopy) {}

  /** Tells whether there is evidence for all that it takes. */
  public boolean comesBack() {
    return finding().is(Diagnosis.BACKUPS_WELL);
  }

  /** Returns the time of the data that a new box would get; empty if it would get none. */
  public Optional<Instant> asOf() {
    return sheetSaved.flatMap(saved -> copy).map(OffSite.Held::made);
  }

  /** Returns the places that the owner or the app's author wants in no backup. */
  public List<String> leftOut() {
    return Stream.concat(
            places.declined().stream(),
            newest.stream()
                .flatMap(it -> it.leftOut().stream())
                .filter(place -> !place.startsWith(OwnImages.LEFT_OUT))
                .map(Place::sourceIn))
        .filter(place -> !places.missing().containsKey(place))
        .distinct()
        .toList();
  }

  /** Returns the gravest thing that is lacking, or that nothing is. */
  public Finding finding() {
    return findings().get(0);
  }

  /**
   * Returns the gravest gap of the backups themselves, and beside it the host folders that they
   * lack: neither may hide the other.
   */
  List<Finding> findings() {
    if (obstacle.isPresent()) {
      Issue issue = Issue.failing(Kind.BACKUP.of(stack).toString(), obstacle.get(), now);
      return Stream.concat(Stream.of(Finding.of(issue, Map.of("stack", stack))), failure().stream())
          .toList();
    }
    Optional<Finding> gap =
        failure().or(this::unscheduled).or(() -> schedule.flatMap(this::localGap));
    Optional<Finding> offSite =
        gap.isEmpty() && schedule.isPresent() ? offSiteGap() : Optional.empty();
    // A first backup that is only due is less grave than a folder that it will leave out.
    boolean isDue = gap.filter(it -> it.is(Diagnosis.BACKUPS_DUE)).isPresent();
    List<Finding> all =
        (isDue ? Stream.of(unsavedPlaces(), gap) : Stream.of(gap, unsavedPlaces(), offSite))
            .flatMap(Optional::stream)
            .toList();
    if (!all.isEmpty()) {
      return all;
    }
    return List.of(
        schedule.isEmpty()
            ? exclusions()
            : found(Diagnosis.BACKUPS_WELL, "time", asOf().orElseThrow()));
  }

  private Optional<Finding> failure() {
    return loss.map(
            it ->
                found(
                    Diagnosis.BACKUP_LOSS,
                    "places",
                    String.join(", ", it.places()),
                    "backup",
                    it.pinned()))
        .or(
            () ->
                schedule
                    .filter(it -> !it.problem().isEmpty())
                    .map(it -> found(Diagnosis.BACKUP_MISSED, "reason", it.problem())))
        .or(() -> newest.filter(Local::damaged).map(it -> found(Diagnosis.BACKUP_DAMAGED)))
        .or(
            () ->
                test.filter(it -> !it.problem().isEmpty())
                    .map(it -> found(Diagnosis.BACKUP_TEST_FAILED, "reason", it.problem())));
  }

  private Optional<Finding> unscheduled() {
    return unsaved.map(
        it ->
            found(
                it.open() ? Diagnosis.BACKUPS_OPEN : Diagnosis.BACKUPS_OFF,
                "size",
                Math.max(0, it.size()) >> 20));
  }

  private Optional<Finding> unsavedPlaces() {
    if (unsaved.isEmpty() && !places.missing().isEmpty()) {
      long size = places.missing().values().stream().mapToLong(it -> Math.max(0, it)).sum();
      return Optional.of(
          found(
              places.open() ? Diagnosis.BACKUP_PLACES_OPEN : Diagnosis.BACKUP_PLACES_MISSING,
              "places",
              String.join(", ", places.missing().keySet()),
              "size",
              size >> 20));
    }
    return Optional.empty();
  }

  /** Names what is left out on purpose. */
  Finding exclusions() {
    return found(Diagnosis.BACKUP_LEFT_OUT, "places", String.join(", ", leftOut()));
  }

  private Optional<Finding> localGap(Schedules.Entry entry) {
    if (newest.isEmpty()) {
      return Optional.of(
          found(entry.last().isPresent() ? Diagnosis.BACKUP_GONE : Diagnosis.BACKUPS_DUE));
    }
    return newest
        .map(Local::made)
        .filter(this::isLate)
        .map(made -> found(Diagnosis.BACKUP_LATE, "time", made));
  }

  private Optional<Finding> offSiteGap() {
    Local local = newest.orElseThrow();
    if (copy.isEmpty()) {
      return Optional.of(found(Diagnosis.BACKUPS_ONLY_HERE));
    } else if (sheetSaved.isEmpty()) {
      return Optional.of(sheetMissing());
    } else if (isLate(copy.get().made()) || local.exceedsCopy()) {
      return Optional.of(found(Diagnosis.BACKUP_COPY_OLD, "time", copy.get().made()));
    } else if (lacksNode) {
      return Optional.of(found(Diagnosis.BACKUP_NO_NODE, "place", copy.get().place()));
    } else if (!lackingImages.isEmpty()) {
      return Optional.of(
          found(Diagnosis.BACKUP_IMAGES, "images", String.join(", ", lackingImages)));
    } else if (!isRecent(local.read())) {
      return Optional.of(found(Diagnosis.BACKUPS_UNREAD));
    }
    return isRecent(test.map(OffSite.Tested::at))
        ? Optional.empty()
        : Optional.of(found(Diagnosis.BACKUPS_UNTESTED));
  }

  static Finding sheetMissing() {
    return new Finding("backup", Diagnosis.BACKUP_SHEET, Map.of());
  }

  private boolean isLate(Instant made) {
    return made.isBefore(
        now.minus(NIGHT.multipliedBy(schedule.orElseThrow().schedule().day().isEmpty() ? 2 : 12)));
  }

  private boolean isRecent(Optional<Instant> time) {
    return time.filter(now.minus(EVIDENCE_LASTS)::isBefore).isPresent();
  }

  private Finding found(Diagnosis diagnosis, Object... namesAndValues) {
    Map<String, String> seen = new TreeMap<>(Map.of("stack", stack, "stacks", stack));
    for (int i = 0; i < namesAndValues.length; i += 2) {
      seen.put(namesAndValues[i].toString(), Printable.plain(namesAndValues[i + 1].toString()));
    }
    return new Finding(Kind.BACKUP.of(stack), diagnosis, seen);
  }
}
