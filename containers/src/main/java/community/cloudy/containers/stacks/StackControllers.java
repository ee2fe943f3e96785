package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.Workers;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Exchanges;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.lifecycle.Hold;
import community.cloudy.containers.lifecycle.StackRecord;
import community.cloudy.containers.stacks.StackQueue.Turn;
import community.cloudy.containers.tenants.TenantSandbox;
import community.cloudy.gossip.serf.DaemonThreads;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The controllers of all stacks, and the work that nobody has asked them for. Thread-safe. */
final class StackControllers {
  static final int AT_ONCE = 4;
  private static final Duration VALUES_PATIENCE = Duration.ofMinutes(1);
  private static final Logger log = LoggerFactory.getLogger(StackControllers.class);

  private final StackStore store;
  private final AppliedStacks applied;
  private final Engine engine;
  private final InstantSource clock;
  private final HoldCheck holds;
  private final Map<String, StackController> all = new ConcurrentHashMap<>();

  /** Those that were here at the start, and were not reconciled yet. */
  private final Set<String> unseen = ConcurrentHashMap.newKeySet();

  private volatile JobRunner jobs = JobRunner.NONE;

  StackControllers(StackStore store, AppliedStacks applied, Engine engine, InstantSource clock) {
    this.store = store;
    this.applied = applied;
    this.engine = engine;
    this.clock = clock;
    holds = new HoldCheck(store, applied);
    unseen.addAll(store.names());
  }

  /** Returns the controller of a stack, which need not exist. */
  StackController of(String name) {
    return all.computeIfAbsent(
        name,
        key ->
            new StackController(
                key, new EngineActions(runtime(key), holds, clock), System::nanoTime));
  }

  /** Returns the controller of a stack that anything was done to. */
  Optional<StackController> find(String name) {
    return Optional.ofNullable(all.get(name));
  }

  void inTurn(String name, Turn turn, Consumer<StackController> work) {
    StackController stack = of(name);
    boolean unused =
        stack.turn(
            turn,
            () -> {
              work.accept(stack);
              return true;
            });
  }

  StackRuntime runtime(String name) {
    return new StackRuntime(name, store, applied, engine);
  }

  HoldCheck holds() {
    return holds;
  }

  JobRunner jobs() {
    return jobs;
  }

  void jobs(JobRunner runner) {
    jobs = runner;
  }

  boolean isQuiesced(String name) {
    return find(name).filter(StackController::isQuiesced).isPresent();
  }

  boolean isSeen(String name) {
    return !unseen.contains(name);
  }

  /** Returns the controllers that an event or the end of their back-off has woken. */
  List<StackController> due() {
    return all.values().stream().filter(it -> it.wakeup().isDue()).toList();
  }

  /** Looks for disks that came or went, and writes records that a full disk refused. */
  void poll() {
    for (String name : store.names()) {
      logging(
          name,
          () -> {
            store.flush(name);
            if (applied.disks().isNoted(name)
                || store.tenancy().owner(name).isPresent()
                || !of(name).obstacle().isEmpty()) {
              of(name).pollHolds();
            }
          });
    }
  }

  /**
   * Reconciles every stack and waits for that. A few at once, so that a slow one blocks no other.
   */
  void reconcileAll() {
    // An earlier release recorded a new stack only once its data were restored.
    logging(
        StackNames.ALL,
        () ->
            Exchanges.left(store.work(), engine).stream()
                .filter(left -> !store.exists(left.stack()))
                .forEach(Exchanges::undo));
    ExecutorService threads =
        Executors.newFixedThreadPool(AT_ONCE, new DaemonThreads("stack-reconcile"));
    store
        .names()
        .forEach(
            name ->
                threads.execute(
                    () -> {
                      logging(name, () -> reconcileNow(name));
                      unseen.remove(name);
                    }));
    threads.shutdown();
    try {
      while (!threads.awaitTermination(1, TimeUnit.HOURS)) {}
    } catch (InterruptedException e) {
      Workers.close(threads);
      Thread.currentThread().interrupt();
    }
  }

  /** Reconciles a stack once its turn comes, whatever the back-off. */
  void reconcileNow(String name) {
    inTurn(
        name,
        Turn.RECONCILE,
        stack -> {
          stack.wakeup().now();
          reconcile(stack);
        });
  }

  /** A hold that stops the stack ends any change to it, and does not wait for the timer. */
  void followHolds(String name, Progress progress) {
    of(name).wakeup().now();
    if (holds.of(name, of(name).record()).stream().anyMatch(Hold::stops)) {
      inTurn(name, Turn.TAKE_DOWN, stack -> stack.reconcile(progress));
    }
  }

  /** Reconciles a stack that is due, unless it is busy: then it stays due. */
  void reconcileIfDue(StackController stack) {
    logging(
        stack.name(),
        () ->
            stack.ifFree(
                () -> {
                  if (stack.wakeup().isDue()) {
                    reconcile(stack);
                  }
                }));
  }

  /**
   * Has the node's current values applied to a stack that is about to start. If that fails, it
   * starts with those that it has.
   */
  void refresh(StackController stack) {
    String name = stack.name();
    logging(
        name,
        () -> {
          if (takesValues(name, stack.record()) && !runtime(name).isUp()) {
            stack.queue().shift(Turn.RECONCILE, Turn.STARTING);
            // After a boot the values are known only once the modules run. A stack waits for that
            // only if its own are certainly out of date.
            store.hooks().refresh(name, runtime(name).hasMoved() ? VALUES_PATIENCE : Duration.ZERO);
          }
        });
  }

  private boolean takesValues(String name, StackRecord record) {
    return record.applied() != 0
        && !record.unfinished()
        && !store.journal(name).trial()
        && store.versions(name).files(record.applied()).env().contains(StackHooks.SUPPLIED)
        && holds.of(name, record).isEmpty();
  }

  private void reconcile(StackController stack) {
    if (stack.wakeup().isStartDue() && stack.record().up()) {
      refresh(stack);
    }
    JobRunner runner = stack.record().unfinished() ? jobs : JobRunner.NONE;
    boolean unused =
        runner.run(
            "stack.recover",
            stack.name(),
            progress -> {
              stack.reconcile(progress);
              return true;
            });
  }

  /** One stack's trouble must not keep the others from their turn. */
  private static void logging(String name, Runnable work) {
    try {
      work.run();
    } catch (RuntimeException e) {
      log.warn("stack not reconciled name={} reason={}", name, e.getMessage());
    }
  }

  /** Does something to one container of a stack, unless a hold or an operation forbids it. */
  void execute(String name, boolean starts, Runnable command) {
    if (of(name).queue().is(Turn.BACKUP)) {
      throw new StackException(Code.STACK_BUSY, Message.of("stack-being-backed-up", name));
    }
    inTurn(
        name,
        Turn.CHANGE,
        stack -> {
          if (starts) {
            stack.requireStartable();
            applied.sandbox(name).ifPresent(TenantSandbox::beforeStart);
          }
          command.run();
        });
  }

  /** Hears that a container ended by itself. */
  void exited(String name, String service, boolean failed) {
    if (runtime(name).policies().restarts(service, failed)) {
      of(name).wakeup().start();
    } else if (!failed) {
      // An operation sees for itself what has ended.
      of(name)
          .ifFree(
              () ->
                  store.change(
                      name,
                      false,
                      journal ->
                          journal.ended(
                              Stream.concat(journal.ended().stream(), Stream.of(service))
                                  .collect(Collectors.toSet()))));
    }
  }
}
