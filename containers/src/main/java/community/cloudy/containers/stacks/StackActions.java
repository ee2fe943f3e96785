package community.cloudy.containers.stacks;

import community.cloudy.containers.Progress;
import community.cloudy.containers.lifecycle.Action;
import community.cloudy.containers.lifecycle.Hold;
import community.cloudy.containers.lifecycle.Operation;
import community.cloudy.containers.lifecycle.StackRecord;
import community.cloudy.containers.lifecycle.Undo;
import java.util.List;
import java.util.Optional;

/** The disk and Docker as one stack's controller uses them. The simulation has its own. */
interface StackActions {
  /**
   * What an action is given.
   *
   * @param saving the request's; empty once its caller is gone
   * @param present the id of a backup that the previous action made of the data as they are
   * @param starting to be run just before containers start; throws if they must not
   */
  record Context(
      StackRecord record,
      Optional<Saving> saving,
      Optional<String> present,
      Progress progress,
      Runnable starting) {}

  /** Returns the record; empty if there is no such stack. */
  Optional<StackRecord> load();

  /** Writes the record. Unless it is {@code required}, it is kept in memory if the disk fails. */
  void save(StackRecord record, boolean required);

  /** Returns the holds in force, the strictest first. */
  List<Hold> holds(StackRecord record);

  boolean isRunning();

  boolean hasData();

  /** Throws if removing the containers would delete data. */
  void requireNoLayerData();

  /** Performs an action; returns false if START found the stack up, or PUT_BACK has no backup. */
  boolean perform(Action action, Context context);

  /** Backs up the data that undoing the operation would replace, and returns the backup's id. */
  String setAside(StackRecord record, Progress progress);

  /** Tells people of a failed action, and never throws. */
  void failed(Action action, Operation operation, String reason);

  /** Hears that a turn at the stack ends, and never throws. */
  default void turnEnded() {}

  void pause();

  void run(Undo.Hook hook);
}
