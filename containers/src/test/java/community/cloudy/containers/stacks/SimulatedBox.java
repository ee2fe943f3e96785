package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Exchanges;
import community.cloudy.containers.lifecycle.Action;
import community.cloudy.containers.lifecycle.Hold;
import community.cloudy.containers.lifecycle.Operation;
import community.cloudy.containers.lifecycle.StackRecord;
import community.cloudy.containers.lifecycle.Undo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A box with one stack: its disk, Docker and data. It fails an assertion at any unsafe step. */
final class SimulatedBox implements StackActions {
  enum Fault {
    AGENT_KILLED,
    POWER_CUT,
    STEP_FAILS,
    DISK_FULL,
    DISK_UNPLUGGED,
    PEER_TAKES_OVER
  }

  /** Unwinds the agent's stack, which does nothing more. */
  static final class Killed extends Error {
    private static final long serialVersionUID = 1;
  }

  /** The version that last migrated the data, and the writes that people saw succeed. */
  record Data(int schema, Set<Integer> writes) {}

  final List<String> trace = new ArrayList<>();
  final Map<Integer, Fault> faults;
  final Map<String, Data> backups = new TreeMap<>();
  final List<String> setAside = new ArrayList<>();
  final Set<Integer> unhealthy = new HashSet<>();
  final Set<Integer> acknowledged = new HashSet<>();
  StackController controller;
  Data data = new Data(1, Set.of());
  Data replaced;
  String answer = "";
  int points;
  int containers = 1;
  long nanos;
  boolean running = true;
  boolean paused;
  boolean layerData;
  boolean backupMode;
  boolean halfExchanged;
  private StackRecord onDisk = StackRecord.NEW.withUp(true).withApplied(1);
  private StackRecord inMemory = onDisk;
  private final Set<Hold.Kind> holds = new TreeSet<>();
  private boolean dockerRestarts = true;
  private boolean full;

  SimulatedBox(Map<Integer, Fault> faults) {
    this.faults = new TreeMap<>(faults);
    startAgent();
  }

  void startAgent() {
    inMemory = onDisk;
    controller = new StackController("app", this, () -> nanos);
    controller.wakeup().now();
  }

  void repair() {
    full = false;
    holds.clear();
  }

  /** A moment at which a fault may happen. */
  void point(String name) {
    Fault fault = faults.remove(points++);
    trace.add(fault == null ? name : name + " <" + fault + ">");
    if (fault == null) {
      return;
    }
    switch (fault) {
      case AGENT_KILLED -> throw new Killed();
      case POWER_CUT -> {
        paused = false;
        running = false;
        if (containers != 0 && dockerRestarts) {
          run();
        }
        throw new Killed();
      }
      case STEP_FAILS -> throw failure();
      case DISK_FULL -> full = true;
      case DISK_UNPLUGGED -> holds.add(Hold.Kind.MISSING_DISK);
      case PEER_TAKES_OVER -> holds.add(Hold.Kind.RUNS_ELSEWHERE);
    }
  }

  private static StackException failure() {
    return new StackException(Code.FAILED, Message.uncoded("It failed."));
  }

  /** Somebody uses the app, if it answers. */
  void write() {
    boolean cutOff = controller.record().operation().kind() == Operation.Kind.RESTORE_TEST;
    if (running && !paused && !backupMode && !cutOff) {
      Set<Integer> writes = new HashSet<>(data.writes());
      writes.add(acknowledged.size());
      acknowledged.add(acknowledged.size());
      data = new Data(data.schema(), writes);
    }
  }

  String copy() {
    point("copy");
    assertThat(halfExchanged).as("a backup of half-exchanged data").isFalse();
    String id = "backup" + backups.size();
    backups.put(id, data);
    return id;
  }

  void exchange(Data other) {
    controller.exchange(
        Optional.of(new Exchanges.Note("app", List.of(), Set.of(), false)), Progress.NONE);
    assertThat(replaced).as("an exchange over another").isNull();
    replaced = data;
    move(other);
  }

  private void move(Data other) {
    assertThat(running).as("data moved under a running app").isFalse();
    halfExchanged = true;
    point("half moved");
    data = other;
    halfExchanged = false;
  }

  private void run() {
    assertThat(halfExchanged).as("a start on half-exchanged data").isFalse();
    assertThat(data.schema()).as("an old version on newer data").isLessThanOrEqualTo(containers);
    running = true;
    data = new Data(containers, data.writes());
  }

  private void bringUp(int version, Context context) {
    if (containers != version) {
      running = false;
      dockerRestarts = false;
      containers = version;
    }
    point("created");
    // A hold that comes between the last check and the start stops the stack afterwards.
    Set<Hold.Kind> before = Set.copyOf(holds);
    context.starting().run();
    assertThat(before).as("a start under a hold").isEmpty();
    dockerRestarts = true;
    run();
    // The ports are open while the health check is awaited.
    write();
    point("started");
    if (unhealthy.contains(version)) {
      throw failure();
    }
  }

  @Override
  public boolean perform(Action action, Context context) {
    point(action.toString());
    StackRecord record = context.record();
    if ((action == Action.START && running)
        || (action == Action.PUT_BACK && record.operation().backup().isEmpty())) {
      return false;
    }
    switch (action) {
      case APPLY -> {
        if (record.up()) {
          bringUp(record.intended(), context);
        }
      }
      case START, RECREATE -> bringUp(record.applied(), context);
      case RESUME -> bringUp(containers == 0 ? record.applied() : containers, context);
      case STOP, DOWN -> {
        running = paused = dockerRestarts = false;
        containers = action == Action.DOWN ? 0 : containers;
      }
      case UNPAUSE -> paused = false;
      case RUN_HOOK -> backupMode = false;
      case PUT_BACK -> exchange(backups.get(record.operation().backup()));
      case UNDO_EXCHANGE -> {
        move(replaced == null ? data : replaced);
        replaced = null;
      }
      case CONFIRM_EXCHANGE -> replaced = null;
      case SWITCH_VOLUMES -> move(data);
      case DELETE, FORGET -> delete();
      case REVERT -> {}
      case NONE, WAIT, PREPARE, ABORT, SET_ASIDE -> throw new AssertionError(action);
    }
    point(action + " done");
    return true;
  }

  @Override
  public String setAside(StackRecord record, Progress progress) {
    String id = copy();
    setAside.add(id);
    return id;
  }

  private void delete() {
    onDisk = inMemory = null;
    running = backupMode = halfExchanged = false;
    containers = 0;
    replaced = null;
    data = new Data(0, Set.of());
  }

  @Override
  public Optional<StackRecord> load() {
    return Optional.ofNullable(inMemory);
  }

  @Override
  public void save(StackRecord record, boolean required) {
    try {
      point("save " + record.operation().step());
      if (full) {
        throw failure();
      }
      onDisk = record;
    } catch (StackException e) {
      if (required) {
        throw e;
      }
    }
    inMemory = record;
  }

  @Override
  public List<Hold> holds(StackRecord record) {
    return holds.stream().map(kind -> new Hold(kind, Message.uncoded("It is held."))).toList();
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public boolean hasData() {
    return true;
  }

  @Override
  public void failed(Action action, Operation operation, String reason) {}

  @Override
  public void pause() {
    paused = true;
    point("paused");
  }

  @Override
  public void run(Undo.Hook hook) {
    backupMode = true;
    point("in backup mode");
  }

  @Override
  public void requireNoLayerData() {
    if (layerData) {
      throw new StackException(
          StackException.Code.CONFLICT, Message.uncoded("data in a container"));
    }
  }
}
