package community.cloudy.gossip.discovery.health;

import community.cloudy.base.Message;
import community.cloudy.base.TaskQueue;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Health.State;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.gossip.serf.transport.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps checking this node's services.
 *
 * <p>All methods and the listener are called on the scheduler's thread, which owns all state; the
 * probes themselves block, on at most four borrowed threads. A service is never probed twice at
 * once: when there are more checks than the threads can do, all get slower.
 */
public final class HealthMonitor implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HealthMonitor.class);
  private static final int THREADS = 4;
  private static final long IDLE_SECONDS = 10;

  private final Scheduler scheduler;
  private final RandomGenerator random;
  private final Prober prober;
  private final Listener listener;
  private final Executor pool;
  private final Map<String, Watch> watches = new HashMap<>();

  /** Services with a probe under way, those stopped meanwhile too. */
  private final Set<String> probing = new HashSet<>();

  /** Performs one check. */
  public interface Prober {
    /** Checks {@code target} within {@code timeout}; may block, on any thread. */
    Health probe(Check check, Target target, Duration timeout);
  }

  /** Hears what is believed. */
  public interface Listener {
    /** The first result of a service is there, or what is believed of it has changed. */
    void changed(String serviceId, Health health);
  }

  /**
   * Makes a monitor without services.
   *
   * @param prober what performs the checks: a {@link Probe}
   */
  public HealthMonitor(
      Scheduler scheduler, RandomGenerator random, Prober prober, Listener listener) {
    this(scheduler, random, prober, listener, TaskQueue.parallel("probe", THREADS));
  }

  HealthMonitor(
      Scheduler scheduler,
      RandomGenerator random,
      Prober prober,
      Listener listener,
      Executor pool) {
    this.scheduler = scheduler;
    this.random = random;
    this.prober = prober;
    this.listener = listener;
    this.pool = pool;
  }

  /** Returns at most four threads for probes, which end when idle; their names begin so. */
  public static ThreadPoolExecutor threads(String name) {
    AtomicInteger made = new AtomicInteger();
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(), // holds at most one probe a service
            task -> new DaemonThreads(name + "-" + made.incrementAndGet()).newThread(task));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /**
   * Starts to check a service, from unknown; a service of the same id is stopped first.
   *
   * @param target where it is, asked before each probe
   * @param isLocal whether it is on this machine, so that a refusal is confirmed at once
   */
  public void start(String serviceId, Supplier<Target> target, CheckPlan plan, boolean isLocal) {
    stop(serviceId);
    Watch watch = new Watch(serviceId, target, plan, isLocal);
    watches.put(serviceId, watch);
    if (watch.isPushed()) {
      watch.awaitPush();
    } else {
      // Not all at once when a node starts.
      watch.after(random.nextLong(plan.recheck().toNanos()), watch::probe);
    }
  }

  /** Stops to check a service, if it is checked; its results are forgotten. */
  public void stop(String serviceId) {
    Watch watch = watches.remove(serviceId);
    if (watch != null) {
      watch.cancel();
    }
  }

  /** Takes a result that somebody else has found; ignored if the service is not checked. */
  public void push(String serviceId, Health result) {
    Watch watch = watches.get(serviceId);
    if (watch != null) {
      watch.pushed(result);
    }
  }

  /** Returns what is known of a service; empty if it is not checked or has no result yet. */
  public Optional<Report> report(String serviceId) {
    return Optional.ofNullable(watches.get(serviceId)).flatMap(Watch::report);
  }

  /** Stops all checks; probes under way end by themselves, unheard. */
  @Override
  public void close() {
    watches.values().forEach(Watch::cancel);
    watches.clear();
    if (pool instanceof TaskQueue threads) {
      threads.shutdown();
    }
  }

  /** One service. */
  private final class Watch {
    private final String id;
    private final Supplier<Target> target;
    private final CheckPlan plan;
    private final boolean isLocal;
    private final Thresholds thresholds;
    private Health health = Health.unchecked();
    private @Nullable Health last;
    private long lastAt;
    private Scheduler.@Nullable Timer timer;

    Watch(String id, Supplier<Target> target, CheckPlan plan, boolean isLocal) {
      this.isLocal = isLocal;
      this.id = id;
      this.target = target;
      this.plan = plan;
      thresholds = new Thresholds(plan.down(), plan.up());
    }

    boolean isPushed() {
      return plan.check() instanceof Check.Pushed;
    }

    void after(long nanos, Runnable task) {
      cancel();
      timer = scheduler.schedule(nanos, task);
    }

    void cancel() {
      if (timer != null) {
        timer.cancel();
      }
    }

    void probe() {
      if (!probing.add(id)) { // the probe of a watch that was stopped
        after(plan.recheck().toNanos(), this::probe);
        return;
      }
      Target there = target.get();
      pool.execute(
          () -> {
            Health result = probe(there);
            try {
              scheduler.schedule(0, () -> done(there, result));
            } catch (RejectedExecutionException e) {
              log.debug("the owner has ended before the probe of service={}", id);
            }
          });
    }

    private Health probe(Target there) {
      try {
        return prober.probe(plan.check(), there, plan.timeout());
      } catch (RuntimeException e) {
        log.warn("probe failed service={} target={}", id, there, e);
        return new Health(State.UNKNOWN, Message.of("probe-failed", e.toString()));
      }
    }

    /** Services with the same plan and target share a probe, as all sites of a reverse proxy do. */
    private void done(Target there, Health result) {
      probing.remove(id);
      if (watches.get(id) == this) {
        for (Watch other : List.copyOf(watches.values())) {
          if (other == this) {
            probed(result, 0);
          } else if (other.plan.equals(plan)
              && !probing.contains(other.id)
              && other.target.get().equals(there)) {
            // Its own probe is due only if this one's next does not come.
            other.probed(result, plan.timeout().plus(plan.recheck()).toNanos());
          }
        }
      }
    }

    private void probed(Health result, long delayNanos) {
      if (watches.get(id) == this) {
        boolean news = take(result);
        Duration wait = thresholds.contradicted() ? recheck(result) : plan.interval();
        after(wait.toNanos() + delayNanos, this::probe);
        tell(news);
      }
    }

    private Duration recheck(Health result) {
      return isLocal && result.message().has("connection-refused")
          ? plan.recheckRefusal()
          : plan.recheck();
    }

    void pushed(Health result) {
      boolean news = take(result);
      if (isPushed()) {
        awaitPush();
      } else if (news) {
        after(plan.recheck().toNanos(), this::probe);
      }
      tell(news);
    }

    /** Waits as long as it would take to believe failures; then nobody knows. */
    void awaitPush() {
      after(plan.interval().toNanos() * plan.down(), this::notPushed);
    }

    private void notPushed() {
      if (health.state() == State.FAILING) {
        return; // Unknown would offer it to clients again.
      }
      boolean news = false;
      for (int i = 0; i < plan.down(); i++) {
        news |= take(new Health(State.UNKNOWN, Message.of("no-result-reported-in-time")));
      }
      tell(news);
    }

    /** Takes a result; returns whether it is the first or changes what is believed. */
    private boolean take(Health result) {
      State before = health.state();
      State now = thresholds.add(result.state());
      if (now == result.state() || now == State.UNKNOWN) {
        health = new Health(now, result.message());
      }
      boolean news = last == null || now != before;
      last = result;
      lastAt = scheduler.nanoTime();
      return news;
    }

    /** Comes last: the listener may stop this service. */
    private void tell(boolean news) {
      if (news) {
        log.info(
            "health service={} state={} evidence=\"{}\"", id, health.state(), health.evidence());
        listener.changed(id, health);
      }
    }

    Optional<Report> report() {
      return Optional.ofNullable(last)
          .map(l -> new Report(health, l, scheduler.nanoTime() - lastAt, thresholds.inRow()));
    }
  }
}
