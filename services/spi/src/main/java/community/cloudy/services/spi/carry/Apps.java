package community.cloudy.services.spi.carry;

import community.cloudy.containers.access.ReadRules;
import community.cloudy.containers.backup.Parcel;
import community.cloudy.containers.data.Changes;
import community.cloudy.containers.stacks.Obstacle;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The stacks of this node, for a module that has them run elsewhere or runs those of others. May be
 * used from any thread; blocks, and throws the reason as a {@code RefusedException}.
 */
public interface Apps {
  /** Tells whether the node keeps a stack of that name, and not only shows one. */
  boolean has(String stack);

  /**
   * What a stack on a new box has of its data, while it waits to start.
   *
   * @param restored the time of the backup that it has got; empty if it has got none
   * @param hasBackup whether this node has a backup of it
   */
  record Awaited(Optional<Instant> restored, boolean hasBackup) {}

  /** Returns nothing unless the stack waits for its data, or for word of newer ones. */
  Optional<Awaited> awaited(String stack);

  /** Lets such a stack go on with the backup that it has got. */
  void acceptRestored(String stack);

  /** Tells whether anything here has that name: a stack, also of others, or what one has left. */
  boolean isTaken(String stack);

  /**
   * Returns what ties a stack to this box.
   *
   * @param addresses by which this box is known, and no other
   */
  List<Obstacle> obstacles(String stack, List<String> addresses);

  /** Returns the port of a container that is published at {@code port}; empty if none runs. */
  Optional<Integer> containerPort(String stack, int port);

  /** Returns where the node reaches the containers of a stack that run, by service. */
  Map<String, String> addresses(String stack);

  /** Returns about how many bytes of data a copy of a stack has. */
  long size(String stack);

  /** Returns how the data and the files of a stack are now. */
  Changes changes(String stack);

  /**
   * Lets a stack run that is to be up. After the box was off it waits for this call again, ten
   * minutes at most, and the engine does not start it: so this is to be called every few seconds.
   */
  void keepUp(String stack);

  /** Takes a stack down, if there is one, and tells {@code reason} to whoever would start it. */
  void hold(String stack, String reason);

  /** Brings a stack up with the data that it has, also one that is held. */
  void up(String stack);

  /** Makes it a stack like all others again. */
  void letGo(String stack);

  /** Makes a backup of a stack that stays until somebody deletes it, and returns its ID. */
  String setAside(String stack);

  /** Has a stack backed up ahead of its schedule, if it has one; returns at once. */
  default void backUpSoon(String stack) {}

  /** Takes down what {@link Parcel#show} brought up, if it did; its images and its room stay. */
  void hide(String stack);

  /** Removes what that brought up, if it did. */
  void removeShown(String stack);

  /** Removes a stack with its data. What an admin allowed it stays for the next of that name. */
  void remove(String stack);

  /**
   * Returns a parcel, to be kept while it is used.
   *
   * @param name tells it from others; letters, digits and dashes
   */
  Parcel parcel(String name, String password);

  /** Returns which requests a read-only replica of a stack may answer. */
  default ReadRules readRules(String stack) {
    return ReadRules.NONE;
  }

  /** Tells whether the engine answers, and the disk with the stacks can be written to. */
  default boolean canRun() {
    return true;
  }

  /** Tells {@code listener} of each stack that somebody removes, until the result is run. */
  default Runnable onRemoved(Consumer<String> listener) {
    return () -> {};
  }
}
