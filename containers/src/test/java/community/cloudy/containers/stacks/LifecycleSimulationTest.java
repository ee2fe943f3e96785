package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.Progress;
import community.cloudy.containers.lifecycle.Operation;
import community.cloudy.containers.lifecycle.Operation.Flag;
import community.cloudy.containers.lifecycle.StackRecord;
import community.cloudy.containers.lifecycle.Undo;
import community.cloudy.containers.stacks.SimulatedBox.Fault;
import community.cloudy.containers.stacks.StackQueue.Turn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The real controller on a simulated box: every pair of requests with every fault at every step,
 * and seeded runs with more of both. {@code -Dsimulation.runs=1000000} for more seeds.
 */
final class LifecycleSimulationTest {
  private static final Undo.Hook HOOK = new Undo.Hook("app", List.of("mode"));

  enum Request {
    UP,
    DOWN,
    BACKUP,
    BACKUP_PAUSED,
    BACKUP_BY_HOOKS,
    UPDATE,
    BAD_UPDATE,
    BAD_UPDATE_WITHOUT_BACKUP,
    RESTORE,
    BAD_RESTORE,
    RESTORE_TEST,
    MOVE,
    REMOVE
  }

  @ParameterizedTest
  @EnumSource
  void everyPairSurvivesEveryFaultAtEveryStep(Request first) {
    for (Request second : Request.values()) {
      List<Request> pair = List.of(first, second);
      int steps = live(pair, Map.of(), () -> true).points;
      assertThat(steps).isPositive();
      for (int step = 0; step < steps; step++) {
        for (Fault fault : Fault.values()) {
          live(pair, Map.of(step, fault), () -> true);
          live(pair, Map.of(step, fault), () -> false);
        }
      }
    }
  }

  @Test
  void faultsDuringRecoveryAreSurvivedToo() {
    for (int seed = 0; seed < Integer.getInteger("simulation.runs", 20_000); seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Map<Integer, Fault> faults = new TreeMap<>();
      random
          .ints(6, 0, 80)
          .forEach(at -> faults.put(at, Fault.values()[random.nextInt(Fault.values().length)]));
      live(
          random.ints(4, 0, Request.values().length).mapToObj(i -> Request.values()[i]).toList(),
          faults,
          random::nextBoolean);
    }
  }

  @Test
  void aFailedUpdateEndsAtTheOldVersionWithItsDataWhereverTheAgentIsKilled() {
    List<Request> update = List.of(Request.BAD_UPDATE);
    for (int step = live(update, Map.of(), () -> true).points; step >= 0; step--) {
      SimulatedBox box = live(update, Map.of(step, Fault.AGENT_KILLED), () -> true);
      assertThat(List.of(box.containers, box.data.schema(), box.running))
          .as("%s", box.trace)
          .containsExactly(1, 1, true);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"BAD_UPDATE", "BAD_RESTORE"})
  void theAnswerAndTheProblemNameTheBackupOfWhatARollbackReplaced(Request request) {
    SimulatedBox box = new SimulatedBox(Map.of());

    attempt(box, () -> ask(box, request, 2));

    assertThat(box.setAside).hasSize(1);
    assertThat(List.of(box.answer, box.controller.record().problem()))
        .allMatch(it -> it.endsWith("is in the backup " + box.setAside.get(0) + "."));
  }

  @Test
  void anInterruptedCreationIsKeptUnlessItCameFromABackup() {
    for (Operation.Kind kind : List.of(Operation.Kind.UPDATE, Operation.Kind.RESTORE)) {
      SimulatedBox box = new SimulatedBox(Map.of());
      box.save(StackRecord.NEW.with(Operation.of(kind, 1).with(Flag.CREATES, true)), true);
      recover(box);
      assertThat(box.load().isPresent()).isEqualTo(kind == Operation.Kind.UPDATE);
    }
  }

  @Test
  void dataInAContainerRefuseEveryRequestButAFailoverBeforeAnyStep() {
    SimulatedBox box = new SimulatedBox(Map.of());
    box.layerData = true;
    for (Request request :
        List.of(Request.DOWN, Request.UPDATE, Request.RESTORE, Request.MOVE, Request.REMOVE)) {
      attempt(box, () -> ask(box, request, 2));
      assertThat(box.answer).isEqualTo("data in a container");
    }
    assertThat(box.points).isZero();

    box.controller.down(LayerPolicy.DISCARD, Progress.NONE);
    assertThat(box.running).isFalse();
  }

  @Test
  void retriesBackOffUpToTenMinutes() {
    AtomicLong seconds = new AtomicLong();
    Wakeup wakeup = new Wakeup(() -> TimeUnit.SECONDS.toNanos(seconds.get()));
    for (int wait : List.of(5, 10, 20, 40, 80, 160, 320, 600, 600)) {
      wakeup.ended(true);
      seconds.addAndGet(wait - 1);
      assertThat(wakeup.isDue()).isFalse();
      seconds.incrementAndGet();
      assertThat(wakeup.isDue() && wakeup.take()).isTrue();
    }
    wakeup.ended(true);
    wakeup.now();
    assertThat(wakeup.isDue()).isTrue();
  }

