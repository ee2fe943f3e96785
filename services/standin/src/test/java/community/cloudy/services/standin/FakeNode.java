package community.cloudy.services.standin;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.Parcel;
import community.cloudy.containers.data.Changes;
import community.cloudy.containers.stacks.Obstacle;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.carry.Apps;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A simulated node whose disk survives power cuts. Its app's data are the numbers of the writes.
 */
final class FakeNode implements Apps, Parcel {
  private static final DateTimeFormatter ID =
      DateTimeFormatter.ofPattern("'pad_'uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  final boolean isPrimary;
  final Map<String, Set<Integer>> backups = new TreeMap<>();
  final Map<String, Set<Integer>> parcel = new TreeMap<>();
  private final FakeNodePair pair;
  private String savedJson;

  /** Null without a stack. */
  Set<Integer> data;

  boolean isShown;
  boolean runs;
  boolean isFull;
  Set<Integer> scheduledBackup = Set.of();
  boolean hasEngine = true;
  Optional<Awaited> awaited = Optional.empty();

  /** Represents the stack's files; a replica of "broken" ones does not start. */
  String files = "files";

  private Map<String, Set<Integer>> retained = Map.of();
  Duration clockOffset = Duration.ZERO;

  /** The power fails after so many more steps; never if negative. */
  int stepsToPowerCut = -1;

  /** Null while it is off. */
  FailoverController controller;

  private boolean up;
  private boolean isHeld;

  static final class PowerCut extends Error {}

  FakeNode(FakeNodePair pair, FailoverState state, boolean isPrimary) {
    this.pair = pair;
    this.isPrimary = isPrimary;
    savedJson = FailoverProtocol.write(state);
    data = isPrimary ? new TreeSet<>() : null;
    up = isPrimary;
  }

  void on() {
    if (controller != null) {
      return;
    }
    try {
      FailoverStateStore stateStore =
          new FailoverStateStore(FailoverProtocol.read(savedJson, FailoverState.class), this::save);
      controller =
          new FailoverController(
              isPrimary,
              stateStore,
              this,
              this,
              (copy, into, progress, arrived) -> fetchFromPeer(copy, arrived),
              () -> pair.now.plus(clockOffset));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    runs = isShown && up;
  }

  void off() {
    controller = null;
    runs = false;
    isHeld = false;
    stepsToPowerCut = -1;
  }

  String savedState() {
    return savedJson;
  }

  /** Simulates new hardware, restored from a backup of the node and one of the stack. */
  void restored(String state, Set<Integer> saved) {
    off();
    savedJson = state;
    data = new TreeSet<>(saved);
    parcel.clear();
    backups.clear();
  }

  boolean acceptsWrites() {
    return runs && !isShown;
  }

  /** Between any two steps people write, and the power may fail. */
  private void mayCrash() {
    pair.between(this);
    if (stepsToPowerCut >= 0 && stepsToPowerCut-- == 0) {
      throw new PowerCut();
    }
  }

  private void requireDiskSpace() {
    mayCrash();
    if (isFull) {
      throw new ServiceException(ServiceException.Code.FAILED, "The disk is full.");
    }
  }

  private void save(FailoverState state) {
    mayCrash();
    savedJson = FailoverProtocol.write(state);
    mayCrash();
  }

  private void fetchFromPeer(Copy copy, Runnable arrived) throws IOException {
    requireDiskSpace();
    Set<Integer> there = pair.reaches(this) ? pair.other(this).parcel.get(copy.id()) : null;
    if (there == null) {
      throw new IOException("it is gone");
    }
    parcel.put(copy.id(), there);
    arrived.run();
    keepOnly(copy);
  }

  @Override
  public boolean has(String stack) {
    return data != null && !isShown;
  }

  @Override
  public boolean has(Copy copy) {
    return parcel.containsKey(copy.id());
  }

  @Override
  public boolean isTaken(String stack) {
    return data != null;
  }

  @Override
  public long size(String stack) {
    return data.size();
  }

  @Override
  public Changes changes(String stack) {
    return new Changes(
        isPrimary + " " + data.size() + " " + data.hashCode(),
        pair.now.getEpochSecond(),
        List.of("data/pad.db"));
  }

  @Override
  public void keepUp(String stack) {
    isHeld = false;
    runs = up && awaited.isEmpty();
  }

  @Override
  public Optional<Awaited> awaited(String stack) {
    return awaited;
  }

  @Override
  public void acceptRestored(String stack) {
    awaited = awaited.filter(it -> it.restored().isEmpty());
  }

  @Override
  public void hold(String stack, String reason) {
    mayCrash();
    isHeld = true;
    up = false;
    runs = false;
  }

  @Override
  public void up(String stack) {
    mayCrash();
    isHeld = false;
    up = true;
    acceptRestored(stack);
    runs = data != null && awaited.isEmpty();
  }

  @Override
  public void letGo(String stack) {
    isHeld = false;
  }

  @Override
  public void backUpSoon(String stack) {
    scheduledBackup = Set.copyOf(data);
  }

  @Override
  public String setAside(String stack) {
    requireDiskSpace();
    String id = pair.id(ID);
    backups.put(id, Set.copyOf(data));
    return id;
  }

  @Override
  public void hide(String stack) {
    if (isShown) {
      up = false;
      runs = false;
    }
  }

  @Override
  public void removeShown(String stack) {
    if (isShown) {
      remove(stack);
    }
  }

  @Override
  public void remove(String stack) {
    mayCrash();
    data = null;
    isShown = false;
    runs = false;
  }

  @Override
  public Copy pack(String stack, Progress progress) {
    requireDiskSpace();
    Copy copy = new Copy(pair.id(ID), changes(stack), files, Map.of());
    parcel.put(copy.id(), Set.copyOf(data));
    return copy;
  }

  @Override
  public void keepOnly(Copy copy) {
    mayCrash();
    parcel.keySet().retainAll(Set.of(copy.id()));
  }

  @Override
  public void show(Copy copy, String stack, Progress progress) {
    assertThat(has(stack)).as("a stack that is in the way").isFalse();
    requireDiskSpace();
    startReplica(copy, true);
  }

  @Override
  public void start(Copy copy, String stack, Progress progress) {
    requireDiskSpace();
    if (has(stack)) {
      runs = false;
      String unused = setAside(stack);
    }
    isHeld = false;
    startReplica(copy, false);
  }

  private void startReplica(Copy copy, boolean shown) {
    assertThat(isHeld && !shown).as("held").isFalse();
    if (copy.files().equals("broken")) {
      throw new IllegalArgumentException("The policy refuses it.");
    }
    data = new TreeSet<>(retained.containsKey(copy.id()) ? retained.get(copy.id()) : here(copy));
    isShown = shown;
    awaited = Optional.empty();
    up = true;
    runs = true;
    mayCrash();
  }

  private Set<Integer> here(Copy copy) {
    if (!has(copy)) {
      throw new ServiceException(ServiceException.Code.FAILED, "There is no such copy.");
    }
    return parcel.get(copy.id());
  }

  @Override
  public String keep(Copy copy) {
    requireDiskSpace();
    backups.put(copy.id(), here(copy));
    return copy.id();
  }

  @Override
  public void delete() {
    parcel.clear();
  }

  @Override
  public Parcel parcel(String name, String password) {
    return this;
  }

  @Override
  public List<Obstacle> obstacles(String stack, List<String> addresses) {
    return List.of();
  }

  @Override
  public Optional<Integer> containerPort(String stack, int port) {
    return Optional.empty();
  }

  @Override
  public Map<String, String> addresses(String stack) {
    return Map.of();
  }

  @Override
  public List<Piece> pieces(String id) {
    throw new AssertionError("copies go as a whole here");
  }

  @Override
  public InputStream open(Piece piece) {
    throw new AssertionError("copies go as a whole here");
  }

  @Override
  public void fetch(Copy copy, List<Piece> pieces, Source source, Runnable arrived) {
    throw new AssertionError("copies go as a whole here");
  }

  @Override
  public boolean canRun() {
    return hasEngine;
  }

  @Override
  public boolean isOutdated(Copy copy, String stack) {
    return !copy.files().equals(files);
  }

  @Override
  public void retain(Copy copy) {
    retained = Map.of(copy.id(), here(copy));
  }
}
