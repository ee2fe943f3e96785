package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.ImageReference;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Of what a stack's containers were made, so that Compose need not be asked where nothing has
 * changed: it takes as long to find that out as to make them.
 */
final class Made {
  private static final int MAX_BYTES = 64 * 1024;

  private final Path file;
  private final Engine engine;
  private final String run;

  /** Compares with what {@code file} says; {@code run} is to be executed now. */
  Made(Path file, Engine engine, Yaml.Fields run) {
    this.file = file;
    this.engine = engine;
    this.run = StackFiles.of(YamlWriter.write(run)).hash();
  }

  /** Tells whether {@code containers} are those that Compose would make now. */
  boolean holds(List<Container> containers) {
    try {
      return !containers.isEmpty()
          && Files.exists(file)
          && text(containers)
              .equals(new String(SafeFile.read(file, MAX_BYTES), StandardCharsets.UTF_8))
          && containers.stream().allMatch(this::isOfItsImage);
    } catch (IOException e) {
      // Compose knows.
      return false;
    }
  }

  /**
   * An image of the same name may be another one by now: then the engine tells the container's by
   * its id.
   */
  private boolean isOfItsImage(Container container) {
    return !ImageReference.isId(container.image())
        && engine.images().isHere(container.image())
        && engine.images().inspect(container.image()).id().equals(container.imageId());
  }

  void note(List<Container> containers) {
    try {
      StackFolder.write(file, text(containers).getBytes(StandardCharsets.UTF_8), "rw-------");
    } catch (IOException e) {
      throw new StackException(
          RefusedException.Code.STORAGE,
          Message.of("not-written", file, FileTrouble.message(e)),
          e);
    }
  }

  private String text(List<Container> containers) {
    return run
        + "\n"
        + containers.stream().map(Container::id).sorted().collect(Collectors.joining("\n"));
  }
}
