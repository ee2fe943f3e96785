package community.cloudy.containers.backup;

import java.util.stream.Stream;

/** Why a backup was made. Manifests store it as its {@link #reason}. */
public enum BackupKind {
  MANUAL("asked"),
  SCHEDULED("scheduled"),
  BEFORE_UPDATE(Backups.BEFORE_UPDATE),
  BEFORE_RESTORE("before restore"),
  BEFORE_REMOVAL("before removal"),
  FAILED_UPDATE("failed update"),
  FAILED_RESTORE("failed restore"),
  /** The data of the side that lost after a split brain. */
  DIVERGED("set aside"),
  /** A failover replica, whose stack has the name that it has on another node. */
  REPLICA("for a neighbour"),
  /** One with a caller's own reason. */
  OTHER("");

  private final String reason;

  BackupKind(String reason) {
    this.reason = reason;
  }

  public static BackupKind of(String reason) {
    return Stream.of(values()).filter(it -> it.reason.equals(reason)).findFirst().orElse(OTHER);
  }

  public String reason() {
    return reason;
  }

  /** Tells whether the app went on with these data, so that they can be its newest backup. */
  public boolean canBeNewest() {
    return isRoutine() || this == BEFORE_UPDATE || this == OTHER;
  }

  /**
   * Tells whether single files are taken from it when no backup is named. A removed app's last
   * files are still wanted; those that a restore replaced only if they are asked for {@code
   * byTime}.
   */
  public boolean offersFiles(boolean byTime) {
    return canBeNewest() || this == BEFORE_REMOVAL || (byTime && this == BEFORE_RESTORE);
  }

  /** Tells whether it was made for its own sake, and not as a step of another operation. */
  public boolean isRoutine() {
    return this == MANUAL || this == SCHEDULED;
  }

  /** Tells whether it holds what a rollback replaced. */
  public boolean isRolledBack() {
    return this == FAILED_UPDATE || this == FAILED_RESTORE;
  }

  /** Tells whether it is the one that an update is rolled back to. */
  public boolean undoesUpdate() {
    return this == BEFORE_UPDATE;
  }

  /** Tells whether it holds all of the stack's own data, also those that are excluded. */
  public boolean ignoresExclusions() {
    return this == REPLICA || this == DIVERGED;
  }

  public boolean isReplica() {
    return this == REPLICA;
  }
}
