package community.cloudy.containers.lifecycle;

/** One step that {@link Reconciler} asks for. All but {@link #PREPARE} may run twice. */
public enum Action {
  /** Nothing is left to do. */
  NONE,
  /** A hold keeps the next step from running. */
  WAIT,
  /** Runs the request's own work: a backup, filling volumes, or copying them. */
  PREPARE,
  /** Fails the operation, because of a hold or because a crash interrupted it. */
  ABORT,
  /** Writes the new version's files, and brings it up if the stack is to run. */
  APPLY,
  /** Stops the containers. */
  STOP,
  /** Removes the containers. */
  DOWN,
  /** Unpauses the containers. */
  UNPAUSE,
  /** Starts the containers as they are. */
  RESUME,
  /** Brings the applied version up, whatever runs now. */
  RECREATE,
  /** Brings the applied version up, unless it is up. */
  START,
  /** Runs the app's {@code backup.after} command. */
  RUN_HOOK,
  /** Backs up what a failed update or restore left. */
  SET_ASIDE,
  /** Restores the data from before the update. */
  PUT_BACK,
  /** Moves the data back that an exchange replaced. */
  UNDO_EXCHANGE,
  /** Deletes the data that an exchange replaced. */
  CONFIRM_EXCHANGE,
  /** Writes the applied version's files again. */
  REVERT,
  /** Puts the copies on another disk in the place of the volumes. */
  SWITCH_VOLUMES,
  /** Deletes the stack, and its data if that was asked. */
  DELETE,
  /** Deletes the record of a stack whose creation failed. */
  FORGET
}
