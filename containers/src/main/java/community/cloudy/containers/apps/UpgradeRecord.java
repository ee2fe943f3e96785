package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.state.StateFile;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;

/**
 * An app's update of several steps, as it is stored from its beginning until the next update.
 *
 * @param from the app's version before the first step
 * @param to its version after the last
 * @param backup the id of the backup from before the first step; empty if there is none
 * @param failure why it stopped; empty if it is done, runs, or was cut off by a crash
 * @param resumed how often it went on after a crash
 */
public record UpgradeRecord(
    String from, String to, String by, String backup, boolean done, String failure, int resumed) {

  static final UpgradeRecord NONE = new UpgradeRecord("", "", "", "", true, "", 0);

  /** Returns a stack's; one that is done and has no backup if there is none. */
  public static UpgradeRecord of(Stacks stacks, String stack) {
    return file(stacks, stack).get();
  }

  private static StateFile<UpgradeRecord> file(Stacks stacks, String stack) {
    return StateFile.of(
        stacks.storage().stateFile(stack, "upgrade.json"), UpgradeRecord.class, NONE);
  }

  void write(Stacks stacks, String stack) {
    StateFile<UpgradeRecord> file = file(stacks, stack);
    try {
      if (stacks.keeps(stack) && !equals(of(stacks, stack))) {
        file.write(this);
      }
    } catch (IOException e) {
      throw new StackException(
          Code.STORAGE, Message.of("not-written", file.path(), FileTrouble.message(e)), e);
    }
  }

  /** Tells whether it has left the app between two of its steps. */
  boolean isMidway(String installed) {
    return !done && VersionOrder.isOlder(from, installed) && VersionOrder.isOlder(installed, to);
  }

  UpgradeRecord withBackup(String id) {
    return new UpgradeRecord(from, to, by, id, done, failure, resumed);
  }

  UpgradeRecord finished() {
    return new UpgradeRecord(from, to, by, backup, true, "", 0);
  }

  UpgradeRecord failed(String reason) {
    return new UpgradeRecord(from, to, by, backup, false, reason, 0);
  }

  UpgradeRecord goingOn(String target, String who) {
    return new UpgradeRecord(
        from, target, who, backup, false, "", failure.isEmpty() ? resumed + 1 : 0);
  }
}
