package community.cloudy.containers.backup;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a backup with what the containers wrote outside their mounts: a folder with a tar for
 * each. They are copied while the app runs, so that it is down no longer. To be closed.
 *
 * @param isWhole false if they could not be copied
 */
record ContainerFiles(Path folder, boolean isWhole) implements AutoCloseable {
  static final String KEY = "cloudy.containers";
  private static final Logger LOG = LoggerFactory.getLogger(ContainerFiles.class);

  /** Copies them now. A failure must not keep the volumes from being saved. */
  static ContainerFiles of(Stacks stacks, String stack) {
    Path folder = stacks.work().resolve(stack + ".containers");
    try {
      SafeFile.deleteTree(folder);
      stacks.storage().layers().copy(stack, folder);
      return new ContainerFiles(folder, true);
    } catch (IOException | EngineException | StackException e) {
      LOG.warn("files of containers not saved stack={} reason={}", stack, e.getMessage());
      ContainerFiles none = new ContainerFiles(folder, false);
      none.close();
      return none;
    }
  }

  /** Returns the place to save, unless no container has such files. */
  List<Place> places() {
    return Files.exists(folder) ? List.of(Place.folder(KEY, folder.toString())) : List.of();
  }

  static boolean isPart(Manifest.Data data) {
    return data.volume().equals(KEY);
  }

  static Optional<Manifest.Data> in(Manifest manifest) {
    return manifest.data().stream().filter(ContainerFiles::isPart).findFirst();
  }

  /** Unpacks a backup's into the containers of a stack. */
  static void restore(Opened backup, Engine engine, String stack, Path work) throws IOException {
    Manifest.Data part = in(backup.manifest()).orElseThrow();
    for (Container container : engine.containers().list(Map.of(ComposeLabels.PROJECT, stack))) {
      String name = container.instance() + ".tar";
      if (backup.has(part, name)) {
        Path tar = Files.createTempFile(work, stack, ".tar");
        try {
          try (OutputStream out = Files.newOutputStream(tar)) {
            backup.write(part, name, out);
          }
          try (InputStream in = Files.newInputStream(tar)) {
            engine.containers().copyIn(container.id(), in);
          }
        } finally {
          Files.deleteIfExists(tar);
        }
      }
    }
  }

  @Override
  public void close() {
    try {
      SafeFile.deleteTree(folder);
    } catch (IOException e) {
      LOG.warn("files of containers left behind path={} reason={}", folder, e.getMessage());
    }
  }
}
