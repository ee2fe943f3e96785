package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.PathTrouble;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Refuses work on an adopted project whose folder the agent cannot use, before anything changes.
 */
public record ProjectFolder(String stack, Path path) {
  /** Advises the right to write at once, which the first update needs. */
  void requireReadable() {
    if (PathTrouble.reading(path).filter(it -> !it.isAbsence()).isPresent()) {
      refuse(PathTrouble.writing(path));
    }
  }

  /** Files that are in the folder already need no right to write. */
  public void requireAccepts(StackFiles files) {
    requireReadable();
    StackFolder folder = new StackFolder(path);
    if (files.content().entrySet().stream()
        .anyMatch(it -> !Arrays.equals(it.getValue(), folder.read(it.getKey()).orElse(null)))) {
      refuse(PathTrouble.writing(path));
    }
  }

  private void refuse(Optional<PathTrouble> trouble) {
    if (trouble.isPresent()) {
      throw new StackException(
          Code.CONFLICT, Message.of("project-folder-unusable", stack, trouble.get().message()));
    }
  }
}
