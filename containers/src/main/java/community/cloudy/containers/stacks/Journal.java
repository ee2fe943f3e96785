package community.cloudy.containers.stacks;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What should be of a stack, and how far it is: written before each step, so that whoever starts
 * after a crash knows what was meant.
 *
 * @param up whether it should run
 * @param applied the version that was last applied with success; 0 for none
 * @param intended the version being applied; 0 while none is
 * @param folder an adopted stack's folder; empty for one of ours
 * @param file the Compose file's name in it
 * @param problem why the last change did not succeed; empty if it did
 * @param ended services whose work came to an end by itself: those need not run
 * @param copy whether it is a copy of another stack: then it does not have the names that its files
 *     give to containers and volumes
 * @param ports those that are published elsewhere than the files say, by what they say
 * @param swarm whether the Swarm runs it that this node manages
 * @param trial whether it is a copy that only proves a backup, cut off from all else
 * @param halted whether it was stopped for a while only, where no version says that it should run
 * @param shown whether the node itself reaches the trial, to show it to people
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record Journal(
    boolean up,
    int applied,
    int intended,
    String folder,
    String file,
    String problem,
    Set<String> ended,
    boolean copy,
    Map<String, String> ports,
    boolean swarm,
    boolean trial,
    boolean halted,
    boolean shown) {
  static final Journal NEW = of(false, "", StackFiles.COMPOSE);

  Journal {
    folder = folder == null ? "" : folder;
    problem = problem == null ? "" : problem;
    ended = ended == null ? Set.of() : Set.copyOf(ended);
    ports = ports == null ? Map.of() : Map.copyOf(ports);
    if (applied < 0 || intended < 0 || file == null) {
      throw new IllegalArgumentException("a stack's journal has versions and a file");
    }
    StackFiles.checkPath(file);
  }

  static Journal of(boolean up, String folder, String file) {
    return new Journal(
        up, 0, 0, folder, file, "", Set.of(), false, Map.of(), false, false, false, false);
  }

  Optional<Path> adopted() {
    return folder.isEmpty() ? Optional.empty() : Optional.of(Path.of(folder));
  }

  Journal up(boolean now) {
    return with(now, applied, intended, problem);
  }

  /** Returns this with an update to {@code version} begun. */
  Journal intend(int version) {
    return with(up, applied, version, problem);
  }

  /** Returns this with the update done. */
  Journal applied(int version) {
    return with(up, version, 0, "");
  }

  /** Returns this with the update given up for {@code reason}. */
  Journal failed(String reason) {
    return with(up, applied, 0, reason);
  }

  /** Returns this with a problem that changes nothing of what is meant. */
  Journal troubled(String reason) {
    return with(up, applied, intended, reason);
  }

  private Journal with(boolean nowUp, int nowApplied, int nowIntended, String nowProblem) {
    return new Journal(
        nowUp,
        nowApplied,
        nowIntended,
        folder,
        file,
        nowProblem,
        ended,
        copy,
        ports,
        swarm,
        trial,
        halted && nowUp && nowApplied == 0,
        shown);
  }

  Journal ended(Set<String> services) {
    return new Journal(
        up, applied, intended, folder, file, problem, services, copy, ports, swarm, trial, halted,
        shown);
  }

  /** Returns this of a copy whose ports were moved so. */
  Journal copied(Map<String, String> moved) {
    return new Journal(
        up, applied, intended, folder, file, problem, ended, true, moved, swarm, trial, halted,
        shown);
  }

  /** Returns this of a stack that the Swarm runs, if {@code shared}. */
  Journal inSwarm(boolean shared) {
    return new Journal(
        up, applied, intended, folder, file, problem, ended, copy, ports, shared, trial, halted,
        shown);
  }

  /** Returns this of a trial, which publishes nothing. */
  Journal tried(boolean reached) {
    return new Journal(
        up, applied, intended, folder, file, problem, ended, true, Map.of(), false, true, false,
        reached);
  }

  /** Returns this of a stack that is stopped for a while, or goes on. */
  Journal halted(boolean now) {
    return new Journal(
        up, applied, intended, folder, file, problem, ended, copy, ports, swarm, trial, now, shown);
  }
}
