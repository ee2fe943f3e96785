package community.cloudy.agent.api.jobs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Caller;
import community.cloudy.agent.api.call.Problem;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.stream.Watch;
import community.cloudy.agent.events.EventLog;
import community.cloudy.agent.events.EventType;
import community.cloudy.auth.Person;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.CodedProgress;
import community.cloudy.containers.Progress;
import community.cloudy.containers.stacks.JobRunner;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.json.RecordJson;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Work that takes longer than a caller should wait. A few jobs run at once, the others wait in
 * order; the last ones are remembered until the agent stops. Thread-safe.
 */
public final class Jobs implements JobRunner, AutoCloseable {
  public static final int KEPT = 100;
  private static final String AUTOMATIC = "automatic";

  private static final Logger log = LoggerFactory.getLogger(Jobs.class);
  private static final int AT_ONCE = 3;
  private static final int PLACES = 32;
  private static final int MAX_STEP = 200;
  private static final String BUSY = Message.of("too-many-jobs", PLACES).toString();

  private static final Problem CALLED_OFF =
      Problem.of(ProblemCode.CONFLICT, Message.of("called-off"));

  private final InstantSource clock;
  private final RandomGenerator random;
  private final EventLog events;
  private final Watch watch;
  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private final Blocking threads = new Blocking("api-job", AT_ONCE, PLACES, BUSY);
  private final Map<String, Blocking> lanes = new ConcurrentHashMap<>();

  /** Tells {@code events} of every job's state, and {@code watch} of every move of one. */
  public Jobs(InstantSource clock, RandomGenerator random, EventLog events, Watch watch) {
    this.clock = clock;
    this.random = random;
    this.events = events;
    this.watch = watch;
  }

  /** What a job does; an interrupt asks it to stop. */
  @FunctionalInterface
  public interface Work {
    /** Does it and returns what callers are told of the outcome. */
    Object run(Progress progress) throws Exception;
  }

  private static final class Entry {
    private Job job;
    private boolean cancelled;
    private Optional<Thread> runner = Optional.empty();

    private Entry(Job job) {
      this.job = job;
    }
  }

  /**
   * Begins a job, or lets it wait for its turn.
   *
   * @param action what it does, in the words of the audit log
   * @param object what it does that to
   * @return the answer to who asked: 202, with the place where the job can be looked at
   * @throws ApiException if too many wait already
   */
  public CompletableFuture<Reply> start(Caller caller, String action, String object, Work work) {
    return caller.isTenant()
        ? startIn("", caller, action, object, work)
        : start(threads, caller, action, object, work);
  }

  /**
   * Begins a job like the other, but after all that were begun in the same lane: those may take
   * hours, and keep no others waiting.
   */
  public CompletableFuture<Reply> startIn(
      String lane, Caller caller, String action, String object, Work work) {
    // Each tenant has one lane, so that none holds up another or the owner.
    String key = caller.isTenant() ? "tenant-" + caller.known().login() : lane;
    Blocking alone =
        lanes.computeIfAbsent(key, name -> new Blocking("job-" + name, 1, PLACES, BUSY));
    return start(alone, caller, action, object, work);
  }

  private CompletableFuture<Reply> start(
      Blocking on, Caller caller, String action, String object, Work work) {
    Entry entry = add(action, object, caller.person().map(Person::login).orElse(""));
    Job asked = entry.job;
    String id = asked.id();
    CompletableFuture<Optional<Problem>> end;
    try {
      end = on.run(() -> run(entry, work));
    } catch (ApiException e) {
      synchronized (entries) {
        entries.remove(id);
      }
      throw e;
    }
    return CompletableFuture.completedFuture(
        new Reply(202, "application/json", Json.write(RecordJson.of(asked)))
            .with("Location", "/v1/jobs/" + id)
            .goingOn(end));
  }

  private Entry add(String action, String object, String by) {
    String id = HexFormat.of().toHexDigits(random.nextLong());
    Entry entry = new Entry(Job.asked(id, action, Printable.of(object), by, clock.instant()));
    synchronized (entries) {
      // A replica is made every few minutes, and would push everything else out.
      entries
          .values()
          .removeIf(
              it ->
                  it.job.by().equals(AUTOMATIC)
                      && it.job.state().isOver()
                      && it.job.action().equals(action)
                      && it.job.object().equals(object));
      entries.put(id, entry);
      forgetOld();
    }
    return entry;
  }

  /** The result of a job that the node began by itself. */
  private record Finished(String stack) {}

  @Override
  public <T> T run(String action, String stack, Function<Progress, T> work) {
    Optional<Thread> self = Optional.of(Thread.currentThread());
    Optional<Entry> outer;
    Entry entry;
    synchronized (entries) {
      outer = entries.values().stream().filter(it -> it.runner.equals(self)).findFirst();
      entry = outer.orElseGet(() -> add(action, stack, AUTOMATIC));
      entry.runner = self;
    }
    if (outer.isPresent()) {
      return work.apply(new Steps(entry));
    }
    move(entry, entry.job.running());
    try {
      T result = work.apply(new Steps(entry));
      move(entry, entry.job.done(new Finished(stack), clock.instant()));
      return result;
    } catch (RuntimeException | Error e) {
      if (wasCancelled(entry)) {
        move(entry, cancelled(entry.job, e, clock.instant()));
        throw new StackException(RefusedException.Code.CONFLICT, Message.of("called-off"), e);
      }
      move(entry, entry.job.failed(ApiException.problemOf(e), clock.instant()));
      throw e;
    } finally {
      release(entry);
    }
  }

