package community.cloudy.containers.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.ClosedFiles;
import community.cloudy.base.state.StateFile;
import community.cloudy.containers.backup.schedule.Choices;
import community.cloudy.containers.backup.schedule.NotNowException;
import community.cloudy.containers.backup.schedule.QuietHour;
import community.cloudy.containers.backup.schedule.Retries;
import community.cloudy.containers.backup.schedule.UnreadableStacks;
import community.cloudy.containers.lifecycle.StackRecord;
import community.cloudy.containers.stacks.StackListener;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When this node's stacks are backed up, in one file a person can read. Each stack that has data
 * gets a quiet hour by itself, unless a person has decided otherwise. Thread-safe; {@link #run} is
 * to be called about once a minute, from one thread.
 */
public final class Schedules {
  /** What their file is called. */
  public static final String FILE = "backup-schedules.json";

  private static final String CHOICES = "backup-choices.json";
  private static final Logger LOG = LoggerFactory.getLogger(Schedules.class);

  private static final int MAX_FILE = 64 * 1024;
  private static final int MOST_ATTEMPTS = 3;
  private static final Message INTERRUPTED = Message.of("backup-interrupted-thrice");

  /** Data may come into the folder of a stack that had none. */
  private static final Duration LOOK_AGAIN = Duration.ofHours(1);

  private final StateFile<ObjectNode> file;
  private final Backups backups;
  private final Stacks stacks;
  private final Saver saver;
  private final InstantSource clock;
  private final Supplier<ZoneId> zone;
  private final RandomGenerator random;
  private final Choices choices;
  private final UnreadableStacks unreadable;
  private final Retries retries = new Retries();
  private final Map<String, Entry> entries = new TreeMap<>();
  private final Map<String, Look> looks = new ConcurrentHashMap<>();
  private final Map<String, Instant> layersChecked = new ConcurrentHashMap<>();
  private volatile boolean stopped;

  /** How often the backup of a stack was begun and has not ended. */
  private final Map<String, Integer> attempts = new ConcurrentHashMap<>();

  /**
   * Backups that were deleted for lack of space.
   *
   * @param at when, in epoch seconds; 0 if none ever was
   */
  public record Evicted(long at, List<String> ids) {}

  /**
   * A schedule and how it went.
   *
   * @param last when it last began, whether or not it succeeded
   * @param problem why the last run did not succeed; empty if it did
   * @param byItself whether the node chose it, and no person
   * @param gaveUp whether the node went down during each attempt, so that it is not retried
   */
  public record Entry(
      Schedule schedule, Optional<Instant> last, String problem, boolean byItself, boolean gaveUp) {
    /** Makes one that was not given up. */
    public Entry(Schedule schedule, Optional<Instant> last, String problem, boolean byItself) {
      this(schedule, last, problem, byItself, false);
    }
  }

  /**
   * A stack with data that is not backed up by itself.
   *
   * @param size bytes of its data; -1 where they could not be counted
   * @param open whether it was here before backups were made by themselves, and nobody has said yet
   *     whether they are to be
   */
  public record Unsaved(String stack, long size, boolean open) {}

  /**
   * What was seen of a stack that has no schedule.
   *
   * @param size bytes of the data that a backup would hold; none if it has no such place
   */
  private record Look(Instant at, Optional<Long> size) {}

  /**
   * Reads what is in {@code file}, if there is one.
   *
   * @param room returns how many bytes may come to the backups
   * @param zone returns the node's, which may change
   * @throws BackupException if it cannot be read
   */
  public Schedules(
      Path file,
      Backups backups,
      Stacks stacks,
      LongSupplier room,
      InstantSource clock,
      Supplier<ZoneId> zone,
      RandomGenerator random) {
    this.file = StateFile.object(file, MAX_FILE);
    this.backups = backups;
    this.stacks = stacks;
    this.clock = clock;
    this.zone = zone;
    this.random = random;
    unreadable = new UnreadableStacks(stacks);
    saver = new Saver(backups, room, clock, zone);
    for (ScheduleFormat.Stored one :
        this.file.readOrClose(ScheduleFormat::parse).orElse(List.of())) {
      entries.put(one.entry().schedule().stack(), one.entry());
      attempts.put(one.entry().schedule().stack(), one.attempts());
    }
    Set<String> before = new TreeSet<>(stacks.names());
    before.removeAll(entries.keySet());
    choices = Choices.read(file.resolveSibling(CHOICES), before);
  }

  /**
   * Has the schedules in {@code file} count from now on, so that none is made up for: a node that
   * was restored has yet to get its stacks' data back.
   */
  public static void countFrom(Path file, Instant now) throws IOException {
    StateFile<ObjectNode> stored = StateFile.object(file, MAX_FILE);
    ObjectNode root = stored.get();
    for (JsonNode schedule : root) {
      if (schedule instanceof ObjectNode fields) {
        fields.put("since", now.toString());
      }
    }
    if (!root.isEmpty()) {
      // In place, so that the file keeps its owner.
      Files.write(file, stored.format().writer().apply(root));
    }
  }

  /** Returns all of them, by stack. What a person has saved since is no problem any more. */
  public List<Entry> list() {
    List<Entry> all;
    synchronized (this) {
      all = List.copyOf(entries.values());
    }
    return all.stream().map(this::now).toList();
  }

  private Entry now(Entry entry) {
    boolean over =
        !entry.problem().isEmpty()
            && saver.history(entry.schedule().stack()).made().stream()
                .anyMatch(
                    one -> one.asked() && entry.last().filter(one.time()::isAfter).isPresent());
    return over ? new Entry(entry.schedule(), entry.last(), "", entry.byItself()) : entry;
  }

  /** Returns the schedule of a stack, if it has one. */
  public synchronized Optional<Schedule> of(String stack) {
    return Optional.ofNullable(entries.get(stack)).map(Entry::schedule);
  }

  /**
   * Returns the stacks with data that nothing backs up by itself, as far as they were looked at.
   */
  public synchronized List<Unsaved> unsaved() {
    return new TreeMap<>(looks)
        .entrySet().stream()
            .filter(look -> !choices.isOn(look.getKey()))
            .flatMap(
                look ->
                    look.getValue().size().stream()
                        .map(
                            size ->
                                new Unsaved(look.getKey(), size, choices.isOpen(look.getKey()))))
            .toList();
  }

  /** Returns why stacks cannot be backed up, whether or not they have data or a schedule. */
  public Map<String, Message> unreadable() {
    return unreadable.all();
  }

  /** Tells whether each stack without a schedule was looked at, if there are any. */
  public synchronized boolean isLooked() {
    return stacks.names().stream()
        .allMatch(name -> entries.containsKey(name) || looks.containsKey(name));
  }

  /**
   * Returns when the last good backup of a stack was made, if all since then hold next to nothing
   * and nobody has said that this is right.
   */
  public Optional<Instant> emptiedAfter(String stack) {
    return backups.baseline(stack).pinned().or(() -> saver.history(stack).emptiedAfter());
  }

  /**
   * Most files of some places vanished or changed, and nobody has said that this is right.
   *
   * @param pinned the ID of the last backup before, which stays
   * @param made when that was made
   * @param empty whether next to nothing is left of the whole stack
   */
  public record Loss(List<String> places, String pinned, Instant made, boolean empty) {}

  /** Returns what a stack has lost since its last good backup. */
  public Optional<Loss> loss(String stack) {
    Baseline baseline = backups.baseline(stack);
    return baseline
        .pinned()
        .map(
            made ->
                new Loss(baseline.lost(), SavedStack.idOf(stack, made), made, baseline.empty()));
  }

  /** Returns which backups were last deleted for lack of space. */
  public Evicted evicted() {
    return backups.eviction().last();
  }

  /** Says that the agent ends: a backup that fails from now on is made up for at the next start. */
  public void stop() {
    stopped = true;
  }

  /** Sets when {@code stack} is saved, from now on. */
  public synchronized Entry set(
      String stack, Optional<DayOfWeek> day, LocalTime at, Retention retention) {
    return put(new Schedule(stack, day, at, clock.instant(), retention), false);
  }

  private Entry put(Schedule schedule, boolean byItself) {
    requireOpen(file.path());
    Entry entry = new Entry(schedule, Optional.empty(), "", byItself);
    entries.put(schedule.stack(), entry);
    write();
    boolean unused = choices.set(schedule.stack(), true);
    return entry;
  }

  /**
   * Has {@code stack} not saved by itself; tells whether it was, or would have been. What was saved
   * stays.
   */
  public boolean remove(String stack) {
    if (stacks.keeps(stack)) {
      requireOpen(file.path());
      requireOpen(file.path().resolveSibling(CHOICES));
    }
    boolean changed;
    synchronized (this) {
      changed = entries.remove(stack) != null;
      if (changed) {
        write();
      }
      changed |= stacks.keeps(stack) && choices.set(stack, false);
    }
    if (changed && stacks.keeps(stack)) {
      // Whoever asks next is told that it has none; an earlier look may have found no data yet.
      Optional<Schedule> unused = cover(stack);
    }
    return changed;
  }

  /**
   * Has {@code stack} saved each night if it has data.
   *
   * @return when; nothing if it has none
   */
  public Optional<Schedule> add(String stack) {
    synchronized (this) {
      boolean unused = choices.set(stack, true);
    }
    return cover(stack);
  }

  /** Says for all stacks that wait for an answer whether they are saved each night. */
  public void answer(boolean yes) {
    Set<String> open;
    synchronized (this) {
      open = choices.open();
    }
    open.forEach(stack -> choose(stack, yes));
  }

  /** Says whether {@code stack} is saved each night. */
  public void choose(String stack, boolean on) {
    if (on) {
      Optional<Schedule> unused = add(stack);
    } else {
      boolean unused = remove(stack);
    }
  }

  /**
   * Gives a stack a quiet hour if it has data, no schedule yet, and nobody is against it. Where
   * that cannot be seen now, {@link #run} looks again.
   *
   * @return its schedule, if it has one then
   */
  public Optional<Schedule> cover(String stack) {
    if (of(stack).isEmpty()) {
      try {
        if (unreadable.check(stack, () -> look(stack)).flatMap(Look::size).isPresent()) {
          chooseHour(stack);
        }
      } catch (BackupException e) {
        // Nobody asked for it, so nothing else fails for that.
        LOG.debug("stack not scheduled name={} reason={}", stack, e.getMessage());
      }
    }
    return of(stack);
  }

  private synchronized void chooseHour(String stack) {
    // The usual retention might delete what the lost schedule kept.
    if (!file.isClosed() && !entries.containsKey(stack) && choices.isOn(stack)) {
      List<LocalTime> taken = entries.values().stream().map(it -> it.schedule().at()).toList();
      LocalTime at = QuietHour.choose(taken, random);
      Entry unused =
          put(new Schedule(stack, Optional.empty(), at, clock.instant(), Retention.USUAL), true);
    }
  }

  private Look look(String stack) {
    List<Backups.Kept> saved = backups.places(stack).stream().filter(Backups.Kept::saved).toList();
    boolean counted = saved.stream().allMatch(place -> place.size() >= 0);
    long size = counted ? saved.stream().mapToLong(Backups.Kept::size).sum() : -1;
    Look look = new Look(clock.instant(), saved.isEmpty() ? Optional.empty() : Optional.of(size));
    looks.put(stack, look);
    return look;
  }

  /** Makes the backups that are due, one after the other, and removes those that may go. */
  public void run() {
    coverAll();
    // Just ahead of the night's backups, which store again what is found damaged.
    backups.integrity().nightly(Duration.ofHours(list().stream().anyMatch(this::isDue) ? 12 : 30));
    for (Entry entry : list()) {
      Schedule schedule = entry.schedule();
      // Those before took their time: it may have been turned off, or removed.
      boolean holds =
          of(schedule.stack()).equals(Optional.of(schedule)) && stacks.keeps(schedule.stack());
      // What a power cut has stopped is brought up first.
      if (holds
          && stacks.queries().isRestored(schedule.stack())
          && !stopped
          && (isDue(entry)
              || isRetryDue(entry)
              || isNewlyDamaged(entry)
              || request(schedule.stack()).get().due())
          && !hasDiverged(schedule.stack())) {
        run(entry);
      }
    }
  }

  /** Whether a stack is to be backed up ahead of its schedule. */
  record Request(boolean due) {}

  private StateFile<Request> request(String stack) {
    return StateFile.of(
        stacks.storage().stateFile(stack, "backup-due.json"), Request.class, new Request(false));
  }

  /** Has the next {@link #run} back up a stack with a schedule, also after a crash. */
  public void backUpSoon(String stack) {
    request(stack).change(any -> new Request(true));
  }

  /** Data that were set aside may yet be rejected, and must not come back as an ordinary backup. */
  private boolean hasDiverged(String stack) {
    return stacks.queries().isReadable(stack)
        && stacks.relief().runsElsewhere(stack)
        && backups
            .files()
            .about(backups.list().stream().filter(it -> it.stack().equals(stack)).limit(1).toList())
            .values()
            .stream()
            .anyMatch(it -> BackupKind.of(it.reason()) == BackupKind.DIVERGED);
  }

  /** Has each stack scheduled as soon as an operation gives it data. */
  public void followOperations() {
    Set<String> changed = ConcurrentHashMap.newKeySet();
    stacks
        .hooks()
        .listen(
            new StackListener() {
              @Override
              public void changing(String stack, StackRecord before, StackRecord after) {
                if (before.applied() != after.applied() || before.up() != after.up()) {
                  changed.add(stack);
                }
              }

              @Override
              public void turnEnded(String stack, StackRecord record) {
                if (changed.remove(stack)
                    && !stopped
                    && record.applied() != 0
                    && !stacks.queries().isTrial(stack)) {
                  operationEnded(stack);
                }
              }
            });
  }

  /** Measures nothing, because the operation's caller waits. */
  private void operationEnded(String stack) {
    layersChecked.remove(stack);
    looks.computeIfPresent(stack, (name, look) -> new Look(Instant.MIN, look.size()));
    if (of(stack).isEmpty() && !backups.coverage().plan(stack).saved().isEmpty()) {
      chooseHour(stack);
    }
  }

  private boolean isDue(Entry entry) {
    return entry.schedule().isDue(entry.last(), clock.instant(), zone.get());
  }

  private boolean isRetryDue(Entry entry) {
    String stack = entry.schedule().stack();
    Instant begun = entry.last().orElse(Instant.EPOCH).truncatedTo(ChronoUnit.SECONDS);
    return !entry.problem().isEmpty()
        && !entry.gaveUp()
        && retries.isDue(stack, begun, clock.instant())
        // Another try would only show again that the data are gone.
        && !saver.history(stack).isEmptiedSince(begun);
  }

  private boolean isNewlyDamaged(Entry entry) {
    Integrity.Report report = backups.integrity().report();
    return !report.incomplete().isEmpty()
        && report
            .damagedAt()
            .filter(
                at -> at.isAfter(entry.last().orElse(Instant.MIN)) && !at.isAfter(clock.instant()))
            .isPresent()
        && backups.list().stream()
            .filter(it -> it.stack().equals(entry.schedule().stack()))
            .limit(1)
            .anyMatch(it -> report.incomplete().contains(it.id()));
  }

  private void run(Entry entry) {
    String stack = entry.schedule().stack();
    Optional<Instant> begun = Optional.of(clock.instant());
    // A run that was cut short is repeated, but not for ever: it may be what brings the box down.
    int attempt = attempts.getOrDefault(stack, 0) + 1;
    if (attempt > MOST_ATTEMPTS) {
      request(stack).change(any -> new Request(false));
      attempts.remove(stack);
      mark(new Entry(entry.schedule(), begun, INTERRUPTED.toString(), entry.byItself(), true));
      return;
    }
    attempts.put(stack, attempt);
    try {
      mark(entry);
    } finally {
      attempts.remove(stack);
    }
    try {
      String problem = saver.save(entry.schedule(), yielding());
      retries.count(stack, isDue(entry));
      request(stack).change(it -> new Request(it.due() && stopped));
      boolean isGone = !stacks.keeps(entry.schedule().stack());
      mark(
          stopped && !problem.isEmpty()
              ? entry
              : new Entry(entry.schedule(), begun, isGone ? "" : problem, entry.byItself()));
    } catch (NotNowException e) {
      LOG.info("backup postponed stack={} reason={}", entry.schedule().stack(), e.getMessage());
      mark(entry);
    }
  }

  /** Looks at stacks without a schedule: whatever brought them here, they may have data. */
  private void coverAll() {
    List<String> names = stacks.names();
    List<String> bare;
    synchronized (this) {
      choices.retain(names);
      looks.keySet().retainAll(names);
      if (entries
          .values()
          .removeIf(it -> it.byItself() && !names.contains(it.schedule().stack()))) {
        write();
      }
      bare = names.stream().filter(name -> !entries.containsKey(name)).toList();
    }
    names.forEach(backups.coverage()::measureOpen);
    Instant before = clock.instant().minus(LOOK_AGAIN);
    layersChecked.keySet().retainAll(names);
    for (String stack : names) {
      boolean isDue = layersChecked.getOrDefault(stack, Instant.MIN).isBefore(before);
      if (isDue || unreadable().containsKey(stack)) {
        Optional<?> unused = unreadable.check(stack, () -> backups.coverage().plan(stack));
      }
      if (isDue) {
        layersChecked.put(stack, clock.instant());
        stacks.storage().layers().check(stack);
      }
    }
    for (String stack : bare) {
      Look look = looks.get(stack);
      if (look == null || look.at().isBefore(before)) {
        Optional<Schedule> unused = cover(stack);
      }
    }
  }

  private synchronized Set<String> yielding() {
    return entries.values().stream()
        .filter(Entry::byItself)
        .map(entry -> entry.schedule().stack())
        .collect(Collectors.toSet());
  }

  /** Puts {@code now} in its place, unless a person changed the schedule meanwhile. */
  private synchronized void mark(Entry now) {
    Entry before = entries.get(now.schedule().stack());
    if (before != null && before.schedule().equals(now.schedule())) {
      entries.put(now.schedule().stack(), now);
      write();
    }
  }

  private void write() {
    try {
      SafeFile.createFolder(file.path().toAbsolutePath().resolveSibling(".").normalize());
      file.write(ScheduleFormat.json(entries, attempts));
    } catch (IOException e) {
      throw failed(Message.of("action-write"), file.path(), e);
    }
  }

  private static BackupException failed(Message verb, Path file, Exception e) {
    return new BackupException(
        RefusedException.Code.FAILED, Message.of("schedules-file-failed", verb, file, e), e);
  }

  private static void requireOpen(Path path) {
    if (ClosedFiles.has(path)) {
      throw new BackupException(RefusedException.Code.STORAGE, Message.of("state-closed", path));
    }
  }
}
