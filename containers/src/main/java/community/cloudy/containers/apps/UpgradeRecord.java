package community.cloudy.containers.apps;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
  private static final Logger log = LoggerFactory.getLogger(UpgradeRecord.class);
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
  static final UpgradeRecord NONE = new UpgradeRecord("", "", "", "", true, "", 0);

  /** Returns a stack's; one that is done and has no backup if there is none. */
  public static UpgradeRecord of(Stacks stacks, String stack) {
    Path file = file(stacks, stack);
    try {
      return Files.exists(file)
          ? JSON.readValue(SafeFile.read(file, 1 << 20), UpgradeRecord.class)
          : NONE;
    } catch (IOException e) {
      log.warn("Could not read {}: {}", file, e.getMessage());
      return NONE;
    }
  }

  private static Path file(Stacks stacks, String stack) {
    return stacks.storage().stateFile(stack, "upgrade.json");
  }

  void write(Stacks stacks, String stack) {
    Path file = file(stacks, stack);
    try {
      if (stacks.keeps(stack) && !equals(of(stacks, stack))) {
        SafeFile.write(file, JSON.writeValueAsBytes(this), "rw-------");
      }
    } catch (IOException e) {
      throw new StackException(
          Code.STORAGE, Message.of("not-written", file, FileTrouble.message(e)), e);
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