  /** Makes the requests; between two of them the box recovers only if {@code recovers}. */
  private static SimulatedBox live(
      List<Request> requests, Map<Integer, Fault> faults, BooleanSupplier recovers) {
    SimulatedBox box = new SimulatedBox(faults);
    try {
      for (int i = 0; i < requests.size(); i++) {
        Request request = requests.get(i);
        int version = i + 2;
        box.trace.add("\n" + request);
        box.write();
        attempt(box, () -> ask(box, request, version));
        if (recovers.getAsBoolean()) {
          recover(box);
        }
      }
      recover(box);
      box.faults.clear();
      recover(box);
      assertConverged(box);
      return box;
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "\n" + box.trace + "\n" + box.load(), e);
    }
  }

  private static void attempt(SimulatedBox box, Runnable work) {
    box.answer = "";
    try {
      box.controller.turn(
          Turn.CHANGE,
          () -> {
            work.run();
            return true;
          });
    } catch (StackException e) {
      box.trace.add("refused");
      box.answer = e.getMessage();
    } catch (SimulatedBox.Killed e) {
      box.startAgent();
    }
    box.write();
  }

  /** Only the controller's own wake-ups bring the stack back. */
  private static void recover(SimulatedBox box) {
    for (int hour = 0; hour < 4; hour++) {
      box.nanos += TimeUnit.HOURS.toNanos(1);
      box.controller.pollHolds();
      if (box.controller.wakeup().isDue()) {
        attempt(box, () -> box.controller.reconcile(Progress.NONE));
      }
      box.repair();
    }
  }

  private static void assertConverged(SimulatedBox box) {
    StackRecord record = box.controller.record();
    assertThat(
            record.unfinished()
                || box.halfExchanged
                || box.paused
                || box.controller.wakeup().isDue())
        .as("unfinished")
        .isFalse();
    assertThat(box.replaced).isNull();
    if (!box.unhealthy.contains(record.applied())) {
      assertThat(box.running).as("runs").isEqualTo(record.up());
    }
    if (box.running) {
      assertThat(box.containers).isEqualTo(record.applied());
      assertThat(box.backupMode).as("in backup mode").isFalse();
    }
    Set<Integer> lost = new HashSet<>(box.acknowledged);
    lost.removeAll(box.data.writes());
    box.backups.values().forEach(backup -> lost.removeAll(backup.writes()));
    assertThat(lost).as("writes that are neither in the app nor in a backup").isEmpty();
  }

  private static void ask(SimulatedBox box, Request request, int version) {
    StackController stack = box.controller;
    switch (request) {
      case DOWN -> stack.down(LayerPolicy.PROTECT, Progress.NONE);
      case BACKUP -> backUp(box, new Quiesce.Stop(true));
      case BACKUP_PAUSED -> backUp(box, new Quiesce.Pause());
      case BACKUP_BY_HOOKS -> backUp(box, new Quiesce.Hooks(HOOK, Optional.of(HOOK)));
      case REMOVE -> {
        stack.admitRemoval(true, Progress.NONE);
        run(box, Operation.of(Operation.Kind.REMOVE, 0), saving(box, () -> {}));
      }
      default -> {
        stack.admit(Progress.NONE);
        change(box, request, version);
      }
    }
  }

  private static void change(SimulatedBox box, Request request, int version) {
    StackController stack = box.controller;
    if (request.name().startsWith("BAD")) {
      box.unhealthy.add(version);
    }
    Operation update =
        Operation.of(Operation.Kind.UPDATE, version).with(Flag.BRINGS_UP, stack.record().up());
    switch (request) {
      case UP -> {
        // As in Updates: a stack whose first start failed is applied again.
        if (stack.record().applied() == 0) {
          run(box, update.with(Flag.BRINGS_UP, true), Saving.NONE);
        } else {
          stack.up(Progress.NONE);
        }
      }
      case UPDATE, BAD_UPDATE -> run(box, update, saving(box, () -> {}));
      case BAD_UPDATE_WITHOUT_BACKUP -> run(box, update, Saving.NONE);
      case MOVE ->
          run(
              box,
              Operation.of(Operation.Kind.MOVE, 0),
              Saving.first(() -> stack.halt(Progress.NONE)));
      default ->
          restore(
              box,
              request == Request.RESTORE_TEST
                  ? Operation.Kind.RESTORE_TEST
                  : Operation.Kind.RESTORE,
              version);
    }
  }

  private static void run(SimulatedBox box, Operation operation, Saving saving) {
    box.controller.run(
        LayerPolicy.PROTECT, () -> new StackController.Request(operation, saving), Progress.NONE);
  }

  private static void restore(SimulatedBox box, Operation.Kind kind, int version) {
    Operation restore =
        Operation.of(kind, version)
            .with(Flag.BRINGS_UP, true)
            .with(Flag.CREATES, box.load().isEmpty());
    if (box.load().isEmpty()) {
      box.save(StackRecord.NEW.with(restore), true);
    }
    run(box, restore, saving(box, () -> box.exchange(new SimulatedBox.Data(1, Set.of()))));
  }

  private static String backUp(SimulatedBox box, Quiesce how) {
    return box.controller.backUp(
        () -> {
          try {
            return box.controller.whileQuiesced(how, Progress.NONE, box::copy);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private static Saving saving(SimulatedBox box, Runnable afterBackup) {
    return new Saving() {
      private String id = "";

      @Override
      public void before() {
        id = backUp(box, new Quiesce.Stop(false));
        afterBackup.run();
      }

      @Override
      public Optional<String> backup() {
        return Optional.of(id);
      }

      @Override
      public boolean putBack() {
        throw new AssertionError("the box does that by the record");
      }
    };
  }
}