  private void forgetOld() {
    var oldest = entries.values().iterator();
    while (entries.size() > KEPT && oldest.hasNext()) {
      if (oldest.next().job.state().isOver()) {
        oldest.remove();
      }
    }
  }

  /** Returns why it failed, if it did. */
  private Optional<Problem> run(Entry entry, Work work) {
    synchronized (entries) {
      if (entry.cancelled) {
        return Optional.of(CALLED_OFF);
      }
      entry.runner = Optional.of(Thread.currentThread());
    }
    move(entry, entry.job.running());
    Optional<Problem> problem = Optional.empty();
    Function<Instant, Job> end;
    try {
      Record result = (Record) work.run(new Steps(entry));
      end = now -> entry.job.done(result, now);
    } catch (Exception | Error e) {
      // Whoever follows a job that has died would wait for ever.
      boolean calledOff = wasCancelled(entry);
      Problem why = calledOff ? CALLED_OFF : problem(entry.job, e);
      problem = Optional.of(why);
      end = now -> calledOff ? cancelled(entry.job, e, now) : entry.job.failed(why, now);
    } finally {
      release(entry);
    }
    move(entry, end.apply(clock.instant()));
    return problem;
  }

  private static Job cancelled(Job job, Throwable end, Instant now) {
    return StackException.namesBackup(end)
        ? job.cancelled(ApiException.problemOf(end), now)
        : job.cancelled(now);
  }

  /** Hears how far a job is. */
  private final class Steps implements CodedProgress {
    private final Entry entry;

    private Steps(Entry entry) {
      this.entry = entry;
    }

    @Override
    public void report(Message step, long done, long total) {
      moveOn(
          entry,
          entry.job.at(step.mapValues(Jobs::bounded), Math.max(0, done), Math.max(-1, total)));
    }

    @Override
    public void warn(Message sentence) {
      moveOn(entry, entry.job.warned(sentence.mapValues(Printable::of)));
    }

    @Override
    public void ready() {
      if (!entry.job.ready()) {
        moveOn(entry, entry.job.isReady());
      }
    }
  }

  private boolean wasCancelled(Entry entry) {
    synchronized (entries) {
      return entry.cancelled;
    }
  }

  /** Lets go of the thread; an interrupt that comes late must not reach its next job. */
  private void release(Entry entry) {
    synchronized (entries) {
      entry.runner = Optional.empty();
      boolean unused = entry.cancelled && Thread.interrupted();
    }
  }

  private static Problem problem(Job job, Throwable failure) {
    Problem problem = ApiException.problemOf(failure);
    if (problem.code() == ProblemCode.FAILED) {
      log.error(
          "Job failed id={} action={} object={}", job.id(), job.action(), job.object(), failure);
    }
    return problem;
  }

  private void moveOn(Entry entry, Job next) {
    synchronized (entries) {
      entry.job = next;
    }
    watch.changed();
  }

  private static String bounded(String step) {
    return Printable.of(step.length() <= MAX_STEP ? step : step.substring(0, MAX_STEP));
  }

  private void move(Entry entry, Job next) {
    ObjectNode told = RecordJson.of(next);
    synchronized (entries) {
      entry.job = next;
    }
    events.publish(EventType.JOB, told);
    watch.changed();
  }

  /** Returns the jobs there are, the newest first. */
  public List<Job> list() {
    synchronized (entries) {
      List<Job> jobs = new ArrayList<>(entries.values().stream().map(entry -> entry.job).toList());
      Collections.reverse(jobs);
      return jobs;
    }
  }

  /**
   * Returns a job as it is now.
   *
   * @throws ApiException if there is none of this id
   */
  public Job find(String id) {
    synchronized (entries) {
      return entry(id).job;
    }
  }

  private Entry entry(String id) {
    Entry entry = entries.get(id);
    if (entry == null) {
      throw new ApiException(ProblemCode.NOT_FOUND, Message.of("job-not-known", KEPT));
    }
    return entry;
  }

  /**
   * Asks a job to stop; one that waits never begins.
   *
   * @throws ApiException if there is none of this id, or it is over
   */
  public Job cancel(String id) {
    Entry entry;
    boolean waits;
    synchronized (entries) {
      entry = entry(id);
      if (entry.job.state().isOver()) {
        throw new ApiException(
            ProblemCode.CONFLICT, Message.of("job-is-over", entry.job.state().word()));
      }
      entry.cancelled = true;
      waits = entry.runner.isEmpty();
      entry.runner.ifPresent(Thread::interrupt);
    }
    if (waits) {
      move(entry, entry.job.cancelled(clock.instant()));
    }
    return find(id);
  }

  /** Asks those jobs to stop that are not over. */
  public void cancelAll(Predicate<Job> which) {
    for (Job job : list().stream().filter(it -> !it.state().isOver()).filter(which).toList()) {
      try {
        cancel(job.id());
      } catch (ApiException e) {
        log.debug("Job has ended by itself id={}", job.id());
      }
    }
  }

  /** Interrupts what runs and forgets what waits. */
  @Override
  public void close() {
    threads.close();
    lanes.values().forEach(Blocking::close);
  }
}
