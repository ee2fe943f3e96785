package community.cloudy.containers.stacks;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import community.cloudy.containers.compose.ProjectFile;
import community.cloudy.containers.lifecycle.StackRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A stack's {@code stack.json}: where it comes from, and the record of its life cycle.
 *
 * @param folder an adopted stack's folder; empty for one of ours
 * @param file the main Compose file's name in it, unless it has a {@link ProjectFile}
 * @param ended services whose work came to an end by itself: those need not run
 * @param copy whether it is a copy of another stack: then it does not have the names that its files
 *     give to containers and volumes
 * @param ports those that are published elsewhere than the files say, by what they say
 * @param swarm whether the Swarm runs it that this node manages
 * @param trial whether it is a copy that only proves a backup, cut off from all else
 * @param shown whether the node itself reaches the trial, to show it to people
 * @param sources the files that an adopted stack was made of, for as long as it has no version
 */
record Journal(
    @JsonUnwrapped StackRecord state,
    String folder,
    String file,
    Set<String> ended,
    boolean copy,
    Map<String, String> ports,
    boolean swarm,
    boolean trial,
    boolean shown,
    List<String> sources) {
  static final Journal NEW = of(false, "", StackFiles.COMPOSE);

  Journal {
    folder = folder == null ? "" : folder;
    ended = ended == null ? Set.of() : Set.copyOf(ended);
    ports = ports == null ? Map.of() : Map.copyOf(ports);
    sources = sources == null ? List.of() : List.copyOf(sources);
    if (file == null) {
      throw new IllegalArgumentException("a stack's journal has a file");
    }
    StackFiles.checkPath(file);
  }

  /** Returns that of a new stack of these files, which is down. */
  static Journal ofNew(StackFiles files) {
    return of(false, "", ProjectFile.main(StackFiles.COMPOSE, it -> files.read(it).isPresent()));
  }

  static Journal of(boolean up, String folder, String file) {
    return new Journal(
        StackRecord.NEW.withUp(up),
        folder,
        file,
        Set.of(),
        false,
        Map.of(),
        false,
        false,
        false,
        List.of());
  }

  Optional<Path> adopted() {
    return folder.isEmpty() ? Optional.empty() : Optional.of(Path.of(folder));
  }

  boolean up() {
    return state.up();
  }

  int applied() {
    return state.applied();
  }

  Journal up(boolean now) {
    return with(state.withUp(now));
  }

  Journal with(StackRecord next) {
    return new Journal(next, folder, file, ended, copy, ports, swarm, trial, shown, sources);
  }

  Journal ended(Set<String> services) {
    return new Journal(state, folder, file, services, copy, ports, swarm, trial, shown, sources);
  }

  Journal madeOf(List<String> files) {
    return new Journal(state, folder, file, ended, copy, ports, swarm, trial, shown, files);
  }

  /** Returns this of a copy whose ports were moved so. */
  Journal copied(Map<String, String> moved) {
    return new Journal(state, folder, file, ended, true, moved, swarm, trial, shown, sources);
  }

  /** Returns this of a stack that the Swarm runs, if {@code shared}. */
  Journal inSwarm(boolean shared) {
    return new Journal(state, folder, file, ended, copy, ports, shared, trial, shown, sources);
  }

  /** Returns this of a trial, which publishes nothing. */
  Journal tried(boolean reached) {
    return new Journal(state, folder, file, ended, true, Map.of(), false, true, reached, sources);
  }
}
