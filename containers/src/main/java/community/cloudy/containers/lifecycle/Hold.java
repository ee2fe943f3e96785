package community.cloudy.containers.lifecycle;

import community.cloudy.base.Message;

/**
 * A reason why a stack must not start now.
 *
 * @param reason for people, with what to do
 */
public record Hold(Kind kind, Message reason) {
  /** The kinds of holds, the strictest first. */
  public enum Kind {
    /** Another node runs the stack. */
    RUNS_ELSEWHERE,
    /** Its tenant is suspended or past their notice, or tenants cannot be isolated. */
    SUSPENDED,
    /** A disk is not mounted, and an empty folder is in its place. */
    MISSING_DISK,
    /** A volume, or the folder of a moved one, is gone. A restore creates it again. */
    MISSING_FOLDER,
    /** The stack is on a new box, and its backup is not restored, or its standby not asked, yet. */
    AWAITS_DATA,
    /** The stack has a standby node, which may have taken over while this node was off. */
    AWAITS_PEER
  }

  /** Tells whether containers that already run must stop. */
  public boolean stops() {
    return kind == Kind.RUNS_ELSEWHERE || kind == Kind.SUSPENDED || kind == Kind.MISSING_DISK;
  }
}
