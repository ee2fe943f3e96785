package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.schedule.NotNowException;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.stacks.StackException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the backups that are due, and removes those that may go for them. */
final class Saver {

  private static final Logger LOG = LoggerFactory.getLogger(Saver.class);

  private final Backups backups;
  private final LongSupplier room;
  private final InstantSource clock;
  private final Supplier<ZoneId> zone;

  /**
   * Makes them in {@code backups}.
   *
   * @param room returns how many bytes may come to them
   */
  Saver(Backups backups, LongSupplier room, InstantSource clock, Supplier<ZoneId> zone) {
    this.backups = backups;
    this.room = room;
    this.clock = clock;
    this.zone = zone;
  }

  /**
   * Makes one, and removes those that its schedule does not keep.
   *
   * @param yielding stacks whose older ones may go where there is no room: nobody chose how many
   *     are kept
   * @return what is wrong; empty if nothing is
   * @throws NotNowException if it is to be tried again soon
   */
  String save(Schedule schedule, Set<String> yielding) {
    String stack = schedule.stack();
    try {
      SavedStack saved = create(stack, yielding);
      History history = history(stack);
      // Others are people's own.
      backups.thin(
          stack,
          BackupKind.SCHEDULED.reason(),
          made -> history.superfluous(made, schedule.retention(), zone.get()));
      return Optional.ofNullable(new History(history.made()).emptied().get(saved.made()))
          .map(good -> emptied(history, saved, good))
          .orElse("");
    } catch (RuntimeException e) {
      if (isForNow(e)) {
        throw new NotNowException(e);
      }
      LOG.warn("backup failed stack={} reason={}", stack, e.getMessage());
      return String.valueOf(e.getMessage());
    }
  }

  /** Somebody is at the stack, the engine is being started anew, or the disk is not connected. */
  private static boolean isForNow(RuntimeException e) {
    return (e instanceof BackupException failed
            && failed.reason() == RefusedException.Code.UNAVAILABLE)
        || (e instanceof StackException refused
            && refused.reason() == RefusedException.Code.STACK_BUSY)
        || (e instanceof EngineException failed
            && failed.code() == EngineException.Code.UNAVAILABLE);
  }

  private static String emptied(History history, SavedStack saved, History.Made good) {
    long data =
        history.made().stream()
            .filter(one -> one.time().equals(saved.made()))
            .mapToLong(History.Made::data)
            .sum();
    LOG.warn(
        "backup is much smaller than before id={} bytes={} before={}",
        saved.id(),
        data,
        good.data());
    return Message.of("data-nearly-gone", data >> 10, good.data() >> 10, good.saved().id())
        .toString();
  }

  private SavedStack create(String stack, Set<String> yielding) {
    long wanted =
        backups.list().stream()
            .filter(saved -> saved.stack().equals(stack))
            .findFirst()
            // The next archive is as large as the last; what the repository took then says nothing.
            .filter(saved -> saved.form() == Form.ARCHIVE)
            .map(SavedStack::size)
            .orElse(0L);
    boolean unused = makeRoom(wanted, yielding);
    for (; ; ) {
      try {
        return backups.create(stack, BackupKind.SCHEDULED.reason(), Progress.NONE);
      } catch (BackupException e) {
        if (e.reason() != RefusedException.Code.FULL) {
          throw e;
        }
        wanted =
            Math.max(
                Math.max(wanted, room.getAsLong()) / 4 * 5 + 4, backups.survey().growth(stack));
        if (!makeRoom(wanted, yielding)) {
          throw e;
        }
      }
    }
  }

  /**
   * Removes the oldest scheduled ones until there is room; none if all would not suffice. Tells
   * whether any was.
   */
  private boolean makeRoom(long wanted, Set<String> yielding) {
    long missing = wanted - room.getAsLong();
    if (missing <= 0) {
      return false;
    }
    List<SavedStack> oldest =
        yielding.stream()
            .filter(backups::mayPrune)
            .flatMap(stack -> history(stack).dispensable().stream())
            .filter(one -> !one.asked())
            .map(History.Made::saved)
            .sorted(Comparator.comparing(SavedStack::made))
            .toList();
    return !oldest.isEmpty()
        && backups.eviction().free(missing + backups.survey().overdraft(), oldest);
  }

  /** Returns those that a schedule or a person has made, but none of a clock that was ahead. */
  History history(String stack) {
    Instant now = clock.instant();
    return new History(
        backups.list().stream()
            .filter(saved -> saved.stack().equals(stack) && !saved.made().isAfter(now))
            .flatMap(saved -> made(saved).stream())
            .toList(),
        backups.baseline(stack).pinned());
  }

  private Optional<History.Made> made(SavedStack saved) {
    try {
      Manifest manifest = backups.manifest(saved.id());
      return manifest.kind().isRoutine()
          ? Optional.of(
              new History.Made(
                  saved,
                  // Shared places may be excluded at any time; the baseline watches them.
                  manifest.data().stream()
                      .filter(data -> data.shared().isEmpty() && !ContainerFiles.isPart(data))
                      .mapToLong(data -> data.part().size())
                      .sum(),
                  manifest.kind() == BackupKind.MANUAL))
          : Optional.empty();
    } catch (BackupException e) {
      // A damaged one is for a person to look at.
      return Optional.empty();
    }
  }
}
