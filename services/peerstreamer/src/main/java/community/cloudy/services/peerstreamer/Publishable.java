package community.cloudy.services.peerstreamer;

import community.cloudy.base.Message;
import community.cloudy.containers.PathTrouble;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Which files may be published: those below folders that the node's owner has named. */
final class Publishable {
  private Publishable() {}

  /** Refuses a path that the agent may not read. One that is away may come. */
  static void requireReadable(Path path) {
    Optional<PathTrouble> trouble = PathTrouble.reading(path).filter(it -> !it.isAbsence());
    if (trouble.isPresent()) {
      throw new ServiceException(
          Code.CONFLICT, Message.of("not-read", path, trouble.get().message()));
    }
  }

  /**
   * Returns where a file really lies.
   *
   * @throws ServiceException if that is not below one of {@code folders}, or it is no file
   */
  static Path file(Path wanted, List<Path> folders) {
    try {
      Path real = wanted.toRealPath();
      for (Path folder : folders) {
        if (Files.isDirectory(folder)
            && real.startsWith(folder.toRealPath())
            && Files.isRegularFile(real)) {
          requireReadable(real);
          return real;
        }
      }
    } catch (IOException e) {
      // Whether a file is there is told of files below the folders only: all others are refused.
    }
    folders.stream().filter(wanted.normalize()::startsWith).forEach(Publishable::requireReadable);
    throw new ServiceException(
        Code.INVALID,
        Message.of(
            "file-not-publishable",
            wanted,
            folders.stream().map(Path::toString).collect(Collectors.joining(", "))));
  }
}
